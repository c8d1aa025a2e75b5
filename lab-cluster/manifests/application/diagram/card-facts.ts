// The short texts on the card of an object. They come from its manifest, so that a change of its status moves nothing.
import type { Service } from '../../../api/core/service/types.ts';
import type { Ingress } from '../../../api/networking/ingress/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { Labels } from '../../../api/shared/selectors/selector.ts';
import type { Card, CardRole } from '../../../pictures/diagram-types.ts';
import { pathsOf } from '../ingress-controller.ts';
import { workloadOf } from '../workload.ts';

const MAX_FACTS = 4;

export function factsOf(object: KubeObject, role: CardRole): Partial<Card> {
  if (role === 'service') return serviceFacts(object as Service);
  if (role === 'route') return { facts: few(routeFacts(object)) };
  if (role === 'data') return { facts: sizeOf(object) };
  if (role !== 'workload') return {};
  const schedule = valueAt(object, ['spec', 'schedule']);
  const { labels, containers = [] } = workloadOf(object) ?? {};
  const images = containers.flatMap((each) =>
    each.role === 'main' && each.container.image ? [each.container.image] : [],
  );
  return {
    facts: typeof schedule === 'string' ? [schedule] : [],
    labels: pairsOf(labels),
    images: [...new Set(images)],
  };
}

function pairsOf(labels: Labels = {}): readonly string[] {
  return Object.entries(labels).map(([key, value]) => `${key}=${value}`);
}

/** `10 Gi`, of a claim or its template. */
export function sizeOf(claim: unknown): readonly string[] {
  const size = valueAt(claim, ['spec', 'resources', 'requests', 'storage']);
  return typeof size === 'string' ? [size.replace(/(?<=\d)(?=[KMGTPEk]i?$)/, ' ')] : [];
}

function few(texts: readonly string[]): readonly string[] {
  const all = [...new Set(texts)];
  return all.length <= MAX_FACTS ? all : [...all.slice(0, MAX_FACTS - 1), `${all.length - MAX_FACTS + 1} more`];
}

function serviceFacts({ spec: { ports = [], type, clusterIP, externalName = '', selector } }: Service): Partial<Card> {
  const labels = type === 'ExternalName' ? [] : pairsOf(selector);
  const forwards = ports.map(
    ({ port, targetPort }) => `port ${port}${(targetPort || port) === port ? '' : ` → ${targetPort}`}`,
  );
  const sort = clusterIP === 'None' ? ['headless'] : type === 'LoadBalancer' || type === 'NodePort' ? [type] : [];
  const facts =
    type === 'ExternalName'
      ? [`→ ${externalName}`]
      : [...few(forwards), ...sort, ...(labels.length > 0 ? [] : ['no selector'])];
  const serviceType = clusterIP === 'None' ? 'headless' : type || 'ClusterIP';
  return { facts, labels, serviceType, ports: [...new Set(ports.map(({ port }) => String(port)))] };
}

function routeFacts(object: KubeObject): readonly string[] {
  const joined = (...parts: readonly unknown[]): string =>
    parts.filter((part) => part !== '' && (typeof part === 'string' || typeof part === 'number')).join(' ');
  if (object.kind === 'Ingress') {
    const paths = pathsOf(object as Ingress).map(({ host, place }) => joined(host, place.path || '/'));
    return paths.length > 0 ? paths : ['all requests'];
  }
  // A cluster can define these kinds without a schema, so their fields may have any type.
  const spec = valueAt(object, ['spec']);
  if (object.kind === 'Gateway')
    return listAt(spec, 'listeners').map((each) =>
      joined(...['protocol', 'port', 'hostname'].map((field) => valueAt(each, [field]))),
    );
  const paths = listAt(spec, 'rules').flatMap((rule) =>
    orOne(listAt(rule, 'matches')).map(
      (match) => valueAt(match, ['path', 'value']) ?? (object.kind === 'HTTPRoute' ? '/' : ''),
    ),
  );
  return orOne(listAt(spec, 'hostnames'))
    .flatMap((host) => paths.map((path) => joined(host, path)))
    .filter(Boolean);
}

function listAt(value: unknown, field: string): readonly unknown[] {
  const list = valueAt(value, [field]);
  return Array.isArray(list) ? list : [];
}

function orOne(list: readonly unknown[]): readonly unknown[] {
  return list.length > 0 ? list : [undefined];
}
