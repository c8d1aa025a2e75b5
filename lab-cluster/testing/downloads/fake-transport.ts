// A resolver and a transport that answer from tables, and open no socket.
import { toByteArray } from '../../base/text/byte-text.ts';
import type { CheckedRequest, Reply, Transport } from '../../host/downloads/transport.ts';

/** A text is a body. `null` never answers. */
export type FakeReply = string | Partial<Omit<Reply, 'body'>> | null;

export class FakeTransport implements Transport {
  readonly lookups: string[] = [];
  readonly requests: CheckedRequest[] = [];
  /** Any other name has a public address. */
  readonly addresses: Record<string, readonly string[]> = {};
  /** By URL. Any other request fails. */
  replies: Readonly<Record<string, FakeReply>>;

  constructor(replies: FakeTransport['replies'] = {}) {
    this.replies = replies;
  }

  async resolve({ hostname }: URL): Promise<readonly string[]> {
    this.lookups.push(hostname);
    return this.addresses[hostname] ?? ['203.0.113.7'];
  }

  async get(request: CheckedRequest): Promise<Reply> {
    this.requests.push(request);
    const reply = this.replies[request.url.href];
    if (reply === undefined) throw new Error('the server is gone');
    if (reply === null) return new Promise(() => undefined);
    async function* body(): AsyncGenerator<Uint8Array> {
      if (typeof reply === 'string') yield toByteArray(reply);
    }
    return { status: 200, headers: {}, body: body(), ...(typeof reply === 'object' && reply) };
  }
}

export function redirectTo(location: string): FakeReply {
  return { status: 302, headers: { location } };
}
