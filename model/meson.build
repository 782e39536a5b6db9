# Kafka. Each role is a state machine over sim's clock, network and disk.
json_dep = dependency('nlohmann_json', fallback: ['nlohmann_json', 'nlohmann_json_dep'])
# Snappy's own installation has no pkg-config file; only some distributions add one.
snappy_dep = dependency('snappy', required: false)
# The codecs of record batches; Kafka uses the same libraries.
codec_deps = [
  dependency('zlib'),
  snappy_dep.found() ? snappy_dep : cxx.find_library('snappy', has_headers: 'snappy.h'),
  dependency('liblz4'),
  dependency('libzstd'),
]
# Kafka's brokers have RE2/J, its port to Java.
re2_dep = dependency('re2')
threads_dep = dependency('threads')
model_deps = [sim_dep, json_dep, boost_dep, re2_dep] + codec_deps

subdir('analysis')
subdir('base')
subdir('causes')
subdir('check')
subdir('client')
subdir('cluster')
subdir('kafka')
subdir('scenario')
subdir('serving')
