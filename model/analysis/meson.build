subdir('explain')
subdir('guided')
subdir('shrink')
subdir('view')
