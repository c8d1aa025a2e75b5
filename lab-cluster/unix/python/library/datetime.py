# Dates, times and their differences.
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
