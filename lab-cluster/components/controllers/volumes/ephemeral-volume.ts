// The ephemeral volume controller: creates the claims for generic ephemeral volumes of pods. The garbage collector
// deletes them with the pod.
// Models pkg/controller/volume/ephemeral.
import { persistentVolumeClaims } from '../../../api/core/persistent-volume-claim/kind.ts';
import type { PersistentVolumeClaimSpec } from '../../../api/core/persistent-volume-claim/types.ts';
import { claimNameOf } from '../../../api/core/pod/claim-name.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import { controllerOf, type ObjectMeta } from '../../../api/shared/object/object.ts';
import { done, retry } from '../../client/reconcile-loop.ts';
import { sleep } from '../../../base/sim/task.ts';
import { controllerReference } from '../shared/adoption.ts';
import { defineController, watchFor } from '../define-controller.ts';
import { nothingToDo, objectGone } from '../../client/routine-decisions.ts';
import { ephemeralClaimsCreated } from './decisions.ts';
import { type NamedObject, namedObject } from '../../client/pass-decisions.ts';

/** In a real cluster, the scheduler has looked at the pod before its claim exists, and reports that. */
const REACTION_MS = 10;

interface Template {
  readonly metadata?: Partial<ObjectMeta>;
  readonly spec: PersistentVolumeClaimSpec;
}

const none: readonly string[] = [];

export const ephemeralVolumeController = defineController({
  name: 'ephemeral-volume-controller',
  eventSource: 'ephemeral_volume',
  role: {
    plain: 'It creates a PersistentVolumeClaim for each ephemeral volume in a pod’s specification.',
    port: 'Orders the yard that a ship needs only for this journey.',
    office: 'Orders the cabinet that a team needs only for this project.',
  },
  watches: [
    watchFor(pods, ({ metadata, spec }) => {
      const wants =
        metadata.deletionTimestamp === undefined &&
        spec.volumes?.some((volume) => volume['ephemeral'] !== undefined) === true;
      return wants ? [`${metadata.namespace ?? ''}/${metadata.name}`] : none;
    }),
  ],
  memory(tools) {
    tools.informer(persistentVolumeClaims);
    return undefined;
  },
  *reconcile(tools, ctx, key) {
    const pod = tools.informer(pods).get(key);
    if (pod === undefined || pod.metadata.deletionTimestamp !== undefined)
      return done(objectGone({ kind: 'pod', key }));
    const { name: podName, namespace = '', uid } = pod.metadata;
    const claims: NamedObject[] = [];
    for (const volume of pod.spec.volumes ?? []) {
      const template = (volume['ephemeral'] as { readonly volumeClaimTemplate?: Template } | undefined)
        ?.volumeClaimTemplate;
      if (template === undefined) continue;
      const name = claimNameOf(pod, volume) ?? '';
      const known = tools.informer(persistentVolumeClaims).get(`${namespace}/${name}`);
      if (known !== undefined && controllerOf(known)?.uid === uid) continue;
      if (known !== undefined) {
        const why = `PVC ${namespace}/${name} was not created for pod ${namespace}/${podName} (pod is not owner)`;
        tools.recorder.event(ctx, pod, 'Warning', 'FailedBinding', `ephemeral volume ${volume.name}: ${why}`);
        return retry(why);
      }
      yield* sleep(tools.sim, REACTION_MS, ctx.background);
      const { annotations = {}, labels = {} } = template.metadata ?? {};
      const created = yield* tools.client.create(ctx, persistentVolumeClaims, {
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        metadata: { name, namespace, ownerReferences: [controllerReference(pod)], annotations, labels },
        spec: template.spec,
      });
      if (!created.ok && created.status.reason !== 'AlreadyExists') {
        tools.recorder.event(
          ctx,
          pod,
          'Warning',
          'FailedBinding',
          `ephemeral volume ${volume.name}: create PVC ${name}: ${created.status.message ?? ''}`,
        );
        return retry(created.status);
      }
      claims.push(created.ok ? namedObject(created.value) : { name, uid: '' });
    }
    return done(claims.length === 0 ? nothingToDo : ephemeralClaimsCreated({ pod: podName, claims }));
  },
});
