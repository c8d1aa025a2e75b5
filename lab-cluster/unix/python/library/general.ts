// Modules for dates, threads, logs and collections that are written in Python, as in the real library.

export const datetime = String.raw`
import time as _time
from _missing import missing as _missing

_DAY = 86400

class timedelta:
    def __init__(self, days=0, seconds=0, microseconds=0, milliseconds=0, minutes=0, hours=0, weeks=0):
        total = (days + weeks * 7) * _DAY + hours * 3600 + minutes * 60 + seconds + milliseconds / 1000 + microseconds / 1000000
        self._total = round(total * 1000000)
        self.days = self._total // (_DAY * 1000000)
        self.seconds = self._total // 1000000 % _DAY
        self.microseconds = self._total % 1000000
    def total_seconds(self):
        return self._total / 1000000
    def __add__(self, other):
        return other + self if isinstance(other, datetime) else timedelta(microseconds=self._total + other._total)
    def __sub__(self, other):
        return timedelta(microseconds=self._total - other._total)
    def __mul__(self, factor):
        return timedelta(microseconds=self._total * factor)
    def __eq__(self, other):
        return isinstance(other, timedelta) and self._total == other._total
    def __lt__(self, other):
        return self._total < other._total
    def __le__(self, other):
        return self._total <= other._total
    def __gt__(self, other):
        return self._total > other._total
    def __ge__(self, other):
        return self._total >= other._total
    def __str__(self):
        days = '' if self.days == 0 else '%d day%s, ' % (self.days, '' if abs(self.days) == 1 else 's')
        rest = '.%06d' % self.microseconds if self.microseconds else ''
        return '%s%d:%02d:%02d%s' % (days, self.seconds // 3600, self.seconds // 60 % 60, self.seconds % 60, rest)
    def __repr__(self):
        return 'datetime.timedelta(days=%d, seconds=%d)' % (self.days, self.seconds)

class _Utc:
    def __str__(self):
        return 'UTC'
    def __repr__(self):
        return 'datetime.timezone.utc'

class timezone:
    utc = _Utc()

UTC = timezone.utc

class datetime:
    def __init__(self, year, month, day, hour=0, minute=0, second=0, microsecond=0, tzinfo=None):
        self._set(_time.mktime((year, month, day, hour, minute, second)), microsecond, tzinfo)
        for name, value in [('second', second), ('minute', minute), ('hour', hour), ('day', day), ('month', month)]:
            if getattr(self, name) != value:
                raise ValueError('%s is out of range' % name)
    def _set(self, whole, microsecond, tzinfo):
        self._whole, self.microsecond, self.tzinfo = int(whole), microsecond, tzinfo
        self.year, self.month, self.day, self.hour, self.minute, self.second, self._weekday, _, _ = _time.gmtime(whole)
    @staticmethod
    def fromtimestamp(timestamp, tz=None):
        made = datetime(1970, 1, 1)
        micros = round(timestamp * 1000000)
        made._set(micros // 1000000, micros % 1000000, tz)
        return made
    @staticmethod
    def now(tz=None):
        return datetime.fromtimestamp(_time.time(), tz)
    @staticmethod
    def today():
        return datetime.now()
    @staticmethod
    def utcnow():
        return datetime.now()
    @staticmethod
    def fromisoformat(text):
        import re
        found = re.fullmatch(r'(\d{4})-(\d\d)-(\d\d)(?:.(\d\d):(\d\d)(?::(\d\d)(?:\.(\d+))?)?(Z|[+-]00:?00)?)?', text)
        if found is None:
            if text[:4].isdigit():
                _missing('fromisoformat with a time zone other than UTC, or in this form: %r' % text)
            raise ValueError('Invalid isoformat string: %r' % text)
        *parts, fraction, zone = found.groups('')
        return datetime(*[int(part or 0) for part in parts], int(fraction.ljust(6, '0')[:6]), UTC if zone else None)
    def timestamp(self):
        return self._whole + self.microsecond / 1000000
    def weekday(self):
        return self._weekday
    def isoweekday(self):
        return self._weekday + 1
    def date(self):
        return date(self.year, self.month, self.day)
    def strftime(self, format):
        return _time.strftime(format.replace('%f', '%06d' % self.microsecond), self._whole)
    def isoformat(self, sep='T', timespec='auto'):
        digits = {'auto': 7 if self.microsecond else 0, 'seconds': 0, 'milliseconds': 4, 'microseconds': 7}.get(timespec)
        rest = _missing('timespec=%r' % timespec) if digits is None else ('.%06d' % self.microsecond)[:digits]
        return self.strftime('%Y-%m-%d' + sep + '%H:%M:%S') + rest + ('+00:00' if self.tzinfo else '')
    def replace(self, **parts):
        names = ['year', 'month', 'day', 'hour', 'minute', 'second', 'microsecond', 'tzinfo']
        return datetime(*[parts.get(name, getattr(self, name)) for name in names])
    def __str__(self):
        return self.isoformat(' ')
    def __repr__(self):
        return 'datetime.datetime(%d, %d, %d, %d, %d, %d, %d)' % (self.year, self.month, self.day, self.hour, self.minute, self.second, self.microsecond)
    def __add__(self, delta):
        return datetime.fromtimestamp(self.timestamp() + delta.total_seconds(), self.tzinfo)
    def __sub__(self, other):
        if isinstance(other, timedelta):
            return datetime.fromtimestamp(self.timestamp() - other.total_seconds(), self.tzinfo)
        return timedelta(seconds=self.timestamp() - other.timestamp())
    def __eq__(self, other):
        return isinstance(other, datetime) and self.timestamp() == other.timestamp()
    def __lt__(self, other):
        return self.timestamp() < other.timestamp()
    def __le__(self, other):
        return self.timestamp() <= other.timestamp()
    def __gt__(self, other):
        return self.timestamp() > other.timestamp()
    def __ge__(self, other):
        return self.timestamp() >= other.timestamp()

class date:
    def __init__(self, year, month, day):
        self.year, self.month, self.day = year, month, day
    @staticmethod
    def today():
        return datetime.now().date()
    def strftime(self, format):
        return datetime(self.year, self.month, self.day).strftime(format)
    def isoformat(self):
        return '%04d-%02d-%02d' % (self.year, self.month, self.day)
    def __str__(self):
        return self.isoformat()
`;

export const threading = String.raw`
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
`;

export const subprocess = String.raw`
import _process
from _missing import missing as _missing

PIPE, STDOUT, DEVNULL = -1, -2, -3

class SubprocessError(Exception):
    pass

class CalledProcessError(SubprocessError):
    def __init__(self, returncode, cmd, output=None, stderr=None):
        self.returncode, self.cmd, self.output, self.stdout, self.stderr = returncode, cmd, output, output, stderr
        self.args = (returncode, cmd)
    def __str__(self):
        return 'Command %r returned non-zero exit status %d.' % (self.cmd, self.returncode)

class TimeoutExpired(SubprocessError):
    def __init__(self, cmd, timeout):
        self.cmd, self.timeout = cmd, timeout
    def __str__(self):
        return "Command '%s' timed out after %s seconds" % (self.cmd, self.timeout)

class CompletedProcess:
    def __init__(self, args, returncode, stdout, stderr):
        self.args, self.returncode, self.stdout, self.stderr = args, returncode, stdout, stderr
    def check_returncode(self):
        if self.returncode:
            raise CalledProcessError(self.returncode, self.args, self.stdout, self.stderr)

def run(args, input=None, capture_output=False, stdout=None, stderr=None, shell=False, cwd=None, env=None, text=False, check=False,
        universal_newlines=False, encoding=None, timeout=None, stdin=None):
    if capture_output:
        stdout = stderr = PIPE
    if any([stream not in (None, PIPE, STDOUT, DEVNULL) for stream in (stdin, stdout, stderr)]):
        _missing('files as streams of a subprocess')
    if input is None and stdin is not None:
        input = ''
    answer = _process.run(args, shell, input.decode() if isinstance(input, bytes) else input, stdout, stderr, cwd, env, timeout)
    if answer is None:
        raise TimeoutExpired(args, timeout)
    is_text = text or universal_newlines or encoding
    output = [None if stream != PIPE else part if is_text else part.encode() for stream, part in zip((stdout, stderr), answer[1:])]
    done = CompletedProcess(args, answer[0], output[0], output[1])
    if check:
        done.check_returncode()
    return done

def call(args, **options):
    return run(args, **options).returncode

def check_call(args, **options):
    run(args, check=True, **options)
    return 0

def check_output(args, **options):
    done = run(args, stdout=PIPE, check=True, **options)
    return done.stdout

def getoutput(cmd):
    return run(cmd, shell=True, stdout=PIPE, stderr=STDOUT, text=True).stdout.rstrip('\n')
`;

export const logging = String.raw`
import _traceback, sys, time
from _missing import missing as _missing

DEBUG, INFO, WARNING, ERROR, CRITICAL = 10, 20, 30, 40, 50
_NAMES = {10: 'DEBUG', 20: 'INFO', 30: 'WARNING', 40: 'ERROR', 50: 'CRITICAL'}
_settings = {'level': WARNING, 'format': '%(levelname)s:%(name)s:%(message)s', 'stream': None, 'datefmt': None, 'least': 0}

def basicConfig(handlers=(), force=False, encoding=None, errors=None, style='%', **options):
    if style != '%':
        _missing('style=%r of basicConfig()' % style)
    for key, value in options.items():
        _settings[key] = value if key in _settings else _missing('the argument %s of basicConfig()' % key)
    for handler in handlers:
        _root.addHandler(handler)

class StreamHandler:
    def __init__(self, stream=None):
        self.stream = stream
    def setFormatter(self, formatter):
        _settings['format'], _settings['datefmt'] = formatter.format, formatter.datefmt
    def setLevel(self, level):
        _settings['least'] = _number(level)

class Formatter:
    def __init__(self, fmt='%(message)s', datefmt=None):
        self.format, self.datefmt = fmt, datefmt

def _number(level):
    for number, name in _NAMES.items():
        if name == level:
            return number
    return level

class Logger:
    def __init__(self, name):
        self.name, self.level = name, None
    def setLevel(self, level):
        self.level = _number(level)
    def addHandler(self, handler):
        _settings['stream'] = handler.stream
    def isEnabledFor(self, level):
        return level >= (self.level or _number(_settings['level']))
    def log(self, level, message, *args, exc_info=False):
        if not self.isEnabledFor(level) or level < _settings['least']:
            return
        now = time.time()
        date = time.strftime(_settings['datefmt'], now) if _settings['datefmt'] else time.strftime('%Y-%m-%d %H:%M:%S', now) + ',%03d' % (now * 1000 % 1000)
        text = message % args if args else str(message)
        line = _settings['format'] % {'levelname': _NAMES.get(level, str(level)), 'name': self.name, 'message': text, 'asctime': date,
            'process': 1, 'threadName': 'MainThread', 'module': '__main__', 'filename': '', 'lineno': 0, 'funcName': ''}
        (_settings['stream'] or sys.stderr).write(line + '\n')
        if exc_info:
            _traceback.print_exc()
    def debug(self, message, *args, **options):
        self.log(DEBUG, message, *args, **options)
    def info(self, message, *args, **options):
        self.log(INFO, message, *args, **options)
    def warning(self, message, *args, **options):
        self.log(WARNING, message, *args, **options)
    def error(self, message, *args, **options):
        self.log(ERROR, message, *args, **options)
    def critical(self, message, *args, **options):
        self.log(CRITICAL, message, *args, **options)
    def exception(self, message, *args, exc_info=True):
        self.log(ERROR, message, *args, exc_info=exc_info)

_loggers = {}

def getLogger(name='root'):
    if name not in _loggers:
        _loggers[name] = Logger(name)
    return _loggers[name]

_root = getLogger('root')
debug, info, warning, error, critical, exception = _root.debug, _root.info, _root.warning, _root.error, _root.critical, _root.exception
`;

export const collections = String.raw`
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
`;

export const functools = String.raw`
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
`;

export const itertools = String.raw`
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
`;

export const string = String.raw`
ascii_lowercase = 'abcdefghijklmnopqrstuvwxyz'
ascii_uppercase = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ'
ascii_letters = ascii_lowercase + ascii_uppercase
digits = '0123456789'
hexdigits = '0123456789abcdefABCDEF'
punctuation = '!"#$%&\'()*+,-./:;<=>?@[\\]^_' + chr(96) + '{|}~'
`;

export const uuid = String.raw`
import random

class UUID:
    def __init__(self, hex):
        self.hex = hex
    def __str__(self):
        return '-'.join([self.hex[:8], self.hex[8:12], self.hex[12:16], self.hex[16:20], self.hex[20:]])
    def __repr__(self):
        return "UUID('%s')" % self

def uuid4():
    digits = [random.choice('0123456789abcdef') for _ in range(32)]
    digits[12], digits[16] = '4', random.choice('89ab')
    return UUID(''.join(digits))
`;

export const platform = String.raw`
import os, sys

def node():
    return os.uname().nodename
def system():
    return 'Linux'
def release():
    return os.uname().release
def machine():
    return 'x86_64'
def python_version():
    return sys.version.split()[0]
def platform():
    return 'Linux-' + release() + '-x86_64-with-glibc2.41'
`;

export const traceback = String.raw`
from _traceback import format_exc, print_exc, print_exception
`;
