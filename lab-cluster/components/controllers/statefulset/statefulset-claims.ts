// Creates the claims of a StatefulSet's pods, and changes their owners. Models
// pkg/controller/statefulset/stateful_pod_control.go.
import type { ClaimTemplate, StatefulSet } from '../../../api/apps/stateful-set/types.ts';
import { persistentVolumeClaims } from '../../../api/core/persistent-volume-claim/kind.ts';
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import { type Draft, keyOf, type KubeObject } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import { eventVerb, type StatefulSetPass } from './statefulset-pass.ts';
import { claimName, podName } from './statefulset-pods.ts';
import { hasOtherController, isClaimOfEarlierPod, ownersOfClaim } from './statefulset-retention.ts';
import { namedObject } from '../../client/pass-decisions.ts';

const conflictAttempts = 5;
const conflictRetryMs = 1;

/** Creates the claims that the pod needs and that do not exist. Returns why one is not usable, if that is the case. */
export function* createMissingClaims(pass: StatefulSetPass, ordinal: number): Task<string | undefined> {
  const { tools, ctx, set } = pass;
  const problems: string[] = [];
  for (const template of set.spec.volumeClaimTemplates ?? []) {
    const name = claimName(set, template, ordinal);
    const present = tools.informer(persistentVolumeClaims).get(`${set.metadata.namespace}/${name}`);
    if (present !== undefined) {
      if (present.metadata.deletionTimestamp !== undefined) problems.push(`pvc ${name} is being deleted`);
      continue;
    }
    const created = yield* tools.client.create(ctx, persistentVolumeClaims, claimDraft(set, template, ordinal));
    const pod = podName(set, ordinal);
    if (created.ok) {
      pass.acts.push({ type: 'claim', claim: namedObject(created.value) });
      const message = `${eventVerb(tools, 'create')} Claim ${name} Pod ${pod} in StatefulSet ${set.metadata.name} success`;
      tools.recorder.event(ctx, set, 'Normal', 'SuccessfulCreate', message);
      continue;
    }
    const why = created.status.message ?? '';
    problems.push(`failed to create PVC ${name}: ${why}`);
    if (created.status.reason === 'AlreadyExists') continue;
    const message = `${eventVerb(tools, 'create')} Claim ${name} for Pod ${pod} in StatefulSet ${set.metadata.name} failed error: ${why}`;
    tools.recorder.event(ctx, set, 'Warning', 'FailedCreate', message);
  }
  return problems.length <= 1 ? problems[0] : `[${problems.join(', ')}]`;
}

function claimDraft(set: StatefulSet, template: ClaimTemplate, ordinal: number): Draft<PersistentVolumeClaim> {
  const { namespace } = set.metadata;
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: {
      ...template.metadata,
      name: claimName(set, template, ordinal),
      ...(namespace === undefined ? {} : { namespace }),
      labels: { ...template.metadata?.labels, ...set.spec.selector.matchLabels },
    },
    spec: template.spec ?? {},
  };
}

/** The claims of a pod that exist. */
export function* claimsOfPod({ tools, set }: StatefulSetPass, ordinal: number): Iterable<PersistentVolumeClaim> {
  for (const template of set.spec.volumeClaimTemplates ?? []) {
    const claim = tools
      .informer(persistentVolumeClaims)
      .get(`${set.metadata.namespace}/${claimName(set, template, ordinal)}`);
    if (claim !== undefined) yield claim;
  }
}

export function hasRightOwners(pass: StatefulSetPass, pod: KubeObject, ordinal: number): boolean {
  for (const claim of claimsOfPod(pass, ordinal))
    if (ownersOfClaim(pass.set, pod, claim) !== claim.metadata.ownerReferences) return false;
  return true;
}

/** Gives the pod's claims the owners that the retention policy asks for. Returns the error of a failed write. */
export function* updateOwners(pass: StatefulSetPass, pod: KubeObject, ordinal: number): Task<string | undefined> {
  const { tools, ctx, set } = pass;
  for (const claim of claimsOfPod(pass, ordinal)) {
    if (hasOtherController(set, pod, claim)) {
      const message = `PersistentVolumeClaim ${claim.metadata.name} has a conflicting OwnerReference that acts as a manging controller, the retention policy is ignored for this claim`;
      tools.recorder.event(ctx, set, 'Warning', 'ConflictingController', message);
    }
    const problem = yield* writeOwners(pass, pod, claim);
    if (problem !== undefined)
      return `could not update claim ${claim.metadata.name} for delete policy ownerRefs: ${problem}`;
  }
  return undefined;
}

/**
 * The volume binder writes to a new claim at the same time. In a real cluster the informer shows that write sooner than
 * the pod is created, so the conflict is rare. Here this waits for it.
 */
function* writeOwners(
  { tools, ctx, set }: StatefulSetPass,
  pod: KubeObject,
  claim: PersistentVolumeClaim,
): Task<string | undefined> {
  let latest: PersistentVolumeClaim | undefined = claim;
  for (let attempt = 1; latest !== undefined; attempt++) {
    const owners = ownersOfClaim(set, pod, latest);
    if (owners === latest.metadata.ownerReferences) return undefined;
    const next = { ...latest, metadata: { ...latest.metadata, ownerReferences: owners ?? [] } };
    const updated = yield* tools.client.update(ctx, persistentVolumeClaims, next);
    if (updated.ok) return undefined;
    if (updated.status.reason !== 'Conflict' || attempt === conflictAttempts) return updated.status.message ?? '';
    yield* sleep(tools.sim, conflictRetryMs, ctx.background);
    latest = tools.informer(persistentVolumeClaims).get(keyOf(claim));
  }
  return undefined;
}

/**
 * Whether a claim still belongs to the deleted pod that had this name. The new pod must wait until the claim is gone.
 */
export function hasStaleClaim(pass: StatefulSetPass, ordinal: number): boolean {
  if (pass.set.spec.persistentVolumeClaimRetentionPolicy?.whenScaled !== 'Delete') return false;
  for (const claim of claimsOfPod(pass, ordinal))
    if (isClaimOfEarlierPod(claim, podName(pass.set, ordinal), undefined)) return true;
  return false;
}
