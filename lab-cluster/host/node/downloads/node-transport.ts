// Downloads with Node's sockets, directly or through the user's proxy.
// It avoids `https.request`, where VS Code replaces the agent with one that would resolve the name again.
import { promises as dns } from 'node:dns';
import { once } from 'node:events';
import { ClientRequest, type ClientRequestArgs, type IncomingMessage } from 'node:http';
import { connect, isIP, type LookupFunction, type Socket } from 'node:net';
import { unescape } from 'node:querystring';
import { connect as connectTls } from 'node:tls';
import { hostOf } from '../../downloads/addresses.ts';
import type { CheckedRequest, ProxySettings, Reply, Transport } from '../../downloads/transport.ts';
import { errorCode } from '../disk/error-code.ts';
import { proxyFor } from './proxy-choice.ts';

interface Surroundings {
  readonly environment: NodeJS.ProcessEnv;
  readonly lookUp: (name: string) => Promise<readonly string[]>;
  /** The only authority to trust, as PEM. */
  readonly ca?: string;
}

const THIS_COMPUTER: Surroundings = {
  environment: process.env,
  lookUp: async (name) => (await dns.lookup(name, { all: true })).map(({ address }) => address),
};

export function createNodeTransport(settings: ProxySettings, { environment, lookUp, ca } = THIS_COMPUTER): Transport {
  return {
    async resolve(url) {
      const proxy = proxyFor(url, settings, environment);
      const addresses = await lookUp(hostOf(url)).catch(() => []);
      // In many networks with a proxy, only the proxy can resolve public names.
      if (addresses.length === 0 && proxy === undefined) throw new Error(`the name ${hostOf(url)} does not resolve, or you are offline`);
      return addresses;
    },
    async get(request) {
      const { url, signal } = request;
      const proxy = proxyFor(url, settings, environment);
      const socket = await (proxy === undefined
        ? connectDirectly(request).catch(explain(url.host))
        : openTunnel(proxy, request, ca).catch(explain(`your proxy ${proxy.host}`)));
      return secure(socket, url, signal, ca)
        .then((secured) => sendGet(secured, request))
        .catch(explain(url.host));
    },
  };
}

function connectDirectly({ url, addresses, signal }: CheckedRequest): Promise<Socket> {
  const checked = addresses.map((address) => ({ address, family: isIP(address) }));
  const lookup: LookupFunction = (_name, _options, done) => void setImmediate(() => done(null, checked));
  // Node's default of 250 ms gives up on distant servers.
  const eachAddress = { autoSelectFamily: true, autoSelectFamilyAttemptTimeout: 2000 };
  return whenReady(connect({ host: hostOf(url), port: portOf(url), lookup, ...eachAddress }), 'connect', signal);
}

/** Simplified: the proxy gets the name, which its own rules need, and resolves it again. */
async function openTunnel(proxy: URL, { url, signal }: CheckedRequest, ca: string | undefined): Promise<Socket> {
  const plain = await whenReady(connect({ host: hostOf(proxy), port: portOf(proxy) }), 'connect', signal);
  const socket = proxy.protocol === 'https:' ? await secure(plain, proxy, signal, ca) : plain;
  const target = `${url.hostname}:${portOf(url)}`;
  const login = Buffer.from(unescape(`${proxy.username}:${proxy.password}`)).toString('base64');
  const headers = { host: target, connection: 'keep-alive', ...(proxy.username !== '' && { 'proxy-authorization': `Basic ${login}` }) };
  const { statusCode } = await answerTo(socket, { method: 'CONNECT', path: target, headers });
  if (statusCode !== 200) throw new Error(`your proxy ${proxy.host} answered with the status ${statusCode}`);
  return socket;
}

function secure(socket: Socket, url: URL, signal: AbortSignal, ca: string | undefined): Promise<Socket> {
  const host = hostOf(url);
  const options = { socket, host, ca, rejectUnauthorized: true, ...(isIP(host) === 0 && { servername: host }) };
  return whenReady(connectTls(options), 'secureConnect', signal);
}

async function sendGet(socket: Socket, { url, headers }: CheckedRequest): Promise<Reply> {
  const sent = { host: url.host, 'user-agent': 'kubelab', 'accept-encoding': 'identity', ...headers };
  const response = await answerTo(socket, { method: 'GET', path: url.pathname + url.search, headers: sent });
  const received = Object.entries(response.headers).flatMap(([name, value]) => (typeof value === 'string' ? [[name, value] as const] : []));
  return { status: response.statusCode ?? 0, headers: Object.fromEntries(received), body: response };
}

function answerTo(socket: Socket, options: ClientRequestArgs): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    new ClientRequest({ ...options, createConnection: () => socket }, resolve).on('connect', resolve).on('error', reject).end();
  });
}

async function whenReady(socket: Socket, event: string, signal: AbortSignal): Promise<Socket> {
  // A later error reaches the request that uses the socket.
  socket.on('error', () => undefined);
  if (signal.aborted) socket.destroy();
  signal.addEventListener('abort', () => socket.destroy());
  await once(socket, event, { signal });
  return socket;
}

function portOf({ port, protocol }: URL): number {
  return Number(port || (protocol === 'https:' ? 443 : 80));
}

function explain(peer: string): (error: unknown) => never {
  return (error) => {
    const code = errorCode(error) ?? '';
    if (code === '') throw error;
    if (/CERT|SIGNATURE/.test(code)) throw new Error(`the certificate of ${peer} is not trusted (${code})`);
    if (/^(?:HPE|ERR_SSL)_/.test(code)) throw new Error(`${peer} does not answer with valid HTTPS (${code})`);
    throw new Error(code === 'ECONNRESET' ? `${peer} closed the connection` : `${peer} cannot be reached (${code})`);
  };
}
