sources += files(
  'configs.cpp',
  'examples.cpp',
  'invariants.cpp',
  'schema.cpp',
  'switches.cpp',
  'validate.cpp',
)
