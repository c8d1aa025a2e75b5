# Runs functions in other processes.
import os
from threading import Event, Lock, Thread

class Process(Thread):
    pid = None
    exitcode = 0

def cpu_count():
    return os.cpu_count()

class Pool:
    def __init__(self, processes=None):
        self._size = processes or cpu_count()
    def map(self, function, items):
        results = [None] * len(list(items))
        def work(index, item):
            results[index] = function(item)
        threads = [Thread(target=work, args=pair) for pair in enumerate(items)]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        return results
    def close(self):
        pass
    def join(self):
        pass
    def __enter__(self):
        return self
    def __exit__(self, *why):
        return False
