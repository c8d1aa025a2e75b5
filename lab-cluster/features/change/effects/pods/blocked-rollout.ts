// Finds the rollouts that can hang with the user's nodes and disks. The change starts them, so an old risk counts.
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { counted } from '../../../../base/text/phrases.ts';
import { limitOf, limitText } from '../../../../manifests/application/hazards/capacity/one-pod-per-node.ts';
import { needsExtraPod, replicasOf, stopFirst } from '../../../../manifests/application/hazards/reading/replicas.ts';
import { nameKey, titleOf } from '../../../../manifests/application/object-names.ts';
import type { Surroundings } from '../../../../manifests/application/surroundings.ts';
import { workloadOf } from '../../../../manifests/application/workload.ts';
import { textsAt } from '../../../../manifests/project/needs/survey.ts';
import { fieldsBelow } from '../../../forecast/changed-fields.ts';
import type { Reason } from '../../change-types.ts';
import { isFailing, mistakesIn } from '../../watch/comparison.ts';
import type { Finding, Observed } from '../../watch/observed.ts';
import { isWell } from '../../watch/snapshot.ts';
import { oldConfiguration } from './old-configuration.ts';

const RISKS: readonly Reason[] = ['disk-blocks-update', 'no-room-for-update', 'disk-shared-by-replicas'];

export function blockedRollouts(observed: Observed): readonly Finding[] {
  const { changes, after, next } = observed;
  const reloaded = oldConfiguration(observed).flatMap(({ reason, others = [] }) =>
    reason === 'reloader' ? others.map(nameKey) : [],
  );
  return [...changes].flatMap(([id, { before, after: object, fields, step }]): readonly Finding[] => {
    const rolls =
      reloaded.includes(id) || (step?.type === 'updated' && fieldsBelow(fields, 'spec', 'template').length > 0);
    const ruled = after.rulings.get(id);
    const hasHung =
      ruled !== undefined &&
      isFailing(ruled) &&
      isWell(observed.before.rulings.get(id)) &&
      ruled.why.cause?.name !== 'image-not-pulled';
    if (object === undefined || !rolls || hasHung || !needsExtraPod(object, after.model.around)) return [];
    const keepsClaim = claimsOf(object).some((name) => claimsOf(before).includes(name));
    const risk = mistakesIn(after, next, object).find(
      ({ name }) => name === 'no-room-for-update' || (keepsClaim && RISKS.includes(name)),
    );
    if (risk === undefined) return newLimit(before, object, after.model.around);
    const text = `${titleOf(object)} can hang in this rollout, as in each of its updates: ${risk.because}.`;
    return [
      {
        kind: 'may-fail',
        reason: risk.name,
        object,
        fields: [risk.path],
        text,
        advice: risk.repair,
        isQuestion: false,
      },
    ];
  });
}

/** The previous version ran on any number of nodes, so it does not show that the cluster has enough. */
function newLimit(before: KubeObject | undefined, object: KubeObject, around: Surroundings): readonly Finding[] {
  const [old, limit] = [before && workloadOf(before), workloadOf(object)].map((each) => each && limitOf(each));
  const replicas = replicasOf(object, around);
  if (old !== undefined || limit === undefined || !replicas) return [];
  const text = `${titleOf(object)} can hang in a rollout: ${limitText(limit)} now allows one pod on each node. The additional pod stays Pending unless it can use more than ${counted(replicas, 'node')}.`;
  return [
    { kind: 'may-fail', reason: 'no-room-for-update', object, fields: [limit.path], text, advice: stopFirst(object) },
  ];
}

function claimsOf(deployment: unknown): readonly string[] {
  return textsAt(deployment, 'spec.template.spec.volumes.*.persistentVolumeClaim.claimName');
}
