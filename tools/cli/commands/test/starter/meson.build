sources += files(
  'dead_letters.cpp',
  'discovery.cpp',
  'example_input.cpp',
  'flow_proposal.cpp',
  'printed_lines.cpp',
  'probe.cpp',
  'probe_recording.cpp',
  'protobuf_topics.cpp',
  'starter_scenario.cpp',
  'starter_search.cpp',
  'store_writers.cpp',
)
