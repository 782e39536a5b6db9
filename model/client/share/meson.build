sources += files(
  'consumer.cpp',
  'context.cpp',
  'fetch_buffer.cpp',
  'membership.cpp',
  'request_manager.cpp',
  'responses.cpp',
  'work.cpp',
)
