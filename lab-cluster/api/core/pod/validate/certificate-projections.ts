// Validates which ClusterTrustBundles a projected volume selects, and which certificate it requests.
// Models pkg/apis/core/validation validateProjectionSources.
import { addSignerErrors } from '../../../certificates/certificate-signing-request/validate.ts';
import { invalid, notSupported, required } from '../../../shared/errors/field-errors.ts';
import { internalForm } from '../../../shared/go/internal-form.ts';
import { dns1123Subdomain, domainPrefixedKey } from '../../../shared/names/names.ts';
import {
  type Errors,
  follow,
  printedLabelSelector,
  validateSelector,
} from '../../../shared/validation/common-rules.ts';
import type { CertificateProjection, TrustBundleProjection } from '../spec/volume.ts';

const KEY_TYPES = ['RSA3072', 'RSA4096', 'ECDSAP256', 'ECDSAP384', 'ECDSAP521', 'ED25519'];
const MIN_SECONDS = 3600;
const DAY_SECONDS = 86_400;
const MAX_DAYS = 91;

export function validateBundleChoice(errors: Errors, at: string, bundle: TrustBundleProjection): void {
  const { name, signerName, labelSelector } = bundle;
  if (name !== undefined && signerName !== undefined) {
    errors.push(
      invalid(at, internalForm('ClusterTrustBundleProjection', bundle), 'only one of name and signerName may be used'),
    );
  } else if (name !== undefined) {
    if (name === '') errors.push(required(`${at}.name`, 'must be a valid object name'));
    // The part up to the last colon names the signer.
    for (const problem of dns1123Subdomain(name.slice(name.lastIndexOf(':') + 1)))
      errors.push(invalid(`${at}.name`, name, `not a valid clustertrustbundlename: ${problem}`));
    if (labelSelector !== undefined)
      errors.push(
        invalid(
          `${at}.labelSelector`,
          printedLabelSelector(labelSelector),
          'labelSelector must be unset if name is specified',
        ),
      );
  } else if (signerName !== undefined) {
    if (signerName === '') errors.push(required(`${at}.signerName`, 'must be a valid signer name'));
    addSignerErrors(errors, `${at}.signerName`, signerName);
    validateSelector(errors, `${at}.labelSelector`, labelSelector);
  } else errors.push(required(at, 'either name or signerName must be specified'));
}

export function validateCertificateSettings(errors: Errors, at: string, source: CertificateProjection): void {
  const { signerName = '', keyType = '', maxExpirationSeconds: seconds = MIN_SECONDS, userAnnotations } = source;
  addSignerErrors(errors, `${at}.signerName`, signerName);
  for (const key in userAnnotations) follow(errors, `${at}.userAnnotations`, key.toLowerCase(), domainPrefixedKey);
  if (!KEY_TYPES.includes(keyType)) errors.push(notSupported(`${at}.keyType`, keyType, KEY_TYPES));
  const max = /(^|\.)kubernetes\.io\//.test(signerName) ? DAY_SECONDS : MAX_DAYS * DAY_SECONDS;
  const bound = seconds < MIN_SECONDS ? `>= ${MIN_SECONDS}` : seconds > max ? `<= ${max}` : undefined;
  if (bound !== undefined)
    errors.push(invalid(`${at}.maxExpirationSeconds`, seconds, `if provided, maxExpirationSeconds must be ${bound}`));
}
