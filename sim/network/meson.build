sources += files(
  'admission.cpp',
  'card.cpp',
  'limits.cpp',
  'link.cpp',
  'middlebox.cpp',
  'network.cpp',
  'parked.cpp',
  'retransmission.cpp',
  'tcp.cpp',
  'topology.cpp',
)
