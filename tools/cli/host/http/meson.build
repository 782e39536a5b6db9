sources += files('http_client.cpp', 'http_server.cpp')
