// The downloads of one command. It decides between the network and the cache.
import type { Downloaded, DownloadRequest, DownloadResult } from '../../unix/download-types.ts';
import { type CacheEntry, entryOf } from './cache-format.ts';
import { checkedGet, notDownloaded, type Policy, shortUrl } from './checked-get.ts';
import type { DownloadCache } from './download-cache.ts';

/** A registry begins with a 401, and a program may try several addresses. Offline, both must get the same answers. */
const CACHED_STATUSES = [200, 401, 404];

export class Downloader {
  readonly #cache: DownloadCache | undefined;
  readonly #comesFirst: (entry: CacheEntry) => boolean;
  #count = 0;
  /** A real registry has just asked for a token, and one from the cache would have expired. */
  #needsNewToken = false;
  /** The token's server has failed, so the program has the expired token from the cache. */
  #hasOldToken = false;

  /** `comesFirst`: whether a copy takes the place of its download. Any other copy serves only after a failure. */
  constructor(cache: DownloadCache | undefined, comesFirst: (entry: CacheEntry) => boolean) {
    this.#cache = cache;
    this.#comesFirst = comesFirst;
  }

  /** It never rejects. */
  async download(request: DownloadRequest, policy: Policy): Promise<DownloadResult> {
    const copy = await this.#cache?.find(request).catch(() => undefined);
    const isForToken = this.#needsNewToken;
    if (copy !== undefined && ((this.#comesFirst(copy) && !isForToken) || (copy.hasToken && this.#hasOldToken)))
      return fromCache(copy, '');
    const { perCommand } = policy.limits;
    if (this.#count >= perCommand)
      return notDownloaded('refused', `One command or script can download at most ${perCommand} files.`);
    const result = await checkedGet(request, policy);
    if (result.ok || result.reason === 'failed') this.#count++;
    this.#needsNewToken =
      result.ok && result.status === 401 && /^bearer\b/i.test(result.headers['www-authenticate'] ?? '');
    const failure = failureOf(result);
    if (isForToken) this.#hasOldToken = failure !== undefined;
    if (copy !== undefined && failure !== undefined) return fromCache(copy, `${failure} `);
    return result.ok && CACHED_STATUSES.includes(result.status) ? this.#keep(request, result, copy) : result;
  }

  async #keep(request: DownloadRequest, result: Downloaded, copy: CacheEntry | undefined): Promise<Downloaded> {
    if (this.#cache === undefined) return result;
    // The program gets the error, as a real one would.
    if (result.status !== 200 && copy?.status === 200)
      return {
        ...result,
        note: `${statusSentence(result)} The cache keeps its copy from ${copy.date} for work offline.`,
      };
    try {
      const entry = { ...entryOf(request, result), isImported: copy?.isImported === true };
      if (copy === undefined || !hasSameContent(entry, copy)) await this.#cache.add([entry]);
      return result;
    } catch (error) {
      return { ...result, note: `The download cache was not updated: ${(error as Error).message}.` };
    }
  }
}

/** Undefined unless the same request could work later. GitHub also reports its rate limit with a 403. */
function failureOf(result: DownloadResult): string | undefined {
  if (!result.ok) return result.reason === 'failed' ? result.sentence : undefined;
  const { status, headers } = result;
  const isLimited =
    status === 429 || (status === 403 && (headers['x-ratelimit-remaining'] === '0' || 'retry-after' in headers));
  return isLimited || status === 408 || status >= 500 ? statusSentence(result) : undefined;
}

function statusSentence({ url, status }: Downloaded): string {
  return `${shortUrl(new URL(url))} answered with the status ${status}.`;
}

function hasSameContent(one: CacheEntry, other: CacheEntry): boolean {
  return (
    one.status === other.status &&
    one.base64 === other.base64 &&
    JSON.stringify(one.headers) === JSON.stringify(other.headers)
  );
}

function fromCache({ url, finalUrl, status, headers, base64, date }: CacheEntry, failure: string): DownloadResult {
  const note = `${failure}Using the cached copy ${failure === '' ? `of ${url} ` : ''}from ${date}.`;
  try {
    return { ok: true, url: finalUrl, status, headers, body: atob(base64), note };
  } catch {
    return notDownloaded('failed', `${failure}The cached copy of ${url} is damaged. Clear the download cache.`);
  }
}
