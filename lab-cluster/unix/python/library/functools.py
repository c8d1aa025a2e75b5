# Functions that wrap other functions.
def wraps(wrapped):
    return lambda function: function

def reduce(function, items, *start):
    rest = iter(items)
    value = start[0] if start else next(rest)
    for item in rest:
        value = function(value, item)
    return value

def partial(function, *given, **named):
    return lambda *more, **others: function(*given, *more, **{**named, **others})

def lru_cache(maxsize=128, typed=False):
    def decorate(function):
        known = {}
        def cached(*given):
            if given not in known:
                known[given] = function(*given)
            return known[given]
        return cached
    return decorate(maxsize) if callable(maxsize) else decorate

def cache(function):
    return lru_cache(None)(function)
