// Validates how a CustomResourceDefinition converts between versions. The paths in the errors are those of upstream's
// internal type.
import { pemBlocks } from '../../../base/x509/pem.ts';
import { forbidden, invalid, notSupported, required } from '../../shared/errors/field-errors.ts';
import { dns1035Label } from '../../shared/names/names.ts';
import { latinOfBase64 } from '../../../base/text/base64.ts';
import { type Errors, follow } from '../../shared/validation/common-rules.ts';
import { validateWebhookClient } from '../../shared/validation/webhook-client.ts';
import type { CustomResourceDefinitionSpec } from './types.ts';

const STRATEGIES = ['None', 'Webhook'];
const REVIEW_VERSIONS = ['v1', 'v1beta1'];
const CLIENT = 'spec.conversion.webhookClientConfig';
const VERSIONS = 'spec.conversion.conversionReviewVersions';

/** `established` is the spec before an update, if its kind is served. */
export function validateConversion(
  errors: Errors,
  spec: CustomResourceDefinitionSpec,
  established: CustomResourceDefinitionSpec | undefined,
): void {
  const { strategy = '', webhook } = spec.conversion ?? {};
  const client = webhook?.clientConfig;
  const versions = webhook?.conversionReviewVersions ?? [];
  const at = 'spec.conversion.strategy';
  if (strategy !== 'None' && spec.preserveUnknownFields === true)
    errors.push(invalid(at, strategy, 'must be None if spec.preserveUnknownFields is true'));
  if (strategy === '') errors.push(required(at));
  else if (!STRATEGIES.includes(strategy)) errors.push(notSupported(at, strategy, STRATEGIES));
  if (strategy !== 'Webhook') {
    const rule = 'should not be set when strategy is not set to Webhook';
    if (client !== undefined) errors.push(forbidden(CLIENT, rule));
    if (versions.length > 0) errors.push(forbidden(VERSIONS, rule));
    return;
  }
  if (client === undefined) errors.push(required(CLIENT, 'required when strategy is set to Webhook'));
  else validateWebhookClient(errors, CLIENT, client);
  // A new definition may hold a placeholder, because tools inject the certificate later.
  const isStrict =
    established !== undefined && bundleProblem(established.conversion?.webhook?.clientConfig?.caBundle) === undefined;
  const problem = isStrict ? bundleProblem(client?.caBundle) : undefined;
  if (problem !== undefined)
    errors.push(invalid(`${CLIENT}.caBundle`, client?.caBundle, `unable to load root certificates: ${problem}`));
  validateReviewVersions(errors, versions);
}

/** Simplified: any PEM block of a certificate counts, whatever its bytes are. */
export function bundleProblem(bundle: string | undefined): string | undefined {
  if (!bundle) return undefined;
  const blocks = pemBlocks(latinOfBase64(bundle));
  if (blocks.some(({ type, hasHeaders }) => type === 'CERTIFICATE' && !hasHeaders)) return undefined;
  return 'unable to parse bytes as PEM block';
}

function validateReviewVersions(errors: Errors, versions: readonly string[]): void {
  if (versions.length === 0) {
    errors.push(required(VERSIONS));
    return;
  }
  const seen = new Set<string>();
  for (const [index, version] of versions.entries()) {
    if (seen.has(version)) errors.push(invalid(`${VERSIONS}[${index}]`, version, 'duplicate version'));
    else follow(errors, `${VERSIONS}[${index}]`, version, dns1035Label);
    seen.add(version);
  }
  if (!REVIEW_VERSIONS.some((version) => seen.has(version)))
    errors.push(invalid(VERSIONS, versions, `must include at least one of ${REVIEW_VERSIONS.join(', ')}`));
}
