subdir('coordinator')
subdir('leader')
subdir('persister')
