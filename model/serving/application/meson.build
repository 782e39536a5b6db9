subdir('flows')
subdir('progress')
