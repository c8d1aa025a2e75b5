// Tests a request whose HTTP/2 session ends before the request is handled.
import http2 from 'node:http2';
import type { AddressInfo } from 'node:net';
import { expect, test } from 'vitest';
import type { Gateway } from '../../gateway.ts';
import { Connections } from './connections.ts';
import type { HttpResponse } from './http-answer.ts';
import { LIMITS } from './limits.ts';
import { type HttpIncoming, RequestHandler } from './request-handler.ts';

test('ignores a request whose session has ended', async () => {
  // The request never reaches the gateway, so an empty one is enough.
  const handler = new RequestHandler({} as Gateway, new Connections(1), LIMITS);
  const server = http2.createServer();
  const handled = new Promise<void>((resolve, reject) => {
    server.on('request', (request: HttpIncoming, response: HttpResponse) => {
      if ('stream' in request) request.stream.session?.destroy();
      try {
        handler.handle(request, response);
        resolve();
      } catch (error) {
        reject(error as Error);
      }
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const session = http2.connect(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  session.on('error', () => {});
  session.request({ ':path': '/version' }).on('error', () => {});
  await expect(handled).resolves.toBeUndefined();
  session.destroy();
  handler.close();
  server.close();
});
