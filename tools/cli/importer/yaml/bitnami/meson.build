sources += files('bitnami_reader.cpp', 'bitnami_topics.cpp')
