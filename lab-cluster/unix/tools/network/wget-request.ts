// The request that both versions of wget send for a command line.
import { base64OfLatin } from '../../../base/text/base64.ts';
import type { ClientRequest } from '../../http/client.ts';
import { headerOf, type Headers } from '../../http/message.ts';
import type { Url } from '../../http/url.ts';
import type { Bytes } from '../../program.ts';
import type { Options } from '../../text/options.ts';

/** The long options of both, with the letters that stand for them. */
export const WGET_OPTIONS = {
  continue: 'c',
  header: 'H',
  'no-check-certificate': 'k',
  'output-document': 'O',
  'output-file': 'o',
  'post-data': 'd',
  'directory-prefix': 'P',
  proxy: 'Y',
  quiet: 'q',
  'server-response': 'S',
  spider: 's',
  timeout: 'T',
  tries: 't',
  'user-agent': 'U',
} as const;

export function wgetRequest(url: Url, options: Options, agent: Bytes): ClientRequest {
  const data = options.value('d');
  const given = options.values('H').map((line): readonly [Bytes, Bytes] => {
    const colon = line.indexOf(':');
    return [line.slice(0, colon), line.slice(colon + 1).trim()];
  });
  const unlessGiven = (name: Bytes, value: Bytes): Headers =>
    headerOf(given, name.toLowerCase()) === undefined ? [[name, value]] : [];
  const headers: Headers = [
    ...unlessGiven('Host', url.authority),
    ...unlessGiven('User-Agent', options.value('U') ?? agent),
    ['Connection', 'close'],
    ...(url.user === '' ? [] : [['Authorization', `Basic ${base64OfLatin(url.user)}`] as const]),
    ...given,
  ];
  if (data === undefined) return { method: options.has('s') ? 'HEAD' : 'GET', target: url.target, headers };
  const aboutBody: Headers = [
    ...unlessGiven('Content-Type', 'application/x-www-form-urlencoded'),
    ['Content-Length', String(data.length)],
  ];
  return { method: 'POST', target: url.target, headers: [...headers, ...aboutBody], body: data };
}

/** The last part of the path, under which a page is saved. */
export function fileNameOf({ target }: Url): Bytes {
  return target.replace(/\?.*/s, '').replace(/^.*\//s, '') || 'index.html';
}
