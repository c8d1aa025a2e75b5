// Downloads in Node: those of the CLI, where flags give the consent, and the transport for the editor.
import { readFileSync, statSync } from 'node:fs';
import { decodeText } from '../../../base/text/file-text.ts';
import type { DownloadRequest, DownloadResult } from '../../../index.ts';
import { DOWNLOAD_LIMITS, notDownloaded } from '../../downloads/checked-get.ts';
import { CACHE_MEGABYTES, type CacheStorage, DownloadCache } from '../../downloads/download-cache.ts';
import { Downloader } from '../../downloads/downloader.ts';
import { reasonOf } from '../disk/error-code.ts';
import { replaceFile } from '../disk/replace-file.ts';
import { createNodeTransport } from './node-transport.ts';

export interface DownloadFlags {
  readonly isAllowed: boolean;
  readonly privateAddresses: readonly string[];
  readonly cacheFile: string | undefined;
}

export type CancellableDownload = (request: DownloadRequest, signal?: AbortSignal) => Promise<DownloadResult>;

export const nodeDownloads = { createNodeTransport, downloadByFlags };

/** The result serves one command or script. */
function downloadByFlags(
  { isAllowed, privateAddresses, cacheFile }: DownloadFlags,
  transport = createNodeTransport(undefined),
  limits = DOWNLOAD_LIMITS,
): CancellableDownload {
  const cache = cacheFile === undefined ? undefined : new DownloadCache(fileStorage(cacheFile));
  const downloader = new Downloader(cache, () => !isAllowed);
  const missing = cache === undefined ? '' : 'The download cache does not have this file. ';
  const objection = async ({ host }: URL): Promise<string | undefined> =>
    isAllowed ? undefined : `${missing}To download from the real ${host}, start kubelab with --allow-downloads.`;
  const policy = { transport, limits, objection, privateAddresses, privateOption: '--allow-address' };
  const damage = cache?.entries().then(
    () => undefined,
    (error: Error) => notDownloaded('refused', `--download-cache: "${cacheFile}" cannot be used, because ${error.message}.`),
  );
  return async (request, signal) => (await damage) ?? downloader.download(request, { ...policy, signal });
}

function fileStorage(file: string): CacheStorage {
  return {
    async read() {
      const facts = statSync(file, { throwIfNoEntry: false });
      if (facts === undefined) return undefined;
      if (!facts.isFile() || facts.size > CACHE_MEGABYTES * 1e6) throw new Error(`it must be a file of at most ${CACHE_MEGABYTES} MB`);
      return decodeText(readFileSync(file));
    },
    async write(text) {
      try {
        replaceFile(file, text);
      } catch (error) {
        throw new Error(reasonOf(error));
      }
    },
  };
}
