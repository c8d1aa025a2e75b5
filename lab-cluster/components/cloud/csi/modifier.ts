// Changes the properties of a disk when its claim names another VolumeAttributesClass. Models
// kubernetes-csi/external-resizer/pkg/modifycontroller.
// Simplified: the parameters of a class have no effect on the simulated disks.
import { operationConditions } from '../../../api/core/persistent-volume-claim/operation-conditions.ts';
import { persistentVolumeClaims } from '../../../api/core/persistent-volume-claim/kind.ts';
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import { persistentVolumes } from '../../../api/core/persistent-volume/kind.ts';
import type { Result } from '../../../api/shared/errors/status.ts';
import { volumeAttributesClasses } from '../../../api/storage/volume-attributes-class/kind.ts';
import { done, type Outcome, retry } from '../../client/reconcile-loop.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import type { DriverTools } from './driver-tools.ts';
import { DRIVER } from './disk-driver.ts';
import { attempted } from '../../client/pass-decisions.ts';
import { nothingToDo } from '../../client/routine-decisions.ts';
import { diskModified, otherDriver } from './decisions.ts';

export function* modifyVolume(tools: DriverTools, ctx: Context, key: string): Task<Outcome> {
  const { client, informers, recorder, sim } = tools;
  const claim = informers.informer(persistentVolumeClaims).get(key);
  const wanted = claim?.spec.volumeAttributesClassName ?? '';
  if (claim?.status.phase !== 'Bound' || wanted === '' || claim.status.currentVolumeAttributesClassName === wanted)
    return done(nothingToDo);
  const name = claim.spec.volumeName ?? '';
  const bound = informers.informer(persistentVolumes).get(name);
  if (bound?.spec.csi?.driver !== DRIVER) return done(otherDriver);
  const report = diskModified({ key, volume: name, volumeUid: bound.metadata.uid, wanted });
  const known = yield* client.get(ctx, volumeAttributesClasses, undefined, wanted);
  if (!known.ok) {
    if (known.status.reason === 'NotFound')
      recorder.event(ctx, claim, 'Warning', 'VolumeModifyFailed', `VAC ${wanted} does not exist.`);
    yield* writeStatus(tools, ctx, claim, {
      modifyVolumeStatus: { status: 'Pending', targetVolumeAttributesClassName: wanted },
    });
    return retry(known.status, attempted(report));
  }
  const condition = { type: 'ModifyingVolume', status: 'True', lastTransitionTime: sim.clock.timestamp };
  const modifyVolumeStatus = { status: 'InProgress', targetVolumeAttributesClassName: wanted };
  const begun = yield* writeStatus(tools, ctx, claim, {
    modifyVolumeStatus,
    conditions: operationConditions(claim.status, condition),
  });
  if (!begun.ok) return retry(begun.status, attempted(report));
  const about = `${claim.metadata.name} with vac ${wanted}`;
  recorder.event(ctx, claim, 'Normal', 'VolumeModify', `external resizer is modifying volume ${about}`);
  const written = yield* client.patch(
    ctx,
    persistentVolumes,
    undefined,
    name,
    { spec: { volumeAttributesClassName: wanted } },
    'merge',
  );
  if (!written.ok) return retry(written.status, attempted(report));
  const ended = yield* writeStatus(tools, ctx, claim, {
    currentVolumeAttributesClassName: wanted,
    modifyVolumeStatus: null,
    conditions: operationConditions(claim.status),
  });
  if (!ended.ok) return retry(ended.status, attempted(report));
  recorder.event(
    ctx,
    claim,
    'Normal',
    'VolumeModifySuccessful',
    `external resizer modified volume ${about} successfully`,
  );
  return done(report);
}

function writeStatus(
  { client }: DriverTools,
  ctx: Context,
  { metadata }: PersistentVolumeClaim,
  status: object,
): Task<Result<PersistentVolumeClaim>> {
  return client.patch(ctx, persistentVolumeClaims, metadata.namespace, metadata.name, { status }, 'merge', 'status');
}
