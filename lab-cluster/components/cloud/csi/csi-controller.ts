// The controller of the provider's storage driver: it creates, attaches and expands disks for claims. In a managed
// cluster the provider runs it. Models the sidecars external-provisioner, external-attacher and external-resizer of
// kubernetes-csi, in one process.
import { persistentVolumeClaims } from '../../../api/core/persistent-volume-claim/kind.ts';
import { persistentVolumes } from '../../../api/core/persistent-volume/kind.ts';
import type { Kind } from '../../../api/kind.ts';
import { keyOf, type KubeObject } from '../../../api/shared/object/object.ts';
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import { userAgentOf } from '../../../api/shared/requests/release.ts';
import { storageClasses } from '../../../api/storage/storage-class/kind.ts';
import { volumeAttachments } from '../../../api/storage/volume-attachment/kind.ts';
import { componentUser } from '../../client/component-user.ts';
import { createEventRecorder } from '../../client/event-recorder.ts';
import { createInformerFactory } from '../../client/informer-factory.ts';
import { createNetTransport } from '../../client/net-transport.ts';
import { type Outcome, startReconcileLoop } from '../../client/reconcile-loop.ts';
import { createClient } from '../../client/rest-client.ts';
import { createWorkQueue } from '../../client/work-queue.ts';
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import { cloudAddress, type CloudAnswer, type DiskRequest } from '../cloud-api.ts';
import { attachVolume, finishVolume } from './attacher.ts';
import type { DriverTools } from './driver-tools.ts';
import { DRIVER, DRIVER_ACCOUNT } from './disk-driver.ts';
import { modifyVolume } from './modifier.ts';
import { deleteVolume, provisionVolume } from './provisioner.ts';
import { expandVolume } from './resizer.ts';

type Pass = (tools: DriverTools, ctx: Context, key: string) => Task<Outcome>;

const NAME = 'csi-controller';
const CLOUD_TIMEOUT_MS = 60_000;

export function startCsiController(sim: Sim, transport = createNetTransport(sim)): void {
  const user = componentUser(DRIVER_ACCOUNT);
  const informers = createInformerFactory(sim, createClient(sim, transport, { name: NAME, user }));
  const toolsOf = (sidecar: string, component: string): DriverTools => {
    const lane = sim.child(sidecar);
    const client = createClient(lane, transport, {
      name: sidecar,
      user,
      userAgent: userAgentOf(releaseOf(sim), sidecar),
      qps: 20,
      burst: 30,
    });
    const ask = function* (ctx: Context, request: DiskRequest): Task<CloudAnswer> {
      const answer = yield* lane.net.call<CloudAnswer>(cloudAddress, request, ctx, CLOUD_TIMEOUT_MS);
      return answer.ok ? answer.value : { ok: false, message: 'the cloud provider does not answer' };
    };
    return { sim: lane, client, recorder: createEventRecorder(lane, client, { component }), informers, ask };
  };
  informers.informer(storageClasses);
  const provisioner = toolsOf('csi-provisioner', `${DRIVER}_csi-disk-controller`);
  const attacher = toolsOf('csi-attacher', 'csi-attacher');
  const resizer = toolsOf('csi-resizer', `external-resizer ${DRIVER}`);
  const loops = [
    loopOf(provisioner, persistentVolumeClaims, provisionVolume),
    loopOf(provisioner, persistentVolumes, deleteVolume),
    loopOf(attacher, volumeAttachments, attachVolume),
    loopOf(attacher, persistentVolumes, finishVolume),
    loopOf(resizer, persistentVolumeClaims, expandVolume),
    loopOf(resizer, persistentVolumeClaims, modifyVolume),
  ];
  informers.startAll();
  sim.spawn(
    (function* (): Task<void> {
      yield* informers.waitForSync();
      for (const start of loops) start();
    })(),
  );
}

/** Runs a pass for each changed object. Returns a function that starts the loop. */
function loopOf<T extends KubeObject>(tools: DriverTools, kind: Kind<T>, pass: Pass): () => void {
  const queue = createWorkQueue(tools.sim);
  const enqueue = (object: KubeObject, ctx: Context): void => queue.add(keyOf(object), ctx);
  tools.informers.informer(kind).handle({ add: enqueue, update: (object, _, ctx) => enqueue(object, ctx) });
  return () =>
    startReconcileLoop(tools.sim, {
      queue,
      workers: 10,
      nameOf: (key) => `${kind.plural}/${key}`,
      reconcile: (ctx, key) => pass(tools, ctx, key),
    });
}
