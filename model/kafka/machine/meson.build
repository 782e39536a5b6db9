sources += files(
  'broker_machine.cpp',
  'broker_machine_life.cpp',
  'client_machine.cpp',
  'collector.cpp',
  'machine.cpp',
  'processor.cpp',
)
