// The CEL functions with which operators create keys, certificate requests and certificates. All of them are PEM texts.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { encodeBase64 } from '../../base/text/base64.ts';
import { overload, type Overload } from '../../api/cel/overload.ts';
import { CelError, type CelObject, type CelTimestamp, fromJson, type Value } from '../../api/cel/values.ts';
import { parseDateMs } from '../../base/sim/parse-date.ts';
import type { Rng } from '../../base/sim/sim.ts';
import { parseIp } from '../../base/text/ip.ts';
import { createRequest, type Issued, issueCertificate, type Names, readCertificate } from '../../base/x509/issue.ts';
import { keyPairProblem } from '../../base/x509/key-pair.ts';
import { createPrivateKey } from '../../base/x509/private-key.ts';
import { type JsonMap, toJson } from './json-values.ts';

type Pod = CelObject & { readonly target: { readonly rng: Rng } };

const YEAR_MS = 365 * 24 * 3_600_000;

export function certificateFunctions(): readonly Overload[] {
  return [
    overload('(Pod).newKey(string): string', ({ target }: Pod, algorithm: string) =>
      algorithm === 'RSA' || algorithm === 'ECDSA'
        ? createPrivateKey(algorithm, target.rng.uuid())
        : new CelError('the algorithm must be RSA or ECDSA'),
    ),
    overload(
      '(Pod).newServingCertificate(list<string>, timestamp): dyn',
      ({ target }: Pod, dnsNames: Value, now: CelTimestamp) =>
        fromJson(servingCertificate(target.rng, textsOf(toJson(dnsNames)), Number(now.nanos / 1_000_000n))),
    ),
    overload('certificateRequest(string, dyn): string', (key: string, names: Value) => {
      const { pem, error } = createRequest(key, namesOf(mapOf(names)));
      return error === '' ? pem : new CelError(error);
    }),
    overload('signCertificate(dyn): dyn', (options: Value) => fromJson(signed(mapOf(options)))),
    overload('readCertificate(string): dyn', (pem: string) => {
      const found = readCertificate(pem);
      return fromJson(found && { notBefore: found.notBefore, notAfter: found.notAfter, isCA: found.isCA });
    }),
    overload(
      'keyPairProblem(string, string): string',
      (certificate: string, key: string) => keyPairProblem(certificate, key) ?? '',
    ),
  ];
}

function mapOf(value: Value): JsonMap {
  const json = toJson(value);
  return isPlainObject(json) ? json : {};
}

const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');
const textsOf = (value: unknown): readonly string[] => (Array.isArray(value) ? value.map(textOf) : []);

function namesOf(fields: JsonMap): Names {
  const subject = isPlainObject(fields['subject']) ? fields['subject'] : {};
  return {
    commonName: textOf(fields['commonName']),
    subject: Object.fromEntries(Object.entries(subject).map(([field, values]) => [field, textsOf(values)])),
    dnsNames: textsOf(fields['dnsNames']),
    ipAddresses: textsOf(fields['ipAddresses']).flatMap((text) => {
      const ip = parseIp(text);
      return ip === undefined ? [] : [ip.bytes];
    }),
    uris: textsOf(fields['uris']),
    emailAddresses: textsOf(fields['emailAddresses']),
  };
}

function signed(fields: JsonMap): Issued {
  const [notBeforeMs, notAfterMs] = [parseDateMs(textOf(fields['notBefore'])), parseDateMs(textOf(fields['notAfter']))];
  if (!(notBeforeMs <= notAfterMs)) return { pem: '', error: 'notBefore and notAfter must be times, in this order' };
  return issueCertificate({
    request: textOf(fields['request']),
    issuerKey: textOf(fields['issuerKey']),
    issuerCertificate: textOf(fields['issuerCertificate']),
    isCA: fields['isCA'] === true,
    usages: textsOf(fields['usages']),
    notBeforeMs,
    notAfterMs,
  });
}

/** The data of a Secret for a webhook's server: a new authority, and a certificate that it has signed. */
function servingCertificate(rng: Rng, dnsNames: readonly string[], notBeforeMs: number): JsonMap {
  const [issuerKey, key] = [createPrivateKey('ECDSA', rng.uuid()), createPrivateKey('ECDSA', rng.uuid())];
  const common = { issuerKey, notBeforeMs, notAfterMs: notBeforeMs + 10 * YEAR_MS };
  const ofAuthority = createRequest(issuerKey, namesOf({ commonName: 'webhook-ca' })).pem;
  const authority = issueCertificate({
    ...common,
    request: ofAuthority,
    issuerCertificate: '',
    isCA: true,
    usages: [],
  }).pem;
  const request = createRequest(key, namesOf({ dnsNames })).pem;
  const { pem } = issueCertificate({
    ...common,
    request,
    issuerCertificate: authority,
    isCA: false,
    usages: ['digital signature', 'server auth'],
  });
  return {
    'ca.crt': encodeBase64(authority),
    'ca.key': encodeBase64(issuerKey),
    'tls.crt': encodeBase64(pem),
    'tls.key': encodeBase64(key),
  };
}
