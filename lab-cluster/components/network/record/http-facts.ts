// Reads what a record keeps of an HTTP request and its answer.
import { toText } from '../../../unix/bytes.ts';
import type { Bytes } from '../../../unix/open-file.ts';
import type { RecordedCall } from './record-types.ts';

const SEARCHED_BYTES = 4096;
const MAX_HEADLINE = 60;
const MAX_FIELD = 300;
const ENTITIES = new Map(
  Object.entries({ amp: '&', lt: '<', gt: '>', quot: '"', nbsp: ' ', rsaquo: '›', ndash: '–', mdash: '—' }),
);

export function askedIn(request: Bytes): Omit<NonNullable<RecordedCall['http']>, 'isSecure'> {
  const head = request.slice(0, SEARCHED_BYTES);
  const field = (pattern: RegExp): string => copied(pattern.exec(head)?.[1] ?? '', MAX_FIELD);
  return {
    method: field(/^(\S+)/),
    path: field(/^\S+ (\S+)/),
    host: field(/^host: *(\S+)/im),
    agent: field(/^user-agent: *([\w-]+)/im),
  };
}

/** The page's title, or its first line with words. Empty for a body that is not text. */
export function headlineOf(body: Bytes): string {
  const text = toText(body.slice(0, SEARCHED_BYTES));
  const isMarkup = /^\s*</.test(text);
  const ofPage =
    /<title[^<>]*>([^<]+)/i.exec(text)?.[1] ?? text.replaceAll(/<(script|style)\b.*?(?:<\/\1>|$)|<[^<>]*>/gis, '\n');
  const line = (isMarkup ? ofPage : text).split('\n').find((each) => /[\p{L}\d]/u.test(each)) ?? '';
  const plain = line
    .replaceAll(/&(\w+);/g, (entity, name: string) => ENTITIES.get(name) ?? entity)
    .replaceAll(/\s+/g, ' ');
  return /[\p{Cc}\p{Cs}\ufffd]/u.test(plain)
    ? ''
    : copied(plain.trim(), MAX_HEADLINE) + (plain.trim().length > MAX_HEADLINE ? '…' : '');
}

/** The part of the body that came with the head. */
export function bodyIn(response: Bytes): Bytes {
  const end = /\r?\n\r?\n(?:[\da-f]{1,6}\r\n)?/.exec(response);
  return end === null ? '' : response.slice(end.index + end[0].length);
}

/** A slice would keep the whole message in memory. */
function copied(text: string, most: number): string {
  return Array.from(text).slice(0, most).join('');
}
