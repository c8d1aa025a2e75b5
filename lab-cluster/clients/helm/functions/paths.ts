// Sprig's functions for paths and URLs. The simulated computer runs Linux, so the `os` functions also use `/`.
import { cleanPath } from '../../../base/text/clean-path.ts';
import { parseGoUrl } from '../../../api/shared/go/parse-url.ts';
import { stringOfBytes } from '../../../base/text/utf8.ts';
import { bytesOfString } from '../../go-template/strings.ts';
import { defineFunction, failCall, type TemplateFunctions } from '../../go-template/template-function.ts';
import { type GoMap, kindOf } from '../../go-template/values.ts';
import { NIL_POINTER } from './convert.ts';

const base = defineFunction(['string'], (path) =>
  path === '' ? '.' : (path.split('/').findLast((name) => name !== '') ?? '/'),
);
const dir = defineFunction(['string'], (path) => cleanPath(path.slice(0, path.lastIndexOf('/') + 1)));
const clean = defineFunction(['string'], cleanPath);
const ext = defineFunction(['string'], (path) =>
  path.lastIndexOf('.') > path.lastIndexOf('/') ? path.slice(path.lastIndexOf('.')) : '',
);
const isAbs = defineFunction(['string'], (path) => path.startsWith('/'));

export const pathFunctions: TemplateFunctions = {
  base,
  dir,
  clean,
  ext,
  isAbs,
  osBase: base,
  osDir: dir,
  osClean: clean,
  osExt: ext,
  osIsAbs: isAbs,
  urlParse: defineFunction(['string'], parseUrl),
  urlJoin: defineFunction(['map'], joinUrl),
  // Helm resolves names only with --enable-dns.
  getHostByName: defineFunction(['string'], () => ''),
};

function parseUrl(text: string): GoMap {
  const url = parseGoUrl(text);
  if (typeof url === 'string') return failCall(`unable to parse url: ${url}`);
  const { scheme, host, query, fragment, user } = url;
  const rest = (text.split(/[?#]/)[0] ?? '').slice(scheme === '' ? 0 : scheme.length + 1);
  const isOpaque = scheme !== '' && !rest.startsWith('/');
  const path = scheme === '' && rest.startsWith('///') ? rest : rest.replace(/^\/\/[^/]*/, '');
  return new Map(
    Object.entries({
      scheme,
      host,
      hostname: host.replace(/:\d*$/, '').replace(/^\[(.*)\]$/, '$1'),
      path: isOpaque ? '' : unescaped(path),
      query,
      opaque: isOpaque ? rest : '',
      fragment: unescaped(fragment),
      userinfo: userinfoOf(user ?? ''),
    }),
  );
}

function joinUrl(parts: GoMap): string {
  const [scheme, host, path, query, opaque, fragment, user] = [
    'scheme',
    'host',
    'path',
    'query',
    'opaque',
    'fragment',
    'userinfo',
  ].map((key) => {
    const value = parts.has(key) ? parts.get(key) : '';
    if (typeof value === 'string') return value;
    return failCall(
      value === null ? NIL_POINTER : `unable to parse ${key} key, must be of type string, but ${kindOf(value)} found`,
    );
  }) as [string, string, string, string, string, string, string];
  const checked = user === '' ? undefined : parseGoUrl(`proto://${user}@host`);
  if (typeof checked === 'string') failCall(`unable to parse userinfo in dict: ${checked}`);
  const authority = (user === '' ? '' : `${userinfoOf(user)}@`) + escaped(host, /[^\w.~!$&'()*+,;=:[\]<>"-]/g);
  const slashes = authority !== '' || (scheme !== '' && path !== '') ? '//' : '';
  const beforePath = host !== '' && path !== '' && !path.startsWith('/') ? '/' : '';
  const rest = opaque || slashes + authority + beforePath + escaped(path, /[^\w.~$&+,/:;=@-]/g);
  const start = scheme !== '' ? `${scheme}:` : opaque === '' && /^[^/]*:/.test(rest) ? './' : '';
  return start + rest + (query && `?${query}`) + (fragment && `#${escaped(fragment, /[^\w.~$&+,/:;=?@!()*-]/g)}`);
}

function userinfoOf(written: string): string {
  const colon = written.indexOf(':');
  const parts = colon < 0 ? [written] : [written.slice(0, colon), written.slice(colon + 1)];
  return parts.map((part) => escaped(unescaped(part), /[^\w.~$&+,;=-]/g)).join(':');
}

function escaped(text: string, unsafe: RegExp): string {
  return bytesOfString(text).replace(
    unsafe,
    (byte) => `%${byte.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`,
  );
}

function unescaped(text: string): string {
  return stringOfBytes(
    bytesOfString(text).replace(/%([\da-f]{2})/gi, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16))),
  );
}
