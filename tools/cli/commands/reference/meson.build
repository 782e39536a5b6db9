sources += files(
  'causes.cpp',
  'configs.cpp',
  'examples.cpp',
  'invariants.cpp',
  'schema.cpp',
  'switches.cpp',
  'validate.cpp',
)
