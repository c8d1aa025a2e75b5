# Classes that are defined by their fields.
from _missing import freeze as _freeze

class _Missing:
    pass

class _Field:
    def __init__(self, default, default_factory, repr, compare):
        self.default, self.factory, self.repr, self.compare = default, default_factory, repr, compare

def field(default=_Missing, default_factory=None, repr=True, compare=True, metadata=None):
    return _Field(default, default_factory, repr, compare)

def _names(cls):
    names = []
    for base in cls.__bases__:
        names += _names(base)
    own = cls.__dict__.get('__annotations__', {})
    return names + [name for name in own if name not in names]

def dataclass(cls=None, frozen=False, slots=False):
    if cls is None:
        return lambda other: dataclass(other, frozen)
    names = _names(cls)
    defaults = {name: getattr(cls, name) for name in names if hasattr(cls, name)}
    def __init__(self, *given, **named):
        values = dict(zip(names, given))
        values.update(named)
        missing = []
        for name in names:
            if name not in values:
                default = defaults.get(name, _Missing)
                if isinstance(default, _Field):
                    default = default.factory() if default.factory else default.default
                if default is _Missing:
                    missing.append(repr(name))
                values[name] = default
            setattr(self, name, values[name])
        if missing:
            plural = '' if len(missing) == 1 else 's'
            raise TypeError('%s.__init__() missing %d required positional argument%s: %s' % (cls.__name__, len(missing), plural, ' and '.join(missing)))
        if hasattr(self, '__post_init__'):
            self.__post_init__()
        if frozen:
            _freeze(self, tuple([getattr(self, name) for name in names_for('compare')]))
    def names_for(use):
        return [name for name in names if not isinstance(defaults.get(name), _Field) or getattr(defaults[name], use)]
    def __repr__(self):
        return cls.__name__ + '(' + ', '.join(['%s=%r' % (name, getattr(self, name)) for name in names_for('repr')]) + ')'
    def __eq__(self, other):
        return type(self) is type(other) and all([getattr(self, name) == getattr(other, name) for name in names_for('compare')])
    cls.__init__, cls.__repr__, cls.__eq__ = __init__, __repr__, __eq__
    return cls

def asdict(value):
    return dict(vars(value))
