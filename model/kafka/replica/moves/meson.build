sources += files('future_logs.cpp')
