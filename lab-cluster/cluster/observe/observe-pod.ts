// Gives the box of a pod its facts, for any moment since its creation. A deleted pod stays until another one takes its
// name.
import type { Pod } from '../../api/core/pod/types.ts';
import { type KubeObject, keyOf } from '../../api/shared/object/object.ts';
import { slot } from '../../base/sim/machine.ts';
import { NETFILTER_SLOT } from '../../base/sim/netfilter.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import type { BoxAddress } from '../../pictures/inside/box-types.ts';
import type { PodBox } from '../../pictures/inside/pod-types.ts';
import { lookKey } from '../../pictures/legend/looks.ts';
import { ProxyRuleset } from '../../components/node/kube-proxy/proxy-ruleset.ts';
import { routedPods } from '../../components/node/kube-proxy/route-records.ts';
import { forgottenUntil, podRecords } from '../../components/node/pod-records.ts';
import { memoryRoom } from '../../components/node/runtime/program-faults.ts';
import { isMemoryGuessed, isServerUncounted } from '../../components/node/runtime/server-memory.ts';
import type { Cluster } from '../cluster-types.ts';
import { podBoxOf } from '../../explain/boxes/pod/pod-box.ts';
import { type ContainerFault, membersOf, type PodFacts, type Version } from '../../explain/boxes/pod/pod-facts.ts';
import { withoutValuesOf } from '../../explain/judge/hidden-secrets.ts';
import { secretsAround } from './pod-secrets.ts';
import { containerOf } from '../../explain/judge/mistakes.ts';
import { firstProcessOf } from './container-process.ts';
import { lastWords, locate, runsPlaceholder } from './observe-containers.ts';

type Lifetime = Pick<PodFacts, 'pod' | 'versions' | 'createdUs' | 'goneUs'> & {
  /** When another pod took its name. */
  readonly replacedUs: number;
};

const PROGRAM_FAULTS: Readonly<Record<string, ContainerFault['fault']>> = {
  'hang-program': 'hang',
  'fail-program': 'fail',
  'leak-memory': 'leak',
  'kill-program': 'kill',
};

export function podBox(
  cluster: Cluster,
  address: BoxAddress,
  timeUs?: number,
  scale?: PodFacts['scale'],
): PodBox | undefined {
  const {
    nowUs,
    parts: { store, kernel, application },
  } = cluster;
  const atUs = Math.min(timeUs ?? nowUs, nowUs);
  const pastUs = atUs < nowUs ? atUs : undefined;
  const lifetime = lifetimeAt(cluster, `pods/${address.name}`, atUs);
  if (lifetime === undefined) return undefined;
  const { pod, goneUs = Infinity } = lifetime;
  const { uid, namespace = '' } = pod.metadata;
  // Its owner may have gone before it.
  const alive = lifetime.versions.findLast(({ value }) => value.metadata.deletionTimestamp === undefined);
  const last = goneUs <= atUs || pod.metadata.deletionTimestamp !== undefined ? alive : undefined;
  const model = application.at(last?.timeUs ?? pastUs);
  const top = model.around.topOwner(last?.value ?? pod);
  const owner = workloadOf(top) === undefined ? pod : top;
  const unknown = model
    .assumptionsOf(last?.value ?? pod)
    .filter(({ about }) => about === 'image')
    .map(containerOf);
  const records = podRecords(kernel, uid);
  const runs = records.filter((record) => record.kind === 'run');
  const known = new Map<string, unknown>();
  const versionsOf = (object: string): readonly Version[] => slot(known, object, () => store.versionsOf(object));
  const list = <T extends KubeObject>(plural: string): readonly T[] =>
    slot(known, plural, () =>
      store.listAt<T>(plural, pastUs).filter(({ metadata }) => metadata.namespace === namespace),
    );
  const secrets = secretsAround(store, pod, list('secrets'));
  const facts: PodFacts = {
    ...lifetime,
    ...faultsOf(cluster, lifetime, atUs),
    ...trafficOf(cluster, lifetime),
    ...{ atUs, nowUs, owner, records, list, versionsOf, scale },
    release: store.release,
    why: goneUs <= atUs ? undefined : cluster.why(`pods/${address.name}`, pastUs),
    whyOf: (object) => cluster.why(object, pastUs),
    forgottenUs:
      forgottenUntil(kernel, uid) ??
      (records.length === 0 && pod.status.podIP !== undefined ? lifetime.goneUs : undefined),
    instantOf: (timestamp) => kernel.calendar.instantOf(timestamp),
    isAssumed(name) {
      const image = membersOf(pod).find(({ spec }) => spec.name === name)?.spec.image;
      const own = runs.filter((run) => run.name === name && run.container.config.image === image);
      return (
        unknown.includes(name) || own.some(({ container, unsimulated = [] }) => runsPlaceholder(container, unsimulated))
      );
    },
    isMemoryKnown: ({ container, sockets = [] }) =>
      !isMemoryGuessed(container) && !(sockets.length > 0 && isServerUncounted(container)),
    presentMemory({ container }) {
      const found = pastUs === undefined ? locate(kernel, pod, container.id) : undefined;
      return found && memoryRoom(found.machine, found.record).usedBytes;
    },
    processOf: (run) => firstProcessOf(pod, run),
    lastLine: (name) => lastWords(kernel, pod, name, atUs).at(-1),
    masked: (text) => withoutValuesOf(secrets, text),
  };
  return podBoxOf(facts, address, cluster.diagrams.looks.all.get(lookKey(namespace, owner.metadata.name)));
}

function lifetimeAt({ parts: { store, kernel } }: Cluster, object: string, atUs: number): Lifetime | undefined {
  const all = store.versionsOf(object);
  const pod = all.findLast(({ timeUs, value }) => timeUs <= atUs && value !== undefined)?.value as Pod | undefined;
  if (pod === undefined) return undefined;
  const isOwn = (version: Version): boolean => version.value?.metadata.uid === pod.metadata.uid;
  const versions = all.filter(isOwn);
  const [gone, next] = all.slice(all.findLastIndex(isOwn) + 1);
  const { isFirst = false, timeUs = 0 } = versions[0] ?? {};
  const createdUs = isFirst
    ? timeUs
    : Math.min(timeUs, Math.max(0, kernel.calendar.instantOf(pod.metadata.creationTimestamp)));
  return {
    pod,
    versions: versions as readonly Version[] as readonly Version<Pod>[],
    createdUs,
    goneUs: gone?.timeUs,
    replacedUs: next?.timeUs ?? Infinity,
  };
}

function faultsOf(
  { faults }: Cluster,
  { pod, createdUs, goneUs = Infinity }: Lifetime,
  atUs: number,
): Pick<PodFacts, 'faults' | 'powerCutsUs' | 'isNodeLost'> {
  const prefix = `${keyOf(pod)}/`;
  const node = pod.spec.nodeName;
  const { known } = faults;
  const during = known.filter(({ beganUs }) => createdUs <= beganUs && beganUs < goneUs);
  const silencing = [`switch-off ${node}`, `unplug ${node}`, `kill kubelet/${node}`, `pause kubelet/${node}`];
  return {
    faults: during.flatMap(({ id, kind, target, beganUs, endedUs }) => {
      const fault = PROGRAM_FAULTS[kind.name];
      return fault && target.startsWith(prefix)
        ? [{ id, fault, container: target.slice(prefix.length), fromUs: beganUs, untilUs: endedUs }]
        : [];
    }),
    powerCutsUs: during
      .filter(({ kind, target }) => kind.name === 'switch-off' && target === node)
      .map(({ beganUs }) => beganUs),
    isNodeLost: faults
      .activeAt(atUs)
      .some((each) => known.includes(each) && silencing.includes(`${each.kind.name} ${each.target}`)),
  };
}

function trafficOf(
  { parts: { kernel, packets } }: Cluster,
  lifetime: Lifetime,
): Pick<PodFacts, 'isRoutedNow' | 'requestsBetween'> {
  const { pod, versions, createdUs, replacedUs } = lifetime;
  const key = keyOf(pod);
  const ip = versions.findLast(({ value }) => value.status.podIP)?.value.status.podIP;
  const declared = pod.spec.containers.flatMap(({ ports = [] }) =>
    ports.map(({ containerPort }) => `${ip}:${containerPort}`),
  );
  return {
    isRoutedNow(service) {
      const rules = kernel.machines.map((machine) => kernel.isPlugged(machine) && machine.kernel.get(NETFILTER_SLOT));
      const blocks = new Set(rules.map((each) => (each instanceof ProxyRuleset ? each.block(service) : undefined)));
      return [...blocks].some((block) => routedPods(block).has(pod.metadata.uid));
    },
    *requestsBetween(fromUs, untilUs) {
      for (const request of packets.requests.since(Math.max(fromUs, createdUs))) {
        if (request.startUs > untilUs) return;
        // A request names no pod if it went to a node's address, or if the sandbox was gone.
        const isAtAddress = pod.spec.hostNetwork
          ? declared.includes(request.endpoint)
          : request.endpoint.startsWith(`${ip}:`);
        const isOwn =
          request.pod === '' ? isAtAddress : request.pod === key && (isAtAddress || request.startUs < replacedUs);
        if (isOwn && !request.isReplaced && request.origin !== 'assumed') yield request;
      }
    },
  };
}
