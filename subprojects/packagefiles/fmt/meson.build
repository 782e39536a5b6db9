# fmt has only a CMake build.
project('fmt', 'cpp', version: '12.2.1', license: 'MIT')
fmt_dep = declare_dependency(
  link_with: static_library('fmt', 'src/format.cc', 'src/os.cc', include_directories: 'include'),
  include_directories: include_directories('include'),
)
