if with_real
  sources += files('real_visit.cpp')
endif
sources += files(
  'json.cpp',
  'museum.cpp',
  'search_log.cpp',
  'text.cpp',
  'tournament.cpp',
  'tournament_report.cpp',
  'visit.cpp',
  'visits_report.cpp',
)
