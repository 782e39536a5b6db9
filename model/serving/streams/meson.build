sources += files(
  'http_request.cpp',
  'http_response.cpp',
  'stream_network.cpp',
)
