# Allocates for the program where it is there: a run is mostly small objects of a few sizes. The
# sanitizers bring an allocator of their own, and a test runs as well with the system's.
allocator_dep = dependency('', required: false)
if get_option('b_sanitize') == 'none' and host_machine.system() == 'linux'
  if cxx.find_library('mimalloc', has_headers: 'mimalloc.h', required: false).found()
    # Hardly anything asks it by name: it takes the place of malloc.
    block_cache_dep = declare_dependency(
      sources: files('block_cache.cpp'),
      link_args: '-Wl,--push-state,--no-as-needed,-lmimalloc,--pop-state',
    )
    allocator_dep = declare_dependency(
      sources: files('large_pages.cpp'),
      dependencies: block_cache_dep,
    )
  endif
endif

sources += files(
  'child_process.cpp',
  'cpu_time.cpp',
  'file_lock.cpp',
  'jobs.cpp',
  'path_part.cpp',
  'processes.cpp',
  'scratch_directory.cpp',
  'shell_words.cpp',
  'signals.cpp',
  'temporary_shelf.cpp',
  'whole_file.cpp',
)
subdir('http')
