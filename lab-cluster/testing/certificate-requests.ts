// Creates certificate signing requests as OpenSSL does, for tests of the code that reads them. Node's crypto module signs them.
import { generateKeyPairSync, type KeyObject, sign as nodeSign } from 'node:crypto';
import { encodeBase64 } from '../base/text/base64.ts';
import { bitString, type Bytes, integer, latin, octets, oid, sequence, tagged, TAG, write } from '../base/x509/der.ts';
import { pemOf } from '../base/x509/pem.ts';
const METHODS = { ec: '1.2.840.10045.4.3.2', rsa: '1.2.840.113549.1.1.11' } as const;

interface Keys {
  readonly publicKey: KeyObject;
  readonly privateKey: KeyObject;
}

interface RequestOptions {
  readonly subject?: readonly (readonly [string, string])[];
  readonly dnsNames?: readonly string[];
  readonly addresses?: readonly Bytes[];
}

/** Returns the request in DER format. */
export function requestBy(keys: Keys, method: 'ec' | 'rsa', options: RequestOptions = {}): Bytes {
  const {
    subject = [
      ['2.5.4.10', 'developers'],
      ['2.5.4.3', 'jane'],
    ],
    dnsNames = [],
    addresses = [],
  } = options;
  const names = subject.map(([id, text]) => write(TAG.set, sequence(oid(id), write(TAG.utf8, latin(text)))));
  const alternatives = [...dnsNames.map((name) => write(0x82, latin(name))), ...addresses.map((address) => write(0x87, address))];
  const extension = sequence(oid('2.5.29.17'), octets(sequence(...alternatives)));
  const attribute = sequence(oid('1.2.840.113549.1.9.14'), write(TAG.set, sequence(extension)));
  const publicKey = [...keys.publicKey.export({ type: 'spki', format: 'der' })];
  const info = sequence(integer([0]), sequence(...names), publicKey, alternatives.length === 0 ? tagged(0, []) : tagged(0, attribute));
  const signature = [...nodeSign('sha256', Uint8Array.from(info), keys.privateKey)];
  return sequence(info, sequence(oid(METHODS[method])), bitString(signature));
}

const keys = generateKeyPairSync('ec', { namedCurve: 'P-256' });

/** The private key of all requests from `requestFor`, in PEM format. */
export const requesterKey = keys.privateKey.export({ type: 'pkcs8', format: 'pem' }) as string;

/** Returns a value for spec.request: a request for a client certificate with this name and these organisations. */
export function requestFor(
  commonName: string,
  organizations: readonly string[] = [],
  options: Omit<RequestOptions, 'subject'> = {},
): string {
  const subject = [...organizations.map((name) => ['2.5.4.10', name] as const), ['2.5.4.3', commonName] as const];
  return encodeBase64(pemOf('CERTIFICATE REQUEST', requestBy(keys, 'ec', { ...options, subject })));
}
