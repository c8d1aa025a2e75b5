// Gets one file from the real internet. The rules, the user's consent and the limits apply again after each redirect.
import { fromByteArray } from '../../base/text/byte-text.ts';
import { parseIp } from '../../base/text/ip.ts';
import type { Downloaded, DownloadRequest, DownloadResult, NotDownloaded } from '../../unix/download-types.ts';
import { coversHost, fakeRangesOf, hostOf, isPrivate, isUnsafeInBrowser } from './addresses.ts';
import { type CheckedRequest, type Reply, type Transport, UncheckedName } from './transport.ts';

export const DOWNLOAD_LIMITS = {
  megabytes: 64,
  silentSeconds: 30,
  seconds: 300,
  redirects: 5,
  urlCharacters: 4000,
  perCommand: 500,
};

export interface Policy {
  readonly transport: Transport;
  /** Resolves with a sentence if the user does not agree. `from` has led to `url`. */
  readonly objection: (url: URL, from: URL | undefined) => Promise<string | undefined>;
  readonly privateAddresses: readonly string[];
  /** The flag or setting that has `privateAddresses`. */
  readonly privateOption: string;
  readonly limits: typeof DOWNLOAD_LIMITS;
  readonly signal?: AbortSignal | undefined;
}

const REDIRECTS = [301, 302, 303, 307, 308];

/** Its message continues "…, because". */
class Refusal extends Error {}

export async function checkedGet(request: DownloadRequest, policy: Policy): Promise<DownloadResult> {
  const first = parseUrl(request.url);
  if (first === undefined)
    return notDownloaded('refused', 'Nothing was downloaded, because the address is not a valid URL.');
  let url = policy.transport.mirrorOf?.(first) ?? first;
  let from = url === first ? undefined : first;
  let { token } = request;
  try {
    for (let redirects = 0; redirects <= policy.limits.redirects; redirects++) {
      checkUrl(url, policy);
      const obstacle = policy.transport.obstacleTo?.(url);
      if (obstacle !== undefined) throw new Error(obstacle);
      const objection = await policy.objection(url, from);
      if (objection !== undefined) return notDownloaded('off', objection);
      if (url.origin !== first.origin) token = undefined;
      const headers = {
        accept: request.accept ?? '*/*',
        ...(token !== undefined && { authorization: `Bearer ${token}` }),
      };
      const answer = await withinTime(policy, (signal, onData) => exchange({ url, headers, signal, onData }, policy));
      // To the program, a mirror is not a redirect.
      if (typeof answer !== 'string') return redirects === 0 ? { ...answer, url: first.href } : answer;
      const next = parseUrl(answer, url);
      if (next === undefined) throw new Error('the server redirects to an invalid address');
      [from, url] = [url, next];
    }
    throw new Error(`the server redirects more than ${policy.limits.redirects} times`);
  } catch (error) {
    const subject = `The download of ${shortUrl(first)}${from === undefined ? '' : `, which leads to ${shortUrl(url)},`}`;
    const cause = error instanceof Error ? error.message : String(error);
    if (error instanceof Refusal) return notDownloaded('refused', `${subject} was refused, because ${cause}.`);
    const advice =
      error instanceof UncheckedName ? `; if you trust ${hostOf(url)}, add it to ${policy.privateOption}` : '';
    return notDownloaded('failed', `${subject} failed, because ${cause}${advice}.`);
  }
}

/** A server can choose parts of the sentence, and a terminal shows it. */
export function notDownloaded(reason: NotDownloaded['reason'], sentence: string): NotDownloaded {
  return { ok: false, reason, sentence: sentence.replace(/[^ -~]/g, '?') };
}

function parseUrl(text: string, base?: URL): URL | undefined {
  try {
    return Object.assign(new URL(text, base), { hash: '' });
  } catch {
    return undefined;
  }
}

/** Without a password or a signed query. */
export function shortUrl({ protocol, host, pathname }: URL): string {
  return `${protocol}//${host}${pathname}`.replace(/(?<=^.{200}).+/, '...');
}

function checkUrl(url: URL, policy: Policy): void {
  const { urlCharacters } = policy.limits;
  if (url.protocol !== 'https:') throw new Refusal('kubelab downloads only from addresses that begin with https://');
  if (url.username !== '' || url.password !== '') throw new Refusal('kubelab never sends a user name or a password');
  if (url.href.length > urlCharacters) throw new Refusal(`an address can have at most ${urlCharacters} characters`);
  checkAddresses([hostOf(url)], url, policy);
}

function checkAddresses(addresses: readonly string[], url: URL, { privateAddresses, privateOption }: Policy): void {
  const isNamed = (host: string): boolean => privateAddresses.some((entry) => coversHost(entry, host));
  const refused = isNamed(hostOf(url)) ? [] : addresses.filter((address) => isPrivate(address) && !isNamed(address));
  if (refused.length === 0) return;
  // Only a resolver makes addresses up.
  const ranges = fakeRangesOf(refused.filter((address) => address !== hostOf(url))).join(' and ');
  const advice =
    ranges && `; proxies such as Clash and sing-box make up such addresses, so if you use one, add ${ranges} there`;
  throw new Refusal(`${refused[0]} is a private or local address that ${privateOption} does not name${advice}`);
}

async function checkedAddresses(url: URL, policy: Policy): Promise<Pick<CheckedRequest, 'addresses' | 'isNamed'>> {
  const { transport, privateAddresses } = policy;
  const host = hostOf(url);
  const isNamed = privateAddresses.some((entry) => coversHost(entry, host));
  if (transport.resolve === undefined) {
    if (isUnsafeInBrowser(host, privateAddresses))
      throw new UncheckedName('a browser cannot check whether this host has a private address');
    return { addresses: [], isNamed };
  }
  const addresses = parseIp(host) === undefined ? await transport.resolve(url) : [host];
  if (addresses.length === 0 && !isNamed)
    throw new UncheckedName(
      'your computer cannot resolve the name, and your proxy could resolve it to a private address',
    );
  checkAddresses(addresses, url, policy);
  return { addresses, isNamed };
}

interface Exchange {
  readonly url: URL;
  readonly headers: Reply['headers'];
  readonly signal: AbortSignal;
  readonly onData: () => void;
}

/** A text is the target of a redirect. */
async function exchange({ url, headers, signal, onData }: Exchange, policy: Policy): Promise<Downloaded | string> {
  const { transport, limits } = policy;
  const checked = await checkedAddresses(url, policy);
  signal.throwIfAborted();
  const reply = await transport.get({ url, ...checked, headers, signal });
  const { location, 'content-length': length } = reply.headers;
  if (REDIRECTS.includes(reply.status) && location !== undefined) return location;
  const checkSize = (bytes: number): void => {
    if (bytes > limits.megabytes * 1e6) throw new Refusal(`the file is larger than ${limits.megabytes} MB`);
  };
  checkSize(Number(length));
  onData();
  let body = '';
  try {
    for await (const chunk of reply.body) {
      checkSize(body.length + chunk.length);
      body += fromByteArray(chunk);
      onData();
    }
  } catch (error) {
    throw error instanceof Refusal ? error : new Error('the connection closed before the whole file had arrived');
  }
  return { ok: true, status: reply.status, headers: reply.headers, body, url: url.href };
}

/** The signal that `work` gets also fires after a success, so no connection stays open. */
async function withinTime<T>(
  { limits, signal }: Policy,
  work: (signal: AbortSignal, onData: () => void) => Promise<T>,
): Promise<T> {
  const own = new AbortController();
  const timers = new Map<string, ReturnType<typeof setTimeout>>();
  try {
    return await new Promise<T>((resolve, reject) => {
      const failAfter = (seconds: number, cause: string): void => {
        clearTimeout(timers.get(cause));
        if (!own.signal.aborted)
          timers.set(cause, setTimeout(reject, seconds * 1000, new Error(`${cause} ${seconds} seconds`)));
      };
      const cancel = (): void => reject(new Error('its command has ended'));
      const onData = (): void => failAfter(limits.silentSeconds, 'the server sent nothing for');
      if (signal?.aborted === true) return cancel();
      signal?.addEventListener('abort', cancel);
      failAfter(limits.seconds, 'it took more than');
      onData();
      work(own.signal, onData).then(resolve, reject);
    });
  } finally {
    for (const timer of timers.values()) clearTimeout(timer);
    own.abort();
  }
}
