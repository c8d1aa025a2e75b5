// Creates a disk and a PersistentVolume for each claim that asks this driver, and deletes both when the volume is
// released.
// Models sig-storage-lib-external-provisioner and kubernetes-csi/external-provisioner.
import { nodes } from '../../../api/core/node/kind.ts';
import { persistentVolumeClaims } from '../../../api/core/persistent-volume-claim/kind.ts';
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import {
  PROVISIONED_BY,
  SELECTED_NODE,
  STORAGE_PROVISIONER,
  withoutAnnotation,
} from '../../../api/core/persistent-volume/binding.ts';
import { persistentVolumes } from '../../../api/core/persistent-volume/kind.ts';
import type { PersistentVolume } from '../../../api/core/persistent-volume/types.ts';
import { fnv32 } from '../../../api/shared/go/hash.ts';
import type { Draft } from '../../../api/shared/object/object.ts';
import { utf8Bytes } from '../../../base/text/utf8.ts';
import { storageClassOf } from '../../../api/storage/storage-class-name.ts';
import { type StorageClass, storageClasses } from '../../../api/storage/storage-class/kind.ts';
import { volumeAttachments } from '../../../api/storage/volume-attachment/kind.ts';
import { done, type Outcome, retry } from '../../client/reconcile-loop.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { dataSourceOf, needsPopulator, requestedBytes } from './data-source.ts';
import type { DriverTools } from './driver-tools.ts';
import { REGION_NAME, ZONE_NAMES } from '../zones.ts';
import { DRIVER, isServed, isZonal, ZONE } from './disk-driver.ts';
import { removeFinalizer } from './finalizers.ts';
import { attempted, namedObject } from '../../client/pass-decisions.ts';
import { nothingToDo } from '../../client/routine-decisions.ts';
import {
  chosenNodeGone,
  diskCreated,
  diskDeleted,
  diskKept,
  modeUnsupported,
  otherDriver,
  populatorAwaited,
} from './decisions.ts';

const FINALIZER = 'external-provisioner.volume.kubernetes.io/finalizer';
/** A disk can be attached to one machine at a time. */
const MODES = new Set(['ReadWriteOnce', 'ReadWriteOncePod']);

export function* provisionVolume(tools: DriverTools, ctx: Context, key: string): Task<Outcome> {
  const { client, recorder, informers } = tools;
  const claim = informers.informer(persistentVolumeClaims).get(key);
  const storageClass = claim && informers.informer(storageClasses).get(storageClassOf(claim));
  if (claim === undefined || storageClass === undefined || !isWanted(claim, storageClass)) return done(nothingToDo);
  const name = `pvc-${claim.metadata.uid}`;
  if (informers.informer(persistentVolumes).get(name) !== undefined) return done(nothingToDo);
  const disk = {
    claim: claim.metadata.name,
    volume: name,
    gib: sizeOf(claim) / 2 ** 30,
    storageClass: namedObject(storageClass),
  };
  const report = diskCreated(disk);
  recorder.event(
    ctx,
    claim,
    'Normal',
    'Provisioning',
    `External provisioner is provisioning volume for claim ${JSON.stringify(key)}`,
  );
  const zone = yield* zoneFor(tools, ctx, claim);
  if (zone === undefined) {
    // The chosen node is gone, so the scheduler must choose again.
    yield* client.update(ctx, persistentVolumeClaims, withoutAnnotation(claim, SELECTED_NODE));
    return done(chosenNodeGone);
  }
  if (needsPopulator(claim)) {
    recorder.event(ctx, claim, 'Normal', 'Provisioning', 'Assuming an external populator will provision the volume');
    return done(populatorAwaited);
  }
  const why = yield* createDisk(tools, ctx, claim, isZonal(storageClass) ? zone : REGION_NAME);
  if (why !== undefined) {
    const message = `failed to provision volume with StorageClass ${JSON.stringify(storageClass.metadata.name)}: ${why}`;
    recorder.event(ctx, claim, 'Warning', 'ProvisioningFailed', message);
    const mode = unsupportedMode(claim);
    return retry(why, mode === undefined ? attempted(report) : modeUnsupported({ claim: claim.metadata.name, mode }));
  }
  const created = yield* client.create(ctx, persistentVolumes, volumeFor(claim, storageClass, zone));
  if (!created.ok && created.status.reason !== 'AlreadyExists') return retry(created.status, attempted(report));
  recorder.event(ctx, claim, 'Normal', 'ProvisioningSucceeded', `Successfully provisioned volume ${name}`);
  return done(created.ok ? diskCreated({ ...disk, volumeUid: created.value.metadata.uid }) : report);
}

/** Returns why there is no disk. */
function* createDisk(
  tools: DriverTools,
  ctx: Context,
  claim: PersistentVolumeClaim,
  zone: string,
): Task<string | undefined> {
  const data = dataSourceOf(tools, claim);
  if ('problem' in data) return data.problem;
  const unsupported = unsupportedMode(claim);
  if (unsupported !== undefined)
    return `rpc error: code = InvalidArgument desc = access mode ${unsupported} is not supported`;
  const made = yield* tools.ask(ctx, {
    do: 'create-disk',
    name: `pvc-${claim.metadata.uid}`,
    sizeBytes: sizeOf(claim),
    zone,
    ...data,
  });
  return made.ok ? undefined : `rpc error: code = Internal desc = ${made.message}`;
}

function unsupportedMode({ spec }: PersistentVolumeClaim): string | undefined {
  return spec.accessModes?.find((mode) => !MODES.has(mode));
}

function isWanted(claim: PersistentVolumeClaim, storageClass: StorageClass): boolean {
  const { annotations = {} } = claim.metadata;
  const { provisioner } = storageClass;
  if (claim.spec.volumeName || annotations[STORAGE_PROVISIONER] !== provisioner || !isServed(provisioner)) return false;
  return storageClass.volumeBindingMode !== 'WaitForFirstConsumer' || annotations[SELECTED_NODE] !== undefined;
}

/**
 * The zone of the node that the scheduler chose. Undefined if this node does not exist. A class with immediate binding
 * has no such node: then the claim's name decides, and the claims of a StatefulSet take turns.
 */
function* zoneFor({ client }: DriverTools, ctx: Context, claim: PersistentVolumeClaim): Task<string | undefined> {
  const chosen = claim.metadata.annotations?.[SELECTED_NODE];
  if (chosen !== undefined) {
    const node = yield* client.get(ctx, nodes, undefined, chosen);
    return node.ok ? (node.value.metadata.labels?.[ZONE] ?? '') : node.status.reason === 'NotFound' ? undefined : '';
  }
  const all = yield* client.list(ctx, nodes);
  const labels = (all.ok ? all.value.items : []).flatMap(({ metadata }) => metadata.labels?.[ZONE] ?? []);
  const zones = [...new Set(labels)].sort();
  return zones[turnOf(claim.metadata.name) % zones.length] ?? '';
}

/** Models getPVCNameHashAndIndexOffset of external-provisioner. */
function turnOf(claimName: string): number {
  const [, stem, ordinal] = /^(.*)-(\d+)$/.exec(claimName) ?? [];
  return fnv32(utf8Bytes(stem ?? claimName)) + Number(ordinal ?? 0);
}

/** Whole GiB, as providers sell them. */
function sizeOf(claim: PersistentVolumeClaim): number {
  const gib = 2 ** 30;
  return Math.max(1, Math.ceil(requestedBytes(claim) / gib)) * gib;
}

function volumeFor(claim: PersistentVolumeClaim, storageClass: StorageClass, zone: string): Draft<PersistentVolume> {
  const { name, namespace = '', uid, resourceVersion } = claim.metadata;
  const handle = `pvc-${uid}`;
  const reachable = isZonal(storageClass) ? [zone] : ZONE_NAMES;
  const nodeSelectorTerms = reachable.map((name) => ({
    matchExpressions: [{ key: ZONE, operator: 'In' as const, values: [name] }],
  }));
  const { parameters = {}, mountOptions } = storageClass;
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: {
      name: handle,
      annotations: {
        [PROVISIONED_BY]: DRIVER,
        'volume.kubernetes.io/provisioner-deletion-secret-name': '',
        'volume.kubernetes.io/provisioner-deletion-secret-namespace': '',
      },
      finalizers: [FINALIZER],
    },
    spec: {
      accessModes: claim.spec.accessModes ?? [],
      capacity: { storage: `${sizeOf(claim) / 2 ** 30}Gi` },
      claimRef: { kind: 'PersistentVolumeClaim', namespace, name, uid, apiVersion: 'v1', resourceVersion },
      csi: {
        driver: DRIVER,
        volumeHandle: handle,
        ...(claim.spec.volumeMode === 'Block' ? {} : { fsType: parameters['csi.storage.k8s.io/fstype'] ?? 'ext4' }),
        volumeAttributes: {
          'storage.kubernetes.io/csiProvisionerIdentity': `1-${DRIVER}`,
          ...(storageClass.provisioner.endsWith('hostpath') && { layout: 'folder' }),
        },
      },
      ...(mountOptions === undefined ? {} : { mountOptions }),
      ...(zone === '' ? {} : { nodeAffinity: { required: { nodeSelectorTerms } } }),
      ...(claim.spec.volumeAttributesClassName
        ? { volumeAttributesClassName: claim.spec.volumeAttributesClassName }
        : {}),
      persistentVolumeReclaimPolicy: storageClass.reclaimPolicy ?? 'Delete',
      storageClassName: storageClass.metadata.name,
      volumeMode: claim.spec.volumeMode ?? 'Filesystem',
    },
  };
}

/** Deletes the disk of a released volume, then the volume. */
export function* deleteVolume(tools: DriverTools, ctx: Context, name: string): Task<Outcome> {
  const { client, recorder, informers } = tools;
  const volume = informers.informer(persistentVolumes).get(name);
  if (volume?.spec.csi?.driver !== DRIVER) return done(otherDriver);
  const isProtected = volume.metadata.finalizers?.includes(FINALIZER) === true;
  if (volume.spec.persistentVolumeReclaimPolicy !== 'Delete') {
    const freed = isProtected ? yield* removeFinalizer(client, ctx, persistentVolumes, volume, FINALIZER) : undefined;
    return freed === undefined || freed.ok ? done(diskKept) : retry(freed.status);
  }
  const isDone = volume.metadata.deletionTimestamp !== undefined && !isProtected;
  if (volume.status.phase !== 'Released' || isDone) return done(nothingToDo);
  const report = diskDeleted(name);
  const attached = [...informers.informer(volumeAttachments).list()].find(
    ({ spec }) => spec.source.persistentVolumeName === name,
  );
  const deleted =
    attached === undefined
      ? yield* tools.ask(ctx, { do: 'delete-disk', name: volume.spec.csi.volumeHandle })
      : ({
          ok: false,
          message: `persistentvolume ${name} is still attached to node ${attached.spec.nodeName}`,
        } as const);
  if (!deleted.ok) {
    recorder.event(ctx, volume, 'Warning', 'VolumeFailedDelete', deleted.message);
    return retry(deleted.message, attempted(report));
  }
  const removed = yield* client.delete(ctx, persistentVolumes, undefined, name);
  if (!removed.ok && removed.status.reason !== 'NotFound') return retry(removed.status, attempted(report));
  const latest = yield* client.get(ctx, persistentVolumes, undefined, name);
  const freed = latest.ok ? yield* removeFinalizer(client, ctx, persistentVolumes, latest.value, FINALIZER) : latest;
  if (!freed.ok && freed.status.reason !== 'NotFound') return retry(freed.status, report);
  return done(report);
}
