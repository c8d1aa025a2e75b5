# Splits, quotes and joins parts of URLs.
_PLAIN = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_.-~'

def quote(text, safe='/'):
    return ''.join([c if c in _PLAIN + safe else ''.join(['%%%02X' % b for b in c.encode()]) for c in str(text)])

def quote_plus(text, safe=''):
    return quote(text, safe + ' ').replace(' ', '+')

def unquote(text):
    parts = text.split('%')
    data = parts[0].encode()
    for part in parts[1:]:
        data += bytes([int(part[:2], 16)]) + part[2:].encode()
    return data.decode()

def unquote_plus(text):
    return unquote(text.replace('+', ' '))

def urlencode(query):
    pairs = query.items() if isinstance(query, dict) else query
    return '&'.join([quote_plus(key) + '=' + quote_plus(value) for key, value in pairs])

def parse_qsl(text):
    pairs = [part.partition('=') for part in text.split('&') if part]
    return [(unquote_plus(key), unquote_plus(value)) for key, _, value in pairs if value]

def parse_qs(text):
    found = {}
    for key, value in parse_qsl(text):
        found.setdefault(key, []).append(value)
    return found

class ParseResult:
    def __init__(self, scheme, netloc, path, query, fragment):
        self.scheme, self.netloc, self.path, self.params, self.query, self.fragment = scheme, netloc, path, '', query, fragment
        host = netloc.rpartition('@')[2]
        self.hostname = host.partition(':')[0].lower() or None
        self.port = int(host.partition(':')[2]) if ':' in host else None

def urlparse(url):
    rest, _, fragment = url.partition('#')
    rest, _, query = rest.partition('?')
    scheme, netloc = '', ''
    if '://' in rest:
        scheme, _, rest = rest.partition('://')
        netloc, slash, path = rest.partition('/')
        rest = slash + path
    return ParseResult(scheme, netloc, rest, query, fragment)

urlsplit = urlparse
