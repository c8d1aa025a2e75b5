// Serves files from memory on 127.0.0.1, for `npm start` and for tests in a browser.
import { once } from 'node:events';
import { createServer } from 'node:http';

/** `contentOf` gets the path of a request, and returns undefined for an unknown one. */
export async function serveSite(contentOf, wantedPort = 0) {
  const server = createServer(({ url = '/' }, response) => {
    const content = contentOf(url);
    const type = url.endsWith('.js') ? 'text/javascript' : url.endsWith('.txt') ? 'text/plain' : 'text/html';
    response.writeHead(content === undefined ? 404 : 200, { 'content-type': `${type}; charset=utf-8` }).end(content);
  });
  await once(server.listen(wantedPort, '127.0.0.1'), 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  return { url: `http://127.0.0.1:${port}`, close: () => server.close().closeAllConnections() };
}

/** Rejects if the wanted port is taken. 0 stands for any port. */
export function freePort(wanted = 0) {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.once('error', reject);
    server.listen(wanted, '127.0.0.1', () => {
      const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
      server.close(() => resolve(port));
    });
  });
}
