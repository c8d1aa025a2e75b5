// One pass over a volume of a storage driver: compares the nodes whose pods need it with those that have it.
// Models reconcile of pkg/controller/volume/attachdetach/reconciler.
import { nodes } from '../../../api/core/node/kind.ts';
import type { KubeNode } from '../../../api/core/node/types.ts';
import { persistentVolumes } from '../../../api/core/persistent-volume/kind.ts';
import type { PersistentVolume } from '../../../api/core/persistent-volume/types.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { uniqueVolumeName } from '../../../api/core/persistent-volume/binding.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { csiDrivers } from '../../../api/storage/csi-driver/kind.ts';
import { type VolumeAttachment, volumeAttachments } from '../../../api/storage/volume-attachment/kind.ts';
import { hexOf } from '../../../base/text/byte-text.ts';
import { sha256 } from '../../../base/text/digest.ts';
import { done, type Outcome, requeueAfter, retry } from '../../client/reconcile-loop.ts';
import type { Context, Micros, Task } from '../../../base/sim/sim.ts';
import { BY_CLAIM } from './claim-use.ts';
import type { Tools } from '../define-controller.ts';
import { nothingToDo } from '../../client/routine-decisions.ts';
import { type AttachmentChange, attachmentsSynced } from './decisions.ts';
import type { NamedObject } from '../../client/pass-decisions.ts';

export interface AttachMemory {
  /** The last problem that was reported for a volume and node, because each is reported once. */
  readonly reported: Map<string, string>;
  /** Since when no pod on a node needs a volume that the node still uses. */
  readonly unneededSince: Map<string, Micros>;
}

type AttachTools = Tools<AttachMemory>;

export const BY_VOLUME = 'attachments-by-volume';
export const BY_NODE = 'attachments-by-node';
/** The time after which a volume is detached from a node that is not ready, even if it may still write. */
const FORCE_US = 360_000_000;
const ATTACHED = 'attached';
/** The names that this controller gives. It leaves what users created alone. */
const OWN_NAME = /^csi-[0-9a-f]{64}$/;
const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service';

export function* syncAttachments(tools: AttachTools, ctx: Context, name: string): Task<Outcome> {
  const volume = tools.informer(persistentVolumes).get(name);
  if (volume !== undefined && !isAttachable(tools, volume)) return done(nothingToDo);
  const attachments = tools
    .informer(volumeAttachments)
    .byIndex(BY_VOLUME, name)
    .filter(({ metadata }) => OWN_NAME.test(metadata.name));
  const users = volume === undefined ? new Map<string, Pod[]>() : podsByNode(tools, volume);
  let waitMs: number | undefined;
  const changes: AttachmentChange[] = [];
  for (const attachment of attachments) {
    const { nodeName } = attachment.spec;
    if (attachment.metadata.deletionTimestamp !== undefined) continue;
    const node = tools.informer(nodes).get(nodeName);
    const unique = volume === undefined ? '' : uniqueVolumeName(volume);
    const key = `${name} ${nodeName}`;
    const here = users.get(nodeName);
    if (here !== undefined) {
      tools.memory.unneededSince.delete(key);
      const problem = yield* noteAttached(tools, ctx, attachment, node, unique, here);
      if (problem !== undefined) return retry(problem);
      continue;
    }
    const leftMs = timeUntilSafe(tools, key, node, unique);
    if (leftMs > 0) {
      waitMs = Math.min(waitMs ?? leftMs, leftMs);
      continue;
    }
    tools.memory.unneededSince.delete(key);
    tools.memory.reported.delete(key);
    const problem = yield* detach(tools, ctx, attachment);
    if (problem !== undefined) return retry(problem);
    changes.push({ type: 'detach', node: namedNode(tools, nodeName) });
  }
  if (volume !== undefined) {
    for (const [nodeName, here] of users) {
      if (attachments.some(({ spec }) => spec.nodeName === nodeName)) continue;
      const other = attachments[0];
      if (other !== undefined && !canBeShared(volume)) {
        reportSecondNode(tools, ctx, volume, nodeName, here, users);
        changes.push({
          type: 'blocked',
          node: namedNode(tools, nodeName),
          holder: namedNode(tools, other.spec.nodeName),
        });
        continue;
      }
      const problem = yield* attach(tools, ctx, volume, nodeName);
      if (problem !== undefined) return retry(problem);
      changes.push({ type: 'attach', node: namedNode(tools, nodeName) });
    }
  }
  const report = attachmentsSynced({ volume: name, needing: users.size, having: attachments.length, changes });
  return waitMs === undefined ? done(report) : requeueAfter(waitMs, report);
}

function isAttachable({ informer }: AttachTools, { spec: { csi } }: PersistentVolume): boolean {
  return csi !== undefined && informer(csiDrivers).get(csi.driver)?.spec.attachRequired !== false;
}

/** The active pods with a node that use the volume. */
function podsByNode({ informer }: AttachTools, { spec: { claimRef } }: PersistentVolume): Map<string, Pod[]> {
  const found = new Map<string, Pod[]>();
  for (const pod of informer(pods).byIndex(BY_CLAIM, `${claimRef?.namespace ?? ''}/${claimRef?.name ?? ''}`)) {
    const { nodeName } = pod.spec;
    if (!nodeName || isPodTerminal(pod)) continue;
    found.set(nodeName, [...(found.get(nodeName) ?? []), pod]);
  }
  return found;
}

function canBeShared({ spec: { accessModes = [] } }: PersistentVolume): boolean {
  return accessModes.some((mode) => mode === 'ReadOnlyMany' || mode === 'ReadWriteMany');
}

function* attach(
  { client }: AttachTools,
  ctx: Context,
  volume: PersistentVolume,
  nodeName: string,
): Task<Status | undefined> {
  const { driver = '', volumeHandle = '' } = volume.spec.csi ?? {};
  const created = yield* client.create(ctx, volumeAttachments, {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'VolumeAttachment',
    metadata: { name: `csi-${hexOf(sha256(`${volumeHandle}${driver}${nodeName}`))}` },
    spec: { attacher: driver, nodeName, source: { persistentVolumeName: volume.metadata.name } },
  });
  return created.ok || created.status.reason === 'AlreadyExists' ? undefined : created.status;
}

/** Writes into the node's status that the volume is attached, which the kubelet waits for, and tells the pods. */
function* noteAttached(
  tools: AttachTools,
  ctx: Context,
  { spec, status }: VolumeAttachment,
  node: KubeNode | undefined,
  unique: string,
  here: readonly Pod[],
): Task<Status | undefined> {
  const { recorder, memory } = tools;
  const volume = JSON.stringify(spec.source.persistentVolumeName ?? '');
  const key = `${spec.source.persistentVolumeName ?? ''} ${spec.nodeName}`;
  const { message } = status.attachError ?? {};
  if (!status.attached && message !== undefined && memory.reported.get(key) !== message) {
    memory.reported.set(key, message);
    for (const pod of here)
      recorder.event(
        ctx,
        pod,
        'Warning',
        'FailedAttachVolume',
        `AttachVolume.Attach failed for volume ${volume} : ${message}`,
      );
  }
  const isKnown = node?.status.volumesAttached?.some(({ name }) => name === unique) === true;
  if (!status.attached || node === undefined || isKnown || memory.reported.get(key) === ATTACHED) return undefined;
  const problem = yield* writeAttached(tools, ctx, spec.nodeName);
  if (problem !== undefined) return problem;
  memory.reported.set(key, ATTACHED);
  for (const pod of here)
    recorder.event(ctx, pod, 'Normal', 'SuccessfulAttachVolume', `AttachVolume.Attach succeeded for volume ${volume} `);
  return undefined;
}

/** Writes the volumes of a node into its status, without one that is about to be detached. */
function* writeAttached(
  { client, informer }: AttachTools,
  ctx: Context,
  nodeName: string,
  leaving?: VolumeAttachment,
): Task<Status | undefined> {
  const volumesAttached = informer(volumeAttachments)
    .byIndex(BY_NODE, nodeName)
    .filter(
      ({ metadata, status }) =>
        status.attached && metadata.deletionTimestamp === undefined && metadata.name !== leaving?.metadata.name,
    )
    .flatMap(({ spec }) => informer(persistentVolumes).get(spec.source.persistentVolumeName ?? '') ?? [])
    .map((volume) => ({ name: uniqueVolumeName(volume), devicePath: '' }));
  const written = yield* client.patch(
    ctx,
    nodes,
    undefined,
    nodeName,
    { status: { volumesAttached } },
    'strategic',
    'status',
  );
  return written.ok || written.status.reason === 'NotFound' ? undefined : written.status;
}

/** The time until the volume may be detached, in ms. 0: now. The kubelet says when it has unmounted it. */
function timeUntilSafe({ memory, sim }: AttachTools, key: string, node: KubeNode | undefined, unique: string): number {
  if (node?.status.volumesInUse?.includes(unique) !== true) return 0;
  if (node.spec.taints?.some((taint) => taint.key === OUT_OF_SERVICE) === true) return 0;
  const since = memory.unneededSince.get(key) ?? sim.clock.nowUs;
  memory.unneededSince.set(key, since);
  const isReady = node.status.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') === true;
  const leftUs = since + FORCE_US - sim.clock.nowUs;
  // A ready node says itself when it no longer uses the volume, so this only looks again later.
  return isReady ? FORCE_US / 1000 : Math.max(0, Math.ceil(leftUs / 1000));
}

/** First the node's status changes, so that the kubelet does not mount the volume any more. */
function* detach(tools: AttachTools, ctx: Context, attachment: VolumeAttachment): Task<Status | undefined> {
  const problem = attachment.status.attached
    ? yield* writeAttached(tools, ctx, attachment.spec.nodeName, attachment)
    : undefined;
  if (problem !== undefined) return problem;
  const deleted = yield* tools.client.delete(ctx, volumeAttachments, undefined, attachment.metadata.name);
  return deleted.ok || deleted.status.reason === 'NotFound' ? undefined : deleted.status;
}

/** Models reportMultiAttachError. */
function reportSecondNode(
  { recorder, memory }: AttachTools,
  ctx: Context,
  { metadata: { name } }: PersistentVolume,
  nodeName: string,
  here: readonly Pod[],
  users: ReadonlyMap<string, readonly Pod[]>,
): void {
  const others = [...users].filter(([node]) => node !== nodeName).flatMap(([, found]) => found);
  const why =
    others.length === 0
      ? "Volume is already exclusively attached to one node and can't be attached to another"
      : `Volume is already used by pod(s) ${others.map((pod) => pod.metadata.name).join(', ')}`;
  const key = `${name} ${nodeName}`;
  if (memory.reported.get(key) === 'second node') return;
  memory.reported.set(key, 'second node');
  for (const pod of here)
    recorder.event(
      ctx,
      pod,
      'Warning',
      'FailedAttachVolume',
      `Multi-Attach error for volume ${JSON.stringify(name)} ${why}`,
    );
}

/** A node that is gone has no UID. */
function namedNode(tools: AttachTools, name: string): NamedObject {
  return { name, uid: tools.informer(nodes).get(name)?.metadata.uid ?? '' };
}
