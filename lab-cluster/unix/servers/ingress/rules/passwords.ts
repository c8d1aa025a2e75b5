// The users of basic authentication in a Secret, and their passwords as htpasswd writes them. Models nginx's
// ngx_crypt.c.
import { latinOfBase64 } from '../../../../base/text/base64.ts';
import { fromByteArray } from '../../../../base/text/byte-text.ts';
import { digestOf } from '../../../../base/text/digest.ts';
import { type Annotations, annotationOf } from './annotations.ts';

/** The Secret with the users, if the Ingress asks for a password. Its name is empty if the annotation is missing. */
export function authSecretOf(
  annotations: Annotations,
): { readonly namespace?: string; readonly name: string } | undefined {
  if (annotationOf(annotations, 'auth-type') === undefined) return undefined;
  const [first = '', second] = (annotationOf(annotations, 'auth-secret') ?? '').split('/');
  return second === undefined ? { name: first } : { namespace: first, name: second };
}

/** User → hash, from the base64 data of a Secret. Undefined: the key `auth` is missing. */
export function usersOf(
  annotations: Annotations,
  data: Readonly<Record<string, string>> = {},
): ReadonlyMap<string, string> | undefined {
  const isMap = annotationOf(annotations, 'auth-secret-type') === 'auth-map';
  if (!isMap && data['auth'] === undefined) return undefined;
  const file = isMap
    ? Object.entries(data).map(([user, hash]) => `${user}:${latinOfBase64(hash)}`)
    : [latinOfBase64(data['auth'])];
  const lines = file.join('\n').matchAll(/^([^#:\n][^:\n]*):([^:\r\n]*)/gm);
  return new Map([...lines].map(([, user = '', hash = '']) => [user, hash] as const).reverse());
}

/**
 * `unverified`: bcrypt, SHA-crypt and DES, which kubelab does not compute. `invalid`: no password fits, as for one in
 * clear text.
 */
export function hashKindOf(hash: string): 'verified' | 'unverified' | 'invalid' {
  if (/^(?:\$(?:apr)?1\$|\{(?:PLAIN|SHA|SSHA)\})/.test(hash)) return 'verified';
  return /^(?:\$(?:2[abxy]?|5|6)\$|[./A-Za-z\d]{13}$)/.test(hash) ? 'unverified' : 'invalid';
}

/** Simplified: every password fits an `unverified` hash. */
export function fitsHash(password: string, hash: string): boolean {
  const [, magic, salt = ''] = /^(\$(?:apr)?1\$)([^$]{0,8})/.exec(hash) ?? [];
  if (magic !== undefined) return md5Crypt(password, magic, salt) === hash;
  if (hash.startsWith('{PLAIN}')) return hash === `{PLAIN}${password}`;
  const [, scheme, encoded] = /^\{(S?SHA)\}(.*)/.exec(hash) ?? [];
  if (scheme === undefined) return hashKindOf(hash) === 'unverified';
  const ending = scheme === 'SSHA' ? latinOfBase64(encoded).slice(SHA1_BYTES) : '';
  return fromByteArray(digestOf('sha1', password + ending)) + ending === latinOfBase64(encoded);
}

const SHA1_BYTES = 20;
const ROUNDS = 1000;
const LETTERS = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';
/** The bytes of the digest in the order of their output. */
const GROUPS = [[0, 6, 12], [1, 7, 13], [2, 8, 14], [3, 9, 15], [4, 10, 5], [11]];

function md5Crypt(password: string, magic: string, salt: string): string {
  const md5 = (text: string): string => fromByteArray(digestOf('md5', text));
  const mixed = md5(password + salt + password);
  let text = password + magic + salt + ''.padEnd(password.length, mixed);
  for (let bits = password.length; bits > 0; bits >>= 1) text += bits & 1 ? '\0' : password.charAt(0);
  let digest = md5(text);
  for (let round = 0; round < ROUNDS; round++) {
    const middle = (round % 3 === 0 ? '' : salt) + (round % 7 === 0 ? '' : password);
    digest = md5(round & 1 ? password + middle + digest : digest + middle + password);
  }
  const letters = GROUPS.flatMap((group) => {
    const value = group.reduce((sum, at) => sum * 256 + digest.charCodeAt(at), 0);
    return Array.from({ length: group.length + 1 }, (_, place) => LETTERS.charAt((value >> (6 * place)) & 63));
  });
  return `${magic}${salt}$${letters.join('')}`;
}
