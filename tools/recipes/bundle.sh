#!/bin/sh
# Builds odradek and packs it with its shared libraries. The bundle runs on the same operating
# system release or a later one. Unlike tools/package, this does not need Debian, but it adds no
# licences, man page or example applications.
#
#   tools/recipes/bundle.sh odradek.tar.gz
#   tar -xzf odradek.tar.gz && odradek-bundle/odradek --version
#
# ODRADEK=PROGRAM packs an existing binary instead of building.
set -eu

root=$(CDPATH='' cd -- "$(dirname -- "$0")/../.." && pwd -P)
# shellcheck source=tools/setup.sh
. "$root/tools/setup.sh"
# shellcheck source=tools/packaging/libraries.sh
. "$root/tools/packaging/libraries.sh"
target=${1:?name the archive to write}
is_there cmd:patchelf || need bundle
program=${ODRADEK:-$("$root/tools/odradek" --which)}

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
bundle=$work/odradek-bundle
libraries "$program" >"$work/libraries"
install -D "$program" "$bundle/lib/odradek"
bundle_libraries "$bundle/lib/odradek" . <"$work/libraries"
ln -s lib/odradek "$bundle/odradek"
tar -czf "$target" -C "$work" odradek-bundle
