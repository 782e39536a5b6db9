sources += files('controller_channel.cpp', 'fetch_session_handler.cpp', 'network_client.cpp')
