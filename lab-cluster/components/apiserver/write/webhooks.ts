// Steps of a write: admission webhooks change the object, and accept it. Upstream calls mutating webhooks before the
// storage has touched the object. So they get it without the fields that earlier steps of the list have set.
// Models create.go, update.go and patch.go of apiserver/pkg/endpoints/handlers.
import { goQuote, invalid } from '../../../api/shared/errors/field-errors.ts';
import { invalidStatus } from '../../../api/shared/errors/status-errors.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { cloneValue, deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject, ManagedFieldsEntry } from '../../../api/shared/object/object.ts';
import { fillStatus } from '../../../api/shared/schema/fill-status.ts';
import { IMMUTABLE } from '../../../api/shared/validation/common-rules.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { admissionOf } from '../admission/admit.ts';
import { decodeEntries, listOf } from '../fields/managed-entries.ts';
import { warn } from '../pipeline.ts';
import { matchNamespace } from '../rest/match-url.ts';
import { dropRepeatedOwners } from '../rest/repeated-owners.ts';
import { mutateByWebhooks } from '../webhooks/mutating.ts';
import type { Subject } from '../webhooks/subject.ts';
import { validateByWebhooks } from '../webhooks/validating.ts';
import { mutate } from './admit.ts';
import { ownChangedFields } from './field-owners.ts';
import { dropServerFields, nameObject, withSystemFields } from './identify.ts';
import { prepareChanged } from './prepare.ts';
import type { Change, Write } from './write.ts';
import { hasMutatingPolicies } from '../webhooks/mutating-policies.ts';

type Owners = readonly ManagedFieldsEntry[] | undefined;

const INVALID_OWNERS =
  '.metadata.managedFields was in an invalid state after admission; this could be caused by an outdated mutating admission controller; please fix your requests: ';

export function mutateNew(write: Write): Task<Status | undefined> | undefined {
  return mayBeMutated(write) ? askAboutNew(write) : undefined;
}

export function mutateChanged(write: Change): Task<Status | undefined> | undefined {
  return mayBeMutated(write) ? askAboutChange(write) : undefined;
}

function mayBeMutated(write: Write): boolean {
  return write.server.webhooks.of('mutating', write).length > 0 || hasMutatingPolicies(write.server, write);
}

export function askValidating(write: Write): Task<Status | undefined> | undefined {
  if (write.server.webhooks.of('validating', write).length === 0) return undefined;
  const { shownAs = (object: KubeObject): KubeObject => object, object, oldObject, requestName, name } = write;
  return validateByWebhooks(subjectOf(write, shownAs(object), oldObject && shownAs(oldObject), requestName || name));
}

function subjectOf(write: Write, object: KubeObject, oldObject: KubeObject | undefined, requestName: string): Subject {
  const { call, server, operation, name, dryRun, wanted, namespace } = write;
  const request = admissionOf(call, { operation, name, requestName, object, oldObject, dryRun });
  return { call, server, request: { ...request, namespace }, bodyKind: wanted.part?.kind };
}

function* askAboutNew(write: Write): Task<Status | undefined> {
  const { call, storedKind: kind, requestName } = write;
  const { uid, creationTimestamp, name, ...rest } = write.object.metadata;
  const sent = {
    ...withStatus(write, write.object),
    metadata: requestName === '' ? rest : { name, ...rest },
  } as KubeObject;
  const mutated = yield* mutateByWebhooks(subjectOf(write, sent, undefined, requestName));
  write.isMutated = true;
  if (!mutated.ok) return mutated.status;
  if (mutated.value === sent) return undefined;
  const object = withOwners(mutated.value, checkedOwners(write, mutated.value, rest.managedFields));
  const { name: given = '' }: { readonly name?: string } = object.metadata;
  dropServerFields(write, object.metadata);
  write.object = { ...object, metadata: { ...object.metadata, name: given, uid, creationTimestamp } };
  write.name = given;
  if (given === '' || requestName === '') write.requestName = given;
  nameObject(write);
  dropRepeatedOwners(call, write.object, 'after admission');
  return matchNamespace(kind, write.object, call.route.namespace);
}

function* askAboutChange(write: Change): Task<Status | undefined> {
  const { call, storedKind: kind, oldObject, wanted, name } = write;
  // The later steps, on a copy: the plugins come before the webhooks, and the client owns only what it has changed
  // itself.
  const copy = cloneValue(write.object);
  const trial: Change = {
    ...write,
    object: { ...copy, metadata: withSystemFields(copy.metadata, oldObject.metadata) },
  };
  prepareChanged(trial);
  ownChangedFields(trial);
  const refused = mutate(trial);
  if (refused !== undefined) return refused;
  const owners = trial.object.metadata.managedFields;
  const { part } = wanted;
  const sent =
    part === undefined ? withOwners(withStatus(write, write.object), owners) : withOwners(part.sent, part.owners);
  const mutated = yield* mutateByWebhooks(subjectOf(write, sent, part?.present ?? oldObject, name));
  write.isMutated = true;
  if (!mutated.ok) return mutated.status;
  if (mutated.value === sent) return undefined;
  const elsewhere = matchNamespace(kind, mutated.value, oldObject.metadata.namespace) ?? renaming(write, mutated.value);
  if (elsewhere !== undefined) return elsewhere;
  const whole = part?.toWhole(mutated.value) ?? mutated;
  if (!whole.ok) return whole.status;
  write.object = part === undefined ? whole.value : cloneValue(whole.value);
  write.wanted = {
    ...wanted,
    object: write.object,
    owners: (part === undefined ? checkedOwners(write, write.object, owners) : owners) ?? [],
  };
  dropRepeatedOwners(call, write.object, 'after admission');
  return undefined;
}

/** A webhook may change the owners of fields. Models managedFieldsValidatingAdmissionController. */
function checkedOwners({ call }: Write, { metadata }: KubeObject, before: Owners): Owners {
  if (deepEqual(metadata.managedFields, before)) return before;
  const entries = decodeEntries(metadata.managedFields);
  if (entries !== undefined) return listOf(entries);
  warn(
    call,
    INVALID_OWNERS +
      ((metadata.managedFields ?? []).map(entryProblem).find((problem) => problem !== undefined) ??
        'error decoding set'),
  );
  return before;
}

function entryProblem(
  { operation, apiVersion = '', fieldsType }: ManagedFieldsEntry,
  index: number,
): string | undefined {
  if (operation !== 'Apply' && operation !== 'Update') return 'operation must be `Apply` or `Update`';
  if (apiVersion === '') return 'apiVersion must not be empty';
  const wrong = fieldsType === undefined ? 'missing fieldsType' : `invalid fieldsType ${goQuote(fieldsType)}`;
  return fieldsType === 'FieldsV1' ? undefined : `${wrong} in managed fields entry ${index}`;
}

/** With the fields of a status that Go always writes. */
function withStatus({ storedKind }: Write, object: KubeObject & { readonly status?: unknown }): KubeObject {
  if (object.status === undefined) return object;
  const copy = { ...object, status: cloneValue(object.status) };
  fillStatus(storedKind, copy);
  return copy;
}

function renaming({ storedKind, name }: Write, { metadata: { name: given = '' } }: KubeObject): Status | undefined {
  return given === name ? undefined : invalidStatus(storedKind, given, [invalid('metadata.name', given, IMMUTABLE)]);
}

function withOwners(object: KubeObject, owners: Owners): KubeObject {
  const { managedFields: _, ...metadata } = object.metadata;
  return { ...object, metadata: owners === undefined ? metadata : { ...metadata, managedFields: owners } };
}
