subdir('migration')
subdir('zk_controller')
subdir('zookeeper')
