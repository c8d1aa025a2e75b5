// A claim that only one node or one pod can use, in a workload that has several pods at a time.
import type { PersistentVolumeClaim } from '../../../../api/core/persistent-volume-claim/types.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { harmful } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import { grouped, type Surroundings } from '../../surroundings.ts';
import { workloadOf } from '../../workload.ts';
import { isPinned } from '../capacity/one-pod-per-node.ts';
import { isSameObject, nameOf } from '../reading/neighbours.ts';
import { forWorkloads } from '../reading/pod-rule.ts';
import { isTopLevel, needsExtraPod, RECREATE, replicasOf } from '../reading/replicas.ts';
import { mayBeAttached } from './claim-facts.ts';
import { databaseHazards } from './database-folder.ts';

const causes = defineWording({
  sharedByPods: ({
    isForOnePod,
    name,
    mode,
    replicas,
  }: {
    isForOnePod: boolean;
    name: string;
    mode: string;
    replicas: number;
  }) => {
    const only = `claim ${name} is ${mode}, so only one ${isForOnePod ? 'pod' : 'node'} can mount it`;
    return {
      state: isForOnePod ? 'can run only one pod' : 'cannot start pods on a second node',
      because: `${only}, but ${replicas > 1 ? `${replicas} replicas use` : 'the pod of each node uses'} it`,
      repair: harmful(
        'hides-data',
        'Give each pod its own claim with the volumeClaimTemplates of a StatefulSet, or use storage with ReadWriteMany',
      ),
    };
  },
  sharedByWorkloads: ({
    isForOnePod,
    name,
    mode,
    first,
  }: {
    isForOnePod: boolean;
    name: string;
    mode: string;
    first: KubeObject;
  }) => {
    const only = `claim ${name} is ${mode}, so only one ${isForOnePod ? 'pod' : 'node'} can mount it`;
    return {
      state: isForOnePod
        ? 'cannot run beside the other workload'
        : 'cannot start on a different node from the other workload',
      because: `${only}, but ${nameOf(first)} uses it too`,
      repair: harmful('hides-data', 'Give each workload its own claim, or use storage with ReadWriteMany'),
    };
  },
  heldInUpdate: ({ name, mode, isForOnePod }: { name: string; mode: string; isForOnePod: boolean }) => {
    const only = `claim ${name} is ${mode}, so only one ${isForOnePod ? 'pod' : 'node'} can mount it`;
    return {
      state: 'can hang during an update',
      because: `${only}; in a rolling update the old pod holds the disk until the new pod is ready`,
      repair: RECREATE,
    };
  },
});

export const sharedDisk = defineRule<Finding>(
  forWorkloads(function* (workload, around) {
    const { object, spec, path, containers } = workload;
    const ofDatabases = containers.flatMap((placed) => [...databaseHazards(placed, workload, around)]);
    yield* ofDatabases;
    if (ofDatabases.some(({ name }) => name !== 'data-outside-volume') || object.kind === 'Pod' || !isTopLevel(object))
      return;
    for (const [index, volume] of (spec.volumes ?? []).entries()) {
      const name = volume.persistentVolumeClaim?.claimName;
      if (
        name === undefined ||
        !containers.some(({ container }) => container.volumeMounts?.some((mount) => mount.name === volume.name))
      )
        continue;
      const claims = around.named<PersistentVolumeClaim>({
        kind: 'PersistentVolumeClaim',
        namespace: object.metadata.namespace,
        name,
      });
      const modes = new Set(claims.flatMap((claim) => claim.spec.accessModes ?? []));
      const [mode] = modes;
      if (modes.size !== 1 || mode?.startsWith('ReadWriteOnce') !== true) continue;
      const isForOnePod = mode === 'ReadWriteOncePod';
      const staysOnNode =
        isPinned(workload) || spec.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution !== undefined;
      if (!isForOnePod && (staysOnNode || !claims.every((claim) => mayBeAttached(claim, around)))) continue;
      const replicas = replicasOf(object, around) ?? 0;
      if (replicas > 1 || object.kind === 'DaemonSet') {
        yield {
          name: 'disk-shared-by-replicas',
          outcome: isForOnePod ? 'fails' : 'can-hang',
          path: [...path, 'spec', 'volumes', index, 'persistentVolumeClaim', 'claimName'],
          ...causes.sharedByPods({ isForOnePod, name, mode, replicas }),
        };
        return;
      }
      const users = around.index(claimUsers).get(`${object.metadata.namespace}/${name}`) ?? [];
      // More users in files are the steps of a tutorial.
      const [first] = users;
      if (
        first !== undefined &&
        !isSameObject(first, object) &&
        (users.length === 2 || around.scope === 'cluster') &&
        users.includes(object)
      ) {
        yield {
          name: 'disk-shared-by-replicas',
          outcome: isForOnePod ? 'fails' : 'can-hang',
          path: [...path, 'spec', 'volumes', index, 'persistentVolumeClaim', 'claimName'],
          ...causes.sharedByWorkloads({ isForOnePod, name, mode, first }),
        };
        return;
      }
      if (!needsExtraPod(object, around)) continue;
      yield {
        name: 'disk-blocks-update',
        outcome: 'can-hang',
        path: ['spec', 'strategy'],
        ...causes.heldInUpdate({ name, mode, isForOnePod }),
      };
      return;
    }
  }),
);

/** `namespace/claim` → the workloads that keep a pod with it. */
function claimUsers(around: Surroundings): ReadonlyMap<string, readonly KubeObject[]> {
  const lasting = ['Deployment', 'StatefulSet']
    .flatMap((kind) => around.ofKind(kind))
    .filter((one) => replicasOf(one, around) !== 0);
  return grouped(lasting, (object) => [
    ...new Set(
      (workloadOf(object)?.spec.volumes ?? []).flatMap(({ persistentVolumeClaim: claim }) =>
        claim ? `${object.metadata.namespace}/${claim.claimName}` : [],
      ),
    ),
  ]);
}
