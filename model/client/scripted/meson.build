sources += files(
  'exceptions.cpp',
  'scripted_client.cpp',
  'scripted_consumer.cpp',
  'scripted_producer.cpp',
)
