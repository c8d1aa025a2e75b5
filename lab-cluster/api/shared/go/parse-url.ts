// Parses URLs like Go, because the server's errors quote Go's. Models net/url Parse.
import { goQuote } from '../errors/field-errors.ts';

export interface GoUrl {
  readonly scheme: string;
  readonly user: string | undefined;
  readonly host: string;
  readonly query: string;
  readonly fragment: string;
}

/** Returns the parts, or Go's error. */
export function parseGoUrl(text: string): GoUrl | string {
  const [main, fragment] = cut(text, '#');
  const url = parse(main);
  if (typeof url === 'string') return `parse ${goQuote(main)}: ${url}`;
  const problem = escapeProblem(fragment);
  return problem === undefined ? { ...url, fragment } : `parse ${goQuote(text)}: ${problem}`;
}

function parse(text: string): GoUrl | string {
  if (Array.from(text).some((character) => character < ' ' || character === '\x7f'))
    return 'net/url: invalid control character in URL';
  if (text.startsWith(':')) return 'missing protocol scheme';
  const scheme = /^[a-z][a-z0-9+.-]*(?=:)/i.exec(text)?.[0] ?? '';
  const [rest, query] = cut(scheme === '' ? text : text.slice(scheme.length + 1), '?');
  const url = { scheme: scheme.toLowerCase(), user: undefined, host: '', query, fragment: '' };
  if (!rest.startsWith('/')) {
    if (scheme !== '') return url;
    if (cut(rest, '/')[0].includes(':')) return 'first path segment in URL cannot contain colon';
  }
  if (!rest.startsWith('//') || (scheme === '' && rest.startsWith('///'))) return escapeProblem(rest) ?? url;
  const [authority] = cut(rest.slice(2), '/');
  const at = authority.lastIndexOf('@');
  const host = authority.slice(at + 1);
  const user = at < 0 ? undefined : authority.slice(0, at);
  const problem = hostProblem(host) ?? userProblem(user) ?? escapeProblem(rest.slice(2 + authority.length));
  return problem ?? { ...url, user, host };
}

function cut(text: string, separator: string): readonly [string, string] {
  const at = text.indexOf(separator);
  return at < 0 ? [text, ''] : [text.slice(0, at), text.slice(at + 1)];
}

function hostProblem(host: string): string | undefined {
  const end = host.lastIndexOf(']');
  if (host.startsWith('[') && end < 0) return "missing ']' in host";
  const colon = host.startsWith('[') ? end + 1 : host.lastIndexOf(':');
  const port = colon < 0 ? '' : host.slice(colon);
  if (!/^(?::\d*)?$/.test(port)) return `invalid port ${goQuote(port)} after host`;
  // Only characters outside ASCII, and the percent sign itself, can be escaped in a host.
  const [wrong] = /%(?!25|[89a-f][0-9a-f]).{0,2}|[\0-\x7f](?<![\w%!$&'()*+,;=:[\]<>"~.-])/i.exec(host) ?? [];
  if (wrong === undefined) return undefined;
  return wrong.startsWith('%')
    ? `invalid URL escape ${goQuote(wrong)}`
    : `invalid character ${goQuote(wrong)} in host name`;
}

function userProblem(user = ''): string | undefined {
  return /^[\w.~!$&'()*+,;=:%@-]*$/.test(user) ? escapeProblem(user) : 'net/url: invalid userinfo';
}

function escapeProblem(text: string): string | undefined {
  const [wrong] = /%(?![0-9a-f]{2}).{0,2}/i.exec(text) ?? [];
  return wrong === undefined ? undefined : `invalid URL escape ${goQuote(wrong)}`;
}
