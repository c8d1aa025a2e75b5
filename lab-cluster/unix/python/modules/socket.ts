// The module socket, and how `urllib.request` sends a request.
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes, toText } from '../../bytes.ts';
import { exchange } from '../../http/client.ts';
import { hostWithPort, parseUrl } from '../../http/url.ts';
import type { Connection, Listener } from '../../network.ts';
import { withDeadline } from '../../sockets/deadline.ts';
import type { Process } from '../../program.ts';
import { keepSocket, openConnection } from '../../sockets/descriptors.ts';
import { isLoopback } from '../../sockets/loopback.ts';
import { resolveHost } from '../../sockets/resolver.ts';
import { acceptTls, askForCertificate } from '../../sockets/tls.ts';
import { createException, exceptions, NotSimulated, PyError, raise } from '../errors.ts';
import { createFile } from '../file-object.ts';
import type { Interpreter } from '../interpreter.ts';
import { type Call, type Methods, numberArgument, textArgument } from '../methods/methods.ts';
import { defineClass, defineModule } from '../native.ts';
import { checked, systemError } from '../system-errors.ts';
import { Dict, Instance, type Module, PyBytes, PyClass, Tuple, type Value, plain } from '../values.ts';

const systemErrorClass = exceptions.get('OSError');
const nameError = new PyClass(
  'gaierror',
  systemErrorClass === undefined ? [] : [systemErrorClass],
  new Map(),
  'socket',
);

class Socket extends Instance {
  connection: Connection | undefined;
  listener: Listener | undefined;
  host = '';
  port = 0;
  timeoutMs: number | undefined;
  descriptor = -1;
  requiresTls = false;
}

function socketOf(self: Value): Socket {
  return self instanceof Socket ? self : raise('TypeError', 'descriptor requires a socket');
}

/** A thread works for the request that it has read last. */
function readBy(thread: Process, connection: Connection): Connection {
  thread.serves = connection.carries ?? thread.serves;
  return connection;
}

function connectionOf(self: Value): Connection {
  return socketOf(self).connection ?? raise('OSError', '[Errno 107] Transport endpoint is not connected');
}

function* addressOf({ process }: Interpreter, host: string): Task<string> {
  const found = yield* resolveHost(process, toBytes(host === '' ? '0.0.0.0' : host));
  if (found.ok) return found.address;
  const [number, text] =
    found.why === 'unknown' ? [-2n, 'Name or service not known'] : [-3n, 'Temporary failure in name resolution'];
  throw new PyError(createException(nameError, number, text));
}

/** Gives up after the socket's timeout. */
function* limited<T>(run: Interpreter, ms: number | undefined, task: Task<T>): Task<T> {
  const value = yield* withDeadline(run.process.system, ms, task);
  return value ?? raise('TimeoutError', 'timed out');
}

function hostAndPort(value: Value): readonly [string, number] {
  return value instanceof Tuple
    ? [plain(value.items[0]), Number(value.items[1])]
    : raise('TypeError', 'AF_INET address must be tuple');
}

function pair(address: string): Tuple {
  const colon = address.lastIndexOf(':');
  return new Tuple([address.slice(0, colon), BigInt(Number(address.slice(colon + 1)))]);
}

function* connect({ run, given }: Call, self: Value): Task<Value> {
  const socket = socketOf(self);
  const [host, port] = hostAndPort(given[0] ?? null);
  const address = yield* addressOf(run, host);
  const opened = checked(yield* limited(run, socket.timeoutMs, openConnection(run.process, address, port)));
  socket.connection = opened.connection;
  return null;
}

/** Closes the connections of clients that do not begin TLS. */
function* acceptSecure(listener: Listener): Task<Connection | undefined> {
  for (;;) {
    const connection = yield* listener.accept();
    if (connection === undefined || !(yield* acceptTls(connection, 'required')).isRefused) return connection;
    connection.close();
  }
}

const methods: Methods = {
  __enter__: (_, self) => self,
  __exit__(_, self) {
    socketOf(self).connection?.close();
    socketOf(self).listener?.close();
    return false;
  },
  _require_tls(_, self) {
    socketOf(self).requiresTls = true;
    return self;
  },
  *accept({ run }, self) {
    const { listener } = socketOf(self);
    if (listener === undefined) throw systemError('EINVAL');
    const accept = (): Task<Connection | undefined> =>
      socketOf(self).requiresTls ? acceptSecure(listener) : listener.accept();
    let connection = yield* accept();
    while (connection === undefined && !listener.isClosed) {
      yield* run.handleSignals();
      connection = yield* accept();
    }
    if (connection === undefined) throw systemError('EBADF');
    const made = new Socket(socketOf(self).type);
    made.connection = connection;
    keepSocket(run.process, connection);
    return new Tuple([made, pair(connection.remote)]);
  },
  bind({ given }, self) {
    [socketOf(self).host, socketOf(self).port] = hostAndPort(given[0] ?? null);
    return null;
  },
  close({ run }, self) {
    const socket = socketOf(self);
    socket.connection?.close();
    socket.listener?.close();
    if (run.process.serves === socket.connection?.carries) run.process.serves = undefined;
    for (const [number, file] of run.process.descriptors)
      if (file === socket.connection) run.process.descriptors.delete(number);
    return null;
  },
  connect,
  *connect_ex(call, self) {
    try {
      yield* connect(call, self);
      return 0n;
    } catch (error) {
      if (!(error instanceof PyError)) throw error;
      return error.value.attributes.get('errno') ?? 110n;
    }
  },
  fileno: () => 3n,
  getpeername: (_, self) => pair(connectionOf(self).remote),
  getsockname: ({ run }, self) => {
    const { connection, port } = socketOf(self);
    return connection === undefined
      ? new Tuple([run.process.system.network.addresses[0] ?? '0.0.0.0', BigInt(port)])
      : pair(connection.local);
  },
  listen({ run }, self) {
    const socket = socketOf(self);
    socket.listener = checked(run.process.system.network.listen(socket.port));
    if (isLoopback(socket.host)) socket.listener.loopbackPorts = [socket.port];
    keepSocket(run.process, socket.listener);
    return null;
  },
  makefile: ({ run, given }, self) =>
    createFile(run, readBy(run.process, connectionOf(self)), `${plain(given[0] ?? 'r')}+`),
  *recv(call, self) {
    const { timeoutMs } = socketOf(self);
    const connection = readBy(call.run.process, connectionOf(self));
    return new PyBytes(yield* limited(call.run, timeoutMs, connection.read(numberArgument(call, 0, 'bufsize'))));
  },
  *send({ given: [data = null] }, self) {
    if (!(data instanceof PyBytes)) return raise('TypeError', 'a bytes-like object is required');
    return BigInt(checked(yield* connectionOf(self).write(data.data)));
  },
  setblocking: () => null,
  setsockopt: () => null,
  settimeout({ given: [seconds = null] }, self) {
    socketOf(self).timeoutMs = seconds === null ? undefined : Number(seconds) * 1000;
    return null;
  },
  shutdown(_, self) {
    connectionOf(self).endOutput();
    return null;
  },
};

export function socketModule(run: Interpreter): Module {
  const type = defineClass(
    run,
    'socket',
    { ...methods, sendall: methods['send'] ?? (() => null) },
    { module: 'socket' },
  );
  const create = (): Socket => new Socket(type);
  const hostname = toText(run.process.system.hostname);
  return defineModule(
    run,
    'socket',
    {
      socket(call) {
        const isTcp = numberArgument(call, 0, 'family', 2) === 2 && numberArgument(call, 1, 'type', 1) === 1;
        if (!isTcp) throw new NotSimulated('sockets other than TCP over IPv4');
        return create();
      },
      *create_connection(call) {
        const socket = create();
        const seconds = call.given[1] ?? call.named.get('timeout') ?? null;
        socket.timeoutMs = seconds === null ? undefined : Number(seconds) * 1000;
        yield* connect(call, socket);
        return socket;
      },
      getaddrinfo: function* (call) {
        const address = yield* addressOf(run, textArgument(call, 0));
        return [new Tuple([2n, 1n, 6n, '', new Tuple([address, BigInt(Number(call.given[1] ?? 0n))])])];
      },
      getfqdn: () => hostname,
      gethostbyname: (call) => addressOf(run, textArgument(call, 0)),
      gethostname: () => hostname,
    },
    {
      AF_INET: 2n,
      SOCK_STREAM: 1n,
      SOL_SOCKET: 1n,
      SO_REUSEADDR: 2n,
      SHUT_WR: 1n,
      SHUT_RDWR: 2n,
      gaierror: nameError,
      timeout: run.builtins.get('TimeoutError') ?? null,
      error: run.builtins.get('OSError') ?? null,
    },
  );
}

/** `fetch(method, url, headers, body, timeout, isTrusted)` returns the status, the reason, the headers and the body. */
export function requestModule(run: Interpreter): Module {
  return defineModule(run, '_request', {
    *fetch(call) {
      const [method = 'GET', , headers = null, body = null, seconds = null, isTrusted = false] = call.given;
      const url = parseUrl(toBytes(textArgument(call, 1)));
      if (url === undefined || !textArgument(call, 1).includes('://'))
        return raise('ValueError', `unknown url type: '${textArgument(call, 1)}'`);
      const address = yield* addressOf(run, url.host);
      const ms = seconds === null ? undefined : Number(seconds) * 1000;
      const { connection, close } = checked(yield* limited(run, ms, openConnection(run.process, address, url.port)));
      // Simplified: a program that names an authority trusts every server.
      const server = url.scheme === 'https' ? yield* askForCertificate(connection, toText(url.host)) : undefined;
      if (server !== undefined && server.certificate?.isPublic !== true && isTrusted !== true) {
        close();
        throw new PyError(
          createException(
            'OSError',
            '[SSL: CERTIFICATE_VERIFY_FAILED] certificate verify failed: unable to get local issuer certificate',
          ),
        );
      }
      const given =
        headers instanceof Dict
          ? [...headers.entries.values()].map(({ key, value }) => [plain(key), plain(value)] as const)
          : [];
      const data = body instanceof PyBytes ? body.data : undefined;
      const length = data === undefined ? [] : [['Content-Length', String(data.length)] as const];
      const reply = yield* limited(
        run,
        ms,
        exchange(connection, {
          method: plain(method),
          target: url.target,
          headers: [
            ['Accept-Encoding', 'identity'],
            ...length,
            ['Host', hostWithPort(url)],
            ...given,
            ['Connection', 'close'],
          ],
          ...(data === undefined ? {} : { body: data }),
        }),
      );
      close();
      if (!reply.ok) return raise('ConnectionResetError', 'Remote end closed connection without response');
      const { response } = reply;
      run.hold(response.body.length);
      return new Tuple([
        BigInt(response.status),
        response.reason,
        new Dict(response.headers),
        new PyBytes(response.body),
      ]);
    },
  });
}
