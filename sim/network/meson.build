sources += files(
  'admission.cpp',
  'card.cpp',
  'limits.cpp',
  'link.cpp',
  'network.cpp',
  'parked.cpp',
  'retransmission.cpp',
  'tcp.cpp',
  'topology.cpp',
)
