# Builds the C++ examples against an installed Odradek. Run them in this folder.
project('properties', 'cpp')
add_project_arguments('-std=c++23', language: 'cpp')
odradek = dependency('odradek')
rapidcheck = meson.get_compiler('cpp').find_library('rapidcheck')
executable('faults_test', 'faults_test.cpp', dependencies: odradek)
executable('settings_test', 'settings_test.cpp', dependencies: [odradek, rapidcheck])
