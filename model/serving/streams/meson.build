sources += files('http_caller.cpp', 'http_request.cpp', 'http_response.cpp', 'stream_network.cpp')
