// Lists the objects that have left the files: those that the tool deletes, and those that it leaves behind.
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import type { Step } from '../../../../manifests/project/delivery/step-types.ts';
import { workloadCounts } from '../../../../explain/view-model/workload-counts.ts';
import { objectNameOf, titleOf } from '../../../../manifests/application/object-names.ts';
import { runsSameImages } from '../../watch/comparison.ts';
import type { Finding, Observed } from '../../watch/observed.ts';
import { titlesOf, toolOf } from '../../watch/words.ts';

type LeftBehind = Extract<Step, { type: 'left behind' }>;

const CONTENTS = new Map([
  ['Namespace', ', with everything in it'],
  ['HelmRelease', ', which uninstalls its release'],
]);

export function removedObjects(observed: Observed): readonly Finding[] {
  return [...observed.changes.values()].flatMap(({ before, after, next, step }): readonly Finding[] => {
    if (before === undefined || next !== undefined) return [];
    const title = titleOf(before);
    const deleted = (text: string): readonly Finding[] => [
      { kind: 'deleted', reason: 'removed', object: before, text },
    ];
    if (after === undefined)
      return deleted(
        step?.type === 'deleted'
          ? `${toolOf(step)} deletes ${title}${CONTENTS.get(before.kind) ?? ''}.`
          : `${title} is deleted.`,
      );
    if (isTakenAsDeleted(after, observed.steps))
      return deleted(`${title} has left the files, so kubelab assumes that it is deleted.`);
    return step?.type === 'left behind' ? [leftBehind(after, step, observed)] : [];
  });
}

/** The files do not say what applies this Argo CD or Flux object, and the installer has removed what it owns. */
function isTakenAsDeleted({ kind, metadata }: KubeObject, steps: readonly Step[]): boolean {
  return steps.some(
    ({ type, delivery: { unit } }) => type === 'deleted' && unit.kind === kind && unit.name === metadata.name,
  );
}

function leftBehind(object: KubeObject, step: LeftBehind, { after, changes }: Observed): Finding {
  const because = {
    'no pruning':
      step.delivery.tool === 'kubectl' ? 'kubectl apply deletes nothing' : `${toolOf(step)} does not prune it`,
    protected: `it has ${step.option ?? 'an annotation that protects it'}`,
    'unit removed': 'nothing uninstalls its application',
    emptied: `${toolOf(step)} does not prune an application that has become empty`,
    hook: `${toolOf(step)} does not delete old hooks`,
    crds: `${toolOf(step)} does not delete this definition`,
  }[step.why];
  const users = [...after.rulings.values()]
    .map((each) => each.object)
    .filter((each) =>
      after.model.linksOf(each).some(({ role, targets }) => role !== 'governs' && targets.includes(object)),
    );
  const state =
    object.kind === 'CronJob' || workloadCounts(object).total > 0 ? 'keeps running' : 'stays in the cluster';
  const use = users.length === 0 ? '' : ` ${titlesOf(users)} still ${users.length === 1 ? 'uses' : 'use'} it.`;
  const twins = [...changes.values()].flatMap((each) =>
    each.before === undefined && each.after && runsSameImages(object, each.after) ? each.after : [],
  );
  const result = object.kind === 'DaemonSet' ? 'a node that fits both gets two pods' : 'both run side by side';
  const twice =
    twins.length === 0 || state !== 'keeps running'
      ? ''
      : ` The change creates ${titlesOf(twins)} with the same image, so ${result}.`;
  const text = `${titleOf(object)} ${state}, because ${because}.${twice}${use}`;
  return {
    kind: 'left-behind',
    reason: step.why === 'no pruning' ? 'no-pruning' : step.why === 'unit removed' ? 'unit-removed' : step.why,
    object,
    others: users.map(objectNameOf),
    text,
  };
}
