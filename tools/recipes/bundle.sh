#!/bin/sh
# Builds odradek and packs it with its shared libraries. The bundle runs on the same operating
# system release or a later one.
#
#   tools/recipes/bundle.sh odradek.tar.gz
#   tar -xzf odradek.tar.gz && odradek-bundle/odradek --version
#
# ODRADEK=PROGRAM packs an existing binary instead of building.
set -eu

here=$(CDPATH='' cd -- "$(dirname -- "$0")/../.." && pwd -P)
target=$1
program=${ODRADEK:-$("$here/tools/odradek" --which)}

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
bundle=$work/odradek-bundle
mkdir -p "$bundle/lib"
cp -L "$program" "$bundle/lib/odradek"
# The C library is left out, because it must match the target's kernel and loader.
ldd "$program" | awk '$2 == "=>" && $3 ~ /^\// { print $3 }' |
  grep -vE '/lib(c|m|dl|rt|pthread|resolv)\.so' |
  while read -r library; do
    cp -L "$library" "$bundle/lib/"
  done
cat >"$bundle/odradek" <<'END'
#!/bin/sh
here=$(dirname -- "$(readlink -f -- "$0")")
# `odradek test` restores this value for the programs that it starts.
export ODRADEK_ORIGINAL_LIBRARY_PATH="${LD_LIBRARY_PATH-}"
LD_LIBRARY_PATH=$here/lib${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH} exec "$here/lib/odradek" "$@"
END
chmod +x "$bundle/odradek"
tar -czf "$target" -C "$work" odradek-bundle
