// Steps of a write: check the rules of the kind, whose errors have code 422, and the size that etcd accepts.
import { warningsOf } from '../../../api/object-warnings.ts';
import type { FieldError } from '../../../api/shared/errors/field-errors.ts';
import { invalidStatus } from '../../../api/shared/errors/status-errors.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { withZeroValues } from '../../../api/shared/schema/zero-values.ts';
import {
  validateCreate,
  validateStatusUpdate,
  validateSubresource,
  validateUpdate,
} from '../../../api/validate-object.ts';
import { podCertificateAccess } from '../admission/signer-access.ts';
import { deviceAccessErrors } from '../authz/device-access.ts';
import { escalation } from '../authz/escalation.ts';
import { paramAccess } from '../authz/param-access.ts';
import { noteStep, warn } from '../pipeline.ts';
import { etcdFailure } from '../storage/etcd-client.ts';
import type { Write } from './write.ts';

const STEP = 'schema and validation';

export function validate(write: Write): Status | undefined {
  const { call, env, storedKind, object, oldObject, subresource } = write;
  const broken =
    escalation(write, env.authorizers) ??
    checkRules(write) ??
    paramAccess(write, env) ??
    podCertificateAccess(write, env, write.server.sim.clock);
  if (storedKind.validationWarnings !== undefined)
    for (const text of storedKind.validationWarnings(object, call.release)) warn(call, text);
  if (broken === undefined && call.request.ignoresWarnings !== true)
    for (const text of warningsOf(storedKind, object, oldObject, subresource, call.release)) warn(call, text);
  return noteStep(call, STEP, broken ?? '');
}

/** A later time breaks no rule. */
export function validateRenewal(write: Write): Status | undefined {
  return write.object === write.wanted.object ? noteStep(write.call, STEP, '') : validate(write);
}

function checkRules(write: Write): Status | undefined {
  const { kind: served, storedKind: kind, object, name } = write;
  // Some rules apply only to clients of this version.
  const broken = served === kind ? brokenRules(write) : [...brokenRules(write), ...versionRules(write)];
  const errors =
    kind.group === 'resource.k8s.io'
      ? [...deviceAccessErrors(write, write.env, write.call.route.verb), ...broken]
      : broken;
  if (errors.length === 0) return undefined;
  // The strategies of some kinds set the name of an object without one.
  // The error of a custom object names the kind that it claims to have.
  return invalidStatus(
    kind.custom === undefined ? kind : { group: kind.group, kind: object.kind },
    object.metadata.name || name,
    withZeroValues(kind, errors),
  );
}

function brokenRules({
  server: { release },
  storedKind: kind,
  object,
  oldObject,
  subresource,
}: Write): readonly FieldError[] {
  if (oldObject === undefined) return validateCreate(kind, object, release);
  if (subresource === undefined) return validateUpdate(kind, object, oldObject, release);
  return subresource === 'status'
    ? validateStatusUpdate(kind, object, oldObject, release)
    : validateSubresource(kind, subresource, object, oldObject, release);
}

function versionRules({ server: { release }, kind, object, oldObject }: Write): readonly FieldError[] {
  return (
    (oldObject === undefined ? kind.validate?.(object, release) : kind.validateUpdate?.(object, oldObject, release)) ??
    []
  );
}

/** The largest request that etcd accepts. */
const MAX_STORED_BYTES = 1.5 * 1024 * 1024;
/** The largest request that etcd's client sends. */
const MAX_SENT_BYTES = 2 * 1024 * 1024;
/** Only a long body or a webhook can make an object too large, so other objects are not measured. */
const SUSPICIOUS_LENGTH = 1024 * 1024;

export function checkSize({ call, object, dryRun, isMutated }: Write): Status | undefined {
  const { body } = call.request;
  const length = typeof body === 'string' || body instanceof Uint8Array ? body.length : 0;
  const bytes = dryRun || (length <= SUSPICIOUS_LENGTH && !isMutated) ? 0 : JSON.stringify(object).length;
  if (bytes <= MAX_STORED_BYTES) return undefined;
  const unsent = `rpc error: code = ResourceExhausted desc = trying to send message larger than max (${bytes} vs. ${MAX_SENT_BYTES})`;
  return noteStep(call, 'storage', etcdFailure(bytes > MAX_SENT_BYTES ? unsent : 'etcdserver: request is too large'));
}
