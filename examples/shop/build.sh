#!/bin/sh
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# Builds the shop's artifacts and their checksums: build.sh VERSION DIRECTORY
set -eu
export VERSION="$1"
source=$(dirname "$0")
mkdir -p "$2"
target=$(realpath "$2")
(cd "$source/api" && hatchling build --target wheel --directory "$target")
tar -czf "$2/shop-web-$1.tar.gz" -C "$source/web" .
cd "$2"
for file in "shop-$1-py3-none-any.whl" "shop-web-$1.tar.gz"; do
    sha256sum "$file" > "$file.sha256"
done
