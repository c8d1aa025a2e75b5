// A proxy on loopback that plays every HTTPS host itself, with its own certificate authority. It forwards nothing.
import { once } from 'node:events';
import { readFileSync, statSync } from 'node:fs';
import { createServer, type IncomingMessage, type RequestListener } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import type { AddressInfo, Socket } from 'node:net';
import path from 'node:path';
import { unescape } from 'node:querystring';
import { createSecureContext } from 'node:tls';
import { createAuthority, createSigned } from '../../host/node/https/certificates.ts';

export interface LoopbackInternet {
  /** For HTTPS_PROXY. */
  readonly proxy: string;
  /** Where the same hosts answer without the proxy. */
  readonly port: number;
  readonly ca: string;
  readonly tunnels: readonly IncomingMessage[];
  close(): void;
}

/** `statusFor`: the proxy's answer to a CONNECT. */
export async function startLoopbackInternet(
  answer: RequestListener,
  statusFor = (_target: string): number => 200,
): Promise<LoopbackInternet> {
  const authority = createAuthority(Date.now());
  const keysOf = (name: string): { readonly cert: string; readonly key: string } => {
    const { certificate, key } = createSigned(
      authority,
      { subject: { commonName: name }, use: 'server', altNames: [name] },
      Date.now(),
    );
    return { cert: certificate, key };
  };
  const hosts = createSecureServer(
    { ...keysOf('127.0.0.1'), SNICallback: (name, done) => done(null, createSecureContext(keysOf(name))) },
    answer,
  );
  const tunnels: IncomingMessage[] = [];
  const proxy = createServer((_request, response) => response.writeHead(405).end()).on(
    'connect',
    (request: IncomingMessage, socket: Socket) => {
      tunnels.push(request);
      const status = statusFor(request.url ?? '');
      socket.on('error', () => undefined);
      if (status !== 200) return void socket.end(`HTTP/1.1 ${status} Rejected\r\n\r\n`);
      socket.write('HTTP/1.1 200 OK\r\n\r\n', () => hosts.emit('connection', socket));
    },
  );
  await Promise.all([hosts, proxy].map((server) => once(server.listen(0, '127.0.0.1'), 'listening')));
  return {
    proxy: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`,
    port: (hosts.address() as AddressInfo).port,
    ca: authority.certificate,
    tunnels,
    close: () => [hosts, proxy].forEach((server) => server.close().closeAllConnections()),
  };
}

/**
 * Answers https://HOST/PATH with the file HOST/PATH, or redirects to the URL in HOST/PATH.redirect. It ignores queries.
 */
export function answerFromFolder(folder: string, onMissing: (url: string) => void): RequestListener {
  const read = (file: string): Buffer | undefined => {
    try {
      return readFileSync(statSync(file).isDirectory() ? path.join(file, 'index.html') : file);
    } catch {
      return undefined;
    }
  };
  return ({ headers: { host }, url = '' }, response) => {
    const file = path.join(folder, path.join('/', `${host}${unescape(url.replace(/\?.*/, ''))}`));
    const [body, location] = [read(file), read(`${file}.redirect`)?.toString().trim()];
    if (location !== undefined) return void response.writeHead(302, { location }).end();
    if (body === undefined) onMissing(`https://${host}${url}`);
    response.writeHead(body === undefined ? 404 : 200).end(body ?? '404: Not Found');
  };
}
