# Contexts for connections with TLS.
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
