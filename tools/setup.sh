# shellcheck shell=sh
# Sourced by tools/odradek and tools/test: finds what the build lacks and installs it by package
# name, then configures and builds. Talks on stderr only, because stdout belongs to the program.
# The caller sets `root` to the checkout.
: "${root:?}"

# One row per piece the build needs: who needs it, how to see that it is there (cmd = a command,
# hdr = a header, py = a Python module), and its package for apt, dnf, pacman, apk, zypper, brew.
# `-` means that the system, or another row, brings it. `base` is the base program, and `run` the
# complete one. A `?` marks a library that the program can do without.
pieces='
base  cmd:c++                    g++                 gcc-c++             gcc             g++           gcc-c++                -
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
test  py:jsonschema              python3-jsonschema  python3-jsonschema  python-jsonschema py3-jsonschema python3-jsonschema  -
test  hdr:lmdb.h                 liblmdb-dev         lmdb-devel          lmdb            lmdb-dev      lmdb-devel             lmdb
test  py:kafka                   python3-kafka       -                   python-kafka-python -           python3-kafka-python   -
test  py:snappy                  python3-snappy      python3-snappy      python-python-snappy - python3-python-snappy  -
test  py:lz4.frame               python3-lz4         python3-lz4         python-lz4      py3-lz4       python3-lz4            -
test  py:zstandard               python3-zstandard   python3-zstandard   python-zstandard py3-zstandard python3-zstandard     -
test  py:yaml                    python3-yaml        python3-pyyaml      python-yaml     py3-yaml      python3-PyYAML         -
test  cmd:openssl                openssl             openssl             openssl         openssl       openssl                openssl
test  cmd:curl                   curl                curl                curl            curl          curl                   curl
test  cmd:jq                     jq                  jq                  jq              jq            jq                     jq
test  cmd:parallel               parallel            parallel            parallel        parallel      gnu_parallel           parallel
test  cmd:xz                     xz-utils            xz                  xz              xz            xz                     xz
dev   cmd:mold                   mold                -                   mold            -             -                      -
lint  cmd:clang-tidy             clang-tidy          clang-tools-extra   clang           clang-extra-tools clang-tools          llvm
lint  cmd:clang-format           clang-format        clang-tools-extra   clang           clang-extra-tools clang-tools          clang-format
lint  cmd:shellcheck             shellcheck          ShellCheck          shellcheck      shellcheck    ShellCheck             shellcheck
lint  cmd:mypy                   mypy                python3-mypy        mypy            py3-mypy      python3-mypy           mypy
java  cmd:javac                  default-jdk-headless java-17-openjdk-devel jdk-openjdk openjdk17     java-17-openjdk-devel  openjdk
maven cmd:mvn                    maven               maven               maven           maven         maven                  maven
pip   cmd:pip3                   python3-pip         python3-pip         python-pip      py3-pip       python3-pip            -
go    cmd:go                     golang-go           golang              go              go            go                     go
openssl cmd:openssl              openssl             openssl             openssl         openssl       openssl                openssl
kcat  cmd:kcat                   kcat                kcat                -               kcat          -                      kcat
curl  cmd:curl                   curl                curl                curl            curl          curl                   curl
postgresql server:postgres       postgresql          postgresql-server   postgresql      postgresql    postgresql-server      postgresql
redis server:redis-server        redis-server        redis               redis           redis         redis                  redis
mariadb server:mariadbd          mariadb-server      mariadb-server      mariadb         mariadb       mariadb                mariadb
ci    cmd:fish                   fish                fish                fish            fish          fish                   fish
ci    system-py:yaml             python3-yaml        python3-pyyaml      python-yaml     py3-yaml      python3-PyYAML         -
grid  cmd:sbatch                 slurm-wlm           -                   -               -             -                      -
page  cmd:node               nodejs              nodejs              nodejs          nodejs        nodejs                 node
page  cmd:npm                npm                 npm                 npm             npm           npm                    -
browser cmd:chromium         chromium            chromium            chromium        chromium      chromium               -
clang cmd:clang++                clang               clang               clang           clang         clang                  -
sanitizers runtime:address       libclang-rt-dev     compiler-rt         compiler-rt     compiler-rt   -                      -
coverage counts:clang++          libclang-rt-dev     compiler-rt         compiler-rt     compiler-rt   -                      -
coverage cmd:llvm-cov            llvm                llvm                llvm            llvm          llvm                   -
optimize cmd:clang++-19          clang-19            -                   -               -             -                      -
optimize cmd:ld.lld-19           lld-19              -                   -               -             -                      -
optimize cmd:llvm-profdata-19    llvm-19             -                   -               -             -                      -
optimize counts:clang++-19       libclang-rt-19-dev  -                   -               -             -                      -
bundle cmd:patchelf              patchelf            patchelf            patchelf        patchelf      patchelf               -
package cmd:dpkg-shlibdeps       dpkg-dev            -                   -               -             -                      -
toolchain cmd:cmake              cmake               -                   -               -             -                      -
toolchain cmd:dpkg-source        dpkg-dev            -                   -               -             -                      -
toolchain cmd:patchelf           patchelf            -                   -               -             -                      -
toolchain cmd:pip3               python3-pip         -                   -               -             -                      -
toolchain-aarch64 cmd:qemu-aarch64 qemu-user         -                   -               -             -                      -
toolchain-libc++ file:/usr/share/unicode/Scripts.txt unicode-data -      -               -             -                      -
toolchain-libc++ system-py:six   python3-six         -                   -               -             -                      -
arm64 cmd:qemu-system-aarch64    qemu-system-arm     -                   -               -             -                      -
arm64 cmd:cpio                   cpio                -                   -               -             -                      -
package-test cmd:skopeo          skopeo              -                   -               -             -                      -
package-test cmd:umoci           umoci               -                   -               -             -                      -
venv  py:ensurepip               python3-venv        python3             python          python3       python3                python
package-test cmd:git             git                 -                   -               -             -                      -
package-test cmd:groff           groff-base          -                   -               -             -                      -
package-test hdr:lmdb.h          liblmdb-dev         -                   -               -             -                      -
package-test cmd:shellcheck      shellcheck          -                   -               -             -                      -
package-test system-py:yaml      python3-yaml        -                   -               -             -                      -
chroot cmd:runc                  runc                -                   -               -             -                      -
chroot cmd:debootstrap           debootstrap         -                   -               -             -                      -
cpython system-py:test.test_socket libpython3.11-testsuite -        -               -             -                      -
cpython cmd:ip                   iproute2            iproute             iproute2        iproute2      iproute2               -
bench hdr:benchmark/benchmark.h  libbenchmark-dev    google-benchmark-devel benchmark    benchmark-dev benchmark-devel        google-benchmark
'

meson_floor=1.0.1
cgroup=/sys/fs/cgroup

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

# is_there cmd:meson | hdr:fmt/format.h | pkg:NAME | py:jsonschema | runtime:address | counts:clang++
is_there() {
  case $1 in
    cmd:c++) command -v "${CXX:-c++}" >/dev/null 2>&1 || [ -n "${CXX:-}" ] ;;
    cmd:javac) command -v javac >/dev/null 2>&1 || [ -x "${JAVA_HOME:-/none}/bin/javac" ] ;;
    cmd:chromium) browser >/dev/null ;;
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
      printf '#include <%s>\n' "${1#hdr:}" | ${CXX:-c++} -std=c++20 -E -x c++ - >/dev/null 2>&1
      ;;
    runtime:*)
      echo 'int main() {}' |
        clang++ "-fsanitize=${1#runtime:}" -x c++ - -o /dev/null >/dev/null 2>&1
      ;;
    counts:*)
      echo 'int main() {}' | "${1#counts:}" -fprofile-generate -x c++ - -o /dev/null >/dev/null 2>&1
      ;;
    system-py:*) /usr/bin/python3 -c "import ${1#system-py:}" >/dev/null 2>&1 ;;
    py:*)
      # Meson runs under the system's Python, which need not be the first on PATH.
      /usr/bin/python3 -c "import ${1#py:}" >/dev/null 2>&1 ||
        python3 -c "import ${1#py:}" >/dev/null 2>&1
      ;;
  esac
}

# browser: where the browser is that opens reports in tests: ODRADEK_BROWSER, or one on PATH.
browser() {
  command -v "${ODRADEK_BROWSER:-chromium}" || command -v chromium-browser ||
    command -v google-chrome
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
  [ "${ODRADEK_INSTALL:-yes}" = no ] && return
  manager=$(package_manager)
  case " $* " in *' run '*) set -- base "$@" ;; esac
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
  command -v meson >/dev/null 2>&1 || return 0  # Nobody who needs it has asked.
  have=$(meson --version)
  oldest=$(printf '%s\n%s\n' "$meson_floor" "$have" | sort -t. -k1,1n -k2,2n -k3,3n | head -n 1)
  [ "$oldest" = "$meson_floor" ] ||
    die "meson $have is too old, $meson_floor is needed; try: pipx install meson"
}

# need_venv DIR REQUIREMENTS: a virtual environment with the Python packages that the file pins.
need_venv() {
  ! { [ -x "$1/bin/python3" ] && cmp -s "$2" "$1/requirements.txt"; } || return 0
  need venv
  say "installing ${2#"$root"/} with pip"
  { python3 -m venv --clear "$1" && logged "$1.log" "$1/bin/python3" -m pip install -q -r "$2"; } ||
    die "pip could not install $2"
  cp "$2" "$1/requirements.txt"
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

# need_kafka ARGUMENT...: what a call with `--real` needs. A folder has Kafka in it; a release may
# have to be fetched.
need_kafka() {
  kafka=''
  before=''
  for word in "$@"; do
    case $before in --real) kafka=$word ;; esac
    case $word in --real=*) kafka=${word#--real=} ;; esac
    before=$word
  done
  if [ -d "$kafka" ]; then need java; else need java maven; fi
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

# has_node: whether Node.js 20.19 or newer is there, after an attempt to install it.
has_node() {
  (need page) && is_there cmd:npm &&
    node -e 'const [a, b] = process.versions.node.split("."); process.exit(+(a * 100 + +b < 2019))'
}

# has_go: whether Go can build tests/clients/go, after an attempt to install it. Go 1.21 and newer
# download the toolchain that go.mod names, unless GOTOOLCHAIN forbids it. Debian 12 has only 1.19.
has_go() {
  (need go) && is_there cmd:go && [ -n "$(go env GOTOOLCHAIN)" ] &&
    (cd "$root/tests/clients/go" && go list -m >/dev/null)
}

# has_java: whether a JDK and Maven are there, after an attempt to install them.
has_java() {
  (need java maven) && is_there cmd:javac && is_there cmd:mvn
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
