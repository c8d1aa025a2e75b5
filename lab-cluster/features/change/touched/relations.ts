// Says which objects can matter to each other. It errs towards too many, and reads invalid manifests and unknown kinds,
// too.
import { latinOfBase64 } from '../../../base/text/base64.ts';
import { grouped } from '../../../manifests/application/surroundings.ts';
import { POD_PATHS } from '../../../manifests/application/workload.ts';
import { isMap, stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import { cached } from '../../../manifests/project/files/listing.ts';
import { itemsAt } from '../../../manifests/project/release.ts';
import type { Entry } from './entries.ts';

/** Other objects do not name these. */
const NEVER_NAMED =
  /^(?:Grafana\w+|PrometheusRule|\w+Monitor|Ingress|\w+Route|\w*RoleBinding|NetworkPolicy|PodDisruptionBudget|HorizontalPodAutoscaler|Namespace|Application(?:Set)?|Kustomization|HelmRelease)$/;
const NO_REFERENCE =
  /\.(?:apiVersion|kind|image|selector|matchLabels|labels|affinity)$|^(?:metadata|containers|initContainers|ports|volumes|volumeMounts|env)\.name$/;
const ADMISSION = /AdmissionPolicy(?:Binding)?$/;

export function isWorkload({ kind }: Entry): boolean {
  return POD_PATHS.has(kind);
}

/** For the objects of one side: those without which an object would behave differently. */
export function createNeeds(entries: readonly Entry[]): (entry: Entry) => readonly Entry[] {
  const byKey = grouped(entries, keysOf);
  const byName = grouped(entries, namesOf);
  const at = (...keys: readonly string[]): readonly Entry[] => keys.flatMap((key) => byKey.get(key) ?? []);
  const named = (entry: Entry): readonly Entry[] => {
    const words = wordsOf(entry);
    const isInReach = ({ kind, namespace }: Entry): boolean =>
      namespace === undefined || namespace === entry.namespace || words.has(namespace) || kind.endsWith('Repository');
    // What these say about their content is read with that content.
    const isOwner = /^(?:Application(?:Set)?|Kustomization)$/.test(entry.kind);
    return [...words]
      .flatMap((word) => byName.get(word) ?? [])
      .filter((other) => isInReach(other) && (!isOwner || other.namespace === entry.namespace));
  };
  return cached((entry: Entry) => {
    const { kind, name, namespace, value } = entry;
    const found = [
      ...named(entry),
      ...at(
        `Namespace/undefined/${namespace}`,
        `defines ${kind}`,
        `limits ${namespace}`,
        'admission',
        ...claimsOf(entry),
      ),
    ];
    if (isWorkload(entry)) {
      found.push(...at(`selects ${namespace}`).filter((other) => selects(other, entry)));
      found.push(...at(`scales ${entry.id}`, `ServiceAccount/${namespace}/default`, `binds ${namespace}/default`));
    }
    if (kind === 'Service')
      found.push(
        ...at(`runs ${namespace}`).filter((other) => selects(entry, other)),
        ...at(`backs ${namespace}/${name}`),
      );
    if (kind === 'ServiceAccount') found.push(...at(`binds ${namespace}/${name}`));
    if (kind === 'ResourceQuota') found.push(...at(`runs ${namespace}`, `claims ${namespace}`));
    if (kind === 'HelmRelease' || kind === 'Application') found.push(...at(`Namespace/undefined/${targetOf(entry)}`));
    if (kind === 'Ingress') found.push(...at('IngressClass'));
    if (kind === 'PersistentVolumeClaim' || valueAt(value, ['spec', 'volumeClaimTemplates']))
      found.push(...at('storage'));
    if (kind === 'StatefulSet')
      found.push(...at(`claims ${namespace}`).filter((claim) => claim.name.includes(`-${name}-`)));
    return [...found, ...at(scaledBy(entry) ?? '')];
  });
}

/** Under which others find an object that they do not name. */
function keysOf(entry: Entry): readonly string[] {
  const { id, kind, name, namespace, value } = entry;
  const when = (condition: boolean, key: string): readonly string[] => (condition ? [key] : []);
  const service = stringAt(valueAt(value, ['metadata', 'labels']), 'kubernetes.io/service-name') ?? name;
  return [
    id,
    ...claimsOf(entry),
    ...when(isWorkload(entry), `runs ${namespace}`),
    ...when(kind === 'CustomResourceDefinition', `defines ${stringAt(valueAt(value, ['spec', 'names']), 'kind')}`),
    ...when(kind === 'ResourceQuota' || kind === 'LimitRange', `limits ${namespace}`),
    ...when(ADMISSION.test(kind), 'admission'),
    ...when(/^(?:Service|NetworkPolicy|PodDisruptionBudget)$/.test(kind), `selects ${namespace}`),
    ...when(kind.startsWith('Endpoint'), `backs ${namespace}/${service}`),
    ...when(kind === 'PersistentVolumeClaim', `claims ${namespace}`),
    ...when(kind === 'PersistentVolume' || kind === 'StorageClass', 'storage'),
    ...when(kind === 'IngressClass', kind),
    ...when(scaledBy(entry) !== undefined, `scales ${scaledBy(entry)}`),
    ...itemsAt(value, ['subjects']).map(
      (each) => `binds ${stringAt(each, 'namespace') ?? namespace}/${stringAt(each, 'name')}`,
    ),
  ];
}

/** What only one object in a cluster or on a node can have. */
function claimsOf({ value }: Entry): readonly string[] {
  const ports = itemsAt(value, ['spec', 'ports']).flatMap((port) => valueAt(port, ['nodePort']) ?? []);
  const routes = itemsAt(value, ['spec', 'rules']).flatMap((rule) =>
    itemsAt(rule, ['http', 'paths']).map((path) => `route ${stringAt(rule, 'host')}${stringAt(path, 'path')}`),
  );
  const pod = valueAt(value, ['spec', 'template', 'spec']);
  const hostPorts = itemsAt(pod, ['containers'])
    .flatMap((container) => itemsAt(container, ['ports']))
    .flatMap((port) => valueAt(port, [valueAt(pod, ['hostNetwork']) === true ? 'containerPort' : 'hostPort']) ?? []);
  return [...[...ports, ...hostPorts].map((port) => `port ${JSON.stringify(port)}`), ...routes];
}

function targetOf({ value }: Entry): string | undefined {
  return (
    stringAt(valueAt(value, ['spec']), 'targetNamespace') ??
    stringAt(valueAt(value, ['spec', 'destination']), 'namespace')
  );
}

function scaledBy({ value, namespace }: Entry): string | undefined {
  const target = valueAt(value, ['spec', 'scaleTargetRef']);
  return isMap(target)
    ? `${stringAt(target, 'kind') ?? 'Deployment'}/${namespace}/${stringAt(target, 'name')}`
    : undefined;
}

/** An operator can make a Secret with another name. */
function namesOf(entry: Entry): readonly string[] {
  if (isWorkload(entry) || NEVER_NAMED.test(entry.kind)) return [];
  const spec = valueAt(entry.value, ['spec']);
  return [entry.name, stringAt(spec, 'secretName') ?? [], stringAt(valueAt(spec, ['target']), 'name') ?? []].flat();
}

/** Each text in its fields, and the parts of addresses such as `db.shop:5432`. */
function wordsOf({ kind, value }: Entry): ReadonlySet<string> {
  const words = new Set<string>();
  const visit = (inner: unknown, field: string, parent: string): void => {
    if (NO_REFERENCE.test(`${parent}.${field}`)) return;
    if (Array.isArray(inner)) for (const item of inner) visit(item, field, parent);
    else if (isMap(inner)) for (const [key, each] of Object.entries(inner)) visit(each, key, field);
    if (typeof inner !== 'string') return;
    const text = kind === 'Secret' && parent === 'data' ? latinOfBase64(inner) : inner;
    // A step of a path such as /etc/nginx is no host.
    for (const word of [inner, ...(text.replace(/(?<![\w:/])(?:\/[\w.-]+)+/g, '').match(/[a-z\d][a-z\d-]*/g) ?? [])])
      words.add(word);
  };
  if (kind !== 'CustomResourceDefinition') visit(value, '', '');
  return words;
}

/** Expressions count as matching. */
function selects({ kind, value }: Entry, workload: Entry): boolean {
  const selector = valueAt(value, ['spec', kind === 'NetworkPolicy' ? 'podSelector' : 'selector']);
  const wanted = kind === 'Service' ? selector : (valueAt(selector, ['matchLabels']) ?? {});
  const labels = valueAt(workload.value, [...(POD_PATHS.get(workload.kind) ?? []), 'metadata', 'labels']);
  return isMap(wanted) && Object.entries(wanted).every(([key, label]) => valueAt(labels, [key]) === label);
}
