// Answers a request with a file: its type, its date, a part of it, or only that it has not changed.
import type { Files } from '../files/files.ts';
import type { Attempt, Bytes } from '../open-file.ts';
import { contentType } from './content-types.ts';
import { headerOf } from './message.ts';
import { httpDate, type HttpRequest, type HttpResponse } from './server.ts';

export interface FileOptions {
  /** For files whose name has no known end. */
  readonly defaultType?: string;
  readonly entityTag?: (modifiedAt: number, sizeBytes: number) => Bytes;
}

export function fileResponse(
  files: Files,
  path: Bytes,
  { headers }: HttpRequest,
  options: FileOptions = {},
): Attempt<HttpResponse> {
  const facts = files.facts(path);
  if (!facts.ok) return facts;
  if (facts.value.type === 'folder') return { ok: false, error: 'EISDIR' };
  const content = files.readFile(path);
  if (!content.ok) return content;
  const body = content.value;
  const modifiedAt = Math.floor(facts.value.modifiedAt);
  const tag = (options.entityTag ?? entityTag)(modifiedAt, body.length);
  const unchanged =
    headerOf(headers, 'if-none-match') === tag || headerOf(headers, 'if-modified-since') === httpDate(modifiedAt);
  const always = [
    ['Last-Modified', httpDate(modifiedAt)],
    ['ETag', tag],
  ] as const;
  if (unchanged) return { ok: true, value: { status: 304, headers: always } };
  const own = [
    ['Content-Type', contentType(path, options.defaultType)],
    ...always,
    ['Accept-Ranges', 'bytes'],
  ] as const;
  return { ok: true, value: partOf(body, headerOf(headers, 'range')) ?? { status: 200, headers: own, body } };

  function partOf(all: Bytes, range: Bytes | undefined): HttpResponse | undefined {
    const [, first = '', last = ''] = /^bytes=(\d*)-(\d*)$/.exec(range ?? '') ?? [];
    if (first === '' && last === '') return undefined;
    const start = first === '' ? Math.max(0, all.length - Number(last)) : Number(first);
    const end = first === '' || last === '' ? all.length - 1 : Math.min(Number(last), all.length - 1);
    if (start > end) return { status: 416, headers: [['Content-Range', `bytes */${all.length}`]] };
    const headersOfPart = [...own, ['Content-Range', `bytes ${start}-${end}/${all.length}`]] as const;
    return { status: 206, headers: headersOfPart, body: all.slice(start, end + 1) };
  }
}

/** As nginx forms it. */
function entityTag(modifiedAt: number, sizeBytes: number): Bytes {
  return `"${modifiedAt.toString(16)}-${sizeBytes.toString(16)}"`;
}
