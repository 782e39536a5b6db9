sources += files(
  'batch_decoder.cpp',
  'restored_log.cpp',
  'restored_state.cpp',
  'saved_state.cpp',
  'state_capture.cpp',
)
