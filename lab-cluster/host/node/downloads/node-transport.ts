// Downloads with Node's sockets, directly or through the user's proxy.
// It avoids `https.request`, where VS Code replaces the agent with one that would resolve the name again.
import { once } from 'node:events';
import { ClientRequest, type ClientRequestArgs, type IncomingMessage } from 'node:http';
import { connect, isIP, type LookupFunction, type Socket } from 'node:net';
import { unescape } from 'node:querystring';
import { connect as connectTls, createSecureContext, rootCertificates, type SecureContext } from 'node:tls';
import { hostOf } from '../../downloads/addresses.ts';
import {
  type CheckedRequest,
  type NetworkSettings,
  type Reply,
  type Transport,
  UncheckedName,
} from '../../downloads/transport.ts';
import { errorCode } from '../disk/error-code.ts';
import { readAuthorities } from './authorities.ts';
import { createProxyChoice } from './proxy-choice.ts';
import { THIS_COMPUTER } from './surroundings.ts';

const MAX_TUNNELS = 3;
/** A further authority could repair these errors, unlike a wrong name or an expired certificate. */
const UNKNOWN_AUTHORITY =
  /SELF_SIGNED_CERT|^UNABLE_TO_GET_ISSUER_CERT|^UNABLE_TO_VERIFY_LEAF_SIGNATURE$|^CERT_(?:UNTRUSTED|SIGNATURE_FAILURE)$/;

/** Undefined stands for Node's own authorities. */
type Trust = SecureContext | undefined;

class UnknownAuthority extends Error {}

/**
 * The CLI has no `settings`. The transport reads the system's proxy and authorities once, so make one for each command.
 */
export function createNodeTransport(settings: NetworkSettings | undefined, surroundings = THIS_COMPUTER): Transport {
  const { lookUp, ca } = surroundings;
  const proxyFor = createProxyChoice(settings, surroundings);
  const usualTrust = ca === undefined ? undefined : createSecureContext({ ca });
  let wider: Promise<{ readonly trust: Trust; readonly remedy: string }> | undefined;

  async function getWith(trust: Trust, request: CheckedRequest): Promise<Reply> {
    const { url, signal } = request;
    const proxy = await proxyFor(url);
    const socket = await (proxy === undefined
      ? connectDirectly(request).catch(explain(url.host))
      : openTunnel(proxy, request, { trust, login: loginFor(proxy, settings) }).catch(
          explain(`your proxy ${proxy.host}`),
        ));
    return secure(socket, url, signal, trust)
      .then((secured) => sendGet(secured, request))
      .catch(explain(url.host));
  }

  return {
    async resolve(url) {
      const proxy = await proxyFor(url);
      const addresses = await lookUp(hostOf(url)).catch(() => []);
      // In many networks with a proxy, only the proxy can resolve public names.
      if (addresses.length === 0 && proxy === undefined)
        throw new Error(`the name ${hostOf(url)} does not resolve, or you are offline`);
      return addresses;
    },
    // Reading the system's authorities can take seconds, and few users need them. So it waits for a handshake that
    // fails without them.
    async get(request) {
      try {
        if (wider === undefined) return await getWith(usualTrust, request);
      } catch (error) {
        if (!(error instanceof UnknownAuthority)) throw error;
      }
      const { trust, remedy } = await (wider ??= readAuthorities(settings, surroundings).then((found) => ({
        trust: createSecureContext({ ca: [...(ca === undefined ? rootCertificates : [ca]), ...found.certificates] }),
        remedy: found.remedy,
      })));
      request.signal.throwIfAborted();
      return getWith(trust, request).catch((error: unknown) => {
        throw error instanceof UnknownAuthority ? new Error(`${error.message}; ${remedy}`) : error;
      });
    },
  };
}

/**
 * The value of the header Proxy-Authorization, or an empty text. As in VS Code, the setting applies wherever the proxy
 * is named.
 */
function loginFor({ username, password }: URL, settings: NetworkSettings | undefined): string {
  if (username !== '') return `Basic ${Buffer.from(unescape(`${username}:${password}`)).toString('base64')}`;
  return settings?.isProxySupportOff === true ? '' : (settings?.proxyAuthorization?.trim() ?? '');
}

function connectDirectly({ url, addresses, signal }: CheckedRequest): Promise<Socket> {
  const checked = addresses.map((address) => ({ address, family: isIP(address) }));
  const lookup: LookupFunction = (_name, _options, done) => void setImmediate(() => done(null, checked));
  // Node's default of 250 ms gives up on distant servers.
  const eachAddress = { autoSelectFamily: true, autoSelectFamilyAttemptTimeout: 2000 };
  return whenReady(connect({ host: hostOf(url), port: portOf(url), lookup, ...eachAddress }), 'connect', signal);
}

async function openTunnel(
  proxy: URL,
  request: CheckedRequest,
  { trust, login }: { readonly trust: Trust; readonly login: string },
): Promise<Socket> {
  const { url, signal, isNamed } = request;
  let status: number | undefined;
  for (const host of tunnelHosts(request)) {
    const plain = await whenReady(connect({ host: hostOf(proxy), port: portOf(proxy) }), 'connect', signal);
    const socket = proxy.protocol === 'https:' ? await secure(plain, proxy, signal, trust) : plain;
    const target = `${host}:${portOf(url)}`;
    const headers = { host: target, connection: 'keep-alive', ...(login !== '' && { 'proxy-authorization': login }) };
    status = (await answerTo(socket, { method: 'CONNECT', path: target, headers })).statusCode;
    if (status === 200) return socket;
    socket.destroy();
    if (status === 407)
      throw new Error(
        `your proxy needs a valid login; put http://USER:PASSWORD@${proxy.host} into HTTPS_PROXY or VS Code's http.proxy`,
      );
    // A rejection is final. Only an unreachable server is worth another address.
    if (status === undefined || status < 500) break;
  }
  const answer = `your proxy ${proxy.host} answered with the status ${status}`;
  throw isNamed || isIP(hostOf(url)) !== 0
    ? new Error(answer)
    : new UncheckedName(`${answer} for the host's IP address, and may need its name`);
}

/** A proxy that gets the name resolves it again, unchecked. IPv4 comes first, because many proxies lack IPv6. */
function tunnelHosts({ url, addresses, isNamed }: CheckedRequest): readonly string[] {
  if (isNamed) return [url.hostname];
  const first = addresses.toSorted((one, other) => isIP(one) - isIP(other)).slice(0, MAX_TUNNELS);
  return first.map((address) => (isIP(address) === 6 ? `[${address}]` : address));
}

function secure(socket: Socket, url: URL, signal: AbortSignal, secureContext: Trust): Promise<Socket> {
  const host = hostOf(url);
  const options = {
    socket,
    host,
    ...(secureContext && { secureContext }),
    rejectUnauthorized: true,
    ...(isIP(host) === 0 && { servername: host }),
  };
  return whenReady(connectTls(options), 'secureConnect', signal);
}

async function sendGet(socket: Socket, { url, headers }: CheckedRequest): Promise<Reply> {
  const sent = { host: url.host, 'user-agent': 'kubelab', 'accept-encoding': 'identity', ...headers };
  const response = await answerTo(socket, { method: 'GET', path: url.pathname + url.search, headers: sent });
  const received = Object.entries(response.headers).flatMap(([name, value]) =>
    typeof value === 'string' ? [[name, value] as const] : [],
  );
  return { status: response.statusCode ?? 0, headers: Object.fromEntries(received), body: response };
}

function answerTo(socket: Socket, options: ClientRequestArgs): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    new ClientRequest({ ...options, createConnection: () => socket }, resolve)
      .on('connect', resolve)
      .on('error', reject)
      .end();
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
    const distrust = `the certificate of ${peer} is not trusted (${code})`;
    if (/CERT|SIGNATURE/.test(code))
      throw UNKNOWN_AUTHORITY.test(code) ? new UnknownAuthority(distrust) : new Error(distrust);
    if (/^(?:HPE|ERR_SSL)_/.test(code)) throw new Error(`${peer} does not answer with valid HTTPS (${code})`);
    throw new Error(code === 'ECONNRESET' ? `${peer} closed the connection` : `${peer} cannot be reached (${code})`);
  };
}
