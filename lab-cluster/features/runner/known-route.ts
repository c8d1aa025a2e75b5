// Says what a request has shown about an application whose page the simulation cannot produce: its route, its port and
// its databases.
import type { Service } from '../../api/core/service/types.ts';
import type { Ingress } from '../../api/networking/ingress/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { STANDS_IN_FOR } from '../../api/shared/object/stand-in.ts';
import type { Path } from '../../api/shared/schema/field-path.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import type { Application } from '../../manifests/application/application.ts';
import { lacksRealPage } from '../../manifests/application/entrances/missing-page.ts';
import { type PlacedContainer, type Workload, workloadOf } from '../../manifests/application/workload.ts';
import { chosenPod } from '../../pictures/request/connections.ts';
import type { Call, RequestPath } from '../../pictures/request/request-types.ts';
import type { KnownFact, KnownRoute } from '../../pictures/result-types.ts';
import { pluralKeyOf } from './named-databases.ts';

/** Undefined if the request has failed, or if a program that the simulation really runs has produced the answer. */
export function knownRoute(cluster: Cluster, path: RequestPath): Omit<KnownRoute, 'databases'> | undefined {
  if (path.failure !== undefined) return undefined;
  const model = cluster.parts.application.at();
  const chain = forwardingChain(path);
  const [last, port] = [chain.at(-1), chain.at(-1)?.port?.number];
  const workload = receiverOf(last, cluster, model);
  const server = workload && port !== undefined ? serverAt(workload, port) : undefined;
  if (workload === undefined || server === undefined || port === undefined || !lacksRealPage(workload, server, model))
    return undefined;
  const hops = chain.flatMap((call) => [
    ...(call.route === undefined ? serviceHop(call, cluster) : routeHop(call, cluster)),
    ...(call.route === undefined && call !== last ? proxyHop(receiverOf(call, cluster, model)) : []),
    ...(call.route !== undefined && chain[chain.indexOf(call) + 1]?.service === undefined
      ? backendHop(call, chain, cluster)
      : []),
  ]);
  const { container } = server;
  const declared = container.ports?.findIndex(({ containerPort }) => containerPort === port) ?? -1;
  const field = [...server.path, ...(declared < 0 ? ['image'] : ['ports', declared, 'containerPort'])];
  const arrival = factOf(arrivalText(workload, last), pluralKeyOf(workload.object), field);
  return { workload: workload.object.metadata.name, image: container.image ?? '', port, hops: [...hops, arrival] };
}

/** The client's call, and each one whose answer a proxy has passed on. */
function forwardingChain({ calls }: RequestPath): readonly Call[] {
  const chain = [calls[0]];
  let passing = 0;
  for (const [number, call] of calls.entries()) {
    const parent = calls[passing];
    if (
      call.parent !== passing ||
      parent === undefined ||
      call.answer.status === undefined ||
      call.assumedFrom !== undefined
    )
      continue;
    if (parent.route === undefined && parent.answer.firstLine !== call.answer.firstLine) continue;
    chain.push(call);
    passing = number;
  }
  return chain;
}

function receiverOf(call: Call | undefined, cluster: Cluster, { around }: Application): Workload | undefined {
  const key = chosenPod(call)?.object;
  const pod = key === undefined ? undefined : cluster.objectAt(key);
  return pod && workloadOf(around.topOwner(pod));
}

function serverAt({ containers }: Workload, port: number): PlacedContainer | undefined {
  const running = containers.filter(({ role }) => role !== 'init');
  const declaring = running.find(({ container }) =>
    container.ports?.some(({ containerPort }) => containerPort === port),
  );
  return declaring ?? running.find(({ role }) => role === 'main');
}

function factOf(text: string, object: string, path: Path): KnownFact {
  return { text, object, field: { object, path } };
}

function arrivalText({ labels }: Workload, call: Call | undefined): string {
  if (labels[STANDS_IN_FOR] !== undefined)
    return 'Your files don’t have this Service, so we assume that your cluster does.';
  return call?.port?.isAssumed === false
    ? 'The pod’s server is listening there.'
    : 'We assume your program is listening there.';
}

function routeHop({ route }: Call, cluster: Cluster): readonly KnownFact[] {
  const object = route?.object === undefined ? undefined : cluster.objectAt(route.object);
  if (route?.object === undefined || object === undefined) return [];
  const subject = `${object.kind} **${object.metadata.name}**`;
  if (route.isDefault)
    return [factOf(`${subject} sent it to its default backend.`, route.object, ['spec', 'defaultBackend'])];
  const rewrite = route.forwarded?.isRewritten ? `, and rewrote the path to \`${route.forwarded.path}\`` : '';
  return [
    factOf(`${subject} matched \`${route.host}${route.path}\`${rewrite}.`, route.object, ruleField(object, route)),
  ];
}

function ruleField(object: KubeObject, { host, path }: NonNullable<Call['route']>): Path {
  const rules = object.kind === 'Ingress' ? ((object as Ingress).spec.rules ?? []) : [];
  const fields = rules.flatMap((rule, at) =>
    (rule.http?.paths ?? []).flatMap((each, index) =>
      (rule.host ?? '') === host && (each.path ?? '/') === path
        ? [['spec', 'rules', at, 'http', 'paths', index, 'path']]
        : [],
    ),
  );
  return fields[0] ?? ['spec', 'rules'];
}

function serviceHop({ service, port }: Call, cluster: Cluster): readonly KnownFact[] {
  if (service === undefined || port === undefined) return [];
  const from =
    service.type === 'NodePort' && service.nodePort !== undefined
      ? `NodePort ${service.nodePort}`
      : `port ${service.port}`;
  return passedOn(service.object, { from, port: service.port, to: port.number }, cluster);
}

/** An ingress controller reads the endpoints of its backend, and connects to a pod itself. */
function backendHop(call: Call, chain: readonly Call[], cluster: Cluster): readonly KnownFact[] {
  const key = call.route?.backends.find(({ isChosen }) => isChosen)?.service;
  const to = chain[chain.indexOf(call) + 1]?.port?.number;
  const ports = key === undefined ? [] : ((cluster.objectAt(key) as Service | undefined)?.spec.ports ?? []);
  const { port } =
    ports.find(({ targetPort }) => targetPort === to) ??
    ports.find(({ targetPort }) => typeof targetPort === 'string') ??
    {};
  return key === undefined || to === undefined || port === undefined
    ? []
    : passedOn(key, { from: `port ${port}`, port, to }, cluster);
}

function passedOn(
  key: string,
  ports: { from: string; port: number; to: number },
  cluster: Cluster,
): readonly KnownFact[] {
  const service = cluster.objectAt(key) as Service | undefined;
  if (service === undefined) return [];
  const index = Math.max(0, service.spec.ports?.findIndex(({ port }) => port === ports.port) ?? 0);
  const way = ports.from === `port ${ports.to}` ? `on to port ${ports.to}` : `from ${ports.from} to port ${ports.to}`;
  return [
    factOf(`Service **${service.metadata.name}** passed it ${way}.`, key, ['spec', 'ports', index, 'targetPort']),
  ];
}

function proxyHop(workload: Workload | undefined): readonly KnownFact[] {
  if (workload === undefined) return [];
  const field = [...workload.path, 'spec', 'containers', 0, 'image'];
  return [
    factOf(`The web server in **${workload.object.metadata.name}** forwarded it.`, pluralKeyOf(workload.object), field),
  ];
}
