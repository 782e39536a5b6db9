# The generated structs and codecs: model/serving/wire/messages.h and its source.
wire_messages = custom_target('wire_messages',
  command: [import('python').find_installation('python3'), '-B', files('codec/generate.py'),
    '@OUTPUT@'],
  depend_files: files('codec/api_table.py', 'codec/apis.txt'),
  output: ['messages.h', 'messages.cpp'],
)
