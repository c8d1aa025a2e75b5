// Expands the disk of a claim that asks for more space. The kubelet then grows the file system. Models
// kubernetes-csi/external-resizer.
import { operationConditions } from '../../../api/core/persistent-volume-claim/operation-conditions.ts';
import { persistentVolumeClaims } from '../../../api/core/persistent-volume-claim/kind.ts';
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import { persistentVolumes } from '../../../api/core/persistent-volume/kind.ts';
import type { Result } from '../../../api/shared/errors/status.ts';
import type { Condition } from '../../../api/shared/object/object.ts';
import { compareQuantities, milliValue } from '../../../api/shared/quantities/quantity.ts';
import { done, type Outcome, retry } from '../../client/reconcile-loop.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import type { DriverTools } from './driver-tools.ts';
import { DRIVER } from './disk-driver.ts';
import { attempted, namedObject } from '../../client/pass-decisions.ts';
import { nothingToDo } from '../../client/routine-decisions.ts';
import { diskExpanded } from './decisions.ts';

const PENDING = 'Waiting for user to (re-)start a pod to finish file system resize of volume on node.';

export function* expandVolume(tools: DriverTools, ctx: Context, key: string): Task<Outcome> {
  const { client, informers, recorder, sim } = tools;
  const claim = informers.informer(persistentVolumeClaims).get(key);
  const wanted = claim?.spec.resources?.requests?.['storage'] ?? '0';
  if (claim?.status.phase !== 'Bound' || compareQuantities(wanted, claim.status.capacity?.['storage'] ?? '0') <= 0)
    return done(nothingToDo);
  const name = claim.spec.volumeName ?? '';
  const volume = informers.informer(persistentVolumes).get(name);
  const isExpanded = claim.status.allocatedResourceStatuses?.['storage'] === 'NodeResizePending';
  const isLargeEnough =
    volume !== undefined && compareQuantities(volume.spec.capacity?.['storage'] ?? '0', wanted) >= 0;
  if (volume?.spec.csi?.driver !== DRIVER || (isExpanded && isLargeEnough)) return done(nothingToDo);
  const report = diskExpanded({
    key,
    volume: namedObject(volume),
    from: claim.status.capacity?.['storage'] ?? '0',
    to: wanted,
  });
  recorder.event(ctx, claim, 'Normal', 'Resizing', `External resizer is resizing volume ${name}`);
  const now = sim.clock.timestamp;
  const begun = yield* reportState(tools, ctx, claim, 'ControllerResizeInProgress', {
    type: 'Resizing',
    status: 'True',
    lastTransitionTime: now,
  });
  if (!begun.ok) return retry(begun.status, attempted(report));
  const answer = yield* tools.ask(ctx, {
    do: 'resize-disk',
    name: volume.spec.csi.volumeHandle,
    sizeBytes: milliValue(wanted) / 1000,
  });
  if (!answer.ok) {
    const why = `resize volume ${JSON.stringify(name)} by resizer ${JSON.stringify(DRIVER)} failed: rpc error: code = Internal desc = ${answer.message}`;
    recorder.event(ctx, claim, 'Warning', 'VolumeResizeFailed', why);
    return retry(answer.message, attempted(report));
  }
  const grown = yield* client.patch(
    ctx,
    persistentVolumes,
    undefined,
    name,
    { spec: { capacity: { storage: wanted } } },
    'merge',
  );
  if (!grown.ok) return retry(grown.status, attempted(report));
  const pending = {
    type: 'FileSystemResizePending',
    status: 'True',
    lastTransitionTime: now,
    message: PENDING,
  } as const;
  const ended = yield* reportState(tools, ctx, claim, 'NodeResizePending', pending);
  if (!ended.ok) return retry(ended.status, attempted(report));
  recorder.event(ctx, claim, 'Normal', 'FileSystemResizeRequired', 'Require file system resize of volume on node');
  return done(report);
}

function reportState(
  { client }: DriverTools,
  ctx: Context,
  { metadata, spec, status: before }: PersistentVolumeClaim,
  state: string,
  condition: Condition,
): Task<Result<PersistentVolumeClaim>> {
  const status = {
    allocatedResources: { storage: spec.resources?.requests?.['storage'] ?? '0' },
    allocatedResourceStatuses: { storage: state },
    conditions: operationConditions(before, condition),
  };
  return client.patch(ctx, persistentVolumeClaims, metadata.namespace, metadata.name, { status }, 'merge', 'status');
}
