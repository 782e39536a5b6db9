subdir('output')
subdir('search')
subdir('space')
