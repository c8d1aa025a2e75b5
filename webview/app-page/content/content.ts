// Decides how a response is shown: as a page, as text, as an image, or only as a message.
import { MAX_PAGE_MB, type PageResponse } from '../protocol.ts';
import { mediaType, textOf } from './body.ts';
import { type CleanPage, cleanPage } from './clean-page.ts';
import type { Resources } from './resources.ts';

const MAX_ELEMENTS = 20_000;

export type Content =
  | ({ readonly kind: 'page' } & CleanPage)
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'image'; readonly source: string }
  | { readonly kind: 'message'; readonly title: string; readonly text: string };

export function message(title: string, text: string): Content {
  return { kind: 'message', title, text };
}

export async function contentOf(response: PageResponse, url: string, resources: Resources): Promise<Content> {
  const { body } = response;
  const type = mediaType(response);
  if (response.isTooLarge) return tooLarge(`${MAX_PAGE_MB} MB`);
  if (body === '') return message('The answer is empty', 'The server sent a status and headers, but no content.');
  if (type.startsWith('image/')) return { kind: 'image', source: `data:${type};base64,${btoa(body)}` };
  const text = textOf(response);
  if (/[\x00-\x08]/.test(text.slice(0, 1024)))
    return message(
      'This file is not a page',
      `The server sent binary data${type && ` (${type})`}. You can save it with curl.`,
    );
  const isHtml = type === '' ? /^\s*<[!a-z]/i.test(text) : type === 'text/html' || type === 'application/xhtml+xml';
  if (!isHtml) return { kind: 'text', text };
  if ((text.match(/<[a-z]/gi)?.length ?? 0) > MAX_ELEMENTS)
    return tooLarge(`${MAX_ELEMENTS.toLocaleString('en')} elements`);
  return { kind: 'page', ...(await cleanPage(text, url, resources)) };
}

function tooLarge(limit: string): Content {
  return message(
    'This page is too large to show',
    `The limit here is ${limit}. You can read it with curl in the terminal.`,
  );
}
