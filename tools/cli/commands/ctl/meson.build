sources += files('ctl.cpp', 'ctl_request.cpp', 'ctl_text.cpp')
