// Reads the type and the text of a response.
import { shownText } from '../../../lab-cluster/base/text/file-text.ts';
import type { PageResponse } from '../protocol.ts';

export function headerValues({ headers }: PageResponse, name: string): readonly string[] {
  return headers.filter(([each]) => each.toLowerCase() === name).map(([, value]) => value);
}

/** `text/html`. Empty if the server names no valid type. */
export function mediaType(response: PageResponse): string {
  return /^[\w.+-]+\/[\w.+-]+/.exec(headerValues(response, 'content-type').at(-1) ?? '')?.[0].toLowerCase() ?? '';
}

/** Simplified: it knows UTF-8, UTF-16 and Latin-1. */
export function textOf(response: PageResponse): string {
  const meta = mediaType(response) === 'text/html' ? response.body.slice(0, 1024).match(/<meta[^>]*>/gi) : null;
  const declarations = [...headerValues(response, 'content-type'), ...(meta ?? [])].join(' ');
  const isLatin1 = /charset=["']?(?:iso-8859-1\b|latin1|windows-1252)/i.test(declarations);
  return isLatin1 ? response.body : shownText(response.body);
}
