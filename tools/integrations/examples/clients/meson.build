# Builds the C++ example against an installed Odradek. Run it in this folder.
project('clients', 'cpp')
add_project_arguments('-std=c++23', language: 'cpp')
executable('exactly_once_test', 'exactly_once_test.cpp', dependencies: dependency('odradek'))
