# Tasks for this checkout. `make` alone lists them.

# The inventory (a directory under inventories/, or an absolute path) and the name of its lab. Several labs can run side by side.
SITE ?= lab
LAB ?= holdfast
# The lab host for restore drills.
SPARE ?= spare-b1
# For zone-cut: in, out or both.
WAY ?= both

# Pass these values verbatim, including dollar signs and spaces.
$(foreach name,CMD FILE WHY TEXT SERVICE HOST ZONE LEVEL SINCE REQUEST FOR NAME GROUP TO SECRET LOST CONFIRM_DATA_LOSS GIVE_UP ADOPT,$(eval override $(name) := $$(value $(name))))
export CMD
# Otherwise a test that runs make would inherit the options of pytest or Molecule.
unexport ARGS

SHELL := /bin/bash
.DEFAULT_GOAL := help
MAKEFLAGS += --no-print-directory
export HOLDFAST_LAB := $(LAB)
# The distribution of lab hosts, also in scenarios: DISTRO=debian-testing, or DISTRO=debian-13,app=debian-12 for one pool.
ifdef DISTRO
export HOLDFAST_DISTRO := $(DISTRO)
endif
export PATH := $(CURDIR)/.venv/bin:$(PATH)
export ANSIBLE_CONFIG := $(CURDIR)/ansible.cfg

# $(call quoted,TEXT) is one shell word. $(call option,NAME,TEXT) is --NAME=TEXT, and $(call word_of,TEXT) an argument, unless TEXT is empty.
quoted = '$(subst ','\'',$(1))'
option = $(if $(2),--$(1)=$(call quoted,$(2)))
word_of = $(if $(1),$(call quoted,$(1)))

lab := .venv/bin/python -m tests.lab
home := $(or $(HOLDFAST_LAB_HOME),.lab)/$(LAB)
# With --raw the output and the exit code are Ansible's own: docs/cli.md
raw := .venv/bin/holdfast --raw --yes
mirror = ANSIBLE_LOCALHOST_WARNING=false $(raw) -i /dev/null mirror $(call word_of,$(NAMES)) $(call option,from,$(FROM))
# CONFIRM_DATA_LOSS (deprecated: GIVE_UP): docs/operations/data-loss.md. ADOPT: docs/operations/adopt.md
on_site = -i $(if $(filter /%,$(SITE)),,inventories/)$(SITE) $(call option,confirm-data-loss,$(or $(CONFIRM_DATA_LOSS),$(GIVE_UP))) $(call option,adopt,$(ADOPT))
holdfast = $(raw) $(on_site)
# Reports keep the command's own output.
report = .venv/bin/holdfast $(on_site)
service = $(call word_of,$(SERVICE))
where = $(call option,zone,$(ZONE)) $(call option,host,$(HOST))

.PHONY: help
help: ## list the targets
	@awk -F ':.*## ' '/^## /{printf "\n%s\n", substr($$0, 4)} /^[a-z -]+:.*## /{printf "  make %-13s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

## A site on this machine (SITE=lab selects the inventory, LAB=holdfast names the lab)

.PHONY: site lab lab-bucket lab-wipe lab-status ssh lab-down
site: lab ## start the lab and deploy its site; DISTRO=debian-testing or DISTRO=app=debian-12 selects the distribution
	@$(holdfast) deploy -- $(ARGS)
	@$(lab) tour

lab: venv ## start the lab's hosts only; LIVED=1 adds existing software, such as unmanaged servers
	@$(lab) up --site $(SITE) $(if $(LIVED),--lived)

lab-bucket: lab ## give the lab an off-site S3 bucket; the next `make site` backs up to it
	@$(lab) bucket

lab-wipe: venv ## destroy all hosts and create empty ones at other addresses; `make restore ALL=1` rebuilds the site
	@$(lab) wipe

lab-status: venv ## show the lab's hosts, zones and network partitions
	@$(lab) status

ssh: venv ## log in to HOST=data-a1, or run CMD='...' there
	@$(lab) ssh $(call quoted,$(HOST)) $(if $(CMD),"$$CMD")

lab-down: venv ## remove the lab
	@$(lab) down

## Operations

.PHONY: status assess run check verify evidence
status: venv ## health of every service, or of SERVICE=redis, on one screen; read-only
	@$(report) status $(service) -- $(ARGS)

assess: venv ## report what a first deployment would replace, block or bootstrap, and any conflicts; read-only
	@$(holdfast) assess -- $(ARGS)

run: venv ## deploy only SERVICE=redis on HOST=data-a1
	@$(holdfast) deploy -- --tags $(call quoted,$(SERVICE)) --limit $(call quoted,$(HOST)) $(ARGS)

check: venv ## show what a deployment would change, with diffs; read-only
	@$(holdfast) check -- $(ARGS)

verify: venv ## check that every service works; read-only
	@$(holdfast) verify -- $(ARGS)

.PHONY: logs
logs: venv ## search the logs: SINCE=1h, LEVEL=error, SERVICE=postgresql, HOST=data-a1, REQUEST=id, TEXT='no space'; read-only
	@$(holdfast) logs $(service) $(where) $(call option,level,$(LEVEL)) $(call option,since,$(SINCE)) $(call option,last,$(LAST)) $(call option,request,$(REQUEST)) $(call option,text,$(TEXT)) -- $(ARGS)

.PHONY: dashboards
dashboards: venv ## write charts of the last HOURS=24 to dashboards.html; read-only
	@$(holdfast) dashboards $(call option,hours,$(HOURS)) -- $(ARGS)

.PHONY: report
report: venv ## write the disaster recovery report to report.html; read-only
	@$(holdfast) report -- $(ARGS)

.PHONY: backup
backup: venv ## back up SERVICE=postgresql, or all services, to every backup store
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
upgrade: venv ## rolling upgrade of SERVICE=postgresql to the newest packages; TO=18 for a major upgrade, ROLLBACK=1 for its rollback
	@test -n $(call quoted,$(SERVICE)) || { echo "error: SERVICE=? name the service, such as postgresql" >&2; exit 1; }
	@$(holdfast) upgrade $(service) $(call option,to,$(TO)) $(if $(PREFLIGHT),--preflight) $(if $(ROLLBACK),--rollback) -- $(ARGS)

remove: venv ## remove HOST=data-b1, dead or alive, from its clusters; its data is kept
	@test -n $(call quoted,$(HOST)) || { echo "error: HOST=? name the host that leaves" >&2; exit 1; }
	@$(holdfast) remove $(call quoted,$(HOST)) $(call option,service,$(SERVICE)) -- $(ARGS)

.PHONY: drain undrain
drain undrain: venv ## drain the nodes of ZONE=b or HOST=application-b1 and silence their alerts FOR=2h; undrain uncordons them
	@$(holdfast) $@ $(where) $(if $(filter drain,$@),$(call option,for,$(FOR))) -- $(ARGS)

.PHONY: silence unsilence
silence unsilence: venv ## silence alerts for HOST=data-a1, ZONE=b or SERVICE=redis, FOR=2h, WHY='new disks'; unsilence expires the silence
	@$(holdfast) $@ $(where) $(call option,service,$(SERVICE)) $(if $(filter silence,$@),$(call option,for,$(FOR)) $(call option,why,$(WHY))) -- $(ARGS)

.PHONY: kubeconfig
kubeconfig: venv ## write a kubeconfig for NAME=anna in GROUP=developers, valid FOR=12h
	@$(holdfast) kubeconfig $(call quoted,$(NAME)) $(call option,group,$(GROUP)) $(call option,for,$(FOR)) -- $(ARGS)

evidence: venv ## verify the audit log and show its LAST=20 operations; read-only
	@$(holdfast) evidence $(call option,last,$(LAST)) -- $(ARGS)

## Applications

.PHONY: release rollback releases
release: venv ## release version TO=1.4.0 of the application SERVICE=shop; STRATEGY=canary overrides the declared strategy
	@$(holdfast) release $(service) $(call word_of,$(TO)) $(call option,strategy,$(STRATEGY)) -- $(ARGS)

rollback: venv ## return the application SERVICE=shop to its previous version
	@$(holdfast) rollback $(service) -- $(ARGS)

releases: venv ## list the releases of the application SERVICE=shop; read-only
	@$(report) releases $(service) -- $(ARGS)

## Artifacts: software that the distribution does not package

# The default builds from source, which needs only package registries; FROM=release downloads the vendors' releases.
.PHONY: mirror mirror-list pin
mirror mirror-list: FROM ?= build
mirror: venv ## build or download (FROM=release) missing artifacts, once per machine; NAMES=etcd,pause selects some
	@$(mirror) -- $(ARGS)

mirror-list: venv ## list each artifact's source, version and checksum
	@$(mirror) --list -- $(ARGS)

pin: venv ## record upstream's checksums and image digests in the lock file of SITE; NAMES=consul selects some
	@$(holdfast) pin $(call word_of,$(NAMES)) -- $(ARGS)

## Secrets

.PHONY: secrets secrets-import secrets-move rotate rotate-status rotate-abort
secrets rotate-status: venv ## list secrets with their age, next rotation and rotations in progress; shows no values
	@$(holdfast) secrets -- $(ARGS)

secrets-import: venv ## import existing values from FILE=old.yml; stored values are replaced only on request
	@$(holdfast) secrets import $(call quoted,$(FILE)) -- $(ARGS)

secrets-move: venv ## copy all secrets TO=kv or TO=files and verify them; secrets_backend selects the backend in use
	@$(holdfast) secrets move $(call quoted,$(TO)) -- $(ARGS)

rotate: venv ## rotate SECRET=postgresql/app_rw, all that are DUE=1, all that LOST=data-b1 holds, or ALL=1, without downtime; resumes if interrupted
	@$(holdfast) rotate $(call word_of,$(SECRET)) $(call option,lost,$(LOST)) $(if $(DUE),--due) $(if $(ALL),--all) -- $(ARGS)

rotate-abort: venv ## roll back the rotation of SECRET=postgresql/app_rw
	@$(holdfast) rotate $(call word_of,$(SECRET)) --abort -- $(ARGS)

## Recovery

.PHONY: restore
restore: venv ## restore SERVICE=postgresql TO='2026-11-21 14:03:00+00:00', or to the latest state; ALL=1 rebuilds the site on empty hosts
	@$(holdfast) restore $(service) $(if $(ALL),--all) $(call option,to,$(TO)) -- $(ARGS)

.PHONY: backup-rollback
backup-rollback: venv ## return the off-site bucket to its state at TO='2026-11-21 14:00:00+00:00', after backups were deleted
	@$(holdfast) backup rollback $(call option,to,$(TO)) -- $(ARGS)

.PHONY: failover
failover: venv ## make the standby site TO=south the active one; PLANNED=1 loses no write, FENCED=1 if the other site is off
	@$(raw) failover $(call option,to,$(TO)) $(if $(PLANNED),--planned) $(if $(FENCED),--fenced) -- $(ARGS)

.PHONY: refresh
refresh: venv ## on a standby site, restore the active site's latest backups; SERVICE= selects one
	@$(holdfast) refresh $(service) -- $(ARGS)

# In a lab, the spare host is recreated first. Elsewhere, the hosts of the pool `spare` are used as they are.
.PHONY: drill
drill: venv ## test-restore the latest backup of SERVICE=postgresql, or ALL=1, verify it and clean up
	@begin=$$(date +%s); if [ -f '$(home)/lab.json' ] && [ '$(SITE)' = lab ] && [ -n '$(ALL)$(findstring postgresql,$(SERVICE))$(filter all,$(SERVICE))' ]; then \
		$(lab) renew '$(SPARE)' && $(holdfast) deploy -- --tags base --limit '$(SPARE)' || exit 1; fi; \
	$(holdfast) drill $(service) $(if $(ALL),--all) -- $(if $(ALL),,-e $(call quoted,$(SERVICE))_drill_begun=$$begin) $(ARGS)

## Zone failures (ZONE=b)

.PHONY: zone-cut zone-kill zone-heal
zone-cut: venv ## partition a zone from the others; WAY=in or out for one direction
	@$(lab) zone-cut $(call quoted,$(ZONE)) --way '$(WAY)'

zone-kill: venv ## kill all hosts of a zone; they stay down
	@$(lab) zone-kill $(call quoted,$(ZONE))

zone-heal: venv ## reconnect a zone and start its hosts
	@$(lab) zone-heal $(call quoted,$(ZONE))

## Tests

tiers := .venv/bin/python -m tests.tiers
# Scenarios have a lab of their own, `molecule`, unless LAB is given on the command line.
scenario_lab = $(if $(filter command line,$(origin LAB)),--lab '$(LAB)')

.PHONY: test-fast test test-ci test-changed test-full lint unit sanity integration molecule chaos alerts-test bench
test-fast: venv ## ruff, mypy, import-linter and the unit tests that start no Ansible; no root, no containers
	@$(tiers) fast

ifdef SCENARIO
test: molecule
else ifdef CHANGED
test: venv
	@$(tiers) changed --since '$(CHANGED)' $(scenario_lab)
else
test: venv ## all linters and unit tests, and the default lab end to end; SCENARIO=x for one scenario, CHANGED=HEAD~5 for the affected tests
	@$(tiers) $(if $(HOLDFAST_TEST_FULL),everything,default) $(scenario_lab)
endif

test-ci: venv ## `make test`, then the site `full`: deploy, 0 changed, verify
	@$(tiers) ci $(scenario_lab)

test-changed: venv ## list the scenarios and integration tests affected since REV=HEAD~5, with durations; runs nothing
	@.venv/bin/python -m tests.changed '$(or $(REV),HEAD)'

test-full: export HOLDFAST_TEST_FULL := 1
test-full: test ## everything, with the tests marked `full`: drills, upgrades, replacements, every fault; SCENARIO=x for one

lint: venv ## ansible-lint, yamllint, actionlint, ruff, mypy, import-linter
	@$(tiers) lint

unit: venv ## unit tests on the newest and oldest Python here, each with its ansible-core (test-full: all), or ON=newest, ON=older; ARGS for pytest
	@$(tiers) unit --on '$(ON)' -- $(ARGS)

sanity: venv ## ansible-test sanity on an export of the checkout, without containers; ARGS names single tests
	@$(tiers) sanity -- $(ARGS)

integration: lab ## tests that need the hosts and networks of a lab; ARGS for pytest
	@$(tiers) integration --lab '$(LAB)' -- $(ARGS)

molecule: venv ## Molecule scenarios, each on fresh hosts; SCENARIO=x for one, LAB=molecule, ARGS for `molecule test`
	@$(tiers) molecule --scenario '$(SCENARIO)' $(scenario_lab) -- $(ARGS)

chaos: lab ## inject faults under load and check for lost writes; SERVICE=postgresql, FAULT=zone-kill for one, SEED=7
	@.venv/bin/python -m tests.chaos --service $(call quoted,$(SERVICE)) $(if $(FAULT),--fault '$(FAULT)') $(if $(SEED),--seed '$(SEED)')

alerts-test: site ## SITE=monitoring: inject the fault behind each critical alert and wait for the notification; FOR=30s shortens the rules
	@.venv/bin/python -m tests.alerts $(if $(FOR),--for '$(FOR)') $(ARGS)

bench: venv ## compare a deployment that changes nothing with release ff3bdb2 on a new lab; ARGS=--simulated needs no lab
	@python -m tests.bench.run --site $(SITE) $(ARGS)

## The checkout

.PHONY: docs new-service specs venv clean
docs: venv ## build the documentation site into .cache/docs/html; a warning fails the build
	@sphinx-build --quiet --fail-on-warning --conf-dir docs/sphinx --doctree-dir .cache/docs/doctrees $(ARGS) docs .cache/docs/html
	@echo "Open .cache/docs/html/index.html"

new-service: venv ## generate a working role and scenario for a new service, NAME=shop
	@.venv/bin/python -m tests.new_service $(call quoted,$(NAME))

specs: venv ## generate meta/argument_specs.yml of ROLE=shop, or of all roles, from defaults/main.yml
	@.venv/bin/python -m tests.specs $(ROLE)

venv: ## create the virtual environment that all targets use
	@tests/venv.sh make .venv dev

clean: ## remove the lab and everything downloaded or built for it
	@if [ -x .venv/bin/python ]; then $(lab) clean; fi
	rm -rf .venv .cache .ansible
