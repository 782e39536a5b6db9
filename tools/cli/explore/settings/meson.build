sources += files('safe_settings.cpp')
