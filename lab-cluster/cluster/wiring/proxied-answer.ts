// Reads the answer of a server in a pod for the API server. An answer of unknown length, or one that changes the
// protocol, stays connected with the client.
import { ChunkReader } from '../../base/text/chunk-reader.ts';
import type {
  OutboundAnswer,
  OutboundRequest,
  RestOfAnswer,
} from '../../components/apiserver/subresources/outbound.ts';
import { SessionStream } from '../../components/client/session-stream.ts';
import type { Context, Sim, Task } from '../../base/sim/sim.ts';
import { requestHead } from '../../unix/http/client.ts';
import { type Headers, headerOf, MessageReader } from '../../unix/http/message.ts';
import type { Connection } from '../../unix/network.ts';
import type { Bytes } from '../../unix/program.ts';

type Asked = Pick<OutboundRequest, 'method' | 'target' | 'headers' | 'body' | 'canStream'>;

/** A body is cut after `maxBytes`. */
export function* proxiedAnswer(
  sim: Sim,
  connection: Connection,
  request: Asked,
  ctx: Context,
  maxBytes?: number,
): Task<OutboundAnswer> {
  yield* connection.write(requestHead(request) + request.body);
  const reader = new MessageReader(connection);
  for (;;) {
    const head = yield* reader.head();
    const [, code = ''] = /^HTTP\/\d\.\d (\d{3})(?: |$)/.exec(head?.startLine ?? '') ?? [];
    if (head === undefined || code === '') {
      connection.close();
      return { ok: false, problem: problemOf((head?.text ?? '') + reader.received) };
    }
    const { headers } = head;
    const answer = { ok: true, code: Number(code), headers } as const;
    if (code === '100') continue;
    if (code === '101' && headerOf(request.headers, 'upgrade') !== undefined)
      return { ...answer, body: '', rest: sessionOn(sim, connection, reader.received) };
    if (request.canStream && isStream(answer.code, headers))
      return { ...answer, body: '', rest: streamOf(sim, connection, reader.received, headers, ctx) };
    const hasBody = request.method !== 'HEAD' && !/^(?:1..|204|304)$/.test(code);
    const { body } = hasBody ? yield* reader.body(headers, { isResponse: true, maxBytes }) : { body: '' };
    connection.close();
    return { ...answer, body };
  }
}

function problemOf(received: Bytes): string {
  if (received === '') return 'EOF';
  return `net/http: HTTP/1.x transport connection broken: malformed HTTP response ${JSON.stringify(received.slice(0, 40))}`;
}

/** Simplified: pages are never streamed, because the proxy changes their links when they are complete. */
function isStream(code: number, headers: Headers): boolean {
  return (
    code === 200 &&
    headerOf(headers, 'content-length') === undefined &&
    !/^text\/html/i.test(headerOf(headers, 'content-type') ?? '')
  );
}

function streamOf(sim: Sim, connection: Connection, received: Bytes, headers: Headers, ctx: Context): RestOfAnswer {
  const chunks = /chunked/i.test(headerOf(headers, 'transfer-encoding') ?? '') ? new ChunkReader() : undefined;
  return {
    type: 'stream',
    start: (client) => {
      const pass = function* (): Task<void> {
        for (
          let part = received === '' ? yield* connection.read() : received;
          part !== '';
          part = yield* connection.read()
        ) {
          const data = chunks === undefined ? part : chunks.take(part);
          if (data !== '') client.send({ bytes: Uint8Array.from(data, (character) => character.charCodeAt(0)) }, ctx);
          if (chunks?.hasEnded === true) break;
        }
        connection.close();
        client.end(ctx);
      };
      sim.spawn(pass());
      return () => connection.close();
    },
  };
}

/** The client's bytes go to the server and back, as stream 0 of a session. */
function sessionOn(sim: Sim, connection: Connection, received: Bytes): RestOfAnswer {
  return {
    type: 'session',
    start: (client) => {
      let cause: Context = { span: 0, background: true };
      const stream = new SessionStream(0, (message) => client.send(message, cause));
      const toServer = function* (): Task<void> {
        for (let part = yield* stream.read(); part !== ''; part = yield* stream.read()) yield* connection.write(part);
        connection.endOutput();
      };
      const toClient = function* (): Task<void> {
        for (
          let part = received === '' ? yield* connection.read() : received;
          part !== '';
          part = yield* connection.read()
        )
          if (!(yield* stream.write(part))) break;
        connection.close();
        client.end(cause);
      };
      sim.spawn(toServer());
      sim.spawn(toClient());
      return {
        send: (message, ctx) => {
          cause = ctx;
          if (message.type === 'data') stream.receive(message.bytes);
          else if (message.type === 'taken') stream.addWindow(message.count);
          else if (message.type === 'end') stream.receiveEnd();
        },
        end: () => {
          stream.abort();
          connection.close();
        },
      };
    },
  };
}
