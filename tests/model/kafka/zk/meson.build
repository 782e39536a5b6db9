subdir('server')
subdir('zk_controller')
subdir('zookeeper')
