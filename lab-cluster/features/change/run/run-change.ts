// Starts the previous version in a cluster of its own as a try does, applies the new one with its tools, and watches.
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import { SELECTED_NODE } from '../../../api/core/persistent-volume/binding.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Step } from '../../../manifests/project/delivery/step-types.ts';
import { roomFor } from '../../../manifests/project/needs/room.ts';
import type { ClusterApi } from '../../../cluster/inputs/cluster-api.ts';
import type { ImageDefinition } from '../../../components/node/images/image-definition.ts';
import { unjudgedCommands } from '../../try/skipped-commands.ts';
import { restartAs, ROLLING_KINDS } from '../../runner/restart.ts';
import { TrialRun } from '../../runner/trial-run.ts';
import { supplyNeeds } from '../../runner/supply.ts';
import { clusterFor, prepareCluster } from '../../try/trial-cluster.ts';
import type { Trial } from '../../try/trial.ts';
import type { ChangeRequest } from '../change-types.ts';
import { namesakeIn } from '../watch/snapshot.ts';
import { ChangeWatcher, type Watched } from '../watcher.ts';
import { Adapter, without } from './adapter.ts';
import { applyControl } from './control.ts';
import { needsHelm3 } from './guessed-tool.ts';
import type { OldVersions } from './old-versions.ts';
import { deleteOwnedStandIns, earlyNeeds, lateNeeds, retireStandIns, type Sides } from './needs.ts';

export interface Plan extends Sides {
  readonly images: readonly ImageDefinition[];
  /** The change builds these anew under the same name and tag. */
  readonly rebuilt: readonly ImageDefinition[];
  readonly oldVersions: OldVersions;
  /** The object belongs to an application that only runs beside the changed ones. */
  readonly isBystander: (manifest: KubeObject) => boolean;
}

const MAX_WAIT_MS = 180_000;
const BINDING_US = 30_000_000;

/** A text says why the files cannot be tried. A step is a rejection that only Helm 4 makes. */
export async function runChange(plan: Plan, request: ChangeRequest): Promise<Watched | Step | string> {
  const { previous, next, images } = plan;
  const needs = earlyNeeds(plan);
  const [first, second] = [roomFor(previous.model.around.objects, needs), roomFor(next.model.around.objects, needs)];
  // Old and new pods run side by side.
  const room = {
    nodes: Math.max(first.nodes, second.nodes) + 1,
    pods: Math.max(first.pods, second.pods),
    cpus: first.cpus + second.cpus,
    memoryMi: first.memoryMi + second.memoryMi,
  };
  const started = await clusterFor(next.request, { images, needs, room });
  if (typeof started === 'string') return started;
  const { cluster } = started;
  const adapter = new Adapter(plan, plan.oldVersions, cluster);
  const runner = new TrialRun(cluster, { progress: request.progress });
  const { api, installer } = runner;
  await prepareCluster({ cluster, needs });
  await request.progress('starting the previous version');
  const established = await runner.install(previous.release, {
    adapt: (manifest) => adapter.adapt('previous', manifest),
  });
  const strict = established.find(needsHelm3);
  if (strict !== undefined) return strict;
  const trial = { ...previous, cluster, applied: runner.applied, run: runner, rejected: [], skipped: [] };
  await runner.run({ skipCommands: () => skipCommands(trial, runner, adapter) });
  await bindResizedClaims(cluster, api, plan);
  const control = applyControl(installer, (manifest) => plan.isBystander(manifest) || adapter.skipsCommandOf(manifest));
  if (control.length > 0) await runner.run();
  const watcher = new ChangeWatcher({ ...request, cluster, runner, control, previous, next });
  await request.progress('applying the change');
  if (plan.rebuilt.length > 0) watcher.replaceImages(plan.rebuilt);
  await retireStandIns(api, plan);
  const adapt = (manifest: KubeObject): unknown =>
    plan.isBystander(manifest) ? undefined : adapter.adapt('next', manifest);
  const late = lateNeeds(plan);
  const excuses = (live: KubeObject): boolean => late.length > 0 || watcher.excuses(live);
  const steps = installer.upgrade(next.release, { adapt, excuses, maxWaitMs: MAX_WAIT_MS });
  const newlyStrict = steps.find(needsHelm3);
  if (newlyStrict !== undefined) return newlyStrict;
  await runner.applyRollouts(next.release, (manifest) => adapter.adapt('next', manifest));
  await deleteOwnedStandIns(api, plan, steps);
  await supplyNeeds(api, late, cluster);
  const watched = await watcher.finish(
    steps.map((step) => ({ ...step, manifest: plan.oldVersions.convert(step.manifest, 'next') })),
  );
  request.onRun?.(cluster, started.options);
  return { ...watched, notJudged: [...watched.notJudged, ...adapter.unjudged()] };
}

/** Only a bound claim can grow. In the user's cluster, a CronJob or a remote chart has used it long ago. */
async function bindResizedClaims(cluster: Trial['cluster'], api: ClusterApi, { previous, next }: Sides): Promise<void> {
  const body = { metadata: { annotations: { [SELECTED_NODE]: cluster.parts.machines.workers[0]?.name } } };
  for (const claim of cluster.parts.store.listAt<PersistentVolumeClaim>('persistentvolumeclaims')) {
    const { metadata, spec } = claim;
    const [from, to] = [previous, next].map((side) =>
      valueAt(namesakeIn(side, claim), ['spec', 'resources', 'requests', 'storage']),
    );
    if (spec.volumeName || metadata.annotations?.[SELECTED_NODE] !== undefined || to === undefined || from === to)
      continue;
    const path = `/api/v1/namespaces/${metadata.namespace}/persistentvolumeclaims/${metadata.name}`;
    await api.request({ method: 'PATCH', path, headers: { 'content-type': 'application/merge-patch+json' }, body });
    cluster.runToIdle(BINDING_US);
  }
}

/** Returns how many commands it has skipped. */
async function skipCommands(trial: Trial, { api }: TrialRun, adapter: Adapter): Promise<number> {
  const unjudged = unjudgedCommands(trial).filter(({ object }) => ROLLING_KINDS.includes(object.kind));
  for (const { object, skip } of unjudged) {
    const { name } = skip.container;
    await restartAs(trial.cluster, api, without(object, name));
    adapter.skip(object, name);
  }
  return unjudged.length;
}
