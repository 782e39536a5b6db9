sources += files(
  'http_request.cpp',
  'http_response.cpp',
  'http_step.cpp',
  'stream_network.cpp',
)
