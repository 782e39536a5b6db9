# Compiles `sources`, the files of model/ and tools/.

# With `jumbo`, each row is compiled as one file. A folder that no row names belongs to the unit of
# its parent. The base program links the libraries `model` and `cli_base`.
# Level 2 is for the folders with most samples in the benchmarks. A further unit repeats many
# template instantiations, which costs more than a lower level saves.
# unit, library, optimization in a release build, folders or files
units = [
  ['running', 'model', '2', ['model/cluster', 'model/cluster/delays/delay_totals.cpp',
    'model/cluster/delays/delay_tracker.cpp', 'model/cluster/delays/wait_log.cpp',
    'model/cluster/delays/write_tracker.cpp', 'model/kafka/machine']],
  ['client', 'model', '2', ['model/client']],
  ['server', 'model', '2', ['model/base/messages', 'model/base/metadata', 'model/base/network',
    'model/base/observations', 'model/base/process', 'model/base/record', 'model/kafka/kraft',
    'model/kafka/log', 'model/kafka/metadata', 'model/kafka/replica', 'model/kafka/server']],
  # It has all files of this level that include partition.h, so that an edit there spares the rest.
  ['outcome', 'model', '1', ['model/check/tiered', 'model/cluster/actions', 'model/cluster/delays',
    'model/cluster/faults', 'model/cluster/findings',
    'model/cluster/making', 'model/cluster/moves', 'model/cluster/outcome', 'model/cluster/scaling',
    'model/cluster/share', 'model/cluster/tiered', 'model/kafka/broker/broker_control.cpp',
    'model/kafka/broker/moves', 'model/kafka/broker/share', 'model/kafka/broker/tiered']],
  ['check', 'model', '1', ['model/base/catalog', 'model/causes', 'model/check']],
  ['controller', 'model', '1', ['model/base', 'model/kafka/controller', 'model/kafka/zk']],
  ['broker', 'model', '1', ['model', 'model/base/assignors']],
  ['scenario', 'model', 'g', ['model/base/switches', 'model/base/words', 'model/scenario']],
  ['analysis', 'analysis', '1', ['model/analysis']],
  ['gateway', 'serving', '2', ['model/serving/gateway', 'model/serving/observer',
    'model/serving/application/client_observer.cpp',
    'model/serving/wire', 'model/serving/wire/handlers/records']],
  ['handlers', 'serving', 'g', ['model/serving', 'model/serving/wire/handlers']],
  ['programs', 'serving', 'g', ['model/serving/application', 'model/serving/error_paths',
    'model/serving/gateway/gateway_operations.cpp', 'model/serving/programs']],
  ['formats', 'serving', 'g', ['model/serving/formats']],
  ['runner', 'cli_base', 'g', ['tools/cli/app', 'tools/cli/commands/reference',
    'tools/cli/commands/run', 'tools/cli/host', 'tools/cli/output', 'tools/cli/runner']],
  ['supervisor', 'cli', '2', ['tools/programs/supervisor']],
  ['durability', 'cli', 'g', ['tools/cli/commands/storage', 'tools/durability']],
  ['sockets', 'cli', 'g', ['tools/cli/host/http', 'tools/serve/security',
    'tools/serve/transport']],
  ['serve', 'cli', 'g', ['tools/cli/commands/course', 'tools/cli/commands/ctl',
    'tools/cli/commands/serve', 'tools/cli/commands/test', 'tools/programs',
    'tools/serve']],
  ['real', 'cli', 'g', ['tools/real']],
  ['importer', 'cli', 'g', ['tools/cli/commands/new', 'tools/import']],
  ['assess', 'cli', 'g', ['tools/assess', 'tools/cli/commands/assess']],
  ['explore', 'cli', 'g', ['tools/assess/explore', 'tools/cli/commands/explore']],
  ['campaigns', 'cli', 'g', ['tools/cli/commands/check',
    'tools/cli/commands/run/client_events.cpp',
    'tools/cli/commands/risk', 'tools/cli/commands/shrink', 'tools/cli/commands/sweep',
    'tools/cli/commands/tune', 'tools/cli/report/campaign', 'tools/cli/runner/campaign',
    'tools/cli/runner/shrinking', 'tools/cli/runner/trials']],
  ['commands', 'cli', 'g', ['tools/cli', 'tools/cli/output/typed_line.cpp']],
]
unit_of = {}
foreach row : units
  foreach folder : row[3]
    unit_of += {folder: row[0]}
  endforeach
endforeach

# In a subproject, the path of a file starts with the subproject's folder.
root_length = as_library ? fs.parent(root_file).split('/').length() : 0
unit_template = files('unit.cpp.in')
includes_of = {}
sources_of = {}
foreach source : sources
  folder = ''
  names = fs.parent(source).split('/')
  foreach depth : range(root_length, names.length())
    folder = folder / names[depth]
    if folder in unit_of
      unit = unit_of[folder]
    endif
  endforeach
  unit = unit_of.get(folder / fs.name(source), unit)
  if (jumbo or as_library) and folder not in get_option('separate')
    line = '#include "@0@"\n'.format(folder / fs.name(source))
    includes_of += {unit: includes_of.get(unit, '') + line}
  else
    sources_of += {unit: sources_of.get(unit, []) + source}
  endif
endforeach
foreach unit, includes : includes_of
  sources_of += {unit: sources_of.get(unit, []) +
    configure_file(input: unit_template, output: unit + '.cpp', configuration: {'files': includes})}
endforeach

# Meson precompiles a header for each target, so all units with the same flags share one target.
cold_level = as_library or profile != 'none' ? '1' : 'g'
cold_level = optimization == '3' ? cold_level : optimization
cold_level = get_option('branch_coverage') ? '0' : cold_level
cold_optimization = 'optimization=' + cold_level
target_of = {}
sources_at = {cold_level: as_library ? [] : main_source}
foreach row : units
  level = optimization != '3' or row[2] == 'g' ? cold_level : row[2]
  if profile != 'none' and row[1] == 'model' and row[2] != 'g'
    level = 'profiled'
  endif
  name = row[1] in ['serving', 'cli'] ? level + '_complete' : level
  target_of += {row[0]: name}
  sources_at += {name: sources_at.get(name, []) + sources_of.get(row[0], [])}
endforeach

args_at = {'profiled': profile_args}
if jumbo and optimization == '3' and cxx.get_id() == 'gcc'
  # These passes of -O2 take a quarter of the time, and make a run only 3 % faster.
  args_at += {'2': ['-fno-code-hoisting', '-fno-gcse', '-fno-inline-functions', '-fno-ipa-cp',
    '-fno-ipa-icf', '-fno-ipa-sra', '-fno-tree-pre', '-fno-tree-vectorize', '-fno-tree-vrp']}
endif
base_header_deps = []
foreach dep : as_library ? model_deps : base_deps
  base_header_deps += dep.partial_dependency(compile_args: true, includes: true)
endforeach
# `debug` steps a Simulation, whose headers include each other by their installed names.
header_deps = base_header_deps + declare_dependency(include_directories: '../library')
foreach dep : complete_deps
  header_deps += dep.partial_dependency(compile_args: true, includes: true)
endforeach
target_at = {}
foreach name, level_sources : sources_at
  if level_sources.length() == 0
    continue
  endif
  level = name.split('_')[0]
  target_at += {name: static_library('level_' + name, level_sources, generated_headers,
    cpp_pch: 'precompiled' / (level == cold_level and optimization == '3' ? 'tools.h' : 'model.h'),
    cpp_args: jumbo_args + args_at.get(level, []),
    dependencies: name == level ? base_header_deps : header_deps,
    override_options: ['optimization=' + (level == 'profiled' ? '2' : level), 'unity=off'] +
      library_options,
    build_by_default: false,
  )}
endforeach

objects_of = {}
foreach row : units
  if row[0] in sources_of
    objects = target_at[target_of[row[0]]].extract_objects(sources_of[row[0]])
    objects_of += {row[1]: objects_of.get(row[1], []) + objects}
  endif
endforeach
if as_library
  subdir_done()
endif

model_lib = static_library('model', objects: objects_of['model'])
analysis_lib = static_library('analysis', objects: objects_of['analysis'])
serving_lib = static_library('serving', wire_messages,
  objects: objects_of['serving'],
  cpp_args: jumbo_args,
  build_by_default: false,
  dependencies: header_deps + complete_deps,
  override_options: cold_optimization,
)
main_lib = static_library('main', objects: target_at[cold_level].extract_objects(main_source))
model_dep = declare_dependency(link_with: model_lib, dependencies: model_deps)
