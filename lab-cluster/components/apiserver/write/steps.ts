// Lists everything that happens to an object between the request that writes it and etcd. The handlers of create,
// update, patch, apply and subresources only work out the object that the client wants, and pass it to `createObject`
// or `changeObject` below.
import { generateNameConflict } from '../../../api/shared/errors/status-errors.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { storedKindOf } from '../../../api/stored-version.ts';
import { invariant } from '../../../base/sim/invariant.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { finished } from '../../../base/sim/task.ts';
import { admissionEnv } from '../admission/admit.ts';
import type { ResourceCall } from '../call.ts';
import type { WriteQuery } from '../rest/options.ts';
import type { Server } from '../server-state.ts';
import { registryKey } from '../storage/registry-key.ts';
import type { Stored, Written } from '../storage/storage.ts';
import { hasWebhooks } from '../webhooks/other-requests.ts';
import { admit, awaitPlugins, mutate, reserve } from './admit.ts';
import { allocate } from './allocate.ts';
import { checkDefinition } from './definition.ts';
import { dateDeviceTaints } from './device-taints.ts';
import { identify, keepIdentity, nameObject } from './identify.ts';
import { decideCustomOwners, ownChangedFields, ownSentFields } from './field-owners.ts';
import { checkPodLimit } from './pod-limit.ts';
import { prepareChanged, prepareNew, setDefaults } from './prepare.ts';
import { noteStorage, storeChange, storeNew } from './store.ts';
import { checkSize, validate, validateRenewal } from './validate.ts';
import { askValidating, mutateChanged, mutateNew } from './webhooks.ts';
import { type Change, newWrite, type Wanted, type Write, type WriteRequest } from './write.ts';
import { cloneValue } from '../../../api/shared/object/equal-and-clone.ts';
import { rewrite } from './rewrite.ts';

/** Reads and changes the write. A returned Status rejects it and ends the list. A returned Task is awaited first. */
type Step<W extends Write> = (write: W) => Status | undefined | Task<Status | undefined>;

interface Row {
  readonly create?: Step<Write>;
  readonly change?: Step<Change>;
}

/**
 * The steps run from top to bottom, and the first error ends the write. For a new object, owners and admission come
 * early, because fields that plugins add have no owner. A changed object first gets the form in which it would be
 * stored.
 */
const steps: readonly Row[] = [
  { create: once(setDefaults), change: setDefaults }, // fields that the client left out
  { create: once(rewrite), change: rewrite }, // only in the copy of the cluster on which What If tries an edit
  { create: dateDeviceTaints, change: dateDeviceTaints },
  { create: nameObject }, // if the client sent only a prefix
  { create: checkDefinition }, // the definition of a custom kind must not be terminating
  { create: once(ownSentFields), change: decideCustomOwners }, // metadata.managedFields
  { create: awaitPlugins }, // waits for objects that admission plugins need and a controller creates
  { change: mutateChanged }, // mutating webhooks get the object as it was sent
  { create: once(identify), change: keepIdentity }, // uid, creation time, version
  { create: mutate }, // admission plugins complete the object
  { create: once(mutateNew) }, // mutating webhooks
  { create: allocate, change: allocate }, // cluster IPs and node ports
  { create: once(prepareNew), change: prepareChanged }, // what the kind sets, keeps or drops whatever the client sent
  { change: ownChangedFields },
  { change: mutate },
  { create: validate, change: validate }, // the rules of the kind
  { create: admit, change: admit }, // admission plugins accept the object
  { create: askValidating, change: askValidating }, // validating webhooks
  { create: checkSize, change: checkSize },
  { create: checkPodLimit, change: checkPodLimit }, // the simulation's own limit on the number of pods
  { create: reserve, change: reserve }, // the quotas of the namespace
  { create: storeNew, change: storeChange }, // etcd
];

const createSteps = steps.flatMap(({ create }) => create ?? []);
const changeSteps = steps.flatMap(({ change }) => change ?? []);
/** Renewing a Lease needs only these steps, because the others would leave it as it is. */
const renewalSteps: readonly Step<Change>[] = [mutate, validateRenewal, admit, storeChange];

/** Skips a step when the object is stored again under another generated name. */
function once(step: Step<Write>): Step<Write> {
  return (write) => (write.isRenamed ? undefined : step(write));
}

function* takeSteps<W extends Write>(write: W, all: readonly Step<W>[]): Task<Stored> {
  let problem: Status | undefined;
  for (let at = 0; at < all.length && problem === undefined; at++) {
    const outcome = all[at]?.(write);
    if (outcome !== undefined) problem = 'next' in outcome ? yield* outcome : outcome;
  }
  // Allocated IPs and ports now belong to the stored object. If nothing was stored, they are free again.
  write.claim.settle();
  if (problem !== undefined) return { type: 'refused', status: problem };
  invariant(write.stored !== undefined, () => 'a write ends without having been stored');
  return write.stored;
}

/** How many names are generated until one is free. Models maxNameGenerationCreateAttempts. */
const NAME_ATTEMPTS = 8;

/** Stores a new object. */
export function* createObject(
  call: ResourceCall,
  server: Server,
  query: WriteQuery,
  wanted: Wanted,
): Task<Result<Written>> {
  const request: WriteRequest = { call, server, env: admissionEnv(server, call.ctx), query, shownAs: undefined };
  const write = newWrite(request, wanted, undefined);
  for (let attempt = 1; ; attempt++) {
    const stored = yield* takeSteps(write, createSteps);
    invariant(stored.type !== 'overtaken', () => 'a new object replaces none that another request could have changed');
    // A webhook may deny with the reason AlreadyExists. Another attempt would skip the mutating webhooks, and so ignore
    // the denial.
    if (stored.type === 'refused') return { ok: false, status: stored.status };
    const { result } = stored;
    if (result.ok || result.status.reason !== 'AlreadyExists') return result;
    if (write.requestName !== '' || attempt === NAME_ATTEMPTS)
      return { ok: false, status: takenName(write, result.status) };
    write.isRenamed = true;
    // The steps change the object, which now shares parts with others.
    write.object = cloneValue(write.object);
  }
}

/**
 * The error for a name that exists. It says whether the existing object is being deleted, and whether the name was
 * generated.
 */
function takenName({ server, storedKind: kind, object }: Write, status: Status): Status {
  const { name, namespace, generateName = '' } = object.metadata;
  const taken = generateName === '' ? status : generateNameConflict(kind, name, 1);
  const holder = server.cache.get(kind, registryKey(kind, namespace, name));
  return holder?.metadata.deletionTimestamp === undefined
    ? taken
    : { ...taken, message: `object is being deleted: ${taken.message}` };
}

/**
 * Stores the object that `want` returns for the present object. Tries again if another request changes the object in
 * between.
 */
export function* changeObject(
  call: ResourceCall,
  server: Server,
  query: WriteQuery,
  want: (existing: KubeObject) => Result<Wanted> | Task<Result<Wanted>>,
  shownAs?: WriteRequest['shownAs'],
): Task<Result<Written>> {
  const { namespace, name = '' } = call.route;
  const kind = storedKindOf(call.route.kind);
  const request: WriteRequest = { call, server, env: admissionEnv(server, call.ctx), query, shownAs };
  const attempt = (existing: KubeObject, wanted = want(existing)): Task<Stored> => {
    if ('next' in wanted) return attemptLater(wanted, (later) => attempt(existing, later));
    if (!wanted.ok) return finished({ type: 'refused', status: wanted.status });
    const { object, owners, isRenewal } = wanted.value;
    // Webhooks are also asked about a renewal, and about a write that changes nothing. So are the rules of a custom
    // kind.
    if ((isRenewal || object === existing) && (kind.custom !== undefined || hasWebhooks(call, server, 'UPDATE')))
      return takeSteps(newWrite(request, { ...wanted.value, object: cloneValue(object) }, existing), changeSteps);
    // If the request decides the owners of fields, the owners can change even if nothing else does.
    if (object === existing && owners === undefined)
      return server.storage.replace(call.ctx, kind, existing, { type: 'write', object }, query);
    return takeSteps(newWrite(request, wanted.value, existing), isRenewal ? renewalSteps : changeSteps);
  };
  const result = yield* server.storage.retry(call.ctx, kind, namespace, name, attempt);
  noteStorage(call, registryKey(kind, namespace, name), result);
  return result;
}

function* attemptLater(wanting: Task<Result<Wanted>>, attempt: (wanted: Result<Wanted>) => Task<Stored>): Task<Stored> {
  return yield* attempt(yield* wanting);
}
