// Computes the HTTP headers of a response like kube-apiserver, for the servers that send it. Header names are in lower
// case.
// Models apiserver/pkg/endpoints/handlers/responsewriters, pkg/server/httplog and pkg/endpoints/filters/warning.go.
import type { Status } from '../errors/status.ts';
import type { ApiResponse } from './request.ts';

/** A header that occurs several times has a list of values. */
export type HeaderValues = Readonly<Record<string, string | readonly string[]>>;

const UNCACHED = 'no-cache, private';
const JSON_TYPE = 'application/json';

/** All headers except those that the HTTP server adds: Date, Content-Length, Transfer-Encoding, Content-Encoding. */
export function responseHeaders(response: ApiResponse): HeaderValues {
  const { body, raw, warnings } = response;
  const retry = isStatus(body) ? (body.details?.retryAfterSeconds ?? 0) : 0;
  return {
    'cache-control': UNCACHED,
    ...(response.code === 304 || raw?.contentType === '' ? {} : { 'content-type': raw?.contentType ?? JSON_TYPE }),
    ...(retry > 0 ? { 'retry-after': String(retry) } : {}),
    ...(warnings === undefined || warnings.length === 0 ? {} : { warning: warningHeaders(warnings) }),
    ...response.headers,
  };
}

const MAX_CHARACTERS = 4 * 1024;
const MAX_CHARACTERS_OF_ONE = 256;

/** If the warnings are too long together, each is shortened, and those beyond the limit are left out. */
export function warningHeaders(warnings: readonly string[]): readonly string[] {
  let shownTexts: (readonly string[])[] = [];
  let characters = 0;
  let isCutting = false;
  for (const [index, text] of warnings.entries()) {
    if (isCutting && characters >= MAX_CHARACTERS) break;
    const next = isPrintable(text) ? charactersOf(text, isCutting) : [];
    shownTexts.push(next);
    characters += next.length;
    if (isCutting || characters <= MAX_CHARACTERS) continue;
    isCutting = true;
    shownTexts = warnings.slice(0, index + 1).map((one) => (isPrintable(one) ? charactersOf(one, true) : []));
    characters = shownTexts.reduce((sum, { length }) => sum + length, 0);
  }
  return shownTexts.filter(({ length }) => length > 0).map((one) => warningHeader(one.join('')));
}

function charactersOf(text: string, isCutting: boolean): readonly string[] {
  const characters = Array.from(text);
  return isCutting ? characters.slice(0, MAX_CHARACTERS_OF_ONE) : characters;
}

/** Texts with control characters are not sent, because a line break would end the header. */
function isPrintable(text: string): boolean {
  return !/\p{Cc}/u.test(text);
}

/** Models net.NewWarningHeader: the code 299, a dash for the agent, and the quoted text. */
function warningHeader(text: string): string {
  return `299 - "${text.replaceAll(/[\\"]/g, '\\$&')}"`;
}

function isStatus(body: ApiResponse['body']): body is Status {
  return body !== undefined && body.kind === 'Status';
}
