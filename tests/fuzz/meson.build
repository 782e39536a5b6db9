# Replays the inputs that the fuzzers have kept; README.md says how to look for more.
replay_main = static_library('replay_main', 'replay_corpus.cpp',
  dependencies: header_deps, override_options: test_options)
# name, source, folder of the inputs, mutations of each input, further libraries
foreach row : [
  ['bytes', 'read_bytes.cpp', 'corpus', '20', []],
  ['texts', 'read_texts.cpp', 'texts', '200', [analysis_lib]],
  ['requests', 'read_requests.cpp', 'requests', '1000', [serving_lib, analysis_lib]],
]
  test('fuzz' / row[2],
    executable('replay_' + row[0], row[1], generated_headers,
      link_with: row[4] + replay_main,
      dependencies: model_dep,
      override_options: test_options),
    args: [meson.current_source_dir() / row[2], row[3]],
    suite: 'fuzz', timeout: 60)
  if get_option('fuzz')
    executable('fuzz_read_' + row[0], row[1], generated_headers,
      cpp_args: '-fsanitize=fuzzer',
      link_with: row[4],
      dependencies: model_dep,
      link_args: '-fsanitize=fuzzer')
  endif
endforeach
