// Sends one request or datagram for agnhost, and words a failure as Go does.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import { exchange } from '../../http/client.ts';
import type { Headers } from '../../http/message.ts';
import { parseUrl } from '../../http/url.ts';
import type { Connection, Protocol } from '../../network.ts';
import type { Bytes, Process } from '../../program.ts';
import { withDeadline } from '../../sockets/deadline.ts';
import { openConnection } from '../../sockets/descriptors.ts';
import { resolveHost } from '../../sockets/resolver.ts';
import { startTls } from '../../sockets/tls.ts';

const TIMEOUT_MS = 5000;

export interface Reply {
  readonly ok: boolean;
  /** The answer, or the error. */
  readonly text: Bytes;
}

/** Any status counts as an answer. Simplified: no certificate is verified. */
export function* callUrl(process: Process, address: Bytes, headers: Headers = []): Task<Reply> {
  const url = parseUrl(address);
  if (url === undefined) return { ok: false, text: `parse "${address}": invalid URL` };
  return yield* call(process, { ...url, protocol: 'tcp' }, function* talk(connection) {
    if (url.scheme === 'https' && !(yield* startTls(connection))) return undefined;
    const reply = yield* exchange(connection, {
      method: 'GET',
      target: url.target,
      headers: [['Host', url.authority], ...headers],
    });
    return reply.ok ? reply.response.body : undefined;
  });
}

export function callUdp(process: Process, host: Bytes, port: number, datagram: Bytes): Task<Reply> {
  return call(process, { host, port, protocol: 'udp' }, function* talk(connection) {
    return (yield* connection.write(datagram)).ok ? yield* connection.read() : undefined;
  });
}

function* call(
  process: Process,
  { host, port, protocol }: { readonly host: Bytes; readonly port: number; readonly protocol: Protocol },
  talk: (connection: Connection) => Task<Bytes | undefined>,
): Task<Reply> {
  const found = yield* resolveHost(process, host);
  if (!found.ok) return { ok: false, text: `dial ${protocol}: lookup ${host}: no such host` };
  const opened = yield* withDeadline(
    process.system,
    TIMEOUT_MS,
    openConnection(process, found.address, port, protocol),
  );
  const failure = (why: Bytes): Reply => ({ ok: false, text: `dial ${protocol} ${found.address}:${port}: ${why}` });
  if (opened?.ok !== true) return failure(errorText(opened?.error ?? 'ETIMEDOUT').toLowerCase());
  const text = yield* withDeadline(process.system, TIMEOUT_MS, talk(opened.value.connection));
  opened.value.close();
  return text === undefined ? failure('i/o timeout') : { ok: true, text };
}
