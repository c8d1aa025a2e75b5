// Lets curl and wget on the user's computer get what the simulated internet lacks. Only the URL leaves the computer.
// Its notes also appear with `curl -s` and `wget -q`, because a silent failure would look like the user's mistake.
import type { Task } from '../../../base/sim/sim.ts';
import { httpsFormOf } from '../../../base/text/https-form.ts';
import { toBytes, toText } from '../../bytes.ts';
import { download, ONLY_THE_COMPUTER } from '../../download.ts';
import type { Downloaded } from '../../download-types.ts';
import type { ClientResponse } from '../../http/client.ts';
import { withDecodedBody } from '../../http/decoded-body.ts';
import { formatHead, type Headers } from '../../http/message.ts';
import { NOT_IN_SIMULATED_INTERNET, reasonOf } from '../../http/status.ts';
import { hostWithPort, parseUrl, type Url } from '../../http/url.ts';
import type { Bytes, Process } from '../../program.ts';
import { lookUpHost } from '../../sockets/resolver.ts';

interface WantedPage {
  readonly url: Url;
  readonly method: Bytes;
  readonly hasBody: boolean;
  readonly followsRedirects: boolean;
  /** As `curl --compressed` does. */
  readonly decodesBody?: boolean;
  /** The given options that a download cannot follow, such as `--header`. */
  readonly ignored: readonly string[];
}

export interface RealResponse extends ClientResponse {
  /** The last address, if the download has followed redirects. */
  readonly redirectedTo?: Bytes;
}

/** Such a name means a Service or an Ingress. */
const LOCAL_NAME = /^[^.]*$|\.(?:example|invalid|local|localhost|svc)\.?$/;

/** Undefined: the request stays in the simulation. After `failed`, the user has seen the reason. */
export function* realDownload(process: Process, wanted: WantedPage): Task<RealResponse | 'failed' | undefined> {
  const { url, method, hasBody } = wanted;
  if (!(yield* needsDownload(process, url))) return undefined;
  const ownHost = process.system.network.noteOnOwnHost?.(url.host, url.port);
  if (ownHost !== undefined) {
    yield* note(process, ownHost);
    return undefined;
  }
  // Tutorials ask for a home page to test a connection, and not to get a file.
  if (url.scheme !== 'https' && url.target === '/') return undefined;
  const address = toText(`${url.scheme}://${hostWithPort(url)}${url.target}`);
  if (!httpsFormOf(address).startsWith('https:')) {
    yield* note(process, `Downloads need HTTPS. If you mean the real ${url.host}, begin the address with https://.`);
    return undefined;
  }
  if (hasBody || !/^(?:GET|HEAD)$/.test(method)) {
    yield* note(
      process,
      `Nothing was sent to the real ${url.host}: only a GET without a body can leave your computer.`,
    );
    return undefined;
  }
  const received = yield* download(process, { url: address });
  const result = wanted.decodesBody === true ? withDecodedBody(received) : received;
  if (!result.ok) {
    yield* note(process, result.sentence);
    return result.reason === 'off' ? undefined : 'failed';
  }
  const ignored = [...wanted.ignored, ...(url.user === '' ? [] : ['the login in the URL'])];
  if (ignored.length > 0)
    yield* note(
      process,
      `A download sends only the address, and no headers or credentials of yours. Ignored: ${ignored.join(', ')}.`,
    );
  if (!isRedirected(url, result)) return responseOf(result, method);
  // Simplified: the host has followed all redirects, so they appear as one.
  if (wanted.followsRedirects) return { ...responseOf(result, method), redirectedTo: toBytes(result.url) };
  yield* note(process, 'This address redirects to another. Add -L to follow it.');
  return responseOf({ status: 302, headers: { location: result.url }, body: '' }, method);
}

export function* needsDownload(process: Process, url: Url): Task<boolean> {
  const { network } = process.system;
  if (network.download === undefined || LOCAL_NAME.test(url.host)) return false;
  const found = yield* lookUpHost(process, url.host);
  return !found.ok || network.lacksPage?.(found.address, url.port, pathOf(url)) === true;
}

/** Names the way to a real file on a node. Without `response`, the host did not resolve. */
export function* explainOnNode(process: Process, url: Url, response?: ClientResponse): Task<void> {
  const isMissing =
    response === undefined
      ? url.scheme === 'https' && !LOCAL_NAME.test(url.host)
      : response.reason === NOT_IN_SIMULATED_INTERNET;
  if (isMissing && process.system.network.layout !== undefined) yield* note(process, ONLY_THE_COMPUTER);
}

function* note(process: Process, sentence: Bytes): Task<void> {
  yield* process.complain(`kubelab: ${sentence}\n`);
}

function pathOf({ target }: Url): Bytes {
  return target.replace(/\?.*/s, '');
}

/** The host also encodes characters and removes dot segments, which is no redirect. */
function isRedirected(asked: Url, { url }: Downloaded): boolean {
  const last = parseUrl(url) ?? asked;
  return last.host !== asked.host || (pathOf(last) !== pathOf(asked) && !/[^\w/.~+-]|\/\./.test(pathOf(asked)));
}

/**
 * Simplified: HEAD is a GET whose body is dropped. The host has joined the chunks, so the headers about them are
 * replaced.
 */
function responseOf(
  { status, headers: given, body }: Pick<Downloaded, 'status' | 'headers' | 'body'>,
  method: Bytes,
): ClientResponse {
  const kept = Object.entries(given).filter(([name]) => !/^(?:content-length|transfer-encoding)$/.test(name));
  const headers: Headers = [
    ...kept.map(([name, value]) => [name, toBytes(value)] as const),
    ['content-length', String(body.length)],
  ];
  const reason = reasonOf(status);
  const head = formatHead(`HTTP/1.1 ${status} ${reason}`, headers);
  return { version: '1.1', status, reason, headers, head, body: method === 'HEAD' ? '' : body, isComplete: true };
}
