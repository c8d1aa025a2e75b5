// The claim protection controller: keeps a deleted PersistentVolumeClaim until no pod on a node uses it.
// Models pkg/controller/volume/pvcprotection.
import { persistentVolumeClaims } from '../../../api/core/persistent-volume-claim/kind.ts';
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Result } from '../../../api/shared/errors/status.ts';
import { done, retry } from '../../client/reconcile-loop.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { BY_CLAIM, claimsOf, indexPodsByClaim, usesClaim } from './claim-use.ts';
import { defineController, type Tools, watchFor, watchWith } from '../define-controller.ts';
import { lacksFinalizer, waitsForFinalizer, withFinalizer, withoutFinalizer } from '../shared/finalizer.ts';

const FINALIZER = 'kubernetes.io/pvc-protection';

export const pvcProtectionController = defineController({
  name: 'pvc-protection-controller',
  role: {
    plain: 'It keeps a deleted PersistentVolumeClaim until no pod uses it.',
    port: 'Keeps a storage yard open while a ship still unloads there.',
    office: 'Keeps a cabinet while a team still works with it.',
  },
  watches: [
    watchFor(persistentVolumeClaims, (claim) => (needsChange(claim) ? [`${claim.metadata.namespace}/${claim.metadata.name}`] : [])),
    watchWith(pods, ({ queue }: Tools) => ({
      add: (pod, ctx) => {
        if (mayReleaseClaims(pod)) for (const key of claimsOf(pod)) queue.add(key, ctx);
      },
      update: (pod, previous, ctx) => {
        if (mayReleaseClaims(pod)) for (const key of claimsOf(pod)) queue.add(key, ctx);
        // An earlier pod with the same name may have used other claims.
        if (previous.metadata.uid !== pod.metadata.uid) for (const key of claimsOf(previous)) queue.add(key, ctx);
      },
      delete: (pod, ctx) => {
        for (const key of claimsOf(pod)) queue.add(key, ctx);
      },
    })),
  ],
  workers: 1,
  memory: (tools) => {
    indexPodsByClaim(tools.informer(pods));
    return undefined;
  },
  *reconcile(tools, ctx, key) {
    const claim = tools.informer(persistentVolumeClaims).get(key);
    if (claim === undefined) return done({ saw: `claim ${key} is gone`, decided: 'nothing to do' });
    if (waitsForFinalizer(claim, FINALIZER)) {
      const user = yield* userOf(tools, ctx, key, claim);
      if (!user.ok) return retry(user.status);
      if (user.value !== undefined) return done({ saw: `pod ${user.value} uses it`, decided: 'keep it' });
      const report = { saw: 'no pod uses it', decided: 'remove its finalizer' };
      const written = yield* tools.client.update(ctx, persistentVolumeClaims, withoutFinalizer(claim, FINALIZER));
      return written.ok ? done({ ...report, wrote: `persistentvolumeclaims/${key}` }) : retry(written.status, report);
    }
    if (!lacksFinalizer(claim, FINALIZER)) return done({ saw: `claim ${key} is protected`, decided: 'nothing to do' });
    const report = { saw: `claim ${key} is not protected`, decided: 'protect it' };
    const written = yield* tools.client.update(ctx, persistentVolumeClaims, withFinalizer(claim, FINALIZER));
    return written.ok ? done({ ...report, wrote: `persistentvolumeclaims/${key}` }) : retry(written.status, report);
  },
});

function needsChange(claim: PersistentVolumeClaim): boolean {
  return waitsForFinalizer(claim, FINALIZER) || lacksFinalizer(claim, FINALIZER);
}

/** A pod that runs on a node still uses its claims. */
function mayReleaseClaims(pod: Pod): boolean {
  return isPodTerminal(pod) || (pod.spec.nodeName ?? '') === '';
}

/** The name of a pod that uses the claim. If the informer shows none, asks the server, because the informer may be stale. */
function* userOf(tools: Tools<unknown>, ctx: Context, key: string, claim: PersistentVolumeClaim): Task<Result<string | undefined>> {
  const known = tools
    .informer(pods)
    .byIndex(BY_CLAIM, key)
    .find((pod) => usesClaim(pod, claim));
  if (known !== undefined) return { ok: true, value: known.metadata.name };
  const { namespace } = claim.metadata;
  const live = yield* tools.client.list(ctx, pods, namespace === undefined ? {} : { namespace });
  if (!live.ok) return live;
  return { ok: true, value: live.value.items.find((pod) => usesClaim(pod, claim))?.metadata.name };
}
