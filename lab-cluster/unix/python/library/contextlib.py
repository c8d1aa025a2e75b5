# Helpers for the statement `with`.
def contextmanager(function):
    class Manager:
        def __init__(self, *given, **named):
            self._generator = function(*given, **named)
        def __enter__(self):
            return next(self._generator)
        def __exit__(self, *why):
            for _ in self._generator:
                pass
            return False
    return Manager

class suppress:
    def __init__(self, *types):
        self._types = types
    def __enter__(self):
        return self
    def __exit__(self, type, value, traceback):
        return type is not None and issubclass(type, self._types)
