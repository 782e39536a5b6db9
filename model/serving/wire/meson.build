# The generated structs and codecs: model/serving/wire/messages.h and its source.
wire_messages = custom_target('wire_messages',
  command: [python, '-B', files('codec/generate.py'), '@OUTPUT@'],
  depend_files: files('codec/api_table.py', 'codec/apis.txt'),
  output: ['messages.h', 'messages.cpp'],
)
generated_headers += wire_messages[0]

sources += files('payloads.cpp', 'reports.cpp')
subdir('broker')
subdir('codec')
subdir('handlers')
