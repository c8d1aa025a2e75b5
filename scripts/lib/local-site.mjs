// Serves files from memory on 127.0.0.1, for tests in a browser.
import { once } from 'node:events';
import { createServer } from 'node:http';

/** `contentOf` gets the path of a request, and returns undefined for an unknown one. */
export async function serveSite(contentOf) {
  const server = createServer(({ url = '/' }, response) => {
    const content = contentOf(url);
    const type = url.endsWith('.js') ? 'text/javascript' : 'text/html';
    response.writeHead(content === undefined ? 404 : 200, { 'content-type': `${type}; charset=utf-8` }).end(content);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  return { url: `http://127.0.0.1:${port}`, close: () => server.close().closeAllConnections() };
}
