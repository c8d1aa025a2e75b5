word: first
count: 1
objects: []
