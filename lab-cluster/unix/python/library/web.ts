// Modules for HTTP that are written in Python, as in the real library.

export const urllibParse = String.raw`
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
`;

export const urllibError = String.raw`
class URLError(OSError):
    def __init__(self, reason):
        self.args = (reason,)
        self.reason = reason
    def __str__(self):
        return '<urlopen error %s>' % self.reason

class HTTPError(URLError):
    def __init__(self, url, code, msg, hdrs, fp):
        self.args = (url, code, msg)
        self.url, self.code, self.status, self.msg, self.reason, self.headers, self.fp = url, code, code, msg, msg, hdrs, fp
    def __str__(self):
        return 'HTTP Error %s: %s' % (self.code, self.msg)
    def read(self):
        return self.fp.read()
`;

export const urllibRequest = String.raw`
import _request
from urllib.error import HTTPError, URLError

class Request:
    def __init__(self, url, data=None, headers={}, method=None):
        self.full_url, self.data, self.headers = url, data, dict(headers)
        self.method = method
    def add_header(self, key, value):
        self.headers[key] = value
    def get_method(self):
        return self.method or ('GET' if self.data is None else 'POST')

class _Headers:
    def __init__(self, values):
        self._values = values
    def get(self, name, default=None):
        for key, value in self._values.items():
            if key.lower() == name.lower():
                return value
        return default
    def items(self):
        return self._values.items()
    def __getitem__(self, name):
        return self.get(name)
    def __contains__(self, name):
        return self.get(name) is not None

class HTTPResponse:
    def __init__(self, url, status, reason, headers, body):
        self.url, self.status, self.code, self.reason, self.headers = url, status, status, reason, _Headers(headers)
        self._body = body
    def read(self, amt=None):
        part = self._body if amt is None else self._body[:amt]
        self._body = self._body[len(part):]
        return part
    def readline(self):
        return self.read(self._body.find(b'\n') + 1 or None)
    def __iter__(self):
        while self._body:
            yield self.readline()
    def getcode(self):
        return self.status
    def geturl(self):
        return self.url
    def getheader(self, name, default=None):
        return self.headers.get(name, default)
    def getheaders(self):
        return list(self.headers.items())
    def info(self):
        return self.headers
    def close(self):
        pass
    def __enter__(self):
        return self
    def __exit__(self, *why):
        return False

def urlopen(url, data=None, timeout=None, context=None):
    request = url if isinstance(url, Request) else Request(url)
    if data is not None:
        request.data = data
    headers = {'User-Agent': 'Python-urllib/3.14'}
    if request.data is not None:
        headers['Content-Type'] = 'application/x-www-form-urlencoded'
    headers.update(request.headers)
    target = request.full_url
    for _ in range(10):
        try:
            status, reason, answer, body = _request.fetch(request.get_method(), target, headers, request.data, timeout, context is not None and context.trusts_server())
        except TimeoutError as error:
            if error.args and error.args[0] == 'timed out':
                raise
            raise URLError(error)
        except ConnectionResetError:
            raise
        except OSError as error:
            raise URLError(error)
        response = HTTPResponse(target, status, reason, answer, body)
        location = response.getheader('Location')
        if status not in (301, 302, 303, 307, 308) or location is None:
            break
        target = location if '://' in location else '/'.join(target.split('/')[:3]) + location
    if status >= 300:
        raise HTTPError(target, status, reason, response.headers, response)
    return response
`;

export const httpServer = String.raw`
import os, socket, sys, time
from urllib.parse import unquote

_REASONS = {200: 'OK', 201: 'Created', 202: 'Accepted', 204: 'No Content', 301: 'Moved Permanently', 302: 'Found', 304: 'Not Modified',
    400: 'Bad Request', 401: 'Unauthorized', 403: 'Forbidden', 404: 'Not Found', 405: 'Method Not Allowed', 418: "I'm a Teapot",
    429: 'Too Many Requests', 500: 'Internal Server Error', 501: 'Not Implemented', 502: 'Bad Gateway', 503: 'Service Unavailable'}

class _Headers:
    def __init__(self):
        self._values = []
    def add(self, name, value):
        self._values.append((name, value))
    def get(self, name, default=None):
        for key, value in self._values:
            if key.lower() == name.lower():
                return value
        return default
    def items(self):
        return list(self._values)
    def keys(self):
        return [key for key, _ in self._values]
    def __getitem__(self, name):
        return self.get(name)
    def __contains__(self, name):
        return self.get(name) is not None
    def __iter__(self):
        return iter(self.keys())
    def __str__(self):
        return ''.join(['%s: %s\n' % pair for pair in self._values]) + '\n'

class BaseHTTPRequestHandler:
    server_version = 'BaseHTTP/0.6'
    sys_version = 'Python/' + sys.version.split()[0]
    protocol_version = 'HTTP/1.0'

    def __init__(self, request, client_address, server):
        self.request, self.client_address, self.server = request, client_address, server
        self.connection = request
        self.rfile, self.wfile = request.makefile('rb'), request.makefile('wb')
        self.handle()
        self.wfile.flush()

    def handle(self):
        self.close_connection = True
        self.handle_one_request()
        while not self.close_connection:
            self.handle_one_request()

    def handle_one_request(self):
        line = self.rfile.readline().decode().rstrip('\r\n')
        self.requestline = line
        if not line:
            self.close_connection = True
            return
        words = line.split()
        if len(words) != 3:
            self.command, self.path = None, ''
            return self.send_error(400, 'Bad request syntax (%r)' % line)
        self.command, self.path, self.request_version = words
        self.headers = _Headers()
        while True:
            line = self.rfile.readline().decode().rstrip('\r\n')
            if not line:
                break
            name, _, value = line.partition(':')
            self.headers.add(name, value.strip())
        wish = (self.headers.get('Connection') or '').lower()
        self.close_connection = self.protocol_version == 'HTTP/1.0' or wish == 'close'
        method = getattr(self, 'do_' + self.command, None)
        if method is None:
            return self.send_error(501, 'Unsupported method (%r)' % self.command)
        method()
        self.wfile.flush()

    def send_response(self, code, message=None):
        self.log_request(code)
        self.send_response_only(code, message)
        self.send_header('Server', self.version_string())
        self.send_header('Date', self.date_time_string())

    def send_response_only(self, code, message=None):
        self._head = ['%s %d %s\r\n' % (self.protocol_version, code, message or _REASONS.get(code, ''))]

    def send_header(self, keyword, value):
        self._head.append('%s: %s\r\n' % (keyword, value))

    def end_headers(self):
        self.wfile.write((''.join(self._head) + '\r\n').encode())
        self._head = []

    def send_error(self, code, message=None, explain=None):
        message = message or _REASONS.get(code, '???')
        self.log_error('code %d, message %s', code, message)
        self.send_response(code, message)
        self.send_header('Connection', 'close')
        body = ('<!DOCTYPE HTML>\n<html lang="en">\n    <head>\n        <meta charset="utf-8">\n        <title>Error response</title>\n'
            '    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: %d</p>\n        <p>Message: %s.</p>\n'
            '    </body>\n</html>\n' % (code, message)).encode()
        self.send_header('Content-Type', 'text/html;charset=utf-8')
        self.send_header('Content-Length', str(len(body)))
        self.end_headers()
        if self.command != 'HEAD':
            self.wfile.write(body)
        self.close_connection = True

    def version_string(self):
        return self.server_version + ' ' + self.sys_version
    def date_time_string(self, timestamp=None):
        return time.strftime('%a, %d %b %Y %H:%M:%S GMT', time.gmtime(timestamp))
    def log_date_time_string(self):
        return time.strftime('%d/%b/%Y %H:%M:%S')
    def address_string(self):
        return self.client_address[0]
    def log_request(self, code='-', size='-'):
        self.log_message('"%s" %s %s', self.requestline, str(code), str(size))
    def log_error(self, format, *args):
        self.log_message(format, *args)
    def log_message(self, format, *args):
        sys.stderr.write('%s - - [%s] %s\n' % (self.address_string(), self.log_date_time_string(), format % args))

_TYPES = {'.html': 'text/html', '.htm': 'text/html', '.txt': 'text/plain', '.css': 'text/css', '.js': 'text/javascript', '.json': 'application/json'}

class SimpleHTTPRequestHandler(BaseHTTPRequestHandler):
    server_version = 'SimpleHTTP/0.6'

    def __init__(self, request, client_address, server, directory=None):
        self.directory = directory or os.getcwd()
        super().__init__(request, client_address, server)

    def do_GET(self):
        path = self.directory + unquote(self.path.partition('?')[0])
        if os.path.isdir(path):
            if not path.endswith('/'):
                self.send_response(301)
                self.send_header('Location', self.path + '/')
                self.send_header('Content-Length', '0')
                return self.end_headers()
            if not os.path.isfile(path + 'index.html'):
                return self._send(self._list(path), 'text/html; charset=utf-8')
            path += 'index.html'
        if not os.path.isfile(path):
            return self.send_error(404, 'File not found')
        with open(path, 'rb') as file:
            self._send(file.read(), _TYPES.get(os.path.splitext(path)[1], 'application/octet-stream'))

    do_HEAD = do_GET

    def _list(self, path):
        title = 'Directory listing for ' + self.path
        names = [name + '/' if os.path.isdir(path + name) else name for name in os.listdir(path)]
        return ('<!DOCTYPE HTML>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n<title>%s</title>\n</head>\n<body>\n<h1>%s</h1>\n<hr>\n<ul>\n' % (title, title)
            + ''.join(['<li><a href="%s">%s</a></li>\n' % (name, name) for name in names]) + '</ul>\n<hr>\n</body>\n</html>\n').encode()

    def _send(self, body, type):
        self.send_response(200)
        self.send_header('Content-type', type)
        self.send_header('Content-Length', str(len(body)))
        self.end_headers()
        if self.command != 'HEAD':
            self.wfile.write(body)

class HTTPServer:
    def __init__(self, server_address, RequestHandlerClass, bind_and_activate=True):
        self.RequestHandlerClass = RequestHandlerClass
        self.socket = socket.socket()
        self.socket.bind(server_address)
        self.socket.listen()
        self.server_address = (server_address[0] or '0.0.0.0', server_address[1])
        self.server_name, self.server_port = socket.gethostname(), server_address[1]
        self._is_stopped = False

    def serve_forever(self, poll_interval=0.5):
        while not self._is_stopped:
            self.handle_request()

    def handle_request(self):
        request, address = self.socket.accept()
        self.process_request(request, address)

    def process_request(self, request, address):
        try:
            self.RequestHandlerClass(request, address, self)
        except Exception as error:
            import _traceback
            line = '-' * 40
            sys.stderr.write('%s\nException occurred during processing of request from %r\n' % (line, address))
            _traceback.print_exception(error)
            sys.stderr.write(line + '\n')
        finally:
            request.close()

    def shutdown(self):
        self._is_stopped = True
    def server_close(self):
        self.socket.close()
    def __enter__(self):
        return self
    def __exit__(self, *why):
        self.server_close()

class ThreadingHTTPServer(HTTPServer):
    def process_request(self, request, address):
        import _thread
        _thread.start(super().process_request, (request, address), {}, True)
`;

export const socketserver = String.raw`
from http.server import HTTPServer, ThreadingHTTPServer

TCPServer = HTTPServer
ThreadingTCPServer = ThreadingHTTPServer

class BaseRequestHandler:
    def __init__(self, request, client_address, server):
        self.request, self.client_address, self.server = request, client_address, server
        self.handle()
`;
