// Maintains the Node object: registers it, renews its Lease, and reports its status. By default that is every 10 s and
// 5 minutes.
// Models pkg/kubelet/kubelet_node_status.go and component-helpers/apimachinery/lease/controller.go.
import { afterRepair, lastChange } from '../../../base/sim/last-changes.ts';
import { alongWith } from '../../../base/sim/further-causes.ts';
import { type Lease, leases } from '../../../api/coordination/lease/kind.ts';
import { nodes } from '../../../api/core/node/kind.ts';
import type { KubeNode, NodeStatus } from '../../../api/core/node/types.ts';
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import type { Client } from '../../client/client.ts';
import type { EventRecorder } from '../../client/event-recorder.ts';
import type { Context, Micros, Sim, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import { nodeReference } from '../node-reference.ts';
import type { CriImage } from '../runtime/cri.ts';
import type { Pressure } from './eviction/signals.ts';
import { declaredFeaturesOf } from './kubelet-features.ts';
import { machineIdentity } from './machine-identity.ts';
import {
  changedPressures,
  extendedChanges,
  hasPressures,
  nodeDraft,
  type NodeFacts,
  nodeStatus,
  nodeStatusPatch,
} from './node-status.ts';
import type { KubeletOptions } from './options.ts';
import type { RuntimeClient } from './runtime-client.ts';
import { asReported, capacityOf, type KubeletConfiguration, type NodeResources, periodMs } from './settings.ts';
import { forgetTrouble, reportTrouble, troubleOf } from './trouble.ts';

const LEASE_NAMESPACE = 'kube-node-lease';
/** The kubelet renews its Lease four times within the Lease's duration. */
const RENEW_MS_PER_SECOND = 250;
const RETRY_MS = 1_000;

export interface NodeAgentParts {
  readonly sim: Sim;
  readonly client: Client;
  readonly recorder: EventRecorder;
  readonly runtime: RuntimeClient;
  readonly options: KubeletOptions;
  readonly settings: KubeletConfiguration;
  readonly allocatable: NodeResources;
  /** The reasons why the node is not ready. Empty if it is ready. */
  problems(): readonly string[];
  /** Looks at the files of the network plugin, which can change the problems. */
  checkNetwork(ctx: Context): void;
  /** The pressures that the node is under. */
  pressures(): readonly Pressure[];
}

export class NodeAgent {
  readonly #parts: NodeAgentParts;
  #node: KubeNode | undefined;
  #lease: Lease | undefined;
  /** The last status that was right for a node without problems or pressures. */
  #wellStatus: NodeStatus | undefined;
  #images: readonly CriImage[] = [];
  #imagesChanged = false;
  #runtimeVersion = '';
  #reportedUs: Micros = 0;
  #isReporting = false;
  /** A new node is not ready before it has a CSINode. */
  #lacksStorage = true;
  #isDeleted = false;
  /** The cause of a report that still has to be sent. */
  #reportWanted: Context | undefined;

  constructor(parts: NodeAgentParts) {
    this.#parts = parts;
  }

  /** Records that the images on the node have changed. The next heartbeat reports them. */
  markImages(): void {
    this.#imagesChanged = true;
  }

  /** Registers the node, then starts the heartbeats. */
  *run(ctx: Context): Task<void> {
    const { sim, client, runtime, options, settings } = this.#parts;
    yield* this.#awaitRuntime(ctx);
    this.#recordEvent(ctx, 'Starting', 'Starting kubelet.');
    this.#recordConditions(ctx);
    let isNew = false;
    for (;;) {
      const created = settings.registerNode ? yield* client.create(ctx, nodes, nodeDraft(this.#facts())) : undefined;
      if (created?.ok === true) {
        this.#node = created.value;
        isNew = true;
        break;
      }
      const known =
        created === undefined || created.status.reason === 'AlreadyExists'
          ? yield* client.get(ctx, nodes, undefined, options.nodeName)
          : created;
      if (known.ok) {
        this.#node = yield* this.#addLabels(ctx, known.value);
        this.#lacksStorage = false;
        break;
      }
      const isRefused = known.status.code >= 400 && known.status.code < 500;
      if (isRefused && troubleOf(sim.machine) === undefined)
        reportTrouble(
          sim,
          'kubelet_node_status.go:107',
          'Unable to register node with API server',
          known.status.message,
        );
      // Only the user can remove such a cause, so the cluster counts as idle meanwhile.
      yield* sleep(sim, RETRY_MS, troubleOf(sim.machine) !== undefined);
      if (troubleOf(sim.machine) !== undefined) ctx = { span: ctx.span, background: true };
    }
    forgetTrouble(sim.machine);
    // As real kubelets do: a new node gets these events twice, and a known node without pressure gets them once.
    if (isNew || !isUnderNoPressure(this.#node.status)) this.#recordConditions(ctx);
    yield* this.#refreshImages(ctx, runtime);
    yield* this.report(ctx);
    this.#startHeartbeats({ span: ctx.span, background: true });
  }

  /** Gives a known Node the labels that it lacks, such as its zone. Models updateDefaultLabels. */
  *#addLabels(ctx: Context, node: KubeNode): Task<KubeNode> {
    const { client, options } = this.#parts;
    const missing = Object.entries(options.labels ?? {}).filter(([key]) => node.metadata.labels?.[key] === undefined);
    if (missing.length === 0) return node;
    const patch = { metadata: { labels: Object.fromEntries(missing) } };
    const patched = yield* client.patch(ctx, nodes, undefined, options.nodeName, patch, 'strategic');
    return patched.ok ? patched.value : node;
  }

  /**
   * Sends the node's status to the API server. Reports are sent one after another, because each contains only the
   * changes since the one before.
   */
  *report(ctx: Context): Task<void> {
    this.#reportWanted = ctx;
    if (this.#isReporting) return;
    this.#isReporting = true;
    while (this.#reportWanted !== undefined) {
      const cause: Context = this.#reportWanted;
      this.#reportWanted = undefined;
      yield* this.#sendStatus(cause);
    }
    this.#isReporting = false;
  }

  /** A report on a timer can be the effect of a fault, or of its repair. */
  #causeOfReport(ctx: Context, before: KubeNode['status'], next: KubeNode['status']): Context {
    const { sim } = this.#parts;
    const cause = isReady(next) && !isReady(before) ? afterRepair(sim, ctx) : ctx;
    const isOfDisk = changedPressures(before, next).some((reason) => reason.endsWith('DiskPressure'));
    return isOfDisk ? alongWith(cause, lastChange(sim, 'changed disk', sim.machine.name)) : cause;
  }

  *#sendStatus(ctx: Context): Task<void> {
    const { client, options } = this.#parts;
    const node = this.#node;
    if (node === undefined || this.#isDeleted) return;
    const next = nodeStatus(this.#facts(), node.status.conditions ?? []);
    const wasReady = isReady(node.status);
    const bootId = next.nodeInfo?.bootID ?? '';
    if ((node.status.nodeInfo?.bootID ?? bootId) !== bootId)
      this.#recordEvent(ctx, 'Rebooted', `Node ${options.nodeName} has been rebooted, boot id: ${bootId}`, 'Warning');
    const sent = yield* client.patch(
      this.#causeOfReport(ctx, node.status, next),
      nodes,
      undefined,
      options.nodeName,
      nodeStatusPatch(next, node.status, this.#imagesChanged),
      'strategic',
      'status',
    );
    if (!sent.ok) return;
    this.#node = sent.value;
    this.#imagesChanged = false;
    this.#reportedUs = this.#parts.sim.clock.nowUs;
    for (const reason of changedPressures(node.status, sent.value.status))
      this.#recordEvent(ctx, reason, `Node ${options.nodeName} status is now: ${reason}`);
    if (isReady(sent.value.status) !== wasReady) {
      const reason = wasReady ? 'NodeNotReady' : 'NodeReady';
      this.#recordEvent(ctx, reason, `Node ${options.nodeName} status is now: ${reason}`);
    }
  }

  /** Records that the node's CSINode exists. */
  markStorage(ctx: Context): void {
    if (!this.#lacksStorage) return;
    this.#lacksStorage = false;
    this.#parts.sim.spawn(this.report(ctx));
  }

  /** Records that a client deleted the Node. The kubelet does not register it again before its next start. */
  markDeleted(): void {
    this.#isDeleted = true;
  }

  /**
   * Without a Node, a real kubelet computes its conditions anew for each pod that it handles, and reports them again.
   */
  notePod(ctx: Context): void {
    if (this.#isDeleted) this.#recordConditions(ctx);
  }

  /** Takes over a new version of the Node from the watch. */
  update(node: KubeNode, ctx: Context): void {
    const previous = this.#node;
    if (previous === undefined) return;
    const cordoned = node.spec.unschedulable === true;
    if (cordoned !== (previous.spec.unschedulable === true)) {
      const reason = cordoned ? 'NodeNotSchedulable' : 'NodeSchedulable';
      this.#recordEvent(ctx, reason, `Node ${node.metadata.name} status is now: ${reason}`);
    }
    if (Number(node.metadata.resourceVersion) > Number(previous.metadata.resourceVersion)) this.#node = node;
  }

  #startHeartbeats(ctx: Context): void {
    const { sim, settings } = this.#parts;
    const leaseMs = settings.nodeLeaseDurationSeconds * RENEW_MS_PER_SECOND;
    const statusMs = periodMs(settings.nodeStatusUpdateFrequency);
    const renew = (): Task<void> => this.#renewLease(ctx);
    const reportUs = periodMs(settings.nodeStatusReportFrequency) * 1000;
    const check = (): Task<void> => this.#checkStatus(ctx, reportUs);
    // With the default settings one timer serves both, which halves the events of an idle node.
    if (leaseMs === statusMs) return sim.spawn(repeat(sim, leaseMs, [renew, check]));
    sim.spawn(repeat(sim, leaseMs, [renew]));
    sim.spawn(repeat(sim, statusMs, [check]));
  }

  *#checkStatus(ctx: Context, reportUs: Micros): Task<void> {
    const { sim, runtime } = this.#parts;
    this.#parts.checkNetwork(ctx);
    if (this.#imagesChanged) yield* this.#refreshImages(ctx, runtime);
    const isDue = sim.clock.nowUs - this.#reportedUs >= reportUs;
    if (this.#imagesChanged || this.#isOutdated() || isDue) yield* this.report(ctx);
  }

  /**
   * True if an earlier report of a change did not reach the API server, or if a client has changed the status since.
   */
  #isOutdated(): boolean {
    if (this.#node === undefined) return false;
    const { status } = this.#node;
    const pressures = this.#parts.pressures();
    const isWell = pressures.length + this.#problems().length === 0;
    if (isWell && status === this.#wellStatus) return false;
    if (extendedChanges(status) !== undefined) return true;
    if (isReady(status) !== (this.#problems().length === 0) || !hasPressures(status, pressures)) return true;
    if (isWell) this.#wellStatus = status;
    return false;
  }

  *#renewLease(ctx: Context): Task<void> {
    const { sim, client, options, settings } = this.#parts;
    const spec = {
      holderIdentity: options.nodeName,
      leaseDurationSeconds: settings.nodeLeaseDurationSeconds,
      renewTime: sim.clock.calendar.microTimestamp(sim.clock.nowUs),
    };
    if (this.#lease === undefined) {
      const got = yield* client.get(ctx, leases, LEASE_NAMESPACE, options.nodeName);
      if (got.ok) this.#lease = got.value;
      else if (got.status.reason === 'NotFound') {
        const created = yield* client.create(ctx, leases, {
          apiVersion: 'coordination.k8s.io/v1',
          kind: 'Lease',
          metadata: { name: options.nodeName, namespace: LEASE_NAMESPACE, ownerReferences: this.#owner() },
          spec,
        });
        if (created.ok) this.#lease = created.value;
        return;
      }
    }
    if (this.#lease === undefined) return;
    // Spreading is slow for the most frequent write. Only a client can have added other fields to the spec.
    const { apiVersion, kind, metadata, spec: before } = this.#lease;
    const hasOthers = Object.keys(before).some((key) => !(key in spec));
    const renewed = yield* client.update(ctx, leases, {
      apiVersion,
      kind,
      metadata,
      spec: hasOthers ? { ...before, ...spec } : spec,
    });
    this.#lease = renewed.ok ? renewed.value : undefined;
  }

  #owner(): { apiVersion: string; kind: string; name: string; uid: string }[] {
    const node = this.#node;
    return node === undefined
      ? []
      : [{ apiVersion: 'v1', kind: 'Node', name: node.metadata.name, uid: node.metadata.uid }];
  }

  /** Waits for the container runtime. A node without one is not registered, because it cannot run pods. */
  *#awaitRuntime(ctx: Context): Task<void> {
    const { sim, runtime } = this.#parts;
    for (;;) {
      const status = yield* runtime.call(ctx, 'Status', {});
      if (status.ok) {
        this.#runtimeVersion = status.value.version;
        return;
      }
      yield* sleep(sim, RETRY_MS, true);
    }
  }

  *#refreshImages(ctx: Context, runtime: RuntimeClient): Task<void> {
    const listed = yield* runtime.call(ctx, 'ListImages', {});
    if (!listed.ok) return;
    this.#images = listed.value;
    this.#imagesChanged = true;
  }

  #problems(): readonly string[] {
    const problems = this.#parts.problems();
    return this.#lacksStorage ? [...problems, 'CSINode is not yet initialized'] : problems;
  }

  #facts(): NodeFacts {
    const { sim, options, settings, allocatable } = this.#parts;
    return {
      options,
      capacity: asReported(capacityOf(settings, options.capacity), releaseOf(sim)),
      allocatable: asReported(allocatable, releaseOf(sim)),
      address: sim.machine.address,
      port: settings.port,
      identity: machineIdentity(sim.machine),
      runtimeVersion: this.#runtimeVersion,
      declaredFeatures: declaredFeaturesOf(releaseOf(sim)),
      images: this.#images,
      problems: this.#problems(),
      pressures: this.#parts.pressures(),
      now: sim.clock.timestamp,
    };
  }

  #recordConditions(ctx: Context): void {
    for (const reason of ['NodeHasSufficientMemory', 'NodeHasNoDiskPressure', 'NodeHasSufficientPID']) {
      this.#recordEvent(ctx, reason, `Node ${this.#parts.options.nodeName} status is now: ${reason}`);
    }
  }

  #recordEvent(ctx: Context, reason: string, message: string, type: 'Normal' | 'Warning' = 'Normal'): void {
    const { sim, options, recorder } = this.#parts;
    recorder.event(
      ctx,
      nodeReference(releaseOf(sim), options.nodeName, this.#node?.metadata.uid),
      type,
      reason,
      message,
    );
  }
}

/** Each pause is up to 4 % longer, so that the nodes do not stay in step. */
function* repeat(sim: Sim, everyMs: number, steps: readonly (() => Task<void>)[]): Task<void> {
  for (;;) {
    for (const step of steps) yield* step();
    yield* sleep(sim, everyMs + sim.rng.below(Math.min(Math.ceil(everyMs / 25), 2 ** 31)), true);
  }
}

function isUnderNoPressure({ conditions = [] }: NodeStatus): boolean {
  const pressures = conditions.filter(({ type }) => type.endsWith('Pressure'));
  return pressures.length > 0 && pressures.every(({ status }) => status === 'False');
}

function isReady(status: NodeStatus): boolean {
  return status.conditions?.some((condition) => condition.type === 'Ready' && condition.status === 'True') ?? false;
}
