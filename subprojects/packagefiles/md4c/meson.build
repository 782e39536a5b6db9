# md4c is built with CMake; of it the parser is needed, which is one file.
project('md4c', 'c', version: '0.6.0', license: 'MIT')
md4c_dep = declare_dependency(
  link_with: static_library('md4c', 'src/md4c.c', c_args: '-DMD4C_USE_UTF8'),
  include_directories: include_directories('src'),
)
