// Undoes the `Content-Encoding: gzip` of a download, for the clients that do so: Go's default one, and
// `curl --compressed`. Helm, wget and a plain curl keep the bytes, because many servers send a .tgz with this header.
import { decompress } from '../compress/gzip-format.ts';
import { DamagedData } from '../compress/inflate.ts';
import type { DownloadResult } from '../download-types.ts';

const MAX_MEGABYTES = 64;

export function withDecodedBody(result: DownloadResult): DownloadResult {
  if (!result.ok || result.body === '') return result;
  const { 'content-encoding': encoding, ...headers } = result.headers;
  if (encoding?.toLowerCase() !== 'gzip') return result;
  let body = '';
  try {
    for (const part of decompress(result.body))
      if ((body += part).length > MAX_MEGABYTES * 1e6)
        return {
          ok: false,
          reason: 'refused',
          sentence: `The download unpacks to more than ${MAX_MEGABYTES} MB, which is the limit.`,
        };
  } catch (error) {
    if (!(error instanceof DamagedData)) throw error;
    return { ok: false, reason: 'failed', sentence: 'The server sent damaged gzip data.' };
  }
  return { ...result, headers, body };
}
