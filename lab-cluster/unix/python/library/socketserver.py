# The servers that handlers of HTTP run in.
from http.server import HTTPServer, ThreadingHTTPServer

TCPServer = HTTPServer
ThreadingTCPServer = ThreadingHTTPServer

class BaseRequestHandler:
    def __init__(self, request, client_address, server):
        self.request, self.client_address, self.server = request, client_address, server
        self.handle()
