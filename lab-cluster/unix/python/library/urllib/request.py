# Sends requests over HTTP.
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
