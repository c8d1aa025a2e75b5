# Counters, ordered dictionaries and other containers.
from _collections import Counter, defaultdict

OrderedDict = dict

def namedtuple(name, fields):
    names = fields.replace(',', ' ').split() if isinstance(fields, str) else fields
    class Record:
        def __init__(self, *values, **named):
            for field, value in list(zip(names, values)) + list(named.items()):
                setattr(self, field, value)
        def __iter__(self):
            return iter([getattr(self, field) for field in names])
        def __getitem__(self, index):
            return getattr(self, names[index])
        def __repr__(self):
            return name + '(' + ', '.join(['%s=%r' % (field, getattr(self, field)) for field in names]) + ')'
    return Record

class deque:
    def __init__(self, items=(), maxlen=None):
        self._items, self.maxlen = [], maxlen
        for item in items:
            self.append(item)
    def append(self, item):
        self._items.append(item)
        if self.maxlen is not None and len(self._items) > self.maxlen:
            self._items.pop(0)
    def appendleft(self, item):
        self._items.insert(0, item)
        if self.maxlen is not None and len(self._items) > self.maxlen:
            self._items.pop()
    def pop(self):
        return self._items.pop()
    def popleft(self):
        return self._items.pop(0)
    def __len__(self):
        return len(self._items)
    def __iter__(self):
        return iter(self._items)
    def __getitem__(self, index):
        return self._items[index]
    def __repr__(self):
        return 'deque(%r)' % self._items
