// Gets a new volume for a claim: from the provisioner inside this process, or from an external one, which an annotation
// asks.
// Models provisionClaim of pkg/controller/volume/persistentvolume/pv_controller.go.
import { persistentVolumeClaims } from '../../../api/core/persistent-volume-claim/kind.ts';
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import {
  BETA_STORAGE_PROVISIONER,
  SELECTED_NODE,
  STORAGE_PROVISIONER,
  withAnnotations,
  withoutAnnotation,
} from '../../../api/core/persistent-volume/binding.ts';
import { persistentVolumes } from '../../../api/core/persistent-volume/kind.ts';
import type { Result } from '../../../api/shared/errors/status.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { storageClassOf } from '../../../api/storage/storage-class-name.ts';
import type { StorageClass } from '../../../api/storage/storage-class/kind.ts';
import type { PassReport } from '../../client/reconcile-loop.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { type BinderTools, runOnce } from './binder-memory.ts';
import { saveClaim } from './binder-writes.ts';
import { HOST_PATH, hostPathVolume, isInTree } from './in-tree-volumes.ts';
import type { Decision } from '../../../base/sim/decision.ts';
import { claimWaits, claimWish, volumeOrdered } from './binder-decisions.ts';

export function provision(
  tools: BinderTools,
  ctx: Context,
  claim: PersistentVolumeClaim,
  storageClass: StorageClass | undefined,
): Decision & Pick<PassReport, 'reads'> {
  const name = storageClassOf(claim);
  const wish = claimWish(claim);
  const problem = problemOf(name, storageClass);
  if (storageClass === undefined || problem !== undefined) {
    tools.recorder.event(ctx, claim, 'Warning', 'ProvisioningFailed', problem ?? '');
    return claimWaits({
      ...wish,
      obstacle: storageClass ? { type: 'noProvisioner', provisioner: storageClass.provisioner } : { type: 'noClass' },
    });
  }
  const { provisioner } = storageClass;
  runOnce(tools, `provision ${claim.metadata.uid}`, ctx, (cause) =>
    provisioner === HOST_PATH
      ? createHostPath(tools, cause, claim, storageClass)
      : askProvisioner(tools, cause, claim, provisioner),
  );
  const ordered = volumeOrdered({ ...wish, provisioner, node: claim.metadata.annotations?.[SELECTED_NODE] });
  const classRevision = Number(storageClass.metadata.resourceVersion);
  // A class that is newer than the claim has ended its wait.
  return classRevision > Number(claim.metadata.resourceVersion) ? { ...ordered, reads: [classRevision] } : ordered;
}

function problemOf(name: string, storageClass: StorageClass | undefined): string | undefined {
  if (storageClass === undefined) return `storageclass.storage.k8s.io ${JSON.stringify(name)} not found`;
  const { provisioner } = storageClass;
  return isInTree(provisioner) && provisioner !== HOST_PATH
    ? `no volume plugin matched name: ${provisioner}`
    : undefined;
}

function* askProvisioner(
  tools: BinderTools,
  ctx: Context,
  claim: PersistentVolumeClaim,
  provisioner: string,
): Task<void> {
  const asked = yield* nameProvisioner(tools, ctx, claim, provisioner);
  if (!asked.ok) {
    tools.recorder.event(
      ctx,
      claim,
      'Warning',
      'ProvisioningFailed',
      `Error saving claim: ${asked.status.message ?? ''}`,
    );
    return;
  }
  const message =
    `Waiting for a volume to be created either by the external provisioner '${provisioner}' or manually by the system administrator. ` +
    'If volume creation is delayed, please verify that the provisioner is running and correctly registered.';
  tools.recorder.event(ctx, asked.value, 'Normal', 'ExternalProvisioning', message);
}

/** External provisioners create volumes for the claims that name them. */
function* nameProvisioner(
  tools: BinderTools,
  ctx: Context,
  claim: PersistentVolumeClaim,
  provisioner: string,
): Task<Result<PersistentVolumeClaim>> {
  if (claim.metadata.annotations?.[STORAGE_PROVISIONER] === provisioner) return { ok: true, value: claim };
  const names = { [BETA_STORAGE_PROVISIONER]: provisioner, [STORAGE_PROVISIONER]: provisioner };
  return yield* saveClaim(tools, ctx, claim, withAnnotations(claim, names));
}

function* createHostPath(
  tools: BinderTools,
  ctx: Context,
  asking: PersistentVolumeClaim,
  storageClass: StorageClass,
): Task<void> {
  const { client, recorder, sim, memory } = tools;
  const asked = yield* nameProvisioner(tools, ctx, asking, HOST_PATH);
  if (!asked.ok) return memory.resync.add(keyOf(asking), ctx);
  const claim = asked.value;
  const { name } = storageClass.metadata;
  const fail = (message: string): void => recorder.event(ctx, claim, 'Warning', 'ProvisioningFailed', message);
  const known = yield* client.get(ctx, persistentVolumes, undefined, `pvc-${claim.metadata.uid}`);
  if (known.ok) return;
  if (known.status.reason !== 'NotFound') return memory.resync.add(keyOf(claim), ctx);
  const options = storageClass.mountOptions ?? [];
  if (options.length > 0) {
    const what = `StorageClass ${JSON.stringify(name)} has mount options [${options.join(' ')}]`;
    return fail(`Mount options are not supported by the provisioner but ${what}`);
  }
  if (claim.spec.volumeMode === 'Block') {
    if (claim.metadata.annotations?.[SELECTED_NODE] !== undefined)
      yield* client.update(ctx, persistentVolumeClaims, withoutAnnotation(claim, SELECTED_NODE));
    return fail(
      `Failed to provision volume with StorageClass ${JSON.stringify(name)}: ${HOST_PATH} does not support block volume provisioning`,
    );
  }
  const created = yield* client.create(ctx, persistentVolumes, hostPathVolume(claim, storageClass, sim.rng.uuid()));
  if (!created.ok) return created.status.reason === 'AlreadyExists' ? undefined : memory.resync.add(keyOf(claim), ctx);
  const message = `Successfully provisioned volume ${created.value.metadata.name} using ${HOST_PATH}`;
  recorder.event(ctx, claim, 'Normal', 'ProvisioningSucceeded', message);
}
