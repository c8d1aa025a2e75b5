// Finds the values that the real nginx may reject, because it asks OpenSSL, PCRE or the system, or parses more than we
// do.
import { perlPattern } from '../../../../base/text/user-pattern.ts';
import type { Files } from '../../../files/files.ts';
import type { Bytes } from '../../../program.ts';
import { Accounts } from '../../../tools/shared/accounts.ts';
import type { Directive } from '../configuration.ts';

/** Directives with their usual values, which are valid. Without a pattern, no value is sure. */
const USUAL: readonly (readonly [names: RegExp, values?: RegExp])[] = [
  // OpenSSL skips unknown names, as long as one cipher remains.
  [
    /^(?:proxy_)?ssl_ciphers$/,
    /^(?:HIGH|DEFAULT|ECDHE-(?:RSA|ECDSA)-AES(?:128-GCM-SHA256|256-GCM-SHA384))(?::(?:\w[\w+-]*|!(?:[ae]NULL|MD5|RC4|3?DES)))*$/,
  ],
  [/^ssl_ecdh_curve$/, /^(?:auto|(?:(?:X25519|prime256v1|secp384r1|secp521r1)(?::|$))+)$/],
  [/^(?:proxy_)?ssl_(?:crl|dhparam|\w+_certificate|stapling_\w+|session_ticket_key)$|^proxy_ssl_certificate/],
  [/^open_(?:log_)?file_cache$/, /^(?:off|max=[1-9]\d*(?: inactive=\d+[sm]?)?)$/],
  [/^use$/, /^epoll$/],
  [/^aio$/, /^(?:on|off|threads)$/],
  [/^directio$|^limit_rate_after$/, /^\d+[km]?$/i],
  [/^keepalive$/, /^[1-9]\d*$/],
  [/^worker_priority$/, /^-?\d+$/],
  [/^worker_cpu_affinity$/, /^(?:auto|[01 ]+)$/],
  [/^set_real_ip_from$/, /^(?:(?:1?\d?\d|2[0-4]\d|25[0-5])(?:\.|(?:\/(?:[12]?\d|3[0-2]))?$)){4}$|^::\/0$/],
  [/^resolver$/, /^(?:(?:\d+(?:\.\d+){3}|valid=\d+[sm]?|ipv[46]=o(?:n|ff))(?: |$))+$/],
  [/^hash$/, /^\S+(?: consistent)?$/],
  [/^random$/, /^(?:two(?: least_conn)?)?$/],
  [/^zone$/, /^\S+ (?:(?:64|[1-9]\d\d)k|[1-9]\d*m)$/i],
  [/^proxy_cache_methods$/, /^(?:(?:GET|HEAD|POST)(?: |$))+$/],
  [/^proxy_ignore_headers$/, /^(?:(?:Expires|Cache-Control|Set-Cookie|Vary|X-Accel-Expires)(?: |$))+$/i],
  [/^(?:proxy_(?:bind|cache_path|cookie_flags|limit_rate)|thread_pool|working_directory|charset_map)$/],
];

/** `folder`: that of the configuration. */
export function hasUncheckedValue({ name, values }: Directive, files: Files, folder: Bytes): boolean {
  const [first = '', second = first] = values;
  if (name === 'user') {
    const { users, groups } = new Accounts(files);
    return (
      first !== 'root' && !(users.some((user) => user.name === first) && groups.some((group) => group.name === second))
    );
  }
  if (name === 'ssl_certificate' || name === 'ssl_certificate_key') {
    const file = files.readFile(first.startsWith('/') ? first : `${folder}/${first}`);
    return file.ok && !file.value.includes(name === 'ssl_certificate' ? 'CERTIFICATE-----' : 'PRIVATE KEY-----');
  }
  if (name === 'rewrite') return !compiles(first);
  // The entries of a map have no name.
  if (['location', 'server_name', ''].includes(name))
    return first.startsWith('~') && !compiles(first.replace(/^~\*?/, '') || second);
  return USUAL.some(([names, usual]) => names.test(name) && usual?.test(values.join(' ')) !== true);
}

/** Simplified: PCRE accepts nearly all that we can compile. */
function compiles(pattern: Bytes): boolean {
  return typeof perlPattern(pattern) !== 'string';
}
