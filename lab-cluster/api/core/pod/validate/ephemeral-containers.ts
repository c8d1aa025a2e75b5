// Validates the containers that are added to a running pod for debugging.
// Models pkg/apis/core/validation validateEphemeralContainers.
import { duplicate, forbidden, invalid, notFound } from '../../../shared/errors/field-errors.ts';
import type { Errors } from '../../../shared/validation/common-rules.ts';
import type { Container } from '../spec/container.ts';
import type { PodSpec } from '../spec/pod-spec.ts';
import { validateContainer } from './container.ts';
import type { PodContext } from './pod-context.ts';

const NOT_ALLOWED = 'cannot be set for an Ephemeral Container';

/** The fields that an ephemeral container must not have, in Go's order. */
const FORBIDDEN_FIELDS = [
  'ports',
  'resources',
  'resizePolicy',
  'restartPolicy',
  'restartPolicyRules',
  'livenessProbe',
  'readinessProbe',
  'startupProbe',
  'lifecycle',
] as const;

export function validateEphemeralContainers(errors: Errors, at: string, spec: PodSpec, podContext: PodContext): void {
  const others = new Set([...spec.containers, ...(spec.initContainers ?? [])].map(({ name }) => name));
  const names = new Set(others);
  for (const [index, container] of (spec.ephemeralContainers ?? []).entries()) {
    const here = `${at}[${index}]`;
    const {
      name,
      image = '',
      volumeMounts = [],
      targetContainerName: target = '',
    }: Container & {
      readonly targetContainerName?: string;
    } = container;
    validateContainer(errors, here, container, podContext);
    if (image !== image.trim())
      errors.push(invalid(`${here}.image`, image, 'must not have leading or trailing whitespace'));
    if (names.has(name)) errors.push(duplicate(`${here}.name`, name));
    names.add(name);
    if (target !== '' && !others.has(target)) errors.push(notFound(`${here}.targetContainerName`, target));
    for (const field of FORBIDDEN_FIELDS)
      if (isSet(container[field])) errors.push(forbidden(`${here}.${field}`, NOT_ALLOWED));
    for (const [place, { subPath, subPathExpr }] of volumeMounts.entries()) {
      if (subPath) errors.push(forbidden(`${here}.volumeMounts[${place}].subPath`, NOT_ALLOWED));
      if (subPathExpr) errors.push(forbidden(`${here}.volumeMounts[${place}].subPathExpr`, NOT_ALLOWED));
    }
  }
}

/** An empty `resources` counts as not set, because the defaults create one. */
function isSet(value: unknown): boolean {
  if (value === undefined || value === null) return false;
  return typeof value !== 'object' || Object.keys(value).length > 0;
}
