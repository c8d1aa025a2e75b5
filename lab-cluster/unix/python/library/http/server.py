# Servers for HTTP and their request handlers.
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
