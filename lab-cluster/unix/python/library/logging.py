# Loggers, their levels and their formats.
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
