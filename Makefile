# Everything that a person or a pipeline does with this checkout. `make` alone lists it.

# Which inventory (a directory here, or the path of another one), and the name of its lab on this machine: several can be up side by side.
SITE ?= lab
LAB ?= holdfast
# The lab's host to drill on.
SPARE ?= spare-b1
# For zone-cut: in, out or both.
WAY ?= both

# As typed, dollars, spaces and all.
$(foreach name,CMD FILE WHY TEXT SERVICE HOST ZONE LEVEL SINCE REQUEST FOR NAME GROUP TO SECRET LOST CONFIRM_DATA_LOSS GIVE_UP ADOPT,$(eval override $(name) := $$(value $(name))))
export CMD
# Or a test that runs make would pass on the options of pytest or Molecule.
unexport ARGS

SHELL := /bin/bash
.DEFAULT_GOAL := help
MAKEFLAGS += --no-print-directory
export HOLDFAST_LAB := $(LAB)
export PATH := $(CURDIR)/.venv/bin:$(PATH)
export ANSIBLE_CONFIG := $(CURDIR)/ansible.cfg

# $(call quoted,TEXT) is one word of the shell. $(call option,NAME,TEXT) is --NAME=TEXT, and $(call word_of,TEXT) an argument, unless TEXT is empty.
quoted = '$(subst ','\'',$(1))'
option = $(if $(2),--$(1)=$(call quoted,$(2)))
word_of = $(if $(1),$(call quoted,$(1)))

lab := .venv/bin/python -m tests.lab
home := $(or $(HOLDFAST_LAB_HOME),.lab)/$(LAB)
# With --raw the output and the exit code are Ansible's own: docs/cli.md
raw := .venv/bin/holdfast --raw --yes
mirror = ANSIBLE_LOCALHOST_WARNING=false $(raw) -i /dev/null mirror $(call word_of,$(NAMES)) $(call option,from,$(FROM))
# What may be lost for good, by name: docs/operations/data-loss.md; and whose data a site takes over: docs/operations/adopt.md
on_site = -i $(if $(filter /%,$(SITE)),,inventories/)$(SITE) $(call option,confirm-data-loss,$(or $(CONFIRM_DATA_LOSS),$(GIVE_UP))) $(call option,adopt,$(ADOPT))
holdfast = $(raw) $(on_site)
# Reports keep the command's own output.
report = .venv/bin/holdfast $(on_site)
service = $(call word_of,$(SERVICE))
where = $(call option,zone,$(ZONE)) $(call option,host,$(HOST))

.PHONY: help
help: ## list what can be made
	@awk -F ':.*## ' '/^## /{printf "\n%s\n", substr($$0, 4)} /^[a-z -]+:.*## /{printf "  make %-13s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

## A site on this machine (SITE=lab, an inventory; LAB=holdfast, its name here)

.PHONY: site lab lab-status ssh lab-down
site: lab ## the lab, and its whole site on it
	@$(holdfast) deploy -- $(ARGS)
	@$(lab) tour

lab: venv ## only the lab: hosts that one can log in to; LIVED=1 gives them a past, such as other people's servers
	@$(lab) up --site $(SITE) $(if $(LIVED),--lived)

lab-status: venv ## its hosts, zones and cuts
	@$(lab) status

ssh: venv ## log in to HOST=data-a1, or run CMD='...' there
	@$(lab) ssh $(call quoted,$(HOST)) $(if $(CMD),"$$CMD")

lab-down: venv ## remove the lab
	@$(lab) down

## What it does

.PHONY: status assess run check verify evidence
status: venv ## health of every service, or of SERVICE=redis, on one screen; read-only
	@$(report) status $(service) -- $(ARGS)

assess: venv ## what would a first run replace, close or found on these hosts, and what is in its way? read-only
	@$(holdfast) assess -- $(ARGS)

run: venv ## bring SERVICE=redis of HOST=data-a1 up to date, and nothing else
	@$(holdfast) deploy -- --tags $(call quoted,$(SERVICE)) --limit $(call quoted,$(HOST)) $(ARGS)

check: venv ## check mode of the site with the difference: what a run would change
	@$(holdfast) check -- $(ARGS)

verify: venv ## does every service work? read-only
	@$(holdfast) verify -- $(ARGS)

.PHONY: logs
logs: venv ## lines of all hosts, SINCE=1h, LEVEL=error, SERVICE=postgresql, HOST=data-a1, REQUEST=its id, TEXT='no space'; read-only
	@$(holdfast) logs $(service) $(where) $(call option,level,$(LEVEL)) $(call option,since,$(SINCE)) $(call option,last,$(LAST)) $(call option,request,$(REQUEST)) $(call option,text,$(TEXT)) -- $(ARGS)

.PHONY: dashboards
dashboards: venv ## the figures of the last hours, HOURS=24, as charts on one page, dashboards.html; read-only
	@$(holdfast) dashboards $(call option,hours,$(HOURS)) -- $(ARGS)

.PHONY: backup
backup: venv ## a copy of SERVICE=postgresql now, in every store; without SERVICE of all
	@$(holdfast) backup create $(service) -- $(ARGS)

.PHONY: backup-list connect
backup-list: venv ## the backups of SERVICE=postgresql, or of all, and the window that can be restored; read-only
	@$(report) backup list $(service) -- $(ARGS)

connect: venv ## connection settings of SERVICE=postgresql for the user NAME=app_rw; SHOW_PASSWORD=1 adds the password
	@$(report) connect $(service) $(call option,user,$(NAME)) $(if $(SHOW_PASSWORD),--show-password) -- $(ARGS)

.PHONY: reboot restart switchover
reboot: venv ## rolling reboot of ZONE=b, HOST=data-a1 or ALL=1; NEEDED=1 for only the hosts that need it
	@$(holdfast) reboot $(where) $(if $(ALL),--all) $(if $(NEEDED),--needed) -- $(ARGS)

restart: venv ## rolling restart of SERVICE=postgresql; ZONE=b or HOST=data-a1 for some members
	@$(holdfast) restart $(service) $(where) -- $(ARGS)

switchover: venv ## move the leader of SERVICE=postgresql to a replica, or TO=data-b1
	@$(holdfast) switchover $(service) $(call option,to,$(TO)) -- $(ARGS)

.PHONY: upgrade remove
upgrade: venv ## newest packages of SERVICE=postgresql, one member at a time, under guard
	@test -n $(call quoted,$(SERVICE)) || { echo "error: SERVICE=? name the service, such as postgresql" >&2; exit 1; }
	@$(holdfast) upgrade $(service) -- $(ARGS)

remove: venv ## take HOST=data-b1 out of its clusters, dead or alive; its data are kept
	@test -n $(call quoted,$(HOST)) || { echo "error: HOST=? name the host that leaves" >&2; exit 1; }
	@$(holdfast) remove $(call quoted,$(HOST)) $(call option,service,$(SERVICE)) -- $(ARGS)

.PHONY: drain undrain
drain undrain: venv ## empty the nodes of ZONE=b, or HOST=application-b1, before work on them, and silence them FOR=2h; undrain lets them have pods again
	@$(holdfast) $@ $(where) $(if $(filter drain,$@),$(call option,for,$(FOR))) -- $(ARGS)

.PHONY: silence unsilence
silence unsilence: venv ## tell nobody of HOST=data-a1, ZONE=b or SERVICE=redis, FOR=2h, WHY='new disks'; unsilence ends it
	@$(holdfast) $@ $(where) $(call option,service,$(SERVICE)) $(if $(filter silence,$@),$(call option,for,$(FOR)) $(call option,why,$(WHY))) -- $(ARGS)

.PHONY: kubeconfig
kubeconfig: venv ## a way into the cluster for NAME=anna, in GROUP=developers, FOR=12h, as a file of this directory
	@$(holdfast) kubeconfig $(call quoted,$(NAME)) $(call option,group,$(GROUP)) $(call option,for,$(FOR)) -- $(ARGS)

evidence: venv ## the last operations, LAST=20, and whether their record can be trusted; read-only
	@$(holdfast) evidence $(call option,last,$(LAST)) -- $(ARGS)

## Artifacts: what the distribution does not package

# A checkout reaches package proxies at least; FROM=release takes the vendors' releases.
.PHONY: mirror mirror-list
mirror mirror-list: FROM ?= build
mirror: venv ## build or fetch (FROM=release) what is missing, once per machine; NAMES=etcd,pause for some
	@$(mirror) -- $(ARGS)

mirror-list: venv ## all that a site downloads: where from, version, checksum
	@$(mirror) --list -- $(ARGS)

## Secrets

.PHONY: secrets secrets-import secrets-move rotate rotate-status rotate-abort
secrets rotate-status: venv ## names, age, next rotation, and what is under way; never a value
	@$(holdfast) secrets -- $(ARGS)

secrets-import: venv ## take values that are in use already from FILE=old.yml; what is there is replaced only when told so
	@$(holdfast) secrets import $(call quoted,$(FILE)) -- $(ARGS)

secrets-move: venv ## copy all secrets TO=kv or TO=files, and read them back; runs use what secrets_backend says
	@$(holdfast) secrets move $(call quoted,$(TO)) -- $(ARGS)

rotate: venv ## a new value for SECRET=postgresql/app_rw, DUE=1 for all that are due, or all that LOST=data-b1 knows, without an outage; goes on where it stopped
	@$(holdfast) rotate $(call word_of,$(SECRET)) $(call option,lost,$(LOST)) $(if $(DUE),--due) -- $(ARGS)

rotate-abort: venv ## back to the old value of SECRET=postgresql/app_rw
	@$(holdfast) rotate $(call word_of,$(SECRET)) --abort -- $(ARGS)

## When things went wrong

.PHONY: restore
restore: venv ## put back the state of a time, SERVICE=postgresql TO='2026-11-21 14:03:00+00:00'; without TO the newest
	@$(holdfast) restore $(service) $(call option,to,$(TO)) -- $(ARGS)

# In a lab the spare is a new machine first; elsewhere the hosts of the pool `spare` are as they are.
.PHONY: drill
drill: venv ## restore the newest backup of SERVICE=postgresql (onto the spare) or kubernetes, prove it, and remove it
	@begin=$$(date +%s); if [ -f '$(home)/lab.json' ] && [ '$(SITE)' = lab ]; then \
		$(lab) renew '$(SPARE)' && $(holdfast) deploy -- --tags base --limit '$(SPARE)' || exit 1; fi; \
	$(holdfast) drill $(service) -- -e $(call quoted,$(SERVICE))_drill_begun=$$begin $(ARGS)

## Zones that fail (ZONE=b)

.PHONY: zone-cut zone-kill zone-heal
zone-cut: venv ## cut a zone off from the others; WAY=in or out for one direction
	@$(lab) zone-cut $(call quoted,$(ZONE)) --way '$(WAY)'

zone-kill: venv ## kill all its hosts at once; they stay down
	@$(lab) zone-kill $(call quoted,$(ZONE))

zone-heal: venv ## connect it again, start its hosts
	@$(lab) zone-heal $(call quoted,$(ZONE))

## Tests

tiers := .venv/bin/python -m tests.tiers
# Scenarios have a lab of their own, `molecule`, unless LAB is given on the command line.
scenario_lab = $(if $(filter command line,$(origin LAB)),--lab '$(LAB)')

.PHONY: test-fast test test-ci test-changed test-full lint unit sanity integration molecule chaos alerts-test bench
test-fast: venv ## ruff, mypy and the unit tests that start no Ansible; no root, no containers
	@$(tiers) fast

ifdef SCENARIO
test: molecule
else ifdef CHANGED
test: venv
	@$(tiers) changed --since '$(CHANGED)' $(scenario_lab)
else
test: venv ## all linters and unit tests, and the default lab end to end; SCENARIO=x for one scenario, CHANGED=HEAD~5 for what a change concerns
	@$(tiers) $(if $(HOLDFAST_TEST_FULL),everything,default) $(scenario_lab)
endif

test-ci: venv ## `make test`, then the site `full`: deploy, 0 changed, verify
	@$(tiers) ci $(scenario_lab)

test-changed: venv ## list the scenarios and integration tests that the change since REV=HEAD~5 concerns, with durations; runs nothing
	@.venv/bin/python -m tests.changed '$(or $(REV),HEAD)'

test-full: export HOLDFAST_TEST_FULL := 1
test-full: test ## everything, with the tests marked `full`: drills, upgrades, replacements, every fault; SCENARIO=x for one

lint: venv ## ansible-lint, yamllint, actionlint, ruff, mypy
	@$(tiers) lint

unit: venv ## unit tests, on the newest and the oldest Python here, each with its ansible-core (test-full: all), or ON=newest, ON=older; ARGS for pytest
	@$(tiers) unit --on '$(ON)' -- $(ARGS)

sanity: venv ## ansible-test sanity on an export of the checkout, without containers; ARGS names single tests
	@$(tiers) sanity -- $(ARGS)

integration: lab ## tests that need a lab: its hosts, networks and zones, for real; ARGS for pytest
	@$(tiers) integration --lab '$(LAB)' -- $(ARGS)

molecule: venv ## Molecule scenarios, each on fresh hosts; SCENARIO=x for one, LAB=molecule, ARGS for `molecule test`
	@$(tiers) molecule --scenario '$(SCENARIO)' $(scenario_lab) -- $(ARGS)

chaos: lab ## faults under load, judged by a ledger, on the site of LAB; SERVICE=postgresql, FAULT=zone-kill for one, SEED=7
	@.venv/bin/python -m tests.chaos --service $(call quoted,$(SERVICE)) $(if $(FAULT),--fault '$(FAULT)') $(if $(SEED),--seed '$(SEED)')

alerts-test: site ## SITE=monitoring: the fault of each critical alert, made on its hosts, until a pager hears of it; FOR=30s for shorter rules
	@.venv/bin/python -m tests.alerts $(if $(FOR),--for '$(FOR)') $(ARGS)

bench: site ## what a site costs when nothing changes, and the same work done with stock modules
	@python -m tests.bench.run --site $(SITE) $(ARGS)

## The checkout

.PHONY: docs new-service specs venv clean
docs: venv ## build the documentation site into .cache/docs/html; a warning fails the build
	@sphinx-build --quiet --fail-on-warning --conf-dir docs/sphinx --doctree-dir .cache/docs/doctrees $(ARGS) docs .cache/docs/html
	@echo "Open .cache/docs/html/index.html"

new-service: venv ## a role and its scenario that work as they are, NAME=shop, to make a service of
	@.venv/bin/python -m tests.new_service $(call quoted,$(NAME))

specs: venv ## meta/argument_specs.yml of ROLE=shop, or of all, from the variables and comments of defaults/main.yml
	@.venv/bin/python -m tests.specs $(ROLE) && .venv/bin/python -m tests.generate_registries

venv: ## the virtual environment that all of this runs in
	@tests/venv.sh make .venv dev

clean: ## remove the lab, and all that was downloaded or built for it
	@if [ -x .venv/bin/python ]; then $(lab) clean; fi
	rm -rf .venv .cache .ansible
