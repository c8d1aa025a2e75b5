// Sprig's generated keys and certificates. They are real: other programs can verify them.
import { latinOfBase64 } from '../../../../base/text/base64.ts';
import { hexOf } from '../../../../base/text/byte-text.ts';
import { parseIp } from '../../../../base/text/ip.ts';
import { integer, octets, oid, sequence } from '../../../../base/x509/der.ts';
import { createRequest, issueCertificate, readCertificate } from '../../../../base/x509/issue.ts';
import { pemBlocks, pemOf } from '../../../../base/x509/pem.ts';
import { createPrivateKey, readPrivateKey } from '../../../../base/x509/private-key.ts';
import { textOf } from '../../../go-template/format.ts';
import { defineFunction, failCall, type TemplateFunctions } from '../../../go-template/template-function.ts';
import { type GoList, GoObject } from '../../../go-template/values.ts';
import { base64Problem } from '../encodings.ts';
import { type Random, randomBytes } from '../random.ts';
import { remembered } from './slow-results.ts';

interface Request {
  readonly commonName: string;
  readonly addresses?: GoList;
  readonly names?: GoList;
  readonly days: number;
  readonly key: string;
  /** Without it, the certificate signs itself. */
  readonly authority?: GoObject;
}

const TYPE = 'sprig.certificate';
const DAY_MS = 86_400_000;
const USAGES = ['digital signature', 'key encipherment', 'server auth', 'client auth'];

export function certificateFunctions(random: Random, nowMs: number, spend: () => void): TemplateFunctions {
  const seed = (): string => hexOf(randomBytes(random, 16));
  const rsaKey = (): string => {
    spend();
    const text = seed();
    return remembered(['rsa', text], () => createPrivateKey('RSA', text));
  };
  const issue = (request: Request): GoObject => {
    spend();
    return certificateOf(request, nowMs);
  };
  return {
    genPrivateKey: defineFunction(['string'], (type) => {
      // Simplified: an RSA key has 2,048 bits, not 4,096, which would take several seconds.
      if (type === '' || type === 'rsa') return rsaKey();
      if (type === 'ecdsa') return createPrivateKey('ECDSA', seed());
      if (type === 'dsa') failCall('the simulation cannot generate DSA keys');
      if (type !== 'ed25519') return `Unknown type ${type}`;
      return pemOf(
        'PRIVATE KEY',
        sequence(integer([0]), sequence(oid('1.3.101.112')), octets(octets([...randomBytes(random, 32)]))),
      );
    }),
    genCA: defineFunction(['string', 'int'], (commonName, days) => issue({ commonName, days, key: rsaKey() })),
    genCAWithKey: defineFunction(['string', 'int', 'string'], (commonName, days, key) =>
      issue({ commonName, days, key }),
    ),
    genSelfSignedCert: defineFunction(['string', 'list', 'list', 'int'], (commonName, addresses, names, days) =>
      issue({ commonName, addresses, names, days, key: rsaKey() }),
    ),
    genSelfSignedCertWithKey: defineFunction(
      ['string', 'list', 'list', 'int', 'string'],
      (commonName, addresses, names, days, key) => issue({ commonName, addresses, names, days, key }),
    ),
    genSignedCert: defineFunction(
      ['string', 'list', 'list', 'int', TYPE],
      (commonName, addresses, names, days, authority) =>
        issue({ commonName, addresses, names, days, authority, key: rsaKey() }),
    ),
    genSignedCertWithKey: defineFunction(
      ['string', 'list', 'list', 'int', TYPE, 'string'],
      (commonName, addresses, names, days, authority, key) =>
        issue({ commonName, addresses, names, days, authority, key }),
    ),
    buildCustomCert: defineFunction(['string', 'string'], customCertificate),
  };
}

/** A request without lists of names is for an authority. */
function certificateOf({ commonName, addresses, names, days, key, authority }: Request, nowMs: number): GoObject {
  checkKey(key, 'parsing private key');
  const ipAddresses = (addresses ?? []).map((address) => {
    if (typeof address !== 'string') return failCall(`error parsing ip: ${textOf(address)} is not a string`);
    return parseIp(address)?.bytes ?? failCall(`error parsing ip: ${address}`);
  });
  const dnsNames = (names ?? []).map((name) =>
    typeof name === 'string' ? name : failCall(`error processing alternate dns name: ${textOf(name)} is not a string`),
  );
  const [issuerCertificate = '', issuerKey = key] = [...(authority?.parts.fields?.values() ?? [])].map(textOf);
  const notBeforeMs = Math.floor(nowMs / 1000) * 1000;
  // Go's durations wrap around after 292 years.
  const notAfterMs = notBeforeMs + Number(BigInt.asIntN(64, BigInt(days) * BigInt(DAY_MS) * 1_000_000n) / 1_000_000n);
  const inputs = JSON.stringify([commonName, ipAddresses, dnsNames, names === undefined, notBeforeMs, notAfterMs]);
  const pem = remembered(['certificate', inputs, key, issuerCertificate, issuerKey], () => {
    const wanted = { commonName, subject: {}, dnsNames, ipAddresses, uris: [], emailAddresses: [] };
    const request = remembered(['request', JSON.stringify(wanted), key], () => createRequest(key, wanted).pem);
    const isCA = names === undefined;
    const issued = issueCertificate({
      request,
      issuerKey,
      issuerCertificate,
      isCA,
      usages: USAGES,
      notBeforeMs,
      notAfterMs,
    });
    return issued.pem || failCall(`error creating certificate: ${issued.error}`);
  });
  return certificateObject(pem, key);
}

function customCertificate(certificateBase64: string, keyBase64: string): GoObject {
  if (base64Problem(certificateBase64) !== undefined) failCall('unable to decode base64 certificate');
  if (base64Problem(keyBase64) !== undefined) failCall('unable to decode base64 private key');
  const [certificate, key] = [latinOfBase64(certificateBase64), latinOfBase64(keyBase64)];
  if (pemBlocks(certificate).length === 0) failCall('unable to decode certificate');
  if (readCertificate(certificate) === undefined)
    failCall('error parsing certificate: decodedCert.Bytes: x509: malformed certificate');
  checkKey(key, 'error parsing private key');
  return certificateObject(certificate, key);
}

function checkKey(key: string, prefix: string): void {
  if (pemBlocks(key).length === 0) failCall(`${prefix}: no PEM data in input`);
  if (readPrivateKey(key) === undefined)
    failCall(`${prefix}: the simulation signs only with RSA keys and ECDSA keys of the curve P-256`);
}

function certificateObject(certificate: string, key: string): GoObject {
  return new GoObject({ type: TYPE, fields: new Map(Object.entries({ Cert: certificate, Key: key })) });
}
