// The ports of a pod, the Services that send requests to it, and the race between the two when it is deleted.
import type { Service } from '../../../api/core/service/types.ts';
import type { EndpointSlice } from '../../../api/discovery/endpoint-slice/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { matchesLabels } from '../../../api/shared/selectors/selector.ts';
import type { Period, PodDeletion, PodHistory } from '../../../pictures/inside/pod-history-types.ts';
import type { PodPort, PodService } from '../../../pictures/inside/pod-types.ts';
import { targetPortsOf } from '../../judge/facts/network/service-port-closed.ts';
import { containerPath } from './manifest-paths.ts';
import { covers, earliest, lastEnd } from './periods.ts';
import { type PodFacts, recordsOf } from './pod-facts.ts';
import { type Life, type Run, runAt } from './runs.ts';

const MAX_BUCKETS = 120;

interface OpenPort extends Period {
  readonly port: number;
  readonly protocol: string;
  readonly isLoopback: boolean;
}

export function portsOf(facts: PodFacts, life: Life, all: readonly Life[]): readonly PodPort[] {
  const { atUs, owner } = facts;
  const openIn = (each: Life): readonly OpenPort[] => openPorts(runAt(each, atUs)).filter((open) => covers(open, atUs));
  const declared = (life.spec.ports ?? []).map(({ containerPort: port, protocol = 'TCP' }) => ({ port, protocol }));
  // The stand-in for an unknown program listens on common ports. Only those that a Service names say something about
  // this pod.
  const isTarget = ({ port }: OpenPort): boolean =>
    servicesOf(facts).some(({ targetPorts }) => targetPorts.includes(port));
  const ports = [...declared, ...openIn(life).filter((open) => !life.isAssumed || isTarget(open))].filter(
    (each, index, list) => list.findIndex(({ port }) => port === each.port) === index,
  );
  const run = runAt(life, atUs);
  const record = run?.record;
  // A component opens its ports without a process.
  const isKnown =
    record !== undefined && atUs >= (record.socketsSinceUs ?? 0) && record.container.definition.component === undefined;
  // An image file lists only the main ports of a program. Its others, such as one for metrics, may well be open in a
  // real cluster.
  const mayHaveMore = openIn(life).some((open) => declared.some(({ port }) => port === open.port));
  return ports.map(({ port, protocol }) => {
    const server = (run === undefined ? [] : [life, ...all]).find((each) =>
      openIn(each).some((open) => open.port === port),
    );
    const isLoopback = server && openIn(server).some((open) => open.port === port && open.isLoopback);
    const closed =
      run === undefined || (isKnown && !mayHaveMore && !life.isAssumed && protocol === 'TCP') ? 'closed' : 'unknown';
    const state = server === undefined ? closed : isLoopback ? 'loopback' : server.isAssumed ? 'assumed' : 'open';
    return { port, protocol, state, path: containerPath(owner, life.spec.name, 'ports', [port, 'containerPort']) };
  });
}

export function servicesOf(facts: PodFacts): readonly PodService[] {
  const { pod, atUs } = facts;
  return facts.list<Service>('services').flatMap((service) => {
    const { selector = {}, clusterIP, type } = service.spec;
    if (type === 'ExternalName' || Object.keys(selector).length === 0 || !matchesLabels(selector, pod.metadata.labels))
      return [];
    const { name } = service.metadata;
    const endpoint =
      slicesOf(facts, name)
        .map((slice) => endpointIn(facts, slice))
        .find((state) => state !== 'none') ?? 'none';
    const routes = routesOf(facts, keyOf(service));
    const isForgotten = atUs < Math.min(facts.forgottenUs ?? 0, routes[0]?.fromUs ?? 0);
    const sendsHere =
      clusterIP === 'None' || isForgotten ? endpoint === 'ready' : routes.some((route) => covers(route, atUs));
    return [{ key: `services/${keyOf(service)}`, name, targetPorts: targetPortsOf(service, pod), endpoint, sendsHere }];
  });
}

/** A node whose kube-proxy is down or slow still has its old rules. */
export function routesOf(facts: PodFacts, service?: string): readonly Period[] {
  return recordsOf(facts, 'route', service).map((route, _, all) => {
    const isNewest = route === all.findLast(({ name }) => name === route.name);
    return {
      fromUs: route.atUs,
      untilUs: isNewest && route.untilUs !== undefined && facts.isRoutedNow(route.name) ? undefined : route.untilUs,
    };
  });
}

export function deletionOf(
  facts: PodFacts,
  lives: readonly Life[],
  services: readonly PodService[],
): PodDeletion | undefined {
  const { goneUs } = facts;
  const marked = facts.versions.find(({ value }) => value.metadata.deletionTimestamp !== undefined);
  const atUs = marked?.timeUs ?? goneUs;
  if (atUs === undefined) return undefined;
  const unlisted = services
    .flatMap(({ name }) => slicesOf(facts, name))
    .map((slice) => {
      const versions = facts.versionsOf(`endpointslices/${keyOf(slice)}`);
      const isReady = (index: number): boolean =>
        endpointIn(facts, versions[index]?.value as EndpointSlice | undefined) === 'ready';
      return versions.find(({ timeUs }, index) => timeUs >= atUs && isReady(index - 1) && !isReady(index))?.timeUs;
    });
  const open = lives
    .flatMap((life) => openPorts(runAt(life, atUs)))
    .filter(({ untilUs = Infinity }) => untilUs >= atUs);
  const closed = services
    .flatMap(({ targetPorts }) => targetPorts)
    .map((target) => lastEnd(open.filter(({ port }) => port === target)));
  return {
    atUs,
    graceS: marked?.value.metadata.deletionGracePeriodSeconds ?? 0,
    endpointUs: earliest(...unlisted),
    rulesUs: lastEnd(routesOf(facts).filter((route) => covers(route, atUs))),
    closedUs: earliest(...closed),
    goneUs,
  };
}

/** A request that still waits has no result yet. */
export function requestsOf(facts: PodFacts, fromUs: number, untilUs: number): PodHistory['requests'] {
  const bucketUs = 2 ** Math.ceil(Math.log2(Math.max(1, untilUs - fromUs) / MAX_BUCKETS));
  const buckets = new Map<string, PodHistory['requests'][number]>();
  for (const { startUs, outcome, result: end } of facts.requestsBetween(fromUs, untilUs)) {
    if (outcome === 'answered' && end === undefined) continue;
    const result = outcome === 'refused' ? outcome : outcome === 'answered' && end?.failure === '' ? outcome : 'failed';
    const key = `${result} ${Math.floor(startUs / bucketUs)}`;
    const { atUs = startUs, count = 0 } = buckets.get(key) ?? {};
    buckets.set(key, { atUs, count: count + 1, result });
  }
  return [...buckets.values()];
}

function openPorts(run: Run | undefined): readonly OpenPort[] {
  if (run?.record === undefined) return [];
  const {
    sockets = [],
    container: { program, definition },
  } = run.record;
  const serving = program.stages.findIndex(({ doing }) => doing === 'serving');
  const computed = {
    ports: serving < 0 ? [] : program.ports,
    loopbackPorts: program.loopbackPorts ?? [],
    protocol: 'TCP',
    fromUs: program.stages.slice(0, serving).reduce((sum, { ms = 0 }) => sum + ms * 1000, run.fromUs),
    untilUs:
      definition.component === undefined ? run.phases.find(({ phase }) => phase === 'SIGTERM')?.fromUs : undefined,
  };
  return [computed, ...sockets].flatMap(({ ports, loopbackPorts, protocol, fromUs, untilUs }) =>
    ports.map((port) => ({
      port,
      protocol,
      isLoopback: loopbackPorts.includes(port),
      fromUs,
      untilUs: earliest(untilUs, run.untilUs),
    })),
  );
}

function slicesOf(facts: PodFacts, service: string): readonly EndpointSlice[] {
  return facts
    .list<EndpointSlice>('endpointslices')
    .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === service);
}

function endpointIn({ pod }: PodFacts, slice: EndpointSlice | undefined): PodService['endpoint'] {
  const endpoint = slice?.endpoints?.find(({ targetRef }) => targetRef?.uid === pod.metadata.uid);
  if (endpoint === undefined) return 'none';
  return (endpoint.conditions?.ready ?? true)
    ? 'ready'
    : endpoint.conditions?.terminating
      ? 'terminating'
      : 'not ready';
}
