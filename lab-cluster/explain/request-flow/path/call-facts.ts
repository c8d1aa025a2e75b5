// Lists the calls of a record, each with the objects that it met, as they were at its time.
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Service } from '../../../api/core/service/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { CLUSTER_DOMAIN } from '../../../components/network/dns.ts';
import type { PacketHop } from '../../../components/network/packet-walk-types.ts';
import type { RecordedCall } from '../../../components/network/record/record-types.ts';
import type { HopAct } from '../../../components/network/walk-words.ts';
import type { PathSource } from './path-source.ts';

export interface CallFacts extends RecordedCall {
  readonly source: PathSource;
  readonly parent: CallFacts | undefined;
  /** The hops on the way there. */
  readonly way: readonly PacketHop[];
  readonly pods: readonly Pod[];
  readonly services: readonly Service[];
  readonly sender: Pod | undefined;
  /** The pod to which the packet was sent, even if it did not arrive. */
  readonly receiver: Pod | undefined;
  /** The Service whose address was called. */
  readonly ruled: Service | undefined;
  /** The Service whose name DNS knew. */
  readonly named: Service | undefined;
  /** The Service that the receiver, a proxy, chose. */
  readonly backend: Service | undefined;
}

/** Depth first. */
export function callFacts(
  source: PathSource,
  call: RecordedCall,
  parent?: CallFacts,
): readonly [CallFacts, ...CallFacts[]] {
  const { request, walk, lookup } = call;
  const { startUs, from } = request;
  const pods = source.listAt<Pod>('pods', startUs);
  const services = source.listAt<Service>('services', startUs);
  const known = lookup?.queries.find(({ code, alias }) => code === 'NOERROR' || alias !== undefined)?.name;
  const facts: CallFacts = {
    ...call,
    source,
    parent,
    way: walk.hops.filter(({ direction, place }) => direction === 'out' && place !== 'coredns'),
    pods,
    services,
    sender: withKey(pods, from.kind === 'internet' ? undefined : from.pod),
    receiver: withKey(pods, request.pod) ?? podAtEndpoint(pods, request.endpoint),
    ruled: ruledService(source, call, services),
    named: services.find((service) => `.${known}`.endsWith(`.${fullNameOf(service)}`)),
    backend: withKey(services, source.backendOf(request)),
  };
  return [facts, ...ownCalls(call).flatMap((each) => callFacts(source, each, facts))];
}

export function ownCalls({ calls }: RecordedCall): readonly RecordedCall[] {
  return calls.filter(({ request }) => !request.isReplaced);
}

/** Paths and answers pass from tier to tier, so the Secrets of each pod on the request's way count. */
export function withoutSecrets(call: CallFacts, text: string): string {
  if (call.parent !== undefined) return withoutSecrets(call.parent, text);
  const receiversOf = ({ request, calls }: RecordedCall): readonly string[] => [
    request.pod,
    ...calls.flatMap(receiversOf),
  ];
  const pods = new Set([...(call.sender ? [keyOf(call.sender)] : []), ...receiversOf(call)]);
  return [...pods].reduce((rest, pod) => call.source.masked(pod, rest), text);
}

export function fullNameOf({ metadata }: Service): string {
  return `${metadata.name}.${metadata.namespace}.svc.${CLUSTER_DOMAIN}`;
}

export function actIn<Type extends HopAct['type']>(
  hops: readonly PacketHop[],
  type: Type,
): Extract<HopAct, { type: Type }> | undefined {
  return hops.map(({ act }) => act).find((act): act is Extract<HopAct, { type: Type }> => act?.type === type);
}

export function addressIn(endpoint: string): string {
  return endpoint.replace(/:\d+$/, '');
}

export function portIn(endpoint: string): number {
  return Number(endpoint.split(':')[1] ?? 0);
}

export function declaresPort({ spec }: Pod, port: number | string | undefined): boolean {
  return (
    port !== undefined &&
    spec.containers.some(({ ports = [] }) =>
      ports.some(({ name, containerPort }) => port === containerPort || port === name),
    )
  );
}

function withKey<T extends Pod | Service>(objects: readonly T[], key: string | undefined): T | undefined {
  return key ? objects.find((object) => keyOf(object) === key) : undefined;
}

/** The node does not know a pod in its own network, or one that has just given up its address. */
function podAtEndpoint(pods: readonly Pod[], endpoint: string): Pod | undefined {
  const [address, port] = [addressIn(endpoint), portIn(endpoint)];
  const owners = pods.filter(
    (pod) => pod.status.podIP === address && (pod.spec.hostNetwork !== true || declaresPort(pod, port)),
  );
  return owners.find((pod) => !isPodTerminal(pod)) ?? owners[0];
}

function ruledService(
  source: PathSource,
  { request, walk, lookup }: RecordedCall,
  services: readonly Service[],
): Service | undefined {
  const hasNoAddress = request.address === '' && (lookup !== undefined || request.service === '');
  if (request.via !== undefined || hasNoAddress || actIn(walk.hops, 'hostPort')) return undefined;
  const byAddress = services.find(({ spec }) => spec.clusterIP === request.address);
  const service = withKey(services, walk.chain?.service) ?? byAddress ?? withKey(services, source.serviceOf(request));
  const isDirect = request.pod !== '' && addressIn(request.endpoint) === request.address;
  return isDirect || (service?.spec.clusterIP || 'None') === 'None' ? undefined : service;
}
