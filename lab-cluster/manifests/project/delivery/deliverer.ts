// Leads a cluster from one version of a project to the next, unit by unit, and remembers what each unit has applied.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isNamed, type Release } from '../release.ts';
import { type Batch, inOrder, unitKey, Version } from './batches.ts';
import { deliverUnit, holdUnit, type Installed, reapplyUnit, removeUnit } from './deliver-unit.ts';
import type { Delivery, Unit } from './delivery-types.ts';
import { releaseRequestOf } from './render-batch.ts';
import type { DeliverOptions, Step } from './step-types.ts';
import { rulesOf, type ToolRules } from './tool-rules.ts';
import { MAX_LENIENT_WAIT_MS, type Round, UnitRun } from './unit-run.ts';
import type { Writer } from './writer.ts';

/** What became of a unit. `stopped`: it has applied and pruned nothing. */
type Fate = 'delivered' | 'failed' | 'stopped' | 'suspended' | 'deleted' | 'abandoned';

export class Deliverer {
  readonly #writer: Writer;
  readonly #installed = new Map<string, Installed>();
  readonly #fates = new Map<string, Fate>();
  #last: Round | undefined;

  constructor(writer: Writer) {
    this.#writer = writer;
  }

  deliver(
    release: Pick<Release, 'parts' | 'namespace' | 'objects'>,
    options: DeliverOptions,
    { isLenient }: Pick<Round, 'isLenient'>,
  ): readonly Step[] {
    const { number = 0, owners = new Map<string, Unit>(), oldRejections = new Set<string>() } = this.#last ?? {};
    const version = new Version(release, this.#last?.version);
    const earlier = new Map(
      [...this.#installed.values()].flatMap(({ items, batch }) =>
        items.map((item) => [item.id, { item, unit: batch.delivery.unit }]),
      ),
    );
    const round: Round = {
      writer: this.#writer,
      version,
      options,
      isLenient,
      number: number + 1,
      earlier,
      owners,
      oldRejections,
      steps: [],
    };
    this.#last = round;
    this.#fates.clear();
    this.#writer.forgetKinds();
    this.#handOverReleases(version);
    for (const batch of inOrder(new Map([...this.#installed].map(([key, each]) => [key, each.batch])), version)) {
      const old = this.#installed.get(batch.key);
      const isRemoved = old !== undefined && !version.batches.has(batch.key);
      this.#fates.set(batch.key, isRemoved ? this.#remove(round, old) : this.#update(round, batch, old));
    }
    return round.steps;
  }

  /** Nothing is rendered again and no revision is stored, so the next `deliver` starts from the same version. */
  reapply(includes: (manifest: KubeObject) => boolean): readonly Step[] {
    if (this.#last === undefined) return [];
    const options = { excuses: () => true, maxWaitMs: MAX_LENIENT_WAIT_MS };
    const round: Round = { ...this.#last, options, isLenient: false, number: this.#last.number + 1, steps: [] };
    this.#writer.forgetKinds();
    for (const { batch, items } of this.#installed.values()) {
      const rules = rulesOf(batch.delivery);
      const included = items.filter(({ sent }) => isNamed(sent) && includes(sent));
      if (!rules.isSuspended) reapplyUnit(new UnitRun(round, batch, rules), included);
    }
    return round.steps;
  }

  /** A new HelmRelease upgrades the release of that name that helm has installed. */
  #handOverReleases({ batches }: Version): void {
    for (const batch of batches.values()) {
      const request = releaseRequestOf(batch);
      const key =
        request && rulesOf(batch.delivery).hasReleases
          ? unitKey({ kind: 'release', name: request.name, namespace: request.namespace })
          : '';
      const old = this.#installed.get(key);
      if (old === undefined || batches.has(key) || this.#installed.has(batch.key)) continue;
      this.#installed.delete(key);
      this.#installed.set(batch.key, { ...old, batch });
    }
  }

  #update(round: Round, batch: Batch, installed: Installed | undefined): Fate {
    const { delivery, key } = batch;
    const rules = rulesOf(delivery);
    // A Kustomization also waits until its dependency has applied the same commit.
    const isBlocked =
      rules.dependsOn.some(
        (unit) => this.#is(unit, 'failed', 'stopped') || (unit.kind === 'Kustomization' && this.#is(unit, 'suspended')),
      ) ||
      (installed === undefined && this.#is(delivery.parent?.unit, 'stopped', 'suspended'));
    // In a new cluster, a suspended unit counts as one that was applied before.
    if (isBlocked || (rules.isSuspended && round.number > 1)) {
      holdUnit(new UnitRun(round, batch, rules), installed, isBlocked ? 'dependency' : 'suspended');
      return isBlocked ? 'stopped' : 'suspended';
    }
    const isOther =
      installed !== undefined &&
      rules.hasReleases &&
      releaseTargetOf(installed.batch, rules) !== releaseTargetOf(batch, rules);
    if (isOther) removeUnit(new UnitRun(round, batch, rulesOf(delivery, 'delete')), installed, { why: 'unit removed' });
    const old = isOther ? undefined : installed;
    // An upgrade keeps the method of its release.
    const patches = delivery.options.write === undefined && old?.history.at(-1)?.apply_method === 'csa';
    const own = old === undefined ? rulesOf(delivery, 'install') : rules;
    const run = new UnitRun(round, batch, patches ? { ...own, write: 'patch' } : own);
    this.#installed.set(key, deliverUnit(run, old));
    if (!run.hasFailed) return run.isEmptied ? 'stopped' : 'delivered';
    return rules.rejectionStops === 'its wave' && [...run.results.values()].some(({ type }) => type === 'rejected')
      ? 'stopped'
      : 'failed';
  }

  #remove(round: Round, old: Installed): Fate {
    // A removed file falls under the flags with which kubectl applies the others.
    const sibling = [...round.version.batches.values()].find(
      ({ delivery }) => unitKey(delivery.unit) === unitKey(old.batch.delivery.unit),
    );
    const batch = { ...old.batch, delivery: (sibling ?? old.batch).delivery };
    const rules = rulesOf(batch.delivery, 'delete');
    const isDeleted = !rules.isSuspended && this.#isDeleted(batch.delivery, round);
    const deletes = rules.cascades && isDeleted;
    // Argo CD's deletion hooks have finalizers of their own.
    const runsHooks = rules.runsHooks && (deletes || (isDeleted && rules.family === 'argocd'));
    const reason = batch.delivery.unit.kind === 'files' ? 'no pruning' : 'unit removed';
    removeUnit(new UnitRun(round, batch, { ...rules, runsHooks }), old, {
      why: 'unit removed',
      keepsAll: deletes ? undefined : reason,
    });
    this.#installed.delete(batch.key);
    return deletes ? 'deleted' : 'abandoned';
  }

  /**
   * For an Argo CD or Flux object that has left the files. If they do not say what applies it, assume that it is
   * deleted.
   */
  #isDeleted({ resists, generator, parent }: Delivery, { version: { batches, holders }, earlier }: Round): boolean {
    const isRemovedSet = (id: string): boolean =>
      id.startsWith('argoproj.io/ApplicationSet/') && id.endsWith(`/${generator?.name}`) && !holders.has(id);
    // Kubernetes collects the Applications of a deleted ApplicationSet, whatever its policy.
    if (generator !== undefined && ![...earlier.values()].some(({ item }) => isRemovedSet(item.writtenId)))
      return generator.prunes;
    if (this.#is(parent?.unit, 'deleted')) return !resists?.cascade;
    if (resists?.pruning || parent === undefined) return !resists?.pruning;
    const { prunes, isSuspended } = rulesOf(batches.get(unitKey(parent.unit))?.delivery ?? parent);
    return prunes && !isSuspended && !this.#is(parent.unit, 'abandoned', 'stopped');
  }

  #is(unit: Unit | undefined, ...fates: readonly Fate[]): boolean {
    return unit !== undefined && fates.some((fate) => fate === this.#fates.get(unitKey(unit)));
  }
}

/** If this changes, Flux uninstalls the release first. */
function releaseTargetOf(batch: Batch, { reinstallsOtherChart }: ToolRules): string {
  const { name, namespace } = releaseRequestOf(batch) ?? {};
  const charts = batch.parts.map(
    ({ source }) => 'rendered' in source && source.rendered.chart?.parts[0]?.chart.metadata.name,
  );
  return JSON.stringify([name, namespace, batch.delivery.options.storageNamespace, reinstallsOtherChart && charts]);
}
