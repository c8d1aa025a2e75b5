// Downloads for the commands of the CLI. Their code loads with the first request.
import { httpsFormOf, noteOnHttpsForm } from '../base/text/https-form.ts';
import { printable } from '../base/text/printable.ts';
import { loadNodeDownloads } from '../host/node/downloads/load-node-downloads.ts';
import type { CancellableDownload, DownloadFlags } from '../host/node/downloads/node-downloads.ts';
import type { Output } from '../host/node/terminal-output.ts';

/** For one command or script. `output` gets the notes, such as that a file comes from the cache. */
export function commandDownload(flags: DownloadFlags, output?: Pick<Output, 'err'>): CancellableDownload {
  let download: CancellableDownload | undefined;
  return async (request, signal) => {
    download ??= loadNodeDownloads().downloadByFlags(flags);
    const url = httpsFormOf(request.url);
    if (url !== request.url) output?.err(`note: ${printable(request.url)}: ${noteOnHttpsForm('kubelab')}`);
    const result = await download({ ...request, url }, signal);
    if (result.ok && result.note !== undefined) output?.err(`note: ${printable(result.note)}`);
    return result;
  };
}
