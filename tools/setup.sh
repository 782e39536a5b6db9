# shellcheck shell=sh
# Sourced by the scripts in tools/: finds what the build lacks and installs it by package
# name, then configures and builds. Talks on stderr only, because stdout belongs to the program.
# The caller sets `root` to the checkout.
: "${root:?}"

# One row per piece the build needs: who needs it, how to see that it is there (cmd = a command,
# hdr = a header, llvm = a current LLVM tool), and its package for apt, dnf, pacman, apk, zypper, brew.
# `-` means that the system, or another row, brings it. `base` is the base program, and `run` the
# complete one. A `?` marks a library that the program can do without.
pieces='
base  cmd:meson                  meson               meson               meson           meson         meson                  meson
base  cmd:ninja                  ninja-build         ninja-build         ninja           samurai       ninja                  ninja
base  cmd:pkg-config             pkg-config          pkgconf-pkg-config  pkgconf         pkgconf       pkgconf-pkg-config     pkgconf
base  cmd:dpkg-architecture      dpkg-dev            -                   -               -             -                      -
base  hdr:fmt/format.h           libfmt-dev          fmt-devel           fmt             fmt-dev       fmt-devel              fmt
base  hdr:CLI/CLI.hpp            libcli11-dev        cli11-devel         cli11           cli11-dev     cli11-devel            cli11
base  hdr:nlohmann/json.hpp      nlohmann-json3-dev  json-devel          nlohmann-json   nlohmann-json nlohmann_json-devel    nlohmann-json
base  hdr:boost/version.hpp      libboost-dev        boost-devel         boost           boost-dev     libboost_headers-devel boost
base  hdr:zlib.h                 zlib1g-dev          zlib-devel          zlib            zlib-dev      zlib-devel             -
base  hdr:snappy.h               libsnappy-dev       snappy-devel        snappy          snappy-dev    snappy-devel           snappy
base  hdr:lz4frame.h             liblz4-dev          lz4-devel           lz4             lz4-dev       liblz4-devel           lz4
base  hdr:zstd.h                 libzstd-dev         libzstd-devel       zstd            zstd-dev      libzstd-devel          zstd
base  hdr:re2/re2.h              libre2-dev          re2-devel           re2             re2-dev       re2-devel              re2
run   pkg:libpcre2-8             libpcre2-dev        pcre2-devel         pcre2           pcre2-dev     pcre2-devel            pcre2
run   hdr:md4c.h                 libmd4c-dev         md4c-devel          md4c            md4c-dev      md4c-devel             md4c
run   hdr:yaml-cpp/dll.h         libyaml-cpp-dev     yaml-cpp-devel      yaml-cpp        yaml-cpp-dev  yaml-cpp-devel         yaml-cpp
run?  hdr:librdkafka/rdkafka.h   librdkafka-dev      librdkafka-devel    librdkafka      librdkafka-dev librdkafka-devel      librdkafka
run   hdr:openssl/ssl.h          libssl-dev          openssl-devel       openssl         openssl-dev   libopenssl-devel       openssl
run?  hdr:avro.h                 libavro-dev         -                   avro-c          -             -                      avro-c
run   hdr:google/protobuf/message.h libprotobuf-dev  protobuf-devel      protobuf        protobuf-dev  protobuf-devel         protobuf
run   hdr:google/protobuf/compiler/parser.h libprotoc-dev -              -               -             -                      -
run?  pkg:libbson-1.0            libbson-dev         libbson-devel       -               -             -                      mongo-c-driver
base? hdr:mimalloc.h             libmimalloc-dev     -                   -               -             -                      -
run?  hdr:seccomp.h              libseccomp-dev      libseccomp-devel    libseccomp      libseccomp-dev libseccomp-devel      -
run?  hdr:editline/readline.h    libedit-dev         libedit-devel       libedit         libedit-dev   libedit-devel          -
test  hdr:doctest/doctest.h      doctest-dev         doctest-devel       doctest         doctest-dev   doctest-devel          doctest
test  hdr:rapidcheck.h           librapidcheck-dev   rapidcheck-devel    rapidcheck      rapidcheck-dev -                     -
test  hdr:lmdb.h                 liblmdb-dev         lmdb-devel          lmdb            lmdb-dev      lmdb-devel             lmdb
test  hdr:sqlite3.h              libsqlite3-dev      sqlite-devel        sqlite          sqlite-dev    sqlite3-devel          -
test  hdr:rocksdb/c.h            librocksdb-dev      rocksdb-devel       rocksdb         rocksdb-dev   rocksdb-devel          rocksdb
test  cmd:openssl                openssl             openssl             openssl         openssl       openssl                openssl
test  cmd:curl                   curl                curl                curl            curl          curl                   curl
test  cmd:jq                     jq                  jq                  jq              jq            jq                     jq
test  cmd:parallel               parallel            parallel            parallel        parallel      gnu_parallel           parallel
test  cmd:xz                     xz-utils            xz                  xz              xz            xz                     xz
dev   cmd:mold                   mold                -                   mold            -             -                      -
lint  llvm:clang-tidy            clang-tidy-22       clang-tools-extra   clang           clang-extra-tools clang-tools          llvm
lint  llvm:clang-format          clang-format-22     clang-tools-extra   clang           clang-extra-tools clang-tools          clang-format
lint  cmd:shellcheck             shellcheck          ShellCheck          shellcheck      shellcheck    ShellCheck             shellcheck
openssl cmd:openssl              openssl             openssl             openssl         openssl       openssl                openssl
kcat  cmd:kcat                   kcat                kcat                -               kcat          -                      kcat
curl  cmd:curl                   curl                curl                curl            curl          curl                   curl
postgresql server:postgres       postgresql          postgresql-server   postgresql      postgresql    postgresql-server      postgresql
redis server:redis-server        redis-server        redis               redis           redis         redis                  redis
mariadb server:mariadbd          mariadb-server      mariadb-server      mariadb         mariadb       mariadb                mariadb
ci    cmd:fish                   fish                fish                fish            fish          fish                   fish
grid  cmd:sbatch                 slurm-wlm           -                   -               -             -                      -
browser cmd:chromium             chromium            chromium            chromium        chromium      chromium               -
firefox cmd:firefox              firefox-esr         firefox             firefox         firefox-esr   MozillaFirefox         -
clang llvm:clang++               clang-22            clang               clang           clang         clang                  -
sanitizers runtime:address       libclang-rt-22-dev  compiler-rt         compiler-rt     compiler-rt   -                      -
sanitizers llvm:llvm-symbolizer  llvm-22             llvm                llvm            llvm          llvm                   -
profile counts:clang++           libclang-rt-22-dev  compiler-rt         compiler-rt     compiler-rt   -                      -
profile llvm:llvm-profdata       llvm-22             llvm                llvm            llvm          llvm                   -
optimize llvm:ld.lld             lld-22              lld                 lld             lld           lld                    -
bundle cmd:patchelf              patchelf            patchelf            patchelf        patchelf      patchelf               -
package cmd:dpkg-shlibdeps       dpkg-dev            -                   -               -             -                      -
toolchain cmd:cmake              cmake               -                   -               -             -                      -
toolchain cmd:dpkg-source        dpkg-dev            -                   -               -             -                      -
toolchain cmd:patchelf           patchelf            -                   -               -             -                      -
toolchain-aarch64 cmd:qemu-aarch64 qemu-user         -                   -               -             -                      -
toolchain-libc++ file:/usr/share/unicode/Scripts.txt unicode-data -      -               -             -                      -
toolchain-libc++ system-py:six   python3-six         -                   -               -             -                      -
arm64 cmd:qemu-system-aarch64    qemu-system-arm     -                   -               -             -                      -
arm64 cmd:cpio                   cpio                -                   -               -             -                      -
package-test cmd:skopeo          skopeo              -                   -               -             -                      -
package-test cmd:umoci           umoci               -                   -               -             -                      -
package-test cmd:git             git                 -                   -               -             -                      -
package-test cmd:groff           groff-base          -                   -               -             -                      -
package-test hdr:lmdb.h          liblmdb-dev         -                   -               -             -                      -
package-test cmd:shellcheck      shellcheck          -                   -               -             -                      -
chroot cmd:runc                  runc                -                   -               -             -                      -
chroot cmd:debootstrap           debootstrap         -                   -               -             -                      -
cpython cmd:ip                   iproute2            iproute             iproute2        iproute2      iproute2               -
bench hdr:benchmark/benchmark.h  libbenchmark-dev    google-benchmark-devel benchmark    benchmark-dev benchmark-devel        google-benchmark
'

# The compilers and runtimes, which these scripts check but do not install: the command, its oldest
# supported version, and its name.
requirements='
g++     16    GCC
clang++ 22    clang
python3 3.15  Python
javac   25    Java
mvn     3.10  Maven
go      1.27  Go
node    26    Node.js
meson   1.0.1 Meson
'

cgroup=/sys/fs/cgroup
venv=$root/build/venv
# Debian's commands without a version number belong to an older LLVM.
PATH=/usr/lib/llvm-22/bin:$PATH

# Homebrew's folder is not on the compiler's search path.
if [ "$(uname -s)" = Darwin ] && brew_prefix=$(brew --prefix 2>/dev/null); then
  export CPATH="$brew_prefix/include${CPATH:+:$CPATH}"
  export LIBRARY_PATH="$brew_prefix/lib${LIBRARY_PATH:+:$LIBRARY_PATH}"
fi

say() {
  printf 'odradek: %s\n' "$*" >&2
}

die() {
  say "$@"
  exit 1
}

# version_of COMMAND: its version, or nothing. `c++` is the compiler that CXX names.
version_of() {
  # Unquoted on purpose: CXX may be "ccache g++".
  # shellcheck disable=SC2086
  case $1 in
    c++) ${CXX:-c++} -dumpversion ;;
    javac) "${JAVA_HOME:+$JAVA_HOME/bin/}javac" --version ;;
    go) go version ;;
    *) "$1" --version ;;
  esac 2>/dev/null </dev/null | grep -oE '[0-9]+(\.[0-9]+)*' | head -n 1
}

# shortfall COMMAND [ROW]: prints how it misses its row of `requirements`, or nothing.
shortfall() {
  found=$(version_of "$1")
  program=$1
  [ "$1" != c++ ] || program=${CXX:-c++}
  echo "$requirements" | while read -r command oldest name; do
    [ "$command" = "${2:-$1}" ] || continue
    if [ -z "$found" ]; then
      echo "$name $oldest or newer is needed, but $program was not found"
    elif ! printf '%s\n' "$oldest" "$found" | sort -c -t. -k1,1n -k2,2n -k3,3n 2>/dev/null; then
      echo "$name $oldest or newer is needed, but $program is version $found"
    fi
  done
}

# has_current COMMAND...: whether all meet `requirements`. Otherwise, sets `problem`.
has_current() {
  for command; do
    row=$command
    if [ "$command" = c++ ]; then
      case $(${CXX:-c++} --version 2>/dev/null) in *clang*) row=clang++ ;; *) row=g++ ;; esac
    fi
    problem=$(shortfall "$command" "$row")
    [ -z "$problem" ] || return 1
  done
}

# require COMMAND...: stops unless all meet `requirements`.
require() {
  has_current "$@" ||
    die "$problem; install it, and put it first on PATH (see tools/manual/install.md#requirements)"
}

# gcc_for_clang: the option with which clang takes the standard library of our GCC. By itself, it
# would take that of the distribution.
gcc_for_clang() {
  echo "--gcc-install-dir=$(dirname "$(g++ -print-libgcc-file-name)")"
}

# use_clang: makes clang the compiler of new build directories.
use_clang() {
  CXX="clang++ $(gcc_for_clang)"
  LDFLAGS="${LDFLAGS:-} -Wl,-rpath,$(dirname "$(realpath "$(g++ -print-file-name=libstdc++.so)")")"
  export CXX LDFLAGS
}

# is_there cmd:meson | hdr:fmt/format.h | pkg:NAME | llvm:ld.lld | runtime:address | counts:clang++
is_there() {
  case $1 in
    llvm:*) [ -z "$(shortfall "${1#llvm:}" clang++)" ] ;;
    cmd:chromium) browser >/dev/null ;;
    cmd:firefox) firefox_path >/dev/null ;;
    cmd:*) command -v "${1#cmd:}" >/dev/null 2>&1 ;;
    pkg:*) pkg-config --exists "${1#pkg:}" 2>/dev/null ;;
    file:*) [ -f "${1#file:}" ] ;;
    server:*)
      command -v "${1#server:}" >/dev/null 2>&1 ||
        [ -n "$(find /usr/sbin /usr/lib/postgresql -name "${1#server:}" 2>/dev/null)" ]
      ;;
    hdr:*)
      # Unquoted on purpose: CXX may be "ccache g++".
      # shellcheck disable=SC2086
      printf '#include <%s>\n' "${1#hdr:}" | ${CXX:-c++} -std=c++23 -E -x c++ - >/dev/null 2>&1
      ;;
    runtime:*)
      echo 'int main() {}' |
        clang++ "-fsanitize=${1#runtime:}" -x c++ - -o /dev/null >/dev/null 2>&1
      ;;
    counts:*)
      echo 'int main() {}' | "${1#counts:}" -fprofile-generate -x c++ - -o /dev/null >/dev/null 2>&1
      ;;
    system-py:*) /usr/bin/python3 -c "import ${1#system-py:}" >/dev/null 2>&1 ;;
  esac
}

# browser: where the browser is that opens reports in tests: ODRADEK_BROWSER, or one on PATH.
browser() {
  command -v "${ODRADEK_BROWSER:-chromium}" || command -v chromium-browser ||
    command -v google-chrome
}

# firefox_path: the second browser of those tests: ODRADEK_FIREFOX, or one on PATH.
firefox_path() {
  command -v "${ODRADEK_FIREFOX:-firefox-esr}" || command -v "${ODRADEK_FIREFOX:-firefox}"
}

# logged LOG COMMAND...: on a terminal the command shows its progress; elsewhere it is silent, and
# what it said is shown if it fails.
logged() {
  log=$1
  shift
  if [ -t 2 ]; then
    "$@" >&2
  elif ! "$@" >"$log" 2>&1; then
    cat "$log" >&2
    return 1
  fi
  rm -f "$log"
}

package_manager() {
  for manager in apt-get dnf pacman apk zypper brew; do
    if command -v "$manager" >/dev/null 2>&1; then
      echo "$manager"
      return
    fi
  done
}

# missing_packages MANAGER WHO...: the packages of the pieces that are not there, in that manager's
# names (apt's if it is unknown).
missing_packages() {
  manager=$1
  shift
  for who in "$@"; do
    echo "$pieces" | while read -r whose piece apt dnf pacman apk zypper brew; do
      [ "$whose" = "$who" ] || continue
      is_there "$piece" && continue
      case $manager in
        dnf) name=$dnf ;;
        pacman) name=$pacman ;;
        apk) name=$apk ;;
        zypper) name=$zypper ;;
        brew) name=$brew ;;
        *) name=$apt ;;
      esac
      [ "$name" = - ] || printf ' %s' "$name"
    done
  done
}

# Runs a command as root: directly, or through sudo where we are not root.
as_root() {
  if [ "$(id -u)" != 0 ]; then
    set -- sudo "$@"
  fi
  logged "$root/build/install-$$.log" "$@"
}

# install_obstacle MANAGER: prints why no package can be installed, or nothing.
install_obstacle() {
  if [ -z "$1" ]; then
    echo 'no supported package manager was found'
  elif [ "$(id -u)" = 0 ] || [ "$1" = brew ]; then
    return
  elif ! is_there cmd:sudo; then
    echo 'not root, and there is no sudo'
  elif [ "${ODRADEK_INSTALL:-}" = unattended ] && ! sudo -n true 2>/dev/null; then
    echo 'not root, and sudo needs a password'
  fi
}

# install_packages MANAGER PACKAGE...
install_packages() {
  manager=$1
  shift
  mkdir -p "$root/build"
  say "installing with $manager: $*"
  case $manager in
    apt-get)
      # A foreign source that does not answer is no reason to stop; a package not found is.
      as_root apt-get -q update || say 'some package lists could not be refreshed; continuing'
      as_root env DEBIAN_FRONTEND=noninteractive apt-get -q install -y --no-install-recommends \
        -o Dpkg::Use-Pty=0 -o DPkg::Lock::Timeout=600 "$@"
      ;;
    dnf) as_root dnf -y --quiet install "$@" ;;
    pacman) as_root pacman -Sy --needed --noconfirm "$@" ;;
    apk) as_root apk add --quiet "$@" ;;
    zypper) as_root zypper --non-interactive --quiet install "$@" ;;
    brew) logged "$root/build/install.log" brew install "$@" ;;
  esac
}

# need WHO...: installs what these rows of the table lack. ODRADEK_INSTALL=no never installs: then
# meson looks for what there is, and downloads the libraries that have a subprojects/*.wrap.
# ODRADEK_INSTALL=unattended fails instead of asking for a password.
need() {
  case " $* " in *' run '*) set -- base "$@" ;; esac
  case " $* " in *' base '*) require c++ python3 ;; esac
  [ "${ODRADEK_INSTALL:-yes}" = no ] && return
  manager=$(package_manager)
  packages=$(missing_packages "$manager" "$@")
  optional=$(for who; do missing_packages "$manager" "$who?"; done)
  obstacle=
  [ -z "$packages$optional" ] || obstacle=$(install_obstacle "$manager")
  # Unquoted on purpose: lists of names.
  # shellcheck disable=SC2086
  if [ -n "$optional" ] && [ -z "$obstacle" ] && install_packages "$manager" $packages $optional; then
    optional=
  elif [ -n "$packages" ]; then
    [ -z "$obstacle" ] || die "$obstacle; please install these packages of ${manager:-Debian}:$packages"
    install_packages "$manager" $packages || die "$manager could not install all of:$packages"
  fi
  [ -z "$optional" ] || say "continuing without these optional libraries:$optional"
  case " $* " in *' base '*) require meson ;; esac
  case " $* " in *' test '*) need_venv "$venv" "$root/tests/requirements.txt" ;; esac
}

# need_venv DIR REQUIREMENTS: a virtual environment with the Python packages that the file pins.
need_venv() {
  installed="$(cat "$2")
# Python $(version_of python3)"
  [ ! -x "$1/bin/python3" ] || [ "$installed" != "$(cat "$1/requirements.txt" 2>/dev/null)" ] ||
    return 0
  say "installing ${2#"$root"/} with pip"
  { python3 -m venv --clear "$1" && logged "$1.log" "$1/bin/python3" -m pip install -q -r "$2"; } ||
    die "pip could not install $2"
  echo "$installed" >"$1/requirements.txt"
}

# Whether this machine can create the toolchains of tools/toolchain.
has_toolchains() {
  is_there cmd:micromamba && [ "$(uname -sm)" = 'Linux x86_64' ] &&
    grep -qsx VERSION_CODENAME=bookworm /etc/os-release
}

# need_toolchain NAME: creates it in build/toolchains, and sets `machine_file` to Meson's option.
need_toolchain() {
  toolchain=$root/build/toolchains/$1
  case $1 in
    aarch64) machine_file=--cross-file=$toolchain/meson.ini ;;
    *) machine_file=--native-file=$toolchain/meson.ini ;;
  esac
  [ ! -f "$toolchain/meson.ini" ] || return 0
  has_toolchains || die "the toolchain $1 needs micromamba, and Debian 12 on x86-64"
  need run toolchain "toolchain-$1"
  say "creating the toolchain $1 in build/toolchains"
  rm -rf "$root/build/$1" "$root/build/optimized-$1"
  (cd "$root" && python3 -B -m tools.toolchain.create "$1" "$toolchain") || exit
}

# skip_suite NAME REASON: reports a suite that this machine cannot run. Succeeds only in CI, and only
# if the skip is declared.
skip_suite() {
  echo "SKIP  suite $1  ($2)"
  [ -n "${CI:-}" ] || return 69
  grep -qxF "suite $1" "$root/.ci/allowed-skips" && return
  echo "FAIL  suite $1  is not declared in .ci/allowed-skips"
  return 1
}

# need_page: the packages with which the page of reports is built and tested, as its lock file names
# them.
need_page() {
  page=$root/tools/cli/report/page
  mkdir -p "$root/build"
  # npm writes this file last.
  [ -n "$(find "$page/node_modules/.package-lock.json" -newer "$page/package-lock.json" \
    -newer "$page/package.json" 2>/dev/null)" ] || {
    say 'installing the packages of tools/cli/report/page with npm'
    (cd "$page" && logged "$root/build/npm.log" npm ci --ignore-scripts --no-audit --no-fund)
  }
}

# configure DIR MESON-OPTION...: sets a build directory up, or changes its options.
configure() {
  dir=$1
  shift
  if [ -f "$dir/build.ninja" ]; then
    set -- --reconfigure "$@"
  fi
  # Configuring is a page of findings that interests only when it fails.
  meson setup "$@" "$dir" "$root" >"$dir.log" 2>&1 || {
    cat "$dir.log" >&2
    say "cannot configure $dir"
    return 1
  }
  rm -f "$dir.log"
}

# memory Total|Available: in GB, within the container's limit; nothing where the system does not say.
memory() {
  {
    awk -v row="Mem$1:" '$1 == row { print $2 "000" }' /proc/meminfo || sysctl -n hw.memsize || :
    cat "$cgroup/memory.max" "$cgroup/memory/memory.limit_in_bytes" || :
  } 2>/dev/null | awk '$1 > 0 && $1 != "max" && (!least || $1 < least) { least = $1 }
    END { if (least) print int(least / 1e9) }'
}

# cores: the number that this process may use, within the container's quota.
cores() {
  { cat "$cgroup/cpu.max" "$cgroup/cpu/cpu.cfs_quota_us" "$cgroup/cpu/cpu.cfs_period_us" || :; } \
    2>/dev/null | xargs | awk -v count="$(nproc 2>/dev/null || getconf _NPROCESSORS_ONLN)" '
    $1 + 0 > 0 && $1 / $2 < count { count = int(($1 + $2 - 1) / $2) }
    END { print count }'
}

# Whether whole folders are compiled as one file each: that takes half the time, and up to 3 GB for
# each compiler. Said of the machine, not of the moment, because a build directory keeps it.
jumbo() {
  room=$(memory Total)
  if [ "${room:-3}" -ge 3 ]; then echo true; else echo false; fi
}

# Whether each core has enough memory for a compiler that collects no garbage.
large_heap() {
  room=$(memory Total)
  if [ "${room:-0}" -ge $((6 * $(cores))) ]; then echo true; else echo false; fi
}

# job_count GB: how many jobs of that size may run at once: one for each core, if memory allows.
job_count() {
  count=$(cores)
  room=$(memory Available)
  if [ -n "$room" ] && [ "$((room / $1))" -lt "$count" ]; then
    count=$((room / $1))
  fi
  [ "$count" -gt 0 ] || count=1
  echo "$count"
}

# compilers DIR: how many may run at once.
compilers() {
  each=1
  [ ! -f "$1/tools/compile/running.cpp" ] || each=3
  ! grep -qs ggc-min-heapsize=2500000 "$1/build.ninja" || each=5
  job_count "$each"
}

# with_huge_pages COMMAND...: huge pages for a compiler's heap save at least 4 % of its time.
with_huge_pages() {
  GLIBC_TUNABLES="${GLIBC_TUNABLES:-glibc.malloc.hugetlb=1}" "$@"
}

# build_targets DIR TARGET...: builds ninja targets and shows progress on stderr. Standard input
# is left for the program.
build_targets() (
  dir=$1
  shift
  # A new __pycache__ in tools/ would make the program look out of date as soon as it is built.
  export PYTHONDONTWRITEBYTECODE=1
  with_huge_pages python3 "$root/tools/scripts/build_progress.py" "$dir" "$(compilers "$dir")" \
    "$@" </dev/null
)

# configure_release true|false: sets build/release up for the complete program, or for the base
# program alone, unless it can already build that.
configure_release() {
  dir=$root/build/release
  if [ ! -f "$dir/build.ninja" ]; then
    say 'configuring build/release (the first build takes a few minutes)'
    # Meson remembers a header it did not find, so it looks for doctest only once tools/test has
    # installed it.
    configure "$dir" --buildtype=release "-Djumbo=$(jumbo)" "-Dlarge_heap=$(large_heap)" \
      -Dtests=disabled "-Dcomplete=$1"
  elif "$1" && ! grep -q '^build tools/odradek:' "$dir/build.ninja"; then
    configure "$dir" -Dcomplete=true
  fi
}

# build_release_targets TARGET...: builds them in build/release, even beside an optimized build.
build_release_targets() {
  say "building $* in build/release"
  configure_release true
  build_targets "$root/build/release" "$@"
}

# One build at a time per checkout, where the system has flock.
take_lock() {
  mkdir -p "$root/build"
  if command -v flock >/dev/null 2>&1; then
    exec 9>"$root/build/.lock"
    flock 9
  fi
}
