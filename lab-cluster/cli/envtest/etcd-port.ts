// Stands in for envtest's etcd. Simplified: it answers only the health check, because the API server's process has the
// simulated etcd.
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { loadControlPlane } from '../../components/control-plane/load-control-plane.ts';
import type { Output } from '../../host/node/terminal-output.ts';

/** An API server announces itself here. Only the first gets 200. */
const CLAIM_PATH = '/kubelab/claim';
const CLAIM_TIMEOUT_MS = 5_000;
const HOST = '127.0.0.1';
const NO_DATA = 'this etcd of kubelab answers only /health. The objects are in the memory of kube-apiserver';

export async function runEtcdPort(argv: readonly string[], output: Output, end: Promise<void>): Promise<void> {
  const { flags, ignored } = loadControlPlane().standalone.etcd(argv);
  const url = flags.text('listen-client-urls') ?? 'http://localhost:2379';
  const port = localPortOf(url);
  if (port === undefined)
    throw new Error(`--listen-client-urls takes one address such as http://${HOST}:2379, not "${url}"`);
  let claims = 0;
  const server = createServer(({ url: path, method }, response) => {
    if (path === '/health')
      response.writeHead(200, { 'content-type': 'application/json' }).end('{"health":"true","reason":""}');
    else if (path === CLAIM_PATH && method === 'PUT') response.writeHead(++claims === 1 ? 200 : 409).end();
    else response.writeHead(501, { 'content-type': 'text/plain' }).end(`${NO_DATA}\n`);
  });
  await once(server.listen(port, HOST), 'listening');
  output.err(`note: ${NO_DATA}${ignored.length > 0 ? `, so it ignores ${ignored.join(', ')}` : ''}`);
  await end;
  server.close();
  server.closeAllConnections();
}

/**
 * True if `url` is such a stand-in, and no other API server has used it. Only then does a test expect an empty cluster.
 */
export async function claimEtcd(url: string): Promise<boolean> {
  const port = localPortOf(url);
  if (port === undefined) return false;
  return new Promise((resolve) => {
    const options = {
      host: HOST,
      port,
      method: 'PUT',
      path: CLAIM_PATH,
      agent: false,
      signal: AbortSignal.timeout(CLAIM_TIMEOUT_MS),
    };
    request(options, (response) => resolve(response.resume().statusCode === 200))
      .on('error', () => resolve(false))
      .end();
  });
}

function localPortOf(url: string): number | undefined {
  const port = Number(/^http:\/\/(?:127\.0\.0\.1|localhost):(\d+)\/?$/.exec(url)?.[1]);
  return port <= 65_535 ? port : undefined;
}
