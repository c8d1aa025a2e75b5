// Sends an HTTP request on an open connection and reads the response.
import type { Task } from '../../base/sim/sim.ts';
import type { Connection } from '../network.ts';
import type { Bytes } from '../open-file.ts';
import { formatHead, type Headers, MessageReader } from './message.ts';

export interface ClientRequest {
  readonly method: Bytes;
  readonly target: Bytes;
  readonly headers: Headers;
  readonly body?: Bytes;
  readonly version?: '1.0' | '1.1';
}

export interface ClientResponse {
  readonly version: Bytes;
  readonly status: number;
  readonly reason: Bytes;
  readonly headers: Headers;
  /** The head as the server sent it. */
  readonly head: Bytes;
  readonly body: Bytes;
  /** False: the connection ended before the announced length. */
  readonly isComplete: boolean;
}

/** `empty`: the connection ended without a response. `not-http`: the server speaks another protocol. */
export type Exchange =
  | { readonly ok: true; readonly response: ClientResponse }
  | { readonly ok: false; readonly why: 'empty' | 'not-http'; readonly received: Bytes };

export function requestHead({ method, target, headers, version = '1.1' }: ClientRequest): Bytes {
  return formatHead(`${method} ${target} HTTP/${version}`, headers);
}

/** Reading the body stops after `maxBytes`. */
export function* exchange(connection: Connection, request: ClientRequest, maxBytes?: number): Task<Exchange> {
  yield* connection.write(requestHead(request) + (request.body ?? ''));
  const reader = new MessageReader(connection);
  for (;;) {
    const head = yield* reader.head('HTTP/');
    const [, version, code = '', reason = ''] = /^HTTP\/(\d\.\d) (\d{3}) ?(.*)$/s.exec(head?.startLine ?? '') ?? [];
    if (head === undefined || version === undefined) {
      const received = (head?.text ?? '') + reader.received;
      return { ok: false, why: received === '' ? 'empty' : 'not-http', received };
    }
    const status = Number(code);
    if (status === 100) continue;
    const hasBody = request.method !== 'HEAD' && status !== 204 && status !== 304;
    const { headers } = head;
    const { body, isComplete } = hasBody
      ? yield* reader.body(headers, { isResponse: true, maxBytes })
      : { body: '', isComplete: true };
    return { ok: true, response: { version, status, reason, headers, head: head.text, body, isComplete } };
  }
}
