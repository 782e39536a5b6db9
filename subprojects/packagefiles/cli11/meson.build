# Replaces CLI11's own build file, which needs Meson 1.3. Debian 12 has 1.0.1.
project('CLI11', 'cpp', version: '2.7.2', license: 'BSD-3-Clause')
CLI11_dep = declare_dependency(include_directories: include_directories('include'))
