subdir('output')
subdir('search')
subdir('settings')
subdir('space')
