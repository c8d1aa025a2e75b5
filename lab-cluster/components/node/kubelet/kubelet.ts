// The kubelet: the agent that runs the pods of one node and reports their status. It keeps no lasting state:
// the API server and the container runtime have it, so the kubelet can be killed at any moment.
// Models pkg/kubelet/kubelet.go.
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import { withResult } from '../../../base/sim/task.ts';
import { nodes } from '../../../api/core/node/kind.ts';
import type { KubeNode } from '../../../api/core/node/types.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { userAgentOf } from '../../../api/shared/requests/release.ts';
import { createEventRecorder } from '../../client/event-recorder.ts';
import { createInformer } from '../../client/informer.ts';
import { createClient } from '../../client/rest-client.ts';
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import { writeJournal } from '../journal.ts';
import { recordDeletion } from '../pod-records.ts';
import { podVolumes } from '../pod-volumes.ts';
import type { CriEvent } from '../runtime/cri.ts';
import { setServiceTargets } from '../runtime/service-targets.ts';
import { rejectIfRelabelled } from './admission.ts';
import { registerDrivers } from './csi-node.ts';
import { followDevicePlugins } from './device-claims.ts';
import { EvictionManager } from './eviction/manager.ts';
import { ImagePuller } from './image-puller.ts';
import { withoutIgnoredFields } from './kubelet-features.ts';
import { type Kubelet, newWorker } from './kubelet-state.ts';
import { startKubeletServer } from './kubelet-server.ts';
import { LifecycleEvents } from './lifecycle-events.ts';
import { NodeAgent } from './node-agent.ts';
import { networkNotReady } from './node-status.ts';
import { ObjectReader } from './object-reader.ts';
import type { KubeletOptions } from './options.ts';
import { PodCache } from './pod-cache.ts';
import { createCrashBackOff } from './pod-containers.ts';
import { PodNetworkState } from './pod-network.ts';
import { allocate, resumeResize } from './pod-resize.ts';
import { requestSync } from './pod-worker.ts';
import { createRuntimeClient } from './runtime-client.ts';
import { ServiceVariables } from './service-variables.ts';
import { allocatableOf } from './settings.ts';
import { begin, failStart } from './startup/begin.ts';
import { runtimeProblem } from './startup/start-plan.ts';
import { followFolder, followUrl } from './static-pod-sources.ts';
import { isMirrorPod, StaticPods } from './static-pods.ts';
import { recordWatched } from './status-manager.ts';
import { volumesFollowPod } from './volume-refresh.ts';
import { removeVolumes } from './volumes.ts';
import { awaitedVolumes, reportVolumesInUse } from './volumes-in-use.ts';

const RECONNECT_US = 1_000_000;
/** The node becomes not ready after the runtime has been unreachable for this long. */
const RUNTIME_GRACE_US = 30_000_000;
const QPS = 50;
const BURST = 100;

export function startKubelet(sim: Sim, given: KubeletOptions): void {
  const start = sim.trace.start('life', sim.startedBy, { verb: 'start', object: sim.name });
  const begun = begin(sim, given, start);
  if (begun === undefined) return;
  const { options, settings } = begun;
  const allocatable = allocatableOf(settings, options.capacity);
  // The installed certificate has the machine's name, whatever --hostname-override says.
  const user = { name: `system:node:${given.nodeName}`, groups: ['system:nodes', 'system:authenticated'] };
  const identity = { name: sim.name, user, userAgent: userAgentOf(releaseOf(sim), 'kubelet'), qps: QPS, burst: BURST };
  const client = createClient(sim, options.transport, identity);
  // Events have a separate client, so that many events do not delay status updates.
  const recorder = createEventRecorder(sim, createClient(sim, options.transport, identity), {
    component: 'kubelet',
    host: options.nodeName,
  });
  const runtime = createRuntimeClient(sim, options.runtimeAddress);
  const network = new PodNetworkState(sim, (ctx) => {
    sim.spawn(agent.report(ctx));
    if (network.isReady) for (const worker of kubelet.workers.values()) requestSync(kubelet, worker, ctx);
  });
  const link = new RuntimeLink();
  const agent = new NodeAgent({
    sim,
    client,
    recorder,
    runtime,
    options,
    settings,
    allocatable,
    checkNetwork: (ctx) => network.check(ctx),
    pressures: () => eviction.pressures,
    problems: () => [
      ...(link.lost ? ['container runtime is down'] : []),
      ...(network.isReady ? [] : [networkNotReady]),
    ],
  });
  const kubelet: Kubelet = {
    sim,
    release: releaseOf(sim),
    startedAtUs: sim.clock.nowUs,
    options,
    settings,
    allocatable,
    client,
    recorder,
    runtime,
    cache: new PodCache(),
    reader: new ObjectReader(sim, client),
    serviceVariables: new ServiceVariables(sim, client),
    puller: new ImagePuller(sim, runtime, recorder, () => agent.markImages()),
    lifecycle: new LifecycleEvents(sim, (uid, ctx) => syncByUid(kubelet, uid, ctx)),
    crashBackOff: createCrashBackOff(settings),
    workers: new Map(),
    hostIp: sim.machine.address,
    refuse: (pod) => eviction.refuse(pod),
    node: undefined,
    syncCount: 0,
    network,
    sync: (worker, ctx) => requestSync(kubelet, worker, ctx),
  };
  const eviction = new EvictionManager(kubelet, () => agent.markImages());
  startKubeletServer(kubelet);
  sim.spawn(eviction.run(start));
  sim.spawn(agent.run(start));
  watchNode(kubelet, agent);
  kubelet.serviceVariables.start();
  setServiceTargets(sim.machine, (uid) => serviceTargetsOf(kubelet, uid));
  const watchPods = onceOnly(() => startPodSources(kubelet, agent, start));
  connectRuntime(kubelet, agent, link, start, watchPods);
}

function serviceTargetsOf({ workers, serviceVariables }: Kubelet, uid: string): readonly number[] {
  const worker = workers.get(uid);
  return worker === undefined ? [] : serviceVariables.targetPortsOf(worker.pod);
}

function startPodSources(kubelet: Kubelet, agent: NodeAgent, start: Context): void {
  followDevicePlugins(kubelet);
  const staticPods = new StaticPods(kubelet);
  kubelet.sim.spawn(followFolder(kubelet, staticPods, start));
  // The kubelet removes containers and mirror pods that it does not know, so it reads the URL before the API.
  const watchApi = onceOnly(() => startPodInformer(kubelet, { agent, staticPods }, start));
  kubelet.sim.spawn(followUrl(kubelet, staticPods, start, watchApi));
}

/** The state of the connection to the runtime. */
class RuntimeLink {
  up = false;
  wasUp = false;
  /** The runtime has been unreachable for longer than the grace time. */
  lost = false;
  /** What broke an established connection. */
  brokenBy: Context | undefined = undefined;
}

/** Follows the runtime's events. Each new connection begins with a full list, because events may be missing. */
function connectRuntime(
  kubelet: Kubelet,
  agent: NodeAgent,
  link: RuntimeLink,
  start: Context,
  ready: () => void,
): void {
  const { sim } = kubelet;
  const routine: Context = { span: start.span, background: true };
  const connect = (): void =>
    kubelet.runtime.events(routine, {
      opened: (runtime) => {
        const cause =
          link.brokenBy === undefined || runtime.span === 0 ? start : { span: runtime.span, background: false };
        link.up = true;
        link.wasUp = true;
        sim.spawn(relist(kubelet, cause, ready));
        if (!link.lost) return;
        link.lost = false;
        sim.spawn(agent.report(cause));
      },
      event: (event, ctx) => handleRuntimeEvent(kubelet, event, ctx),
      closed: (cause) => {
        if (!link.wasUp) {
          const error = `failed to run Kubelet: ${runtimeProblem(kubelet.settings.containerRuntimeEndpoint)}`;
          return failStart(
            sim,
            kubelet.options,
            error,
            sim.trace.start('life', start, { verb: 'start', object: sim.name }),
          );
        }
        sim.clock.after(RECONNECT_US, true, connect);
        if (link.up) {
          link.brokenBy = cause;
          sim.clock.after(RUNTIME_GRACE_US, false, markLost);
        }
        link.up = false;
      },
    });
  const markLost = (): void => {
    if (link.up || link.lost) return;
    link.lost = true;
    sim.spawn(agent.report(link.brokenBy ?? start));
  };
  connect();
}

function* relist(kubelet: Kubelet, ctx: Context, ready: () => void): Task<void> {
  const before = kubelet.cache.snapshot();
  const sandboxes = yield* kubelet.runtime.call(ctx, 'ListPodSandboxes', {});
  const containers = yield* kubelet.runtime.call(ctx, 'ListContainers', {});
  if (!sandboxes.ok || !containers.ok) return;
  const changed = kubelet.cache.merge(before, sandboxes.value, containers.value);
  // Sync unchanged pods too: a reply to a call may have updated the cache already, while the event for the change is
  // lost.
  for (const uid of new Set([...changed, ...kubelet.cache.uids()])) syncByUid(kubelet, uid, ctx);
  ready();
}

function handleRuntimeEvent(kubelet: Kubelet, event: CriEvent, ctx: Context): void {
  const { cache, lifecycle } = kubelet;
  kubelet.network.check(ctx);
  if (event.type === 'sandbox') {
    if (event.removed) cache.removeSandbox(event.sandbox);
    else cache.putSandbox(event.sandbox);
    if (!event.removed) lifecycle.mark(event.sandbox.config.podUid, ctx);
    return;
  }
  if (event.removed) cache.removeContainer(event.container);
  else cache.putContainer(event.container);
  if (!event.removed && event.container.state !== 'created') lifecycle.mark(event.container.podUid, ctx);
}

function syncByUid(kubelet: Kubelet, uid: string, ctx: Context): void {
  const worker = kubelet.workers.get(uid);
  if (worker !== undefined) requestSync(kubelet, worker, ctx);
}

function watchNode(kubelet: Kubelet, agent: NodeAgent): void {
  const { sim, client, options } = kubelet;
  const informer = createInformer<KubeNode>(sim, client, nodes, { fieldSelector: `metadata.name=${options.nodeName}` });
  const take = (node: KubeNode, ctx: Context): void => {
    agent.update(node, ctx);
    const isNew = kubelet.node?.metadata.uid !== node.metadata.uid;
    // The pods can arrive before the node.
    const unchecked = kubelet.node === undefined ? [...kubelet.workers.values()] : [];
    kubelet.node = node;
    for (const worker of unchecked) if (rejectIfRelabelled(kubelet, worker, ctx)) requestSync(kubelet, worker, ctx);
    if (isNew)
      sim.spawn(
        withResult(registerDrivers(sim, client, ctx, node, options.storageDrivers ?? []), () => agent.markStorage(ctx)),
      );
    sim.spawn(reportVolumesInUse(ctx, kubelet));
    kubelet.network.setRange(node.spec.podCIDR, ctx);
  };
  informer.handle({ add: take, update: (node, _, ctx) => take(node, ctx), delete: () => agent.markDeleted() });
  informer.start();
}

interface PodWatchers {
  readonly agent: NodeAgent;
  readonly staticPods: StaticPods;
}

function startPodInformer(kubelet: Kubelet, { agent, staticPods }: PodWatchers, start: Context): void {
  const { sim, client, options } = kubelet;
  const informer = createInformer<Pod>(sim, client, pods, { fieldSelector: `spec.nodeName=${options.nodeName}` });
  informer.handle({
    add: (pod, ctx) => (isMirrorPod(pod) ? staticPods.see(pod, ctx) : addPod(kubelet, pod, ctx)),
    update: (pod, previous, ctx) => {
      agent.notePod(ctx);
      if (isMirrorPod(pod)) return staticPods.see(pod, ctx);
      if (pod.metadata.uid !== previous.metadata.uid) removePod(kubelet, previous, ctx);
      updatePod(kubelet, pod, ctx);
    },
    delete: (pod, ctx) => {
      agent.notePod(ctx);
      if (isMirrorPod(pod)) staticPods.lose(pod, ctx);
      else removePod(kubelet, pod, ctx);
    },
  });
  informer.start();
  sim.spawn(removeOrphansAfter(informer.waitForSync(), kubelet, start));
}

function* removeOrphansAfter(synced: Task<void>, kubelet: Kubelet, start: Context): Task<void> {
  yield* synced;
  yield* removeOrphans(kubelet, start);
}

function addPod(kubelet: Kubelet, pod: Pod, ctx: Context): void {
  logPod(kubelet, 'ADD', pod);
  const worker = newWorker(withoutIgnoredFields(pod, kubelet.release), ctx);
  resumeResize(kubelet, worker, ctx);
  rejectIfRelabelled(kubelet, worker, ctx);
  kubelet.workers.set(worker.uid, worker);
  requestSync(kubelet, worker, ctx);
}

function updatePod(kubelet: Kubelet, pod: Pod, ctx: Context): void {
  const worker = kubelet.workers.get(pod.metadata.uid);
  if (worker === undefined) return addPod(kubelet, pod, ctx);
  recordWatched(kubelet, worker, pod, ctx);
  const previous = worker.pod;
  worker.pod = allocate(kubelet, worker, withoutIgnoredFields(pod, kubelet.release), ctx);
  volumesFollowPod(kubelet, worker, previous, ctx);
  // Most updates only contain a status that this kubelet wrote.
  if (pod.metadata.deletionTimestamp !== previous.metadata.deletionTimestamp) logPod(kubelet, 'DELETE', pod);
  if (
    pod.metadata.generation !== previous.metadata.generation ||
    pod.metadata.deletionTimestamp !== previous.metadata.deletionTimestamp
  ) {
    requestSync(kubelet, worker, ctx);
  }
}

function removePod(kubelet: Kubelet, pod: Pod, ctx: Context): void {
  const worker = kubelet.workers.get(pod.metadata.uid);
  if (worker === undefined) return;
  logPod(kubelet, 'REMOVE', pod);
  worker.gone = true;
  worker.wanted = undefined;
  requestSync(kubelet, worker, ctx);
}

const LOG_PLACES = { ADD: 'kubelet.go:2420', DELETE: 'kubelet.go:2436', REMOVE: 'kubelet.go:2430' };

function logPod({ sim }: Kubelet, change: keyof typeof LOG_PLACES, { metadata }: Pod): void {
  const message = (): string => `"SyncLoop ${change}" source="api" pods=["${metadata.namespace}/${metadata.name}"]`;
  writeJournal(sim, 'kubelet', 'I', LOG_PLACES[change], message);
}

/** Removes sandboxes of pods that were deleted while the kubelet was down. Models HandlePodCleanups. */
function* removeOrphans(kubelet: Kubelet, ctx: Context): Task<void> {
  for (const uid of [...kubelet.cache.uids()]) {
    if (kubelet.workers.has(uid)) continue;
    for (const sandbox of kubelet.cache.get(uid).sandboxes) {
      yield* kubelet.runtime.insist(ctx, 'RemovePodSandbox', { sandboxId: sandbox.id });
      kubelet.cache.removeSandbox(sandbox);
    }
    removeVolumes(kubelet.sim.machine, uid);
    recordDeletion(kubelet.sim, uid);
  }
  const { machine } = kubelet.sim;
  const uids = [...podVolumes(machine).keys(), ...awaitedVolumes(machine).keys()].map((key) =>
    key.slice(0, key.indexOf('/')),
  );
  for (const uid of new Set(uids)) if (!kubelet.workers.has(uid)) removeVolumes(machine, uid);
  if (kubelet.node !== undefined) yield* reportVolumesInUse(ctx, kubelet);
}

function onceOnly(act: () => void): () => void {
  let done = false;
  return () => {
    if (done) return;
    done = true;
    act();
  };
}
