# The exceptions of urllib.request.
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
