// Tracks which pods each Service selects, for both endpoint controllers.
// Models staging/src/k8s.io/endpointslice/util/controller_utils.go.
import { pods } from '../../../api/core/pod/kind.ts';
import { isPodReady, isPodTerminal, podCondition } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { services } from '../../../api/core/service/kind.ts';
import type { Service, ServicePort } from '../../../api/core/service/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { matchesLabels } from '../../../api/shared/selectors/selector.ts';
import type { InformerHandlers } from '../../client/informer-types.ts';
import type { Tools } from '../define-controller.ts';

/** A port of a Service, with the port number of one pod. */
export interface ResolvedPort {
  readonly name: string;
  readonly port: number;
  readonly protocol: 'TCP' | 'UDP' | 'SCTP';
  readonly appProtocol?: string;
}

export interface ServiceMembers {
  /** All pods that match the Service's selector, in any state. */
  of(serviceKey: string): Iterable<Pod>;
  readonly onService: (tools: Tools<ServiceMembers>) => InformerHandlers<Service>;
  readonly onPod: (tools: Tools<ServiceMembers>) => InformerHandlers<Pod>;
}

const byNamespace = 'namespace';
/** Services with more pods than this wait for more changes before their pass. */
const membersAtOnce = 100;
const maxWaitMs = 1000;

/** Must be called in a controller's `memory`. */
export function createServiceMembers(tools: Tools): ServiceMembers {
  tools.informer(pods).addIndex(byNamespace, (pod) => [pod.metadata.namespace ?? '']);
  tools.informer(services).addIndex(byNamespace, (service) => [service.metadata.namespace ?? '']);
  const members = new Map<string, Map<string, Pod>>();

  function gather(service: Service): void {
    const matching = new Map<string, Pod>();
    for (const pod of tools.informer(pods).byIndex(byNamespace, service.metadata.namespace ?? '')) {
      if (matchesLabels(service.spec.selector, pod.metadata.labels)) matching.set(keyOf(pod), pod);
    }
    members.set(keyOf(service), matching);
  }

  return {
    of: (serviceKey) => members.get(serviceKey)?.values() ?? [],
    onService: ({ queue }) => ({
      add(service, ctx) {
        gather(service);
        queue.add(keyOf(service), ctx);
      },
      update(service, previous, ctx) {
        if (service.spec.selector !== previous.spec.selector) gather(service);
        queue.add(keyOf(service), ctx);
      },
      delete(service, ctx) {
        members.delete(keyOf(service));
        queue.add(keyOf(service), ctx);
      },
    }),
    onPod: ({ queue, informer }) => {
      const see = (pod: Pod, gone: boolean, relevant: boolean, ctx: Parameters<typeof queue.add>[1]): void => {
        for (const service of informer(services).byIndex(byNamespace, pod.metadata.namespace ?? '')) {
          const key = keyOf(service);
          const known = members.get(key);
          const matches = !gone && matchesLabels(service.spec.selector, pod.metadata.labels);
          if (!matches && known?.size === 0) continue;
          const had = known?.has(keyOf(pod)) ?? false;
          if (matches) known?.set(keyOf(pod), pod);
          else known?.delete(keyOf(pod));
          if (relevant && (matches || had)) queue.addAfter(key, delayMs(known?.size ?? 0), ctx);
        }
      };
      return {
        add: (pod, ctx) => see(pod, false, hasEndpoint(pod, 'with-terminating'), ctx),
        update: (pod, previous, ctx) => see(pod, false, endpointChanged(pod, previous), ctx),
        delete: (pod, ctx) => see(pod, true, true, ctx),
      };
    },
  };
}

/**
 * Simplified: upstream reconciles at once for any number of pods, at a cost that grows with the square of the number.
 */
function delayMs(members: number): number {
  return members <= membersAtOnce ? 0 : Math.min(members, maxWaitMs);
}

/** Whether a field changed that the pod's endpoint shows. */
function endpointChanged(pod: Pod, previous: Pod): boolean {
  return (
    pod.metadata.deletionTimestamp !== previous.metadata.deletionTimestamp ||
    pod.metadata.labels !== previous.metadata.labels ||
    pod.status.podIP !== previous.status.podIP ||
    pod.spec.nodeName !== previous.spec.nodeName ||
    pod.spec.hostname !== previous.spec.hostname ||
    isPodTerminal(pod) !== isPodTerminal(previous) ||
    isPodReady(pod) !== isPodReady(previous)
  );
}

/**
 * Whether the pod has an endpoint: it has an address and has not finished. Terminating pods count only with
 * `with-terminating`.
 */
export function hasEndpoint(pod: Pod, terminating: 'with-terminating' | 'without-terminating'): boolean {
  if (terminating === 'without-terminating' && pod.metadata.deletionTimestamp !== undefined) return false;
  return pod.status.podIP !== undefined && pod.status.podIP !== '' && !isPodTerminal(pod);
}

/** Caches the ports of Services that use no named ports, because they are the same for all pods. */
const numberedPorts = new WeakMap<Service, readonly ResolvedPort[]>();

/** The Service's ports with the port numbers of `pod`. Leaves out named ports that the pod does not have. */
export function resolvePorts(service: Service, pod: Pod): readonly ResolvedPort[] {
  const known = numberedPorts.get(service);
  if (known !== undefined) return known;
  const resolved: ResolvedPort[] = [];
  for (const wanted of service.spec.ports ?? []) {
    const port = targetOf(wanted, pod);
    if (port === undefined) continue;
    const { name = '', protocol = 'TCP', appProtocol } = wanted;
    resolved.push({ name, port, protocol, ...(appProtocol === undefined ? {} : { appProtocol }) });
  }
  const numbered = (service.spec.ports ?? []).every(({ targetPort }) => typeof targetPort !== 'string');
  if (numbered) numberedPorts.set(service, resolved);
  return resolved;
}

function targetOf({ targetPort, port, protocol = 'TCP' }: ServicePort, pod: Pod): number | undefined {
  if (targetPort === undefined || targetPort === '' || targetPort === 0) return port;
  if (typeof targetPort === 'number') return targetPort;
  const sidecars = pod.spec.initContainers?.filter(({ restartPolicy }) => restartPolicy === 'Always') ?? [];
  for (const container of [...pod.spec.containers, ...sidecars]) {
    const named = container.ports?.find((one) => one.name === targetPort && (one.protocol ?? 'TCP') === protocol);
    if (named !== undefined) return named.containerPort;
  }
  return undefined;
}

/** Groups items by their ports. Equal lists of ports belong to the same group. */
export class PortGroups<Group> {
  readonly #byList = new Map<readonly ResolvedPort[], Group>();
  readonly #byText = new Map<string, Group>();

  /** The group for these ports. Creates it if there is none. */
  of(ports: readonly ResolvedPort[], make: () => Group): Group {
    const known = this.#byList.get(ports);
    if (known !== undefined) return known;
    const text = ports.map((port) => `${port.name}:${port.port}/${port.protocol}`).join();
    const group = this.#byText.get(text) ?? make();
    this.#byText.set(text, group);
    this.#byList.set(ports, group);
    return group;
  }

  /** All groups, sorted by the text of their ports. */
  all(): readonly Group[] {
    return [...this.#byText.entries()].sort(([left], [right]) => (left < right ? -1 : 1)).map(([, group]) => group);
  }
}

export function isHeadless(service: Service): boolean {
  return service.spec.clusterIP === 'None';
}

/** The pod's name in the DNS records of its headless Service. Undefined if it has none. */
export function hostnameOf(service: Service, pod: Pod): string | undefined {
  const { hostname, subdomain } = pod.spec;
  if (hostname === undefined || hostname === '' || subdomain !== service.metadata.name) return undefined;
  return pod.metadata.namespace === service.metadata.namespace ? hostname : undefined;
}

/**
 * The time of the latest change that the endpoints contain. With it, clients measure how long a change takes to reach
 * the nodes.
 * Simplified: considers only the readiness of pods and the creation of the Service, not every change.
 */
export function triggerTime(service: Service, members: Iterable<Pod>): string {
  let latest = service.metadata.creationTimestamp;
  for (const pod of members) {
    const since = podCondition(pod, 'Ready')?.lastTransitionTime;
    if (since !== undefined && since > latest) latest = since;
  }
  return latest;
}
