subdir('explain')
subdir('guided')
subdir('shrink')
