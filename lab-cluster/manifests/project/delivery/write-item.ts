// Writes one object or hook as its tool does: with its method, its force, and the annotations that make it skip the
// object.
import type { Status } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { readinessOf } from '../../../clients/kubectl/kstatus.ts';
import { type ApplyTarget, lastApplied, parsedLastApplied } from '../../../clients/kubectl/apply-object.ts';
import { isEqual, valueAt } from '../../../clients/kubectl/values.ts';
import type { Item } from './items.ts';
import { optionsOf } from './object-options.ts';
import type { UnitRun } from './unit-run.ts';
import { SETUP_MS, type Writing } from './writer.ts';
import { isImmutable } from '../../../base/text/immutable-field.ts';

/** A write that the tool has decided on. */
export interface Pending {
  readonly item: Item;
  readonly target: ApplyTarget;
  readonly writing: Writing & { readonly forces: boolean };
  readonly before: KubeObject | undefined;
  /** The tool has deleted `before`, to create it again. */
  isDeleted: boolean;
}

/** Undefined if the item needs no write, or can have none. */
export function prepare(run: UnitRun, item: Item): Pending | undefined {
  const { writer, rules, round } = run;
  const target = writer.target(item);
  const option = run.unmodelled(item);
  if (typeof target === 'string')
    return option ? run.record(item, { type: 'not judged', option }) : run.reject(item, target);
  let before = writer.read(target);
  if (rules.retries && before?.metadata.deletionTimestamp && writer.untilGone(target, run.timeoutMs))
    before = undefined;
  const own = optionsOf(item.sent, rules, before);
  const isHook = item.options.hook !== undefined;
  const writing = { ...rules, ...own, earlier: run.inventory.get(item.id)?.sent };
  // The fields of a stand-in say nothing about the real object.
  writing.forcesConflicts ||= round.isLenient || !round.owners.has(item.id);
  if (!round.isLenient && (own.skips === 'always' || (own.skips && before))) return run.skip(item, 'ignored');
  if (before !== undefined && run.ignoresChange(item)) return run.skip(item, 'ignored fields');
  if (option !== undefined) {
    if (before === undefined && !isHook) writer.write(target, before, writing);
    if (run.differs(item) || before === undefined) return run.record(item, { type: 'not judged', option });
  }
  if (before !== undefined && (option || (rules.skipsUnchanged && !isHook && !run.differs(item))))
    return run.record(item, { type: 'unchanged', before, after: before });
  if (target.name === '' && !isHook && (writing.write === 'client' || writing.write === 'server'))
    return run.reject(
      item,
      item.object.name
        ? `from ${item.object.name}: cannot use generate name with apply`
        : 'resource name may not be empty',
    );
  const manifest =
    before && rules.keepsIgnoredFields && !isHook ? run.withIgnoredFieldsOf(before, target.manifest) : target.manifest;
  return { item, target: { ...target, manifest }, writing, before, isDeleted: false };
}

/** Returns the object that the server gives back. Undefined after a rejection, which it records. */
export function send(run: UnitRun, pending: Pending, { isDryRun = false } = {}): KubeObject | undefined {
  const { writer, rules, round } = run;
  const { item, target, before } = pending;
  const { hook } = item.options;
  const writing = { ...pending.writing, isDryRun };
  const isRebound = rules.recreatesBindings && writing.write === 'client' && hasNewRole(pending);
  if (
    before &&
    (writing.write === 'recreate' || isRebound || hook?.deletes.includes('before')) &&
    !makeRoom(run, pending)
  )
    return undefined;
  // Without server-side apply, Helm only creates hooks.
  const creates = pending.isDeleted || (hook !== undefined && rules.hasReleases);
  let written = writer.write(target, creates ? undefined : before, writing);
  if ('status' in written && before && !pending.isDeleted && writing.forces && isForcible(written.status)) {
    if (!makeRoom(run, pending)) return undefined;
    written = writer.write(target, undefined, writing);
    if ('status' in written && writing.write === 'client') restore(run, pending, before);
  }
  if ('status' in written) {
    recordLoss(run, pending);
    return run.reject(item, written.status, before);
  }
  const { after } = written;
  if (isDryRun) return after;
  round.owners.set(item.id, run.batch.delivery.unit);
  if (hook === undefined) {
    const type = pending.isDeleted
      ? 'recreated'
      : before && isEqual(contentOf(before), contentOf(after))
        ? 'unchanged'
        : 'updated';
    run.record(item, before === undefined ? { type: 'created', after } : { type, before, after });
  }
  if (after.kind === 'Namespace' && before === undefined) writer.untilAdmitsPods(target.name);
  if (after.kind === 'CustomResourceDefinition') {
    writer.until(SETUP_MS, () => readinessOf(writer.read(target), 'ready', 0).status !== 'InProgress');
    writer.forgetKinds();
  }
  return after;
}

function hasNewRole({ item, before }: Pending): boolean {
  const differs = (field: string): boolean =>
    valueAt(before, ['roleRef', field]) !== valueAt(item.sent, ['roleRef', field]);
  return before?.apiVersion === 'rbac.authorization.k8s.io/v1' && ['kind', 'name'].some(differs);
}

/** `kubectl apply --force` creates the old object again if the new one is invalid. */
function restore(run: UnitRun, pending: Pending, before: KubeObject): void {
  const manifest = parsedLastApplied(before.metadata.annotations?.[lastApplied]);
  const written = run.writer.write({ ...pending.target, manifest }, undefined, pending.writing);
  if ('status' in written) return;
  pending.isDeleted = false;
  run.record(pending.item, { type: 'recreated', before, after: written.after });
}

/** For a write that will not happen. */
export function recordLoss(run: UnitRun, { item, before, isDeleted }: Pending): void {
  if (isDeleted && before !== undefined) run.record(item, { type: 'deleted', before, why: 'forced' });
}

/** kubectl and Flux take any invalid update for the change of an immutable field. */
function isForcible({ reason, message = '' }: Status): boolean {
  return reason === 'Invalid' || reason === 'Conflict' || isImmutable({ message });
}

function makeRoom(run: UnitRun, pending: Pending): boolean {
  const { item, target, before } = pending;
  const refusal = run.writer.delete(target, item.options.hook ? run.rules.propagation : 'Background');
  pending.isDeleted = refusal === undefined;
  if (pending.isDeleted && run.writer.untilGone(target, run.timeoutMs)) return true;
  recordLoss(run, pending);
  run.reject(item, refusal ?? 'it cannot be created again, because a finalizer holds the deleted object', before);
  return false;
}

/** Without what the server, the controllers and kubectl note for themselves. */
function contentOf(object: KubeObject): object {
  const annotations = { ...object.metadata.annotations, [lastApplied]: '' };
  return {
    ...object,
    status: 0,
    metadata: { ...object.metadata, annotations, managedFields: 0, resourceVersion: 0, generation: 0 },
  };
}
