seccomp_dep = dependency('libseccomp', version: '>=2.5.1',
  required: get_option('virtual_time').require(
    host_machine.system() == 'linux' and host_machine.cpu_family() == 'x86_64',
    error_message: 'virtual time for programs needs Linux on x86-64'),
)
with_virtual_time = seccomp_dep.found()
supervisor_libs = []
if not with_virtual_time
  subdir_done()
endif

supervisor_libs += static_library('supervisor',
  'calls/call.cpp',
  'calls/call_table.cpp',
  'calls/exec.cpp',
  'calls/files.cpp',
  'calls/futex.cpp',
  'calls/paths.cpp',
  'calls/poll.cpp',
  'calls/processes.cpp',
  'calls/signals.cpp',
  'calls/sockets.cpp',
  'calls/system.cpp',
  'calls/time.cpp',
  'channels.cpp',
  'clock.cpp',
  'host/call_filter.cpp',
  'host/cpu_claim.cpp',
  'host/spawn.cpp',
  'host/tracee.cpp',
  'host/watchdog.cpp',
  'machine.cpp',
  'program.cpp',
  'scheduler.cpp',
  'supervisor.cpp',
  'thread.cpp',
  override_options: ['unity=on', 'unity_size=40',
    'optimization=' + (optimization == '3' ? '2' : optimization)],
  dependencies: [tools_deps, seccomp_dep],
  build_by_default: false,
)
