// Downloads in Node: those of the CLI, where flags give the consent, and the transport for the editor.
import { readFileSync, type Stats, statSync } from 'node:fs';
import { decodeText } from '../../../base/text/file-text.ts';
import type { DownloadRequest, DownloadResult } from '../../../index.ts';
import { fileStore, type StoredText } from '../../downloads/cache-stores.ts';
import { DOWNLOAD_LIMITS, notDownloaded } from '../../downloads/checked-get.ts';
import { CACHE_MEGABYTES, DownloadCache } from '../../downloads/download-cache.ts';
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
  const cache = cacheFile === undefined ? undefined : new DownloadCache(fileStore(textFile(cacheFile)));
  const downloader = new Downloader(cache, () => !isAllowed);
  const missing = cache === undefined ? '' : 'The download cache does not have this file. ';
  const objection = async ({ host }: URL): Promise<string | undefined> =>
    isAllowed ? undefined : `${missing}To download from the real ${host}, start kubelab with --allow-downloads.`;
  const policy = { transport, limits, objection, privateAddresses, privateOption: '--allow-address' };
  const damage = cache?.list().then(
    () => undefined,
    (error: Error) =>
      notDownloaded('refused', `--download-cache: "${cacheFile}" cannot be used, because ${error.message}.`),
  );
  return async (request, signal) => (await damage) ?? downloader.download(request, { ...policy, signal });
}

/** It reads the file again only after another program has changed it. */
function textFile(file: string): StoredText {
  let last: { readonly stamp: string; readonly text: string } | undefined;
  const stampOf = ({ ino, size, mtimeMs, ctimeMs }: Stats): string => [ino, size, mtimeMs, ctimeMs].join();
  return {
    async read() {
      const facts = statSync(file, { throwIfNoEntry: false });
      if (facts === undefined) return undefined;
      if (!facts.isFile() || facts.size > CACHE_MEGABYTES * 1e6)
        throw new Error(`it must be a file of at most ${CACHE_MEGABYTES} MB`);
      if (last?.stamp !== stampOf(facts)) last = { stamp: stampOf(facts), text: decodeText(readFileSync(file), file) };
      return last.text;
    },
    async write(text) {
      try {
        replaceFile(file, text);
        last = { stamp: stampOf(statSync(file)), text };
      } catch (error) {
        throw new Error(reasonOf(error));
      }
    },
  };
}
