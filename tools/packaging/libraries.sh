# shellcheck shell=sh
# Makes a program relocatable. Sourced after tools/setup.sh by tools/package and bundle.sh.

# A script that runs a program of another processor, under qemu.
emulator=
strip="strip"

# libraries PROGRAM: the paths of its direct and indirect shared libraries, except the C library,
# which must match the target's loader.
libraries() {
  if [ -n "$emulator" ]; then
    linked=$(QEMU_SET_ENV=LD_TRACE_LOADED_OBJECTS=1 "$emulator" "$1")
  else
    linked=$(ldd "$1")
  fi || die "$1 is not a dynamically linked program"
  ! printf '%s\n' "$linked" | grep 'not found' >&2 || die "install the libraries that $1 lacks"
  printf '%s\n' "$linked" |
    sed -nE "/^\slib(c|m|dl|rt|pthread|resolv)\.so|ld-linux/d; s,.* => (/.*) \(0x.*,\1,p"
}

# bundle_libraries PROGRAM FOLDER <PATHS: copies libraries to a folder, given relative to that of the
# program, which then finds them there.
# Unlike LD_LIBRARY_PATH, this does not affect the programs that it starts. Unlike RUNPATH, RPATH
# covers indirect libraries, and takes precedence over the user's LD_LIBRARY_PATH.
bundle_libraries() {
  while read -r library; do
    copy=${1%/*}/$2/${library##*/}
    install -D -m 644 "$library" "$copy"
    # A compiler may ship its runtime with debug information.
    case $library in */libstdc++.* | */libgcc_s.*) "$strip" "$copy" ;; esac
    # A library's own search path would replace ours, and may include the working directory.
    [ -z "$(patchelf --print-rpath "$copy")" ] || patchelf --remove-rpath "$copy"
  done
  patchelf --force-rpath --set-rpath "\$ORIGIN/$2" "$1"
  ${emulator:+"$emulator"} "$1" --version >/dev/null ||
    die 'the program no longer starts after patchelf changed it'
}
