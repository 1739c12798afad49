#!/bin/bash
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Creates a virtual environment from pyproject.toml, with a Python version that this machine has.
#   tests/venv.sh pythons              list the installed versions, newest first
#   tests/venv.sh python 3.x           print the interpreter of a version; fails if there is none
#   tests/venv.sh make DIR GROUP [3.x] create DIR with a dependency group, for a version (default: HOLDFAST_PYTHON, or the newest)
# Returns immediately if the environment is up to date: a stamp file in it records its inputs.
set -euo pipefail
cd "$(dirname "$0")/.."
versions=(3.13 3.12 3.11)
# Use the machine's Python, not the one in the environment being created.
PATH=${PATH//"$PWD/.venv/bin:"/}
export UV_PYTHON_DOWNLOADS=never UV_NATIVE_TLS=1 UV_LINK_MODE=${UV_LINK_MODE:-hardlink}

# Print the interpreter of a version, if this machine has a working one (a pyenv shim may be broken).
python_of() {
    local candidate
    for candidate in "$HOME/.pyenv/versions/$1."*/bin/python3 "$(command -v "python$1" || true)" /usr/bin/python3; do
        if [ -x "$candidate" ] && "$candidate" -c "import sys; sys.exit('%d.%d' % sys.version_info[:2] != '$1')" \
            2> /dev/null; then
            echo "$candidate"
            return
        fi
    done
    return 1
}

pythons() {
    local version
    for version in "${versions[@]}"; do
        if python_of "$version" > /dev/null; then echo "$version"; fi
    done
}

newest() {
    local found
    mapfile -t found < <(pythons)
    echo "${found[0]:-}"
}

# Print the interpreter to use in place of $1, which has version $2. pyenv builds without profile-guided optimization by default,
# and Ansible, the linters and the tests then take about half as long again as on conda-forge's build.
optimized() {
    local prefix=$PWD/.cache/python-$2
    if [[ $1 == */.pyenv/* ]] && command -v micromamba > /dev/null &&
        "$1" -c 'import sys, sysconfig; sys.exit("--enable-optimizations" in sysconfig.get_config_var("CONFIG_ARGS"))'; then
        if [ -e "$prefix/complete" ] || micromamba create --quiet --yes --prefix="$prefix" --channel=conda-forge "python=$2" >&2; then
            touch "$prefix/complete"
            set -- "$prefix/bin/python3"
        else
            echo "warning: using $1, which is slower" >&2
        fi
    fi
    echo "$1"
}

# Run uv, installed from PyPI into its own virtual environment.
uv() {
    if ! .cache/uv/bin/uv --version > /dev/null 2>&1; then
        local python
        python=$(python_of "$(newest)")
        rm -rf .cache/uv
        if ! "$python" -m venv .cache/uv > /dev/null 2>&1; then
            echo "installing python3-venv from the distribution" >&2
            apt-get update -q > /dev/null
            DEBIAN_FRONTEND=noninteractive apt-get install -q -y python3-venv > /dev/null
            rm -rf .cache/uv
            "$python" -m venv .cache/uv
        fi
        .cache/uv/bin/pip install --quiet --disable-pip-version-check uv >&2
    fi
    .cache/uv/bin/uv "$@"
}

# Write a `holdfast` launcher for the checkout that contains the environment. An editable install would record an absolute
# path, so a copy of the environment in another checkout would run this checkout's code.
launcher() {
    rm -f "$1/bin/holdfast"
    cat > "$1/bin/holdfast" << 'END'
#!/bin/sh
bin=$(dirname -- "$0")
[ -e "$bin/python" ] && [ -e "$bin/../pyvenv.cfg" ] || bin=$(dirname -- "$(realpath -- "$0")")
bin=$(CDPATH='' cd -- "$bin" && pwd)
exec "$bin/python" -P -c 'import sys; sys.path.insert(0, sys.argv.pop(1)); import holdfast_cli.__main__' \
    "${bin%/*/bin}/cli/src" "$@"
END
    chmod +x "$1/bin/holdfast"
}

make_venv() {
    local directory=$1 group=$2 version=${3:-} stamp python
    if [ -z "$(newest)" ]; then
        echo "installing python3 from the distribution" >&2
        apt-get update -q > /dev/null
        DEBIAN_FRONTEND=noninteractive apt-get install -q -y python3 python3-venv > /dev/null
    fi
    version=${version:-${HOLDFAST_PYTHON:-$(newest)}}
    if [ -z "$version" ] || ! python=$(python_of "$version"); then
        echo "error: no Python ${version:-of ${versions[*]}} on this machine; install one (Debian: python3)" >&2
        exit 1
    fi
    stamp="$python $group $(sha256sum < pyproject.toml)"
    fresh() { [ "$(cat "$directory/.stamp" 2> /dev/null)" = "$stamp" ] && "$directory/bin/python" -c ''; }
    if fresh; then return; fi
    mkdir -p .cache
    exec 9> .cache/venv.lock
    flock 9
    if fresh; then return; fi
    echo "creating $directory: $group on Python $version" >&2
    if [ "$(cut -d ' ' -f 1 "$directory/.stamp" 2> /dev/null)" != "$python" ] || [ ! -x "$directory/bin/python" ]; then
        uv venv --quiet --clear --relocatable -p "$(optimized "$python" "$version")" "$directory"
    fi
    rm -f "$directory/.stamp"  # do not modify the stamp of hard-linked copies
    VIRTUAL_ENV=$directory uv pip install --quiet --exact --group "$group"
    if [ "$group" = dev ]; then launcher "$directory"; fi
    # Precompile, or Ansible would be recompiled at every start when PYTHONDONTWRITEBYTECODE is set. Skip the bundled
    # collections: they are 80% of the files and rarely loaded. A file that does not compile fails when it is imported.
    "$directory/bin/python" -m compileall -q -j 0 -x '/ansible_collections/' "$directory/lib" > /dev/null || true
    echo "$stamp" > "$directory/.stamp"
}

case ${1:-} in
    pythons) pythons ;;
    python) python_of "$2" ;;
    make) make_venv "${@:2}" ;;
    *) sed -n '6,10s/^# *//p' "$0" >&2; exit 2 ;;
esac
