#!/bin/sh
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# Builds the shop's artifacts and their checksums: build.sh VERSION DIRECTORY [web] [api] [worker]
# The archives include their libraries, so the checksum and the gates cover those, and hosts need no registry.
set -eu
export VERSION="$1"
mkdir -p "$2"
source=$(realpath "$(dirname "$0")") target=$(realpath "$2") work=$(mktemp -d)
trap 'rm -r "$work"' EXIT
shift 2
[ $# -gt 0 ] || set -- web api worker
cd "$target"

for part in "$@"; do
    case $part in
        web) cp -r "$source/web" "$work" ;;
        api)
            (cd "$source/api" && hatchling build --target wheel --directory "$target")
            sha256sum "shop-$VERSION-py3-none-any.whl" > "shop-$VERSION-py3-none-any.whl.sha256"
            pip install --quiet --no-compile --root-user-action=ignore --target "$work/api" -r "$source/api/requirements.txt"
            cp -r "$source/api/shop" "$work/api"
            ;;
        worker)
            cp -r "$source/worker" "$work"
            npm ci --prefix "$work/worker" --ignore-scripts --no-audit --no-fund --loglevel=error
            ;;
        *) echo "$part: must be web, api or worker" >&2; exit 1 ;;
    esac
    tar -czf "shop-$part-$VERSION.tar.gz" -C "$work/$part" .
    sha256sum "shop-$part-$VERSION.tar.gz" > "shop-$part-$VERSION.tar.gz.sha256"
done
