# Threads, and the objects that coordinate them.
import _thread, time

class Thread:
    def __init__(self, group=None, target=None, name=None, args=(), kwargs={}, daemon=False):
        self._target, self._args, self._kwargs, self.daemon = target, args, kwargs, daemon
        self.name = name or 'Thread'
        self._index = None
    def run(self):
        if self._target is not None:
            self._target(*self._args, **self._kwargs)
    def start(self):
        self._index = _thread.start(self.run, (), {}, self.daemon)
    def join(self, timeout=None):
        _thread.join(self._index, timeout)
    def is_alive(self):
        return self._index is not None and _thread.is_alive(self._index)

class Lock:
    def __init__(self):
        self._is_held = False
    def acquire(self, blocking=True, timeout=-1):
        end = time.monotonic() + timeout
        while self._is_held:
            if not blocking or (timeout >= 0 and time.monotonic() >= end):
                return False
            time.sleep(0.001)
        self._is_held = True
        return True
    def release(self):
        if not self._is_held:
            raise RuntimeError('release unlocked lock')
        self._is_held = False
    def locked(self):
        return self._is_held
    def __enter__(self):
        self.acquire()
        return self
    def __exit__(self, *why):
        self.release()

class RLock(Lock):
    _owner, _count = None, 0
    def acquire(self, blocking=True, timeout=-1):
        if self._owner != _thread.get_ident() and not Lock.acquire(self, blocking, timeout):
            return False
        self._owner, self._count = _thread.get_ident(), self._count + 1
        return True
    def release(self):
        if self._owner != _thread.get_ident():
            raise RuntimeError('cannot release un-acquired lock')
        self._count -= 1
        if self._count == 0:
            self._owner = None
            Lock.release(self)

class Event:
    def __init__(self):
        self._is_set = False
    def is_set(self):
        return self._is_set
    def set(self):
        self._is_set = True
    def clear(self):
        self._is_set = False
    def wait(self, timeout=None):
        end = None if timeout is None else time.monotonic() + timeout
        while not self._is_set and (end is None or time.monotonic() < end):
            time.sleep(0.1 if end is None else min(0.1, max(0, end - time.monotonic())))
        return self._is_set
