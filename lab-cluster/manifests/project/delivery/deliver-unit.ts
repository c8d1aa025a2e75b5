// Leads one unit from what it has applied before to its new version.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { standInTexts } from '../../../api/shared/object/stand-in.ts';
import { loadHelm } from '../../../clients/helm/load-helm.ts';
import type { Release as Revision } from '../../../clients/helm/release/release-types.ts';
import { isEqual } from '../../../clients/kubectl/values.ts';
import { type Batch, definedBy, definitionsUsedBy } from './batches.ts';
import type { Action } from './delivery-types.ts';
import type { Item } from './items.ts';
import { optionsOf } from './object-options.ts';
import type { Pruning } from './prune-item.ts';
import { helmApiOf, releaseRequestOf, renderBatch, type Rendered } from './render-batch.ts';
import { runWaves, writeAll } from './run-waves.ts';
import { UnitRun } from './unit-run.ts';
import type { Work } from './waves.ts';

export interface Installed {
  readonly batch: Batch;
  readonly items: readonly Item[];
  /** Of a Helm release. */
  readonly history: readonly Revision[];
}

/** Returns what the next version starts from. */
export function deliverUnit(run: UnitRun, old: Installed | undefined): Installed {
  const { rules, batch, round } = run;
  const { items: oldItems = [], history = [] } = old ?? {};
  run.inventory = inventoryOf(oldItems);
  let rendered = renderBatch(run, old);
  if (
    old !== undefined &&
    hasSameInputs(run, old, rendered) &&
    recordUnchanged(run, oldItems.filter(isSent).filter(isOrdinary))
  )
    return { ...old, batch };
  // Templates can ask for the new kinds.
  if (writeCrds(run, rendered.items, old)) rendered = renderBatch(run, old);
  run.isEmptied = !rules.allowsEmpty && oldItems.some(isOrdinary) && !rendered.items.some(isOrdinary);
  const work = workOf(run, old === undefined ? 'install' : 'upgrade', oldItems, rendered.items);
  if (rendered.error === undefined && staysInSync(run, work, oldItems))
    return { batch, items: rendered.items, history };
  checkFirst(run, work, rendered);
  if (run.hasFailed || (rendered.error !== undefined && !round.isLenient)) {
    if (rendered.error === undefined) skipRest(run, work, 'earlier failure');
    return { batch, items: oldItems, history };
  }
  createNamespaces(run, work);
  const keepsAll = !rules.prunes ? 'no pruning' : run.isEmptied ? 'emptied' : undefined;
  runWaves(run, run.isEmptied ? { ...work, hooks: [] } : work, { why: 'removed', keepsAll });
  if (run.hasFailed) {
    skipRest(run, work, 'earlier failure');
    recover(run, work, old);
  } else if (old !== undefined && rules.runsHooks)
    for (const hook of work.hooks)
      if (hook.options.hook?.events.some((event) => event.endsWith('-install'))) run.skip(hook, 'install hook');
  return {
    batch,
    items: run.hasFailed && old ? oldItems : rendered.items,
    history: storeRevision(run, rendered, history),
  };
}

/** Also for a tool that would wait for a difference: any later change makes it write all these objects. */
export function reapplyUnit(run: UnitRun, items: readonly Item[]): void {
  run.inventory = inventoryOf(items);
  // A hook that nothing deletes would be in the way of the next upgrade.
  const stays = ({ options: { hook } }: Item): boolean => hook?.deletes.every((when) => when === 'failed') === true;
  const repeatable = items.filter((item) => !stays(item));
  runWaves(run, workOf(run, 'upgrade', repeatable, repeatable), { why: 'removed' });
}

/** For a unit whose tool does not run. */
export function holdUnit(run: UnitRun, old: Installed | undefined, why: 'suspended' | 'dependency'): void {
  const { items } = renderBatch(run, old);
  skipRest(run, workOf(run, 'upgrade', old?.items ?? [], items), why);
}

export function removeUnit(run: UnitRun, { items, history }: Installed, pruning: Pruning): void {
  const stale = items.filter(isSent);
  const isKept = pruning.keepsAll !== undefined;
  runWaves(run, { action: 'delete', objects: [], hooks: stale.filter(({ options }) => options.hook), stale }, pruning);
  if (!isKept && history.length > 0) loadHelm().deleteRevisions(helmApiOf(run), history);
}

const isSent = ({ sent }: Item): boolean => sent !== undefined;
const isOrdinary = ({ options, isOfCrds }: Item): boolean => options.hook === undefined && !isOfCrds;

function inventoryOf(items: readonly Item[]): ReadonlyMap<string, Item> {
  return new Map([...items, ...items.filter(isOrdinary)].map((item) => [item.id, item]));
}

function workOf({ rules }: UnitRun, action: Action, from: readonly Item[], to: readonly Item[]): Work {
  const next = inventoryOf(to);
  const isStale = (item: Item): boolean => {
    const successor = next.get(item.id);
    if (successor === undefined) return !next.has(item.writtenId) || next.get(item.writtenId)?.sent !== undefined;
    // An object that becomes a hook, or moves to `crds/`, leaves its release.
    return rules.hasReleases && isOrdinary(item) && !isOrdinary(successor);
  };
  const sent = to.filter(isSent);
  return {
    action,
    objects: sent.filter(isOrdinary),
    hooks: sent.filter(({ options }) => options.hook),
    // The unit's new options count for them.
    stale: from
      .filter((item) => isSent(item) && isStale(item))
      .map((item) => ({ ...item, options: optionsOf(item.manifest, rules) })),
  };
}

/** Returns whether it has created one. */
function writeCrds(run: UnitRun, items: readonly Item[], old: Installed | undefined): boolean {
  const { rules, writer, round } = run;
  const atFirst = rules.installsCrds || round.isLenient ? 'create' : 'skip';
  const wanted = old === undefined && rules.crds !== 'update' ? atFirst : rules.crds;
  // Helm creates with a server-side apply, which also updates.
  const policy = wanted === 'create' && rules.write === 'server' ? 'update' : wanted;
  const writes: Item[] = [];
  for (const item of items.filter((each) => each.isOfCrds && isSent(each)))
    if (policy === 'update' || (policy === 'create' && writer.read(writer.target(item)) === undefined))
      writes.push(item);
    else run.skip(item, 'crds');
  return writeAll(run, writes).some(({ before }) => before === undefined);
}

function staysInSync(run: UnitRun, { action, objects, hooks, stale }: Work, oldItems: readonly Item[]): boolean {
  const isOld = (hook: Item): boolean => oldItems.some(({ written }) => isEqual(written, hook.written));
  if (action !== 'upgrade' || stale.length > 0) return false;
  if (!run.rules.needsDifference) return objects.length + hooks.length === 0;
  return !objects.some((item) => run.differs(item)) && hooks.every(isOld) && recordUnchanged(run, objects);
}

function hasSameInputs(
  run: UnitRun,
  { batch, items, history }: Installed,
  { content, items: next }: Rendered,
): boolean {
  const last = history.at(-1);
  if (!run.rules.needsNewInputs || content === undefined || last?.info.status !== 'deployed') return false;
  const text = ({ chart, config }: typeof content, all: readonly Item[], { delivery }: Batch): string =>
    JSON.stringify([chart, config, all.map(({ written }) => written), delivery.options.commonMetadata]);
  const isTakenOver = items.some(({ id }) => run.other(run.round.earlier.get(id)?.unit));
  return !isTakenOver && text(last, items, batch) === text(content, next, run.batch);
}

/** False, and without a step, if the cluster lacks one of them. */
function recordUnchanged(run: UnitRun, objects: readonly Item[]): boolean {
  const found = [];
  for (const item of objects) {
    const live = run.writer.read(run.writer.target(item));
    if (live === undefined || live.metadata.deletionTimestamp !== undefined) return false;
    found.push({ item, live });
  }
  for (const { item, live } of found) run.record(item, { type: 'unchanged', before: live, after: live });
  return true;
}

/** What the tool refuses before its first write. */
function checkFirst(run: UnitRun, { objects, hooks }: Work, { content, error }: Rendered): void {
  const { rules, writer, round } = run;
  const release = rules.hasReleases ? releaseRequestOf(run.batch) : undefined;
  const problem = error ?? (release && content && loadHelm().checkRelease(helmApiOf(run), release, content).error);
  if (problem !== undefined) return run.reject(undefined, problem);
  if (round.isLenient || rules.checksKinds === 'never') return;
  const defined = new Set(
    rules.checksKinds === 'always' ? [] : [...objects, ...hooks].map(({ sent }) => definedBy(sent)),
  );
  const syncHooks = hooks.filter(({ options }) => options.hook?.events.some((event) => event.includes('Sync')));
  for (const item of [...objects, ...syncHooks].filter(
    (each) => run.unmodelled(each) === undefined && each.options.skips === undefined,
  )) {
    const target = writer.target(item);
    if (typeof target === 'string') {
      if (!item.options.mayLackKind && !defined.has(definitionsUsedBy(item.id)[0])) run.reject(item, target);
      continue;
    }
    const [earlier, owner] = [run.inventory.get(item.id), round.owners.get(item.id)];
    const isTaken = !rules.adopts && !(earlier && isOrdinary(earlier));
    const found = isTaken ? writer.read(target) : undefined;
    const live = owner !== undefined || (found && isInRealClusters(found)) ? found : undefined;
    const shared =
      live && owner?.kind === 'Application' && run.other(owner)
        ? `it is part of the Application ${owner.name}`
        : undefined;
    // The server rejects such an object again, so that it counts as a mistake of both versions.
    const isOldMistake = earlier !== undefined && owner === undefined;
    const refusal = release === undefined ? shared : loadHelm().objectProblem(target, live, release);
    if (refusal !== undefined && !isOldMistake) run.reject(item, refusal, live);
  }
}

/**
 * For an object that no unit wrote. A real cluster may lack stand-ins and add-ons, but has what its controllers make.
 */
function isInRealClusters(object: KubeObject): boolean {
  const { name, namespace, labels } = object.metadata;
  if (standInTexts(object).length > 0) return false;
  if (object.kind === 'Namespace') return ['default', 'kube-system', 'kube-public', 'kube-node-lease'].includes(name);
  return (
    labels?.['kubernetes.io/bootstrapping'] !== undefined || (namespace !== undefined && namespace !== 'kube-system')
  );
}

function createNamespaces({ batch, rules, round, writer }: UnitRun, { objects, hooks }: Work): void {
  const names = batch.parts.map(({ source }) => (source.createsNamespace ? source.namespace : undefined));
  // Simplified: Helm always runs with --create-namespace.
  if (rules.hasReleases) names.push(releaseRequestOf(batch)?.namespace);
  const own = new Set(hooks.length > 0 ? [] : objects.map(({ sent }) => definedBy(sent)));
  // The old version may have grown step by step, into an order in which no new cluster accepts it.
  for (const { object } of round.isLenient ? [...objects, ...hooks] : [])
    if (round.version.holders.has(`/Namespace//${object.namespace}`)) names.push(object.namespace);
  for (const name of new Set(names)) if (name !== undefined && !own.has(name)) writer.ensureNamespace(name);
}

function skipRest(run: UnitRun, { objects, stale }: Work, why: 'earlier failure' | 'suspended' | 'dependency'): void {
  for (const item of objects) run.skip(item, why);
  for (const item of stale.filter(isOrdinary))
    if (!run.results.has(item) && !run.round.version.holders.has(item.writtenId))
      run.record(item, { type: 'not applied', why });
}

/** Simplified: a failed first installation stays, so that its pods can show the cause. */
function recover(failed: UnitRun, work: Work, old: Installed | undefined): void {
  const policy = old === undefined ? 'stay' : failed.rules.onFailure;
  const action = policy === 'uninstall' ? 'delete' : policy === 'roll back' ? 'rollback' : 'fail';
  const run = new UnitRun(failed.round, failed.batch, { ...failed.rules, ...failed.rules.byAction[action] });
  const oldItems = old?.items.filter(({ isOfCrds }) => !isOfCrds) ?? [];
  const created = work.objects.filter(({ id }) => !failed.inventory.has(id));
  const plans: Readonly<Record<typeof policy, Work>> = {
    stay: { ...work, action: 'fail', objects: [], stale: [] },
    'clean up': { ...work, action: 'fail', objects: [], stale: created },
    'roll back': workOf(run, 'rollback', work.objects, oldItems),
    uninstall: { ...work, action: 'delete', objects: [], stale: work.objects },
  };
  run.inventory = inventoryOf(work.objects);
  const { objects } = plans[policy];
  const unpruned = new Set(
    work.stale.filter((item) => failed.results.get(item)?.type !== 'deleted').map(({ id }) => id),
  );
  const leftover = objects.find(
    ({ id }) => run.rules.rollbackFailsAtLeftover && unpruned.has(id) && run.round.owners.has(id),
  );
  if (leftover === undefined) return runWaves(run, plans[policy], { why: 'rolled back' });
  writeAll(run, objects.slice(0, objects.indexOf(leftover)));
  const { kind, name } = leftover.object;
  run.reject(leftover, `an error occurred while rolling back the release: no ${kind} with the name "${name}" found`);
}

/** Simplified: a rollback stores no revision of its own, and Flux's `storageNamespace` does not move the Secret. */
function storeRevision(run: UnitRun, { content }: Rendered, history: readonly Revision[]): readonly Revision[] {
  const request = releaseRequestOf(run.batch);
  if (!run.rules.hasReleases || request === undefined || content === undefined) return history;
  const facts = { hasFailed: run.hasFailed, isServerSide: run.rules.write === 'server' };
  return loadHelm().addRevision(helmApiOf(run), request, history, { content, ...facts });
}
