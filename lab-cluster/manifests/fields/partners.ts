// Finds the pairs of fields that must match. Between objects, they come from the links of the application.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { isMap, valueAt } from '../../clients/kubectl/values.ts';
import type { Application } from '../application/application.ts';
import type { Link } from '../application/model-types.ts';
import { workloadOf } from '../application/workload.ts';
import type { FieldPath } from '../validation/field-ranges.ts';
import type { PartnerRole } from './partner-types.ts';
import { itemsOf } from './field.ts';
import { keyOfPath } from './written-fields.ts';

export interface End {
  readonly object: KubeObject;
  readonly path: FieldPath;
  readonly role: PartnerRole;
}

type Pair = readonly [End, End];

/** The objects have their defaults, so only the file knows. */
type IsWritten = (object: KubeObject, path: FieldPath) => boolean;

/** Returns the other ends for a field. */
export function createPairs(
  application: Application,
  isWritten: IsWritten,
): (object: KubeObject, path: FieldPath) => readonly End[] {
  const ends = new Map<KubeObject, Map<string, End[]>>();
  const add = ({ object, path }: End, other: End): void => {
    const ofObject = ends.get(object) ?? new Map<string, End[]>();
    const key = keyOfPath(path);
    const known = ofObject.get(key) ?? [];
    ends.set(object, ofObject.set(key, known));
    known.push(other);
  };
  for (const object of application.around.objects)
    for (const [one, other] of [
      ...ownPairs(object),
      ...application.linksOf(object).flatMap((link) => linkPairs(link, isWritten)),
    ]) {
      add(one, other);
      add(other, one);
    }
  return (object, path) => ends.get(object)?.get(keyOfPath(path)) ?? [];
}

function linkPairs(link: Link, isWritten: IsWritten): readonly Pair[] {
  const { from, path, part } = link;
  const field = path.at(-1);
  return link.targets.flatMap((target): readonly Pair[] => {
    if (field === 'targetPort') {
      // Without a targetPort, the Service's own port counts as one.
      const own = isWritten(from, path) ? path : [...path.slice(0, -1), 'port'];
      return pairs({ object: from, path: own, role: 'port' }, containerPorts(target, part));
    }
    if (link.wants.kind === 'Pod') return labelPairs(from, path, target);
    const name: End = { object: target, path: ['metadata', 'name'], role: 'name' };
    if (field === 'key') {
      const holder = path.slice(0, path.at(-3) === 'items' ? -3 : -1);
      const keys = ['data', 'stringData'].map((map): End => ({ object: target, path: [map, part ?? ''], role: 'key' }));
      return [
        ...['name', 'secretName'].map(
          (each): Pair => [{ object: from, path: [...holder, each], role: 'reference' }, name],
        ),
        ...pairs({ object: from, path, role: 'key' }, keys),
      ];
    }
    // An address from a Secret must not give its Service away.
    const isCall = field === 'value' && link.isDoubtful !== true;
    const isNamed = link.role === 'calls' ? isCall : valueAt(from, path) === target.metadata.name;
    // The link from a ServiceAccount to its bindings begins at its own name, which refers to nothing.
    if (!isNamed || path.join('.') === 'metadata.name') return [];
    return [[{ object: from, path, role: 'reference' }, name], ...servicePortPairs(link, target)];
  });
}

function pairs(one: End, others: readonly End[]): readonly Pair[] {
  return others.map((other) => [one, other]);
}

/** `path` leads to a map of labels, or to a selector with `matchLabels`. */
function labelPairs(object: KubeObject, path: FieldPath, target: KubeObject): readonly Pair[] {
  const pods = workloadOf(target);
  const at = isMap(valueAt(object, [...path, 'matchLabels'])) ? [...path, 'matchLabels'] : path;
  const wanted = valueAt(object, at);
  if (pods === undefined || !isMap(wanted)) return [];
  return Object.keys(wanted)
    .filter((key) => pods.labels[key] === wanted[key])
    .map((key) => [
      { object, path: [...at, key], role: 'selector' },
      { object: target, path: [...pods.path, 'metadata', 'labels', key], role: 'label' },
    ]);
}

/** The fields among `names`, in the items of a list, that have this value. */
function fieldsWith(object: KubeObject, list: FieldPath, names: readonly string[], value: unknown): readonly End[] {
  return itemsOf(valueAt(object, list)).flatMap((item, index) =>
    names
      .filter((name) => valueAt(item, [name]) !== undefined && String(valueAt(item, [name])) === String(value))
      .map((name): End => ({ object, path: [...list, index, name], role: 'port' })),
  );
}

function containerPorts(object: KubeObject, port: unknown): readonly End[] {
  return (workloadOf(object)?.containers ?? []).flatMap(({ path }) =>
    fieldsWith(object, [...path, 'ports'], ['containerPort', 'name'], port),
  );
}

function servicePortPairs({ from, path, role, part }: Link, service: KubeObject): readonly Pair[] {
  if (role !== 'routes') return [];
  const ports = fieldsWith(service, ['spec', 'ports'], ['port', 'name'], part);
  return [['port'], ['port', 'number'], ['port', 'name']]
    .map((steps) => [...path.slice(0, -1), ...steps])
    .filter((own) => String(valueAt(from, own)) === part)
    .flatMap((own) => pairs({ object: from, path: own, role: 'port' }, ports));
}

/** Inside a workload: its selector and its template, mounts and their volumes, probes and their ports. */
function ownPairs(object: KubeObject): readonly Pair[] {
  const workload = workloadOf(object);
  if (workload === undefined) return [];
  const named = (list: FieldPath, ...field: FieldPath): readonly End[] =>
    itemsOf(valueAt(object, list)).map((_, index) => ({ object, path: [...list, index, ...field], role: 'volume' }));
  const volumes = [
    ...named([...workload.path, 'spec', 'volumes'], 'name'),
    ...named(['spec', 'volumeClaimTemplates'], 'metadata', 'name'),
  ];
  const inContainers = workload.containers.flatMap(({ container, path }) => [
    ...(container.volumeMounts ?? []).flatMap(({ name }, index) =>
      pairs(
        { object, path: [...path, 'volumeMounts', index, 'name'], role: 'mount' },
        volumes.filter((volume) => valueAt(object, volume.path) === name),
      ),
    ),
    ...['readinessProbe', 'livenessProbe', 'startupProbe'].flatMap((probe) =>
      ['httpGet', 'tcpSocket'].flatMap((check) => {
        const own = [...path, probe, check, 'port'];
        const ports = fieldsWith(object, [...path, 'ports'], ['containerPort', 'name'], valueAt(object, own));
        return pairs({ object, path: own, role: 'port' }, ports);
      }),
    ),
  ]);
  return [...labelPairs(object, ['spec', 'selector'], object), ...inContainers];
}
