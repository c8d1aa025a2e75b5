// Gives the readers of a controller, the scheduler and a node their view of a cluster.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { NETFILTER_SLOT, type Ruleset } from '../../base/sim/netfilter.ts';
import { runChanges } from '../../base/sim/process-history.ts';
import type { Micros } from '../../base/sim/sim.ts';
import type { BoxAddress } from '../../pictures/inside/box-types.ts';
import type { LoopBox } from '../../pictures/inside/loop/loop-types.ts';
import type { NodeBox } from '../../pictures/inside/node/node-types.ts';
import { queueRecords } from '../../components/client/queue-records.ts';
import { readCniConfiguration } from '../../components/node/cni-files.ts';
import type { ProxyRuleset } from '../../components/node/kube-proxy/proxy-ruleset.ts';
import { pluginFoundAt } from '../../components/node/plugin-history.ts';
import { runtimeOf } from '../../components/node/runtime/products/registry.ts';
import { explainDecision, isDecisionDetail } from '../../components/scheduler/explain.ts';
import { nodeNamed } from '../../components/scheduler/snapshot.ts';
import type { Cluster } from '../cluster-types.ts';
import { readLoop } from '../../explain/boxes/loop/loop-box.ts';
import type { LoopSource } from '../../explain/boxes/loop/loop-source.ts';
import type { MachineSource } from '../../explain/boxes/machine-source.ts';
import { readNode } from '../../explain/boxes/node/node-box.ts';
import type { ClusterPicture } from '../../explain/view-model/picture-types.ts';
import { instanceName } from '../wiring/machines.ts';
import { nodeSpans } from './node-spans.ts';
import { withoutValuesOf } from '../../explain/judge/hidden-secrets.ts';
import { secretsAround } from './pod-secrets.ts';
import type { SpanRecord } from '../../base/sim/span-ring.ts';

export function observeLoop(cluster: Cluster, address: BoxAddress, timeUs?: Micros): LoopBox | undefined {
  const { kernel, store } = cluster.parts;
  const machines = new Map(kernel.processes().map(({ name, machine }) => [name, machine.name]));
  const pass = passOfStep(cluster, address);
  const held = pass !== undefined && pass.endUs >= 0 && timeUs === address.step?.atUs ? pass : undefined;
  const source: LoopSource = {
    // A step shows when its write is stored, a moment before the pass ends.
    ...machineSource(cluster, held === undefined ? timeUs : Math.max(timeUs ?? 0, held.endUs)),
    queues: queueRecords(kernel),
    machineOf: (process) => machines.get(process),
    spansAfter: ({ id, startUs }, toUs) => kernel.trace.between(startUs, toUs, id % 2 === 1),
    versions: (object, revision) => store.versionsAround(object, revision),
    revisionOf: (object, atUs) => Number(store.objectAt(object, atUs)?.metadata.resourceVersion ?? 0),
    scheduling({ end: { detail } }) {
      const table = explainDecision(detail);
      return table && isDecisionDetail(detail)
        ? { pod: detail.input.pod, table, node: (name) => nodeNamed(detail.input.snapshot, name) }
        : undefined;
    },
  };
  // In the present, the box follows the newest work again.
  const isFollowing = pass !== undefined && timeUs !== undefined;
  return readLoop(source, address, {
    follows: address.follows ?? (isFollowing ? pass.object : undefined),
    pass: held?.id,
  });
}

/** The span of a step is a pass, or follows from one. */
function passOfStep({ parts: { kernel } }: Cluster, { step }: BoxAddress): SpanRecord | undefined {
  let span = step && kernel.trace.get(step.span);
  while (span !== undefined && ['request', 'serve', 'commit'].includes(span.kind)) span = kernel.trace.get(span.cause);
  return span?.kind === 'reconcile' ? span : undefined;
}

export function observeNode(cluster: Cluster, address: BoxAddress, timeUs?: Micros): NodeBox | undefined {
  const { kernel, machines, store } = cluster.parts;
  const { name } = address;
  const machine = machines.nodes.find((each) => each.name === name);
  if (machine === undefined) return undefined;
  const ruleset = machine.kernel.get(NETFILTER_SLOT) as (ProxyRuleset & Ruleset) | undefined;
  const mode = ruleset?.format === 'nftables' ? 'nftables' : ruleset?.ipvs ? 'ipvs' : 'iptables';
  const earlier = timeUs !== undefined && timeUs < cluster.nowUs ? pluginFoundAt(kernel, name, timeUs) : undefined;
  return readNode(
    {
      ...machineSource(cluster, timeUs),
      name,
      product: runtimeOf(machine),
      plugin: earlier ? earlier.type : readCniConfiguration(machine)?.types[0],
      rules: ruleset && { mode, blocks: ruleset.blocks },
      spans: nodeSpans(kernel, name),
      masked: (pod, text) =>
        withoutValuesOf(
          secretsAround(store, store.objectAt(`pods/${pod}`, timeUs), store.listAt('secrets', timeUs)),
          text,
        ),
    },
    address,
  );
}

function machineSource(cluster: Cluster, timeUs: Micros | undefined): MachineSource {
  const { kernel, store, machines } = cluster.parts;
  const { nowUs, faults } = cluster;
  const atUs = Math.min(timeUs ?? nowUs, nowUs);
  const pastUs = atUs < nowUs ? atUs : undefined;
  const processes = kernel.processes();
  const stateOf: MachineSource['stateOf'] = (of, name) => {
    const next = runChanges(kernel, of, name).find((change) => change.atUs > atUs);
    if (next !== undefined) return next.from;
    if (of === 'machine')
      return kernel.machines.some((machine) => machine.name === name && kernel.isOn(machine)) ? 'running' : 'stopped';
    const process = processes.find((each) => each.name === name);
    return process?.isPaused ? 'paused' : process?.up ? 'running' : 'stopped';
  };
  const apiServers = [
    'kube-apiserver',
    ...machines.controlPlanes.map((machine) => instanceName(machines, 'kube-apiserver', machine)),
  ];
  let picture: ClusterPicture | undefined;
  return {
    atUs,
    nowUs,
    catalog: store.catalogAt(pastUs),
    faults: faults.marks(pastUs),
    isApiDown: apiServers.every((name) => stateOf('process', name) !== 'running'),
    span: (id) => kernel.trace.get(id),
    object: <T extends KubeObject>(object: string) => store.objectAt(object, pastUs) as T | undefined,
    list: (plural) => store.listAt(plural, pastUs),
    picture: () => (picture ??= cluster.picture(pastUs)),
    why: (object) => cluster.why(object, pastUs),
    stateOf,
    changesOf: (of, name) => runChanges(kernel, of, name),
  };
}
