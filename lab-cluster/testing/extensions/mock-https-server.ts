// An HTTPS server on 127.0.0.1 for tests, which the API server calls as a webhook or as an aggregated server.
import { once } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { createSigned, type KeyPair } from '../../host/node/https/certificates.ts';
import { callOf } from './mock-servers.ts';
import type { HookCall } from './recording.ts';

export interface MockHttpsServer {
  readonly port: number;
  close(): Promise<void>;
}

/** Its certificate is valid for 127.0.0.1 and for `name`. Without `port`, it takes a free one. */
export async function startMockServer(
  authority: KeyPair,
  name: string,
  handle: (call: HookCall, response: ServerResponse) => void,
  port = 0,
): Promise<MockHttpsServer> {
  const profile = { subject: { commonName: name }, use: 'server', altNames: ['127.0.0.1', name] } as const;
  const { certificate, key } = createSigned(authority, profile, Date.now());
  const server = createServer({ cert: certificate, key }, (request, response) => {
    const parts: Buffer[] = [];
    request.on('data', (part: Buffer) => parts.push(part));
    request.on('end', () =>
      handle(
        callOf(request.method ?? '', request.url ?? '', lastValues(request), Buffer.concat(parts).toString()),
        response,
      ),
    );
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return {
    port: (server.address() as AddressInfo).port,
    async close() {
      server.closeAllConnections();
      await once(server.close(), 'close');
    },
  };
}

/** Of a repeated header, the recorder noted the last value. */
function lastValues({ headersDistinct }: IncomingMessage): HookCall['request']['headers'] {
  return Object.fromEntries(Object.entries(headersDistinct).map(([name, values]) => [name, values?.at(-1) ?? '']));
}
