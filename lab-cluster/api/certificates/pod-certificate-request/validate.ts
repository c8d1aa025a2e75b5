// Rules for PodCertificateRequests and the answers of their signers. Models
// pkg/apis/certificates/validation/validation.go.
// Simplified: the sizes of the fields, the curve of a key, and the names in an issued certificate are not checked.
import { parseDateMs } from '../../../base/sim/parse-date.ts';
import { bytesOfBase64 } from '../../../base/text/base64.ts';
import { bigOf } from '../../../base/x509/big-bytes.ts';
import { type ParsedRequest, parseRequest } from '../../../base/x509/certificate-request.ts';
import { type Certificate, isSameBytes, parseCertificate } from '../../../base/x509/certificate.ts';
import { oidText } from '../../../base/x509/der.ts';
import { pemBlocks, pemOf } from '../../../base/x509/pem.ts';
import { partsOf } from '../../../base/x509/private-key.ts';
import { type FieldError, invalid, invalidTogether, notSupported, required } from '../../shared/errors/field-errors.ts';
import { dns1123Subdomain, domainPrefixedKey } from '../../shared/names/names.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { validateConditions } from '../../shared/object/validate-conditions.ts';
import { follow } from '../../shared/validation/common-rules.ts';
import { addSignerErrors } from '../certificate-signing-request/validate.ts';
import type { PodCertificateRequest } from './types.ts';

const HOUR_SECONDS = 3600;
export const DAY_SECONDS = 24 * HOUR_SECONDS;
const REFRESH_MARGIN_MS = 600_000;
const RSA = '1.2.840.113549.1.1.1';
const ANSWERS = ['Issued', 'Denied', 'Failed'];
const CHAIN = 'status.certificateChain';

export function validateRequest(request: PodCertificateRequest): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { spec } = request;
  const { signerName = '', maxExpirationSeconds: seconds = DAY_SECONDS } = spec;
  addSignerErrors(errors, 'spec.signerName', signerName);
  for (const key of Object.keys(spec.unverifiedUserAnnotations ?? {}))
    follow(errors, 'spec.unverifiedUserAnnotations', key.toLowerCase(), domainPrefixedKey);
  for (const owner of ['pod', 'serviceAccount', 'node'] as const) {
    follow(errors, `spec.${owner}Name`, spec[`${owner}Name`] ?? '', dns1123Subdomain);
    if (!spec[`${owner}UID`]) errors.push(invalid(`spec.${owner}UID`, '', 'must not be empty'));
  }
  const longest = /^(?:[^/]*\.)?kubernetes\.io\//.test(signerName) ? DAY_SECONDS : 91 * DAY_SECONDS;
  if (seconds < HOUR_SECONDS || seconds > longest)
    errors.push(invalid('spec.maxExpirationSeconds', seconds, `must be in the range [${HOUR_SECONDS}, ${longest}]`));
  return [...errors, ...keyErrors(request)];
}

function stubOf({ spec }: PodCertificateRequest): ParsedRequest {
  return parseRequest(pemOf('CERTIFICATE REQUEST', bytesOfBase64(spec.stubPKCS10Request ?? '')));
}

function keyErrors(request: PodCertificateRequest): readonly FieldError[] {
  if (!request.spec.stubPKCS10Request)
    return [
      invalidTogether('spec', 'exactly one of (stubPKCS10Request) or (pkixPublicKey, proofOfPossession) must be set'),
    ];
  const at = 'spec.stubPKCS10Request';
  const stub = stubOf(request);
  if (!stub.ok) return [invalidTogether(at, 'must be a valid PKCS#10 CSR')];
  const [algorithm, key] = partsOf(stub.value.publicKey);
  if (oidText(partsOf(algorithm?.whole ?? [])[0]?.content ?? []) === RSA) {
    const bits = bigOf(partsOf(key?.content.slice(1) ?? [])[0]?.content ?? []).toString(2).length;
    if (bits !== 3072 && bits !== 4096)
      return [invalid(at, `${bits}-bit modulus`, 'RSA keys must have modulus size 3072 or 4096')];
  }
  return stub.value.signatureProblem === undefined ? [] : [invalidTogether(at, 'invalid signature')];
}

export function validateAnswer(next: PodCertificateRequest, previous: PodCertificateRequest): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { conditions = [] } = next.status;
  let answers = 0;
  for (const [index, { type = '', status }] of conditions.entries()) {
    const at = `status.conditions.[${index}]`;
    if (!ANSWERS.includes(type)) errors.push(notSupported(`${at}.type`, type, ANSWERS));
    else {
      if (++answers > 1)
        errors.push(
          invalid(`${at}.type`, type, 'There may be at most one condition with type "Issued", "Denied", or "Failed"'),
        );
      if (status !== 'True') errors.push(notSupported(`${at}.status`, status, ['True']));
    }
  }
  validateConditions(errors, 'status.conditions', conditions);
  if (errors.length > 0) return errors;
  const mustEqual = (status: object, rule: string): readonly FieldError[] =>
    deepEqual(next.status, status) ? [] : [invalidTogether('status', rule)];
  if (previous.status.conditions?.length)
    return mustEqual(previous.status, 'immutable after PodCertificateRequest is issued, denied, or failed');
  if (answers === 0)
    return mustEqual(previous.status, 'status is immutable unless transitioning to "Issued", "Denied", or "Failed"');
  if (conditions[0]?.type === 'Issued') return chainErrors(next);
  return mustEqual(
    { conditions },
    'non-condition status fields must be empty when denying or failing the PodCertificateRequest',
  );
}

function chainErrors(request: PodCertificateRequest): readonly FieldError[] {
  const { certificateChain = '' } = request.status;
  const wrong = (rule: string): readonly FieldError[] => [invalid(CHAIN, certificateChain, rule)];
  const blocks = pemBlocks(certificateChain);
  if (blocks.length === 0) return wrong('issued certificate chain must contain at least one certificate');
  if (blocks.some(({ type }) => type !== 'CERTIFICATE'))
    return wrong('issued certificate chain must consist entirely of CERTIFICATE PEM blocks');
  const [leaf, ...others] = blocks.map(({ bytes }) => parseCertificate(bytes));
  if (leaf === undefined) return wrong('leaf certificate does not parse as valid X.509');
  const stub = stubOf(request);
  if (!stub.ok || !isSameBytes(stub.value.publicKey, leaf.publicKey))
    return wrong('leaf certificate was not issued to the requested public key');
  return others.includes(undefined)
    ? wrong('intermediate certificate does not parse as valid X.509')
    : timeErrors(request, leaf);
}

function timeErrors(
  { spec, status }: PodCertificateRequest,
  { notBeforeMs, notAfterMs }: Certificate,
): readonly FieldError[] {
  const missing = (['notBefore', 'notAfter', 'beginRefreshAt'] as const).filter((field) => !status[field]);
  const demand = (field: string): string =>
    field === 'beginRefreshAt'
      ? 'in the range [notbefore+10min, notafter-10min]'
      : 'consistent with the issued certificate';
  if (missing.length > 0)
    return missing.map((field) => required(`status.${field}`, `must be present and ${demand(field)}`));
  const { notBefore = '', notAfter = '', beginRefreshAt = '' } = status;
  const { maxExpirationSeconds: longest = DAY_SECONDS } = spec;
  const seconds = (notAfterMs - notBeforeMs) / 1000;
  const refreshMs = parseDateMs(beginRefreshAt);
  const errors = [
    parseDateMs(notBefore) !== notBeforeMs &&
      invalid('status.notBefore', notBefore, 'must be set to the NotBefore time encoded in the leaf certificate'),
    parseDateMs(notAfter) !== notAfterMs &&
      invalid('status.notAfter', notAfter, 'must be set to the NotAfter time encoded in the leaf certificate'),
    seconds < HOUR_SECONDS && invalid(CHAIN, seconds * 1e9, 'leaf certificate lifetime must be >= 1 hour'),
    seconds > longest &&
      invalid(CHAIN, seconds * 1e9, `leaf certificate lifetime must be <= spec.maxExpirationSeconds (${longest})`),
    refreshMs < notBeforeMs + REFRESH_MARGIN_MS &&
      invalid('status.beginRefreshAt', beginRefreshAt, 'must be at least 10 minutes after status.notBefore'),
    refreshMs > notAfterMs - REFRESH_MARGIN_MS &&
      invalid('status.beginRefreshAt', beginRefreshAt, 'must be at least 10 minutes before status.notAfter'),
  ];
  return errors.filter((error) => error !== false).slice(0, 1);
}
