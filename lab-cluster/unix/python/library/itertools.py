# Functions that combine iterators.
def count(start=0, step=1):
    while True:
        yield start
        start += step

def cycle(items):
    kept = list(items)
    while kept:
        for item in kept:
            yield item

def repeat(item, times=None):
    while times is None or times > 0:
        yield item
        times = None if times is None else times - 1

def chain(*parts):
    for part in parts:
        for item in part:
            yield item

def islice(items, *limits):
    start, stop = (0, limits[0]) if len(limits) == 1 else limits[:2]
    step = limits[2] if len(limits) > 2 else 1
    for index, item in enumerate(items):
        if stop is not None and index >= stop:
            return
        if index >= start and (index - start) % step == 0:
            yield item
        if stop is not None and index + 1 >= stop:
            return

def product(*parts):
    made = [[]]
    for part in parts:
        kept = list(part)
        made = [first + [item] for first in made for item in kept]
    return iter([tuple(each) for each in made])
