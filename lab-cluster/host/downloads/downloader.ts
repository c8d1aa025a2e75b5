// The downloads of one command. It decides between the network and the cache.
import type { Downloaded, DownloadRequest, DownloadResult } from '../../unix/download-types.ts';
import { checkedGet, notDownloaded, type Policy } from './checked-get.ts';
import { type CacheEntry, type DownloadCache, entryOf } from './download-cache.ts';

/** A registry begins with a 401, and a program may try several addresses. Offline, both must get the same answers. */
const CACHED_STATUSES = [200, 401, 404];

export class Downloader {
  readonly #cache: DownloadCache | undefined;
  readonly #comesFirst: (entry: CacheEntry) => boolean;
  #count = 0;
  /** A real registry has just asked for a token, and one from the cache would have expired. */
  #needsNewToken = false;

  /** `comesFirst`: whether a copy takes the place of its download. Any other copy serves only after a failure. */
  constructor(cache: DownloadCache | undefined, comesFirst: (entry: CacheEntry) => boolean) {
    this.#cache = cache;
    this.#comesFirst = comesFirst;
  }

  /** It never rejects. */
  async download(request: DownloadRequest, policy: Policy): Promise<DownloadResult> {
    const copy = await this.#cache?.find(request).catch(() => undefined);
    if (copy !== undefined && this.#comesFirst(copy) && !this.#needsNewToken) return fromCache(copy, '');
    const { perCommand } = policy.limits;
    if (this.#count >= perCommand) return notDownloaded('refused', `One command or script can download at most ${perCommand} files.`);
    const result = await checkedGet(request, policy);
    if (result.ok || result.reason === 'failed') this.#count++;
    this.#needsNewToken = result.ok && result.status === 401 && /^bearer\b/i.test(result.headers['www-authenticate'] ?? '');
    if (!result.ok) return copy !== undefined && result.reason === 'failed' ? fromCache(copy, `${result.sentence} `) : result;
    if (this.#cache === undefined || !CACHED_STATUSES.includes(result.status)) return result;
    try {
      const entry = { ...entryOf(request, result), isImported: copy?.isImported === true };
      if (entry.base64 !== copy?.base64 || entry.status !== copy.status) await this.#cache.add([entry]);
      return result;
    } catch (error) {
      return { ...result, note: `The download cache was not updated: ${(error as Error).message}.` };
    }
  }
}

function fromCache({ url, finalUrl, status, headers, base64, date }: CacheEntry, failure: string): Downloaded {
  const note = `${failure}Using the cached copy ${failure === '' ? `of ${url} ` : ''}from ${date}.`;
  return { ok: true, url: finalUrl, status, headers, body: atob(base64), note };
}
