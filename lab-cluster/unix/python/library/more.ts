// Further modules that are written in Python: regular expressions, arguments, processes, digests.

export const re = String.raw`
import _re

IGNORECASE = I = 2
MULTILINE = M = 8
DOTALL = S = 16

class Match:
    def __init__(self, text, found):
        self.string, self._spans, self._names = text, found[0], found[1]
    def span(self, group=0):
        span = self._names[group] if isinstance(group, str) else self._spans[group]
        return (-1, -1) if span is None else span
    def start(self, group=0):
        return self.span(group)[0]
    def end(self, group=0):
        return self.span(group)[1]
    def _text(self, group):
        start, end = self.span(group)
        return None if start < 0 else self.string[start:end]
    def group(self, *groups):
        if len(groups) > 1:
            return tuple([self._text(group) for group in groups])
        return self._text(groups[0] if groups else 0)
    def groups(self, default=None):
        return tuple([default if self._text(group) is None else self._text(group) for group in range(1, len(self._spans))])
    def groupdict(self):
        return {name: self._text(name) for name in self._names}
    def __getitem__(self, group):
        return self._text(group)
    def __repr__(self):
        return '<re.Match object; span=%r, match=%r>' % (self.span(), self.group())

class Pattern:
    def __init__(self, pattern, flags=0):
        self.pattern = pattern
        self._flags = ('i' if flags & 2 else '') + ('m' if flags & 8 else '') + ('s' if flags & 16 else '')
    def search(self, text, start=0):
        found = _re.find(self.pattern, self._flags, text, start)
        return None if found is None else Match(text, found)
    def match(self, text):
        found = _re.find('(?<![^])(?:' + self.pattern + ')', self._flags, text, 0)
        return None if found is None else Match(text, found)
    def fullmatch(self, text):
        found = _re.find('(?<![^])(?:' + self.pattern + ')(?![^])', self._flags, text, 0)
        return None if found is None else Match(text, found)
    def finditer(self, text):
        start = 0
        while start <= len(text):
            match = self.search(text, start)
            if match is None:
                return
            yield match
            start = match.end() + (1 if match.end() == match.start() else 0)
    def findall(self, text):
        return [match.group() if len(match._spans) == 1 else match.group(1) if len(match._spans) == 2 else match.groups('') for match in self.finditer(text)]
    def sub(self, by, text, count=0):
        made, at = '', 0
        for index, match in enumerate(self.finditer(text)):
            if count and index >= count:
                break
            made += text[at:match.start()] + (by(match) if callable(by) else _fill(by, match))
            at = match.end()
        return made + text[at:]
    def split(self, text, maxsplit=0):
        parts, at = [], 0
        for index, match in enumerate(self.finditer(text)):
            if maxsplit and index >= maxsplit:
                break
            parts += [text[at:match.start()]] + list(match.groups())
            at = match.end()
        return parts + [text[at:]]

def _fill(by, match):
    made = by.replace('\\n', '\n').replace('\\t', '\t')
    for group in range(len(match._spans)):
        made = made.replace('\\g<%d>' % group, match.group(group) or '').replace('\\%d' % group, match.group(group) or '')
    for name in match._names:
        made = made.replace('\\g<%s>' % name, match.group(name) or '')
    return made

def compile(pattern, flags=0):
    return pattern if isinstance(pattern, Pattern) else Pattern(pattern, flags)
def search(pattern, text, flags=0):
    return compile(pattern, flags).search(text)
def match(pattern, text, flags=0):
    return compile(pattern, flags).match(text)
def fullmatch(pattern, text, flags=0):
    return compile(pattern, flags).fullmatch(text)
def findall(pattern, text, flags=0):
    return compile(pattern, flags).findall(text)
def finditer(pattern, text, flags=0):
    return compile(pattern, flags).finditer(text)
def sub(pattern, by, text, count=0, flags=0):
    return compile(pattern, flags).sub(by, text, count)
def split(pattern, text, maxsplit=0, flags=0):
    return compile(pattern, flags).split(text, maxsplit)
def escape(text):
    return ''.join([c if c.isalnum() or c == '_' else '\\' + c for c in text])
`;

export const hashlib = String.raw`
import _digest

class _Hash:
    def __init__(self, name, data=b''):
        self.name, self._data = name, data
    def update(self, data):
        self._data += data
    def hexdigest(self):
        return _digest.digest(self.name, self._data)

def new(name, data=b''):
    return _Hash(name, data)
def md5(data=b''):
    return _Hash('md5', data)
def sha1(data=b''):
    return _Hash('sha1', data)
def sha256(data=b''):
    return _Hash('sha256', data)
`;

export const argparse = String.raw`
import sys
from _missing import missing as _missing

class Namespace:
    def __repr__(self):
        return 'Namespace(' + ', '.join(['%s=%r' % pair for pair in vars(self).items()]) + ')'

class ArgumentParser:
    def __init__(self, prog=None, description=None, epilog=None, usage=None, add_help=True, allow_abbrev=True):
        self.prog = prog or sys.argv[0].split('/')[-1]
        self._options, self._operands = [], []
    def add_argument(self, *names, **settings):
        allowed = {'action': ['store', 'store_true'], 'nargs': [] if names[0].startswith('-') else ['?', '*', '+']}
        for key, value in settings.items():
            if key not in ('default', 'dest', 'help', 'metavar', 'required', 'type', 'choices') and value not in allowed.get(key, []):
                _missing('%s=%r of add_argument()' % (key, value))
        long = [name for name in names if name.startswith('--')]
        name = (long or list(names))[0].lstrip('-').replace('-', '_')
        settings['name'] = settings.get('dest', name)
        settings['names'] = names
        (self._options if names[0].startswith('-') else self._operands).append(settings)
    def error(self, message):
        sys.stderr.write('usage: %s [-h]\n%s: error: %s\n' % (self.prog, self.prog, message))
        sys.exit(2)
    def _value(self, settings, text):
        try:
            value = settings['type'](text) if 'type' in settings else text
        except ValueError:
            self.error('argument %s: invalid %s value: %r' % ('/'.join(settings['names']), settings['type'].__name__, text))
        if value not in settings.get('choices', [value]):
            self.error('argument %s: invalid choice: %r' % ('/'.join(settings['names']), value))
        return value
    def parse_args(self, args=None):
        found, operands, words = Namespace(), [], list(sys.argv[1:] if args is None else args)
        for settings in self._options + self._operands:
            flag = settings.get('action') == 'store_true'
            setattr(found, settings['name'], settings.get('default', False if flag else None))
        seen = []
        while words:
            word = words.pop(0)
            name, equals, value = word.partition('=')
            match = [settings for settings in self._options if name in settings['names']]
            if not match:
                if word in ('-h', '--help'):
                    _missing('the help text of argparse')
                if word.startswith('-') and len(word) > 1 and not word[1:].replace('.', '').isdigit():
                    self.error('unrecognized arguments: ' + word)
                operands.append(word)
                continue
            seen.append(match[0]['name'])
            if match[0].get('action') == 'store_true':
                setattr(found, match[0]['name'], True)
            elif equals or words:
                setattr(found, match[0]['name'], self._value(match[0], value if equals else words.pop(0)))
            else:
                self.error('argument %s: expected one argument' % '/'.join(match[0]['names']))
        missing = ['/'.join(each['names']) for each in self._options if each.get('required') and each['name'] not in seen]
        for settings in self._operands:
            if settings.get('nargs') in ('*', '+'):
                setattr(found, settings['name'], [self._value(settings, word) for word in operands])
                operands = []
            elif operands:
                setattr(found, settings['name'], self._value(settings, operands.pop(0)))
            elif settings.get('nargs') != '?':
                missing.append(settings['name'])
        if missing:
            self.error('the following arguments are required: ' + ', '.join(missing))
        if operands:
            self.error('unrecognized arguments: ' + ' '.join(operands))
        return found
`;

export const multiprocessing = String.raw`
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
`;

export const contextlib = String.raw`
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
`;

export const copy = String.raw`
from _missing import missing as _missing

def copy(value):
    is_constant = isinstance(value, type) or type(value).__name__ in ('function', 'datetime', 'date', 'timedelta', 'timezone')
    if hasattr(value, '__dict__') and not is_constant:
        _missing('copies of objects')
    return type(value)(value) if isinstance(value, (list, dict, set, bytearray)) else value

def deepcopy(value):
    if isinstance(value, list):
        return [deepcopy(item) for item in value]
    if isinstance(value, tuple):
        return tuple([deepcopy(item) for item in value])
    if isinstance(value, dict):
        return {key: deepcopy(item) for key, item in value.items()}
    return copy(value)
`;

export const io = String.raw`
class StringIO:
    def __init__(self, text=''):
        self._text, self._at = text, 0
    def write(self, text):
        self._text += text
        return len(text)
    def getvalue(self):
        return self._text
    def read(self):
        rest, self._at = self._text[self._at:], len(self._text)
        return rest
    def __iter__(self):
        return iter([line + '\n' for line in self.read().split('\n')[:-1]])
`;

export const shutil = String.raw`
import os

def copy(source, target):
    with open(source, 'rb') as file:
        data = file.read()
    path = os.path.join(target, os.path.basename(source)) if os.path.isdir(target) else target
    with open(path, 'wb') as file:
        file.write(data)
    return path

copyfile = copy2 = copy

def rmtree(path, ignore_errors=False):
    if ignore_errors:
        try:
            return rmtree(path)
        except OSError:
            return
    for name in os.listdir(path):
        inner = os.path.join(path, name)
        rmtree(inner) if os.path.isdir(inner) else os.remove(inner)
    os.rmdir(path)

def move(source, target):
    os.rename(source, target)
`;

export const dataclasses = String.raw`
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
`;

export const ssl = String.raw`
from _missing import missing as _missing

CERT_NONE, CERT_REQUIRED = 0, 2
PROTOCOL_TLS, PROTOCOL_TLSv1_2, PROTOCOL_TLS_CLIENT, PROTOCOL_TLS_SERVER = 2, 5, 16, 17

class Purpose:
    SERVER_AUTH, CLIENT_AUTH = 'SERVER_AUTH', 'CLIENT_AUTH'

class SSLContext:
    def __init__(self, protocol=PROTOCOL_TLS):
        self.check_hostname, self.verify_mode, self._cafile = True, CERT_REQUIRED, None
    def load_cert_chain(self, certfile, keyfile=None, password=None):
        open(certfile).close()
        open(keyfile or certfile).close()
    def wrap_socket(self, sock, server_side=False, server_hostname=None):
        if not server_side:
            _missing('wrap_socket for clients')
        return sock._require_tls()
    def load_verify_locations(self, cafile=None):
        self._cafile = cafile
    def trusts_server(self):
        return self.verify_mode == CERT_NONE or self._cafile is not None

def create_default_context(purpose=None, cafile=None):
    context = SSLContext()
    context.load_verify_locations(cafile)
    return context

def _create_unverified_context():
    context = SSLContext()
    context.verify_mode = CERT_NONE
    return context
`;

export const statistics = String.raw`
def mean(data):
    values = list(data)
    result = sum(values) / len(values)
    return int(result) if result == int(result) and all([isinstance(value, int) for value in values]) else result

def median(data):
    values = sorted(data)
    middle = len(values) // 2
    return values[middle] if len(values) % 2 else (values[middle - 1] + values[middle]) / 2
`;
