// Sprig's functions for passwords and encryption, and its certificates.
import { cbc } from '@noble/ciphers/aes.js';
import { scrypt } from '@noble/hashes/scrypt.js';
import { base64Of, latinOfBase64 } from '../../../../base/text/base64.ts';
import { fromByteArray, hexOf, toByteArray } from '../../../../base/text/byte-text.ts';
import { hmacSha256Of } from '../../../../base/text/digest.ts';
import { stringOfBytes } from '../../../../base/text/utf8.ts';
import { checkListLength } from '../../../go-template/limits.ts';
import { bytesOfString } from '../../../go-template/strings.ts';
import { defineFunction, failCall, type TemplateFunctions } from '../../../go-template/template-function.ts';
import { base64Problem } from '../encodings.ts';
import { type Random, randomBytes } from '../random.ts';
import { bcrypt } from './bcrypt.ts';
import { certificateFunctions } from './certificates.ts';
import { remembered } from './slow-results.ts';

/** Keys, certificates and password hashes of one rendering. */
const MAX_SLOW_CALLS = 60;
const MAX_PASSWORD_BYTES = 72;
/** The size of a block of AES, in bytes. */
const BLOCK_SIZE = 16;

/** The constants of the Master Password algorithm, version 3. */
const SCOPE = 'com.lyndir.masterpassword';
const PATTERNS: ReadonlyMap<string, string> = new Map([
  ['maximum', 'anoxxxxxxxxxxxxxxxxx axxxxxxxxxxxxxxxxxno'],
  [
    'long',
    'CvcvnoCvcvCvcv CvcvCvcvnoCvcv CvcvCvcvCvcvno CvccnoCvcvCvcv CvccCvcvnoCvcv CvccCvcvCvcvno CvcvnoCvccCvcv CvcvCvccnoCvcv ' +
      'CvcvCvccCvcvno CvcvnoCvcvCvcc CvcvCvcvnoCvcc CvcvCvcvCvccno CvccnoCvccCvcv CvccCvccnoCvcv CvccCvccCvcvno CvcvnoCvccCvcc ' +
      'CvcvCvccnoCvcc CvcvCvccCvccno CvccnoCvcvCvcc CvccCvcvnoCvcc CvccCvcvCvccno',
  ],
  ['medium', 'CvcnoCvc CvcCvcno'],
  ['short', 'Cvcn'],
  ['basic', 'aaanaaan aannaaan aaannaaa'],
  ['pin', 'nnnn'],
]);
const LETTERS = 'AEIOUaeiouBCDFGHJKLMNPQRSTVWXYZbcdfghjklmnpqrstvwxyz';
const CLASSES: Readonly<Record<string, string>> = {
  C: LETTERS.slice(10, 31),
  v: 'aeiou',
  c: LETTERS.slice(31),
  a: LETTERS,
  n: '0123456789',
  o: "@&%?,=[]_:-+*$#!'^~;()/.",
  x: `${LETTERS}0123456789!@#$%^&*()`,
};

export function cryptoFunctions(random: Random, nowMs: number): TemplateFunctions {
  let slowCalls = 0;
  const spend = (): void => {
    if (++slowCalls > MAX_SLOW_CALLS)
      failCall(`the simulation limits a chart to ${MAX_SLOW_CALLS} keys, certificates and password hashes`);
  };
  const hash = (password: string): string => {
    const bytes = bytesOfString(password);
    if (bytes.length > MAX_PASSWORD_BYTES)
      return 'failed to encrypt string with bcrypt: bcrypt: password length exceeds 72 bytes';
    spend();
    const salt = randomBytes(random, 16);
    return remembered(['bcrypt', bytes, hexOf(salt)], () => bcrypt(stringOfBytes(bytes), salt));
  };
  return {
    bcrypt: defineFunction(['string'], hash),
    htpasswd: defineFunction(['string', 'string'], (user, password) =>
      user.includes(':') ? `invalid username: ${user}` : `${user}:${hash(password)}`,
    ),
    derivePassword: defineFunction(
      ['uint32', 'string', 'string', 'string', 'string'],
      (counter, type, password, user, site) => {
        spend();
        return derivePassword(counter, type, password, user, site);
      },
    ),
    encryptAES: defineFunction(['string', 'string'], (password, text) =>
      text === '' ? '' : encrypt(password, text, randomBytes(random, BLOCK_SIZE)),
    ),
    decryptAES: defineFunction(['string', 'string'], (password, text) => (text === '' ? '' : decrypt(password, text))),
    ...certificateFunctions(random, nowMs, spend),
  };
}

function derivePassword(counter: number, type: string, password: string, user: string, site: string): string {
  const patterns = PATTERNS.get(type)?.split(' ');
  if (patterns === undefined) return `cannot find password template ${type}`;
  const word = (value: number): string =>
    String.fromCharCode(...[24, 16, 8, 0].map((shift) => (value >>> shift) & 0xff));
  const scoped = (text: string): string => SCOPE + word(bytesOfString(text).length) + bytesOfString(text);
  const key = remembered(['scrypt', password, user], () =>
    fromByteArray(
      scrypt(toByteArray(bytesOfString(password)), toByteArray(scoped(user)), { N: 32_768, r: 8, p: 2, dkLen: 64 }),
    ),
  );
  const [first = 0, ...seed] = hmacSha256Of([...toByteArray(key)], [...toByteArray(scoped(site) + word(counter))]);
  return (patterns[first % patterns.length] ?? '').replace(/./g, (name, at: number) => {
    const signs = CLASSES[name] ?? '';
    return signs.charAt((seed[at] ?? 0) % signs.length);
  });
}

function aesKey(password: string): Uint8Array {
  return toByteArray(bytesOfString(password).slice(0, 32).padEnd(32, '\0'));
}

function encrypt(password: string, text: string, start: Uint8Array): string {
  checkListLength(text.length);
  return base64Of([...start, ...cbc(aesKey(password), start).encrypt(toByteArray(bytesOfString(text)))]);
}

function decrypt(password: string, text: string): string {
  checkListLength(text.length);
  const problem = base64Problem(text);
  if (problem !== undefined) failCall(problem);
  const sealed = toByteArray(latinOfBase64(text));
  if (sealed.length < 2 * BLOCK_SIZE) failCall('runtime error: slice bounds out of range');
  if (sealed.length % BLOCK_SIZE !== 0) failCall('crypto/cipher: input not full blocks');
  // Sprig trusts the last byte, and does not check the rest of the padding.
  const cipher = cbc(aesKey(password), sealed.subarray(0, BLOCK_SIZE), { disablePadding: true });
  const plain = cipher.decrypt(sealed.slice(BLOCK_SIZE));
  const length = plain.length - (plain.at(-1) ?? 0);
  if (length < 0) failCall(`runtime error: slice bounds out of range [:${length}]`);
  return stringOfBytes(fromByteArray(plain.subarray(0, length)));
}
