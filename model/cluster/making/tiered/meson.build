sources += files('factories.cpp')
