// Gives claims a folder on a node, and removes it with its volume. Models minikube's storage provisioner and kind's
// local-path-provisioner.
import { persistentVolumeClaims } from '../../api/core/persistent-volume-claim/kind.ts';
import type { PersistentVolumeClaim } from '../../api/core/persistent-volume-claim/types.ts';
import { PROVISIONED_BY, SELECTED_NODE, STORAGE_PROVISIONER } from '../../api/core/persistent-volume/binding.ts';
import { persistentVolumes } from '../../api/core/persistent-volume/kind.ts';
import type { Kind } from '../../api/kind.ts';
import { keyOf, type KubeObject } from '../../api/shared/object/object.ts';
import { storageClassOf } from '../../api/storage/storage-class-name.ts';
import { storageClasses } from '../../api/storage/storage-class/kind.ts';
import type { Machine } from '../../base/sim/machine.ts';
import type { Context, Sim, Task } from '../../base/sim/sim.ts';
import type { Files } from '../../unix/files/files.ts';
import { filesOf } from '../../unix/files/volume-files.ts';
import type { Client } from '../client/client.ts';
import { createEventRecorder, type EventRecorder } from '../client/event-recorder.ts';
import { createInformerFactory, type InformerFactory } from '../client/informer-factory.ts';
import { done, type Outcome, retry, startReconcileLoop } from '../client/reconcile-loop.ts';
import { nothingToDo } from '../client/routine-decisions.ts';
import { createWorkQueue } from '../client/work-queue.ts';
import { folderCreated, folderDeleted } from './decisions.ts';
import { makeFolders } from './make-folders.ts';
import { hostFiles } from './pod-volumes.ts';
import { removeTree } from './saved-files.ts';

export interface ProvisionerOptions {
  readonly client: Client;
  readonly provisioner: string;
  /**
   * With it, a volume belongs to the node of its first pod. Without it, the folder is on the provisioner's own node,
   * wherever pods run.
   * Simplified: the real provisioner starts a helper pod there.
   */
  readonly nodes?: readonly Machine[];
}

interface Tools extends ProvisionerOptions {
  readonly sim: Sim;
  readonly informers: InformerFactory;
  readonly recorder: EventRecorder;
}

const NODE = 'local.path.provisioner/selected-node';

export function* runFolderProvisioner(sim: Sim, options: ProvisionerOptions): Task<void> {
  const informers = createInformerFactory(sim, options.client);
  const tools = {
    ...options,
    sim,
    informers,
    recorder: createEventRecorder(sim, options.client, { component: options.provisioner }),
  };
  const loopOf = <T extends KubeObject>(kind: Kind<T>, pass: typeof provision): (() => void) => {
    const queue = createWorkQueue(sim);
    const add = (object: KubeObject, ctx: Context): void => queue.add(keyOf(object), ctx);
    informers.informer(kind).handle({ add, update: (object, _, ctx) => add(object, ctx) });
    return () =>
      startReconcileLoop(sim, {
        queue,
        workers: 1,
        nameOf: (key) => `${kind.plural}/${key}`,
        reconcile: (ctx, key) => pass(tools, ctx, key),
      });
  };
  const loops = [loopOf(persistentVolumeClaims, provision), loopOf(persistentVolumes, reclaim)];
  informers.informer(storageClasses);
  informers.startAll();
  yield* informers.waitForSync();
  for (const start of loops) start();
}

function* provision(tools: Tools, ctx: Context, key: string): Task<Outcome> {
  const { client, informers, recorder, provisioner, nodes } = tools;
  const claim = informers.informer(persistentVolumeClaims).get(key);
  if (claim?.metadata.annotations?.[STORAGE_PROVISIONER] !== provisioner || claim.spec.volumeName)
    return done(nothingToDo);
  const { name, namespace = '', uid } = claim.metadata;
  const [volume, storageClassName, node = ''] = [
    `pvc-${uid}`,
    storageClassOf(claim),
    claim.metadata.annotations[SELECTED_NODE],
  ];
  if (informers.informer(persistentVolumes).get(volume) !== undefined) return done(nothingToDo);
  const report = folderCreated({ namespace, claim: name });
  recorder.event(
    ctx,
    claim,
    'Normal',
    'Provisioning',
    `External provisioner is provisioning volume for claim "${key}"`,
  );
  const [files, unsupported] = [filesOn(tools, node), unsupportedIn(tools, claim)];
  if (files === undefined || unsupported !== undefined) {
    const why = unsupported ?? 'configuration error, no node was specified';
    recorder.event(
      ctx,
      claim,
      'Warning',
      'ProvisioningFailed',
      `failed to provision volume with StorageClass "${storageClassName}": ${why}`,
    );
    return retry(why, report);
  }
  const path = nodes
    ? `/var/local-path-provisioner/${volume}_${namespace}_${name}`
    : `/tmp/hostpath-provisioner/${key}`;
  makeFolders(files, path);
  files.changeMode(path, 0o777);
  const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In' as const, values: [node] }];
  const created = yield* client.create(ctx, persistentVolumes, {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: volume, annotations: { [PROVISIONED_BY]: provisioner, ...(nodes && { [NODE]: node }) } },
    spec: {
      accessModes: claim.spec.accessModes ?? [],
      capacity: { storage: claim.spec.resources?.requests?.['storage'] ?? '' },
      claimRef: { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace, name, uid },
      hostPath: { path, type: nodes ? 'DirectoryOrCreate' : '' },
      ...(nodes && { nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } } }),
      persistentVolumeReclaimPolicy:
        informers.informer(storageClasses).get(storageClassName)?.reclaimPolicy ?? 'Delete',
      storageClassName,
    },
  });
  if (!created.ok && created.status.reason !== 'AlreadyExists') return retry(created.status, report);
  recorder.event(ctx, claim, 'Normal', 'ProvisioningSucceeded', `Successfully provisioned volume ${volume}`);
  return done(folderCreated({ namespace, claim: name, volume }));
}

function unsupportedIn({ provisioner, nodes }: Tools, { spec }: PersistentVolumeClaim): string | undefined {
  if (spec.volumeMode === 'Block') return `${provisioner} does not support block volume provisioning`;
  if (nodes === undefined) return undefined;
  if (spec.selector !== undefined) return 'claim.Spec.Selector is not supported';
  const isShared = spec.accessModes?.some((mode) => mode.endsWith('Many')) === true;
  return isShared ? 'NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) access modes' : undefined;
}

function* reclaim(tools: Tools, ctx: Context, name: string): Task<Outcome> {
  const volume = tools.informers.informer(persistentVolumes).get(name);
  const isDue = volume?.status.phase === 'Released' && volume.spec.persistentVolumeReclaimPolicy === 'Delete';
  if (
    !isDue ||
    volume.metadata.annotations?.[PROVISIONED_BY] !== tools.provisioner ||
    volume.metadata.deletionTimestamp !== undefined
  )
    return done(nothingToDo);
  const files = filesOn(tools, volume.metadata.annotations[NODE]);
  if (files !== undefined && volume.spec.hostPath !== undefined) removeTree(files, volume.spec.hostPath.path);
  const report = folderDeleted({ volume: name, isDone: false });
  const removed = yield* tools.client.delete(ctx, persistentVolumes, undefined, name);
  if (!removed.ok && removed.status.reason !== 'NotFound') return retry(removed.status, report);
  return done(folderDeleted({ volume: name, isDone: true }));
}

function filesOn({ sim: { machine: own, clock }, nodes }: Tools, node: string | undefined): Files | undefined {
  const machine = nodes === undefined ? own : nodes.find(({ name }) => name === node);
  return machine && filesOf(hostFiles(machine), { nowS: Math.floor(clock.calendar.dateUs(clock.nowUs) / 1_000_000) });
}
