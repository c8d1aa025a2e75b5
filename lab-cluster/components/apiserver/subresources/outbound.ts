// How the API server sends HTTP requests to pods. The composition root provides it, because the API server knows
// nothing of their network.
import type { BytesFrame, TextFrame } from '../../../api/shared/requests/request.ts';
import type { Bytes, ClientMessage, ServerMessage } from '../../../api/shared/requests/session.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';

export type Headers = readonly (readonly [name: string, value: string])[];

export interface OutboundRequest {
  readonly scheme: 'http' | 'https';
  readonly address: string;
  readonly port: number;
  readonly method: string;
  /** Path and query. */
  readonly target: string;
  readonly headers: Headers;
  readonly body: Bytes;
  /** The client reads an answer while it arrives. */
  readonly canStream: boolean;
}

export type OutboundAnswer =
  | {
      readonly ok: true;
      readonly code: number;
      readonly headers: Headers;
      readonly body: Bytes;
      readonly rest?: RestOfAnswer;
    }
  /** In the words of Go's HTTP client: `dial tcp 10.244.1.2:80: connect: connection refused`. */
  | { readonly ok: false; readonly problem: string };

export type Outbound = (request: OutboundRequest, ctx: Context) => Task<OutboundAnswer>;

/** What follows an answer that is not complete: more of its body, or another protocol in both directions. */
export type RestOfAnswer =
  | { readonly type: 'stream'; readonly start: (client: Peer<BytesFrame | TextFrame>) => () => void }
  | { readonly type: 'session'; readonly start: (client: Peer<ServerMessage>) => Peer<ClientMessage> };

interface Peer<Message> {
  send(message: Message, ctx: Context): void;
  end(ctx: Context): void;
}

/** For an API server without a network to pods. */
export const noOutbound: Outbound = function* refuse({ address, port }) {
  return { ok: false, problem: `dial tcp ${address}:${port}: connect: network is unreachable` };
};
