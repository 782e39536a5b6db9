project('odradek', 'cpp',
  version: '0.6.0',
  license: 'Apache-2.0',
  meson_version: '>=1.0.1',
  default_options: [
    'buildtype=release',
    'warning_level=2',  # 3 is -Wpedantic, which dislikes the 128-bit integers we need.
    'b_ndebug=false',
    'b_staticpic=false',  # No code of ours is loaded as a library, so calls may be inlined.
  ],
)

cxx = meson.get_compiler('cpp')
fs = import('fs')

oldest_compiler = {'gcc': '16', 'clang': '22'}.get(cxx.get_id(), '0')
libstdcxx = cxx.get_define('_GLIBCXX_RELEASE', prefix: '#include <version>')
if cxx.version().version_compare('<' + oldest_compiler) or (
    libstdcxx != '' and libstdcxx.version_compare('<16'))
  error('Odradek needs GCC 16, or clang 22 with libc++ or the library of GCC 16. Install one,',
    'and delete this build directory, which uses', cxx.get_id(), cxx.version())
endif

# The build directory records this path, and outlives a virtual environment.
python = find_program(run_command(find_program('python3', version: '>=3.15'), '-c',
  'import os, sys; print(os.path.realpath(sys.executable))', check: true).stdout().strip())

# The Meson of Debian 12 has no such value for `cpp_std`.
add_project_arguments('-std=c++23', language: 'cpp')

add_project_arguments(
  cxx.get_supported_arguments([
    # Decisions are integers everywhere; this keeps the few reported decimals equal everywhere too.
    '-ffp-contract=off',
    # arm64 has an unsigned char by default, which would change comparisons and hashes of bytes.
    '-fsigned-char',
    # Gives uninitialized variables a fixed value, so that a bug that reads one is reproducible.
    '-ftrivial-auto-var-init=pattern',
    # An index past the end stops the run in release builds too. Newer mesons do this themselves.
    '-U_GLIBCXX_ASSERTIONS',
    '-D_GLIBCXX_ASSERTIONS=1',
    # A hidden name, a base class that leaks and a silent cast are bugs in waiting.
    '-Wshadow',
    '-Wnon-virtual-dtor',
    '-Woverloaded-virtual',
    '-Wold-style-cast',
    '-Wextra-semi',
    # A double in a decision would differ between machines; let none slip in by promotion.
    '-Wdouble-promotion',
    '-Wfloat-conversion',
    # Designated initializers deliberately omit the members that keep their defaults.
    '-Wno-missing-field-initializers',
  ]),
  language: 'cpp',
)

# A jumbo build compiles each folder as one file. Warnings are off, because g++ would report names
# that shadow each other only there; tools/lint enforces them. A larger heap saves the 5% of its
# time that g++ spends on garbage collection.
jumbo = get_option('jumbo')
jumbo_args = jumbo ? ['-w'] : []
if jumbo and cxx.get_id() == 'gcc'
  jumbo_args += '--param=ggc-min-heapsize=' + (get_option('large_heap') ? '2500000' : '1000000')
  # g++ would clear a structure of a few hundred bytes with an instruction that has a high startup
  # cost. Other builds omit this option, because the clang-based tools that read their compile
  # commands do not know it.
  jumbo_args += cxx.get_supported_arguments('-mstringop-strategy=libcall')
endif

# Profile-guided optimization of sim/ and model/ (tools/optimize). The profile is in the build
# directory.
profile = get_option('profile')
profile_args = []
if profile != 'none' and cxx.get_id() not in ['gcc', 'clang']
  error('-Dprofile=' + profile + ' needs g++ or clang++')
elif profile == 'generate'
  profile_args = ['-fprofile-generate']
elif profile == 'use' and cxx.get_id() == 'gcc'
  # An event passes through some hundred small functions, of which -O2 would inline few.
  # Without the correction, g++ 16 stops at a counter that disagrees with another.
  profile_args = ['-fprofile-use', '-fprofile-correction', '-Wno-missing-profile', '-flto=auto',
    '-fno-plt', '--param=max-inline-insns-auto=80', '--param=inline-unit-growth=100']
elif profile == 'use'
  profile_args = ['-fprofile-use=' + meson.current_build_dir() / 'counts.profdata', '-flto=thin',
    '-fno-plt']
  # The hot path exceeds the CPU's caches. So inline across files within limits, lay out hot code
  # contiguously, and separate it from cold code.
  add_project_link_arguments('-Wl,--lto-O3', '-Wl,-mllvm,-import-instr-limit=300',
    '-Wl,-mllvm,-hot-callsite-threshold=1000', '-Wl,-mllvm,-enable-ext-tsp-block-placement',
    language: 'cpp')
  if host_machine.cpu_family() == 'x86_64'
    # Keeps branchless searches branchless.
    add_project_link_arguments('-Wl,-mllvm,-x86-cmov-converter=false', language: 'cpp')
    add_project_link_arguments('-Wl,-mllvm,-enable-split-machine-functions',
      '-Wl,-z,keep-text-section-prefix', language: 'cpp')
  endif
endif
if profile != 'none' and cxx.get_id() == 'clang'
  # Zeros are cheaper than the pattern, and equally deterministic.
  profile_args += cxx.get_supported_arguments('-ftrivial-auto-var-init=zero')
  # Most hot loops have one or two iterations, so unrolling and vectorizing only add code.
  profile_args += ['-fno-unroll-loops', '-fno-vectorize']
endif
add_project_link_arguments(profile_args, language: 'cpp')

if get_option('branch_coverage')
  # Relocated counters are mapped to a file, so workers that end with _exit() are counted too.
  add_project_arguments('-fprofile-instr-generate', '-fcoverage-mapping',
    '-fprofile-list=' + meson.current_source_dir() / 'tests/coverage/sources.txt',
    '-mllvm', '-runtime-counter-relocation', language: 'cpp')
  add_project_link_arguments('-fprofile-instr-generate', language: 'cpp')
endif

# As a subproject, build only the library and its header, optimized regardless of the parent's
# settings, and without debug information to save build time.
as_library = meson.is_subproject()
optimization = as_library ? '3' : get_option('optimization')
library_options = as_library ? ['debug=false'] : []
if as_library
  jumbo_args = ['-w']
endif

subdir('sim')
# Each folder adds its files to `sources`, and tools/compile turns them into libraries.
root_file = files('meson.build')[0]
sources = []
generated_headers = []
# The libraries that only the complete program needs. No unit of the base program gets their flags,
# so adding them later recompiles nothing.
complete = get_option('complete') and not as_library
complete_deps = []
subdir('model')
if not as_library
  subdir('tools/cli')
  subdir('tools/assess')
  subdir('tools/import')
  subdir('tools/programs')
  subdir('tools/durability')  # After the supervisor, which looks for libseccomp.
  subdir('tools/real')
  subdir('tools/serve')
endif
subdir('tools/compile')
subdir('tools/library')
if as_library
  subdir_done()
endif
subdir('tools')
if not complete
  subdir_done()
endif
subdir('tests')

summary({
  'compiler': '@0@ @1@'.format(cxx.get_id(), cxx.version()),
  'build type': get_option('buildtype'),
  'tests': build_tests,
  'LMDB backend': lmdb_found,
  'mimalloc': allocator_dep.found(),
  'benchmarks': benchmark_dep.found(),
}, bool_yn: true)
