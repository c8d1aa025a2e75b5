// Knows which fields of a manifest refer to something else, and finds the things that they can name. Completion and Go
// to Definition both use it. Pure.
import { GATEWAY_GROUP } from '../../../api/gateway/types.ts';
import { kindsNamedAt, plainKind } from '../../application/links/known-kinds/name-fields.ts';
import { resourceByKind, usualApiVersion } from '../../../clients/kubectl/resources.ts';
import { type JsonMap, stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import type { FieldPath } from '../field-ranges.ts';
import {
  dotted,
  entriesAt,
  itemPaths,
  type KnownObject,
  kindOf,
  nameOf,
  namespaceOf,
  podPathOf,
} from './known-objects.ts';
import { kindsWithPods } from '../../application/workload.ts';

/** Something that a field can name. */
export interface Target {
  readonly value: string | number;
  /** For a label: its key. `value` is then its value. */
  readonly label?: string;
  /** Its position in the object that defines it. */
  readonly path: FieldPath;
}

export interface Reference {
  /** The kinds of the objects that define the targets. Empty if the manifest defines them itself. */
  readonly kinds: readonly string[];
  /** The namespace of these objects. Absent: the default one. `*`: any. */
  readonly namespace?: string | undefined;
  targetsIn(object: JsonMap): readonly Target[];
}

export interface FoundTarget extends Target {
  /** Absent if the manifest defines the target itself. */
  readonly source?: KnownObject;
}

/** The end of a field's path → the kind that it names. */
const NAMED_KINDS: readonly (readonly [RegExp, string])[] = [
  [/\.(?:configMap|configMapRef|configMapKeyRef)\.name$/, 'ConfigMap'],
  [/(?:^|\.)(?:secret|secrets|\w*[sS]ecretRef|secretKeyRef|imagePullSecrets)\.name$|\.secretName$/, 'Secret'],
  [/\.claimName$|\.claimRef\.name$/, 'PersistentVolumeClaim'],
  [/spec\.volumeName$/, 'PersistentVolume'],
  [/spec\.serviceAccount(?:Name)?$/, 'ServiceAccount'],
  [/\.service\.name$|^spec\.serviceName$/, 'Service'],
  [/\.storageClassName$/, 'StorageClass'],
  [/\.volumeAttributesClassName$/, 'VolumeAttributesClass'],
  [/\.ingressClassName$/, 'IngressClass'],
  [/\.priorityClassName$/, 'PriorityClass'],
  [/\.deviceClassName$/, 'DeviceClass'],
  [/\.resourceClaimName$/, 'ResourceClaim'],
  [/\.resourceClaimTemplateName$/, 'ResourceClaimTemplate'],
  [/\.runtimeClassName$/, 'RuntimeClass'],
  [/spec\.nodeName$/, 'Node'],
  [/(?:^metadata|^subjects|Ref|\.service)\.namespace$|\.namespaces$/, 'Namespace'],
];

/** These names have a field `kind` beside them. The kinds here count while that field is missing. */
const TYPED_NAMES: readonly (readonly [RegExp, readonly string[]])[] = [
  [/^roleRef\.name$/, ['Role', 'ClusterRole']],
  [/^subjects\.name$/, ['ServiceAccount']],
  [/\.scaleTargetRef\.name$/, ['Deployment', 'StatefulSet']],
  [/\.(?:dataSource|dataSourceRef|ownerReferences|describedObject)\.name$/, []],
];

/** The same for the Gateway API. */
const GATEWAY_NAMES: ReadonlyMap<string, string> = new Map([
  ['spec.gatewayClassName', 'GatewayClass'],
  ['spec.listeners.tls.certificateRefs.name', 'Secret'],
  ['spec.parentRefs.name', 'Gateway'],
  ['spec.rules.backendRefs.name', 'Service'],
]);

/** The reference of the value at `path`. Selectors are in `labelsReference`. */
export function referenceAt(object: JsonMap, path: FieldPath): Reference | undefined {
  const field = dotted(path);
  const parent = valueAt(object, path.slice(0, -1));
  const namespace = stringAt(parent, 'namespace') ?? namespaceOf(object);
  const written = stringAt(parent, 'kind');
  const custom = kindsNamedAt(object, path)[0] ?? gatewayKindAt(object, field, written);
  if (custom !== undefined) return { kinds: [plainKind(custom)], namespace, targetsIn: names };
  const typed = TYPED_NAMES.find(([pattern]) => pattern.test(field))?.[1];
  const named =
    field === 'spec.policyName'
      ? stringAt(object, 'kind')?.match(/^\w+AdmissionPolicy(?=Binding$)/)?.[0]
      : NAMED_KINDS.find(([pattern]) => pattern.test(field))?.[1];
  const kinds =
    named !== undefined ? [named] : typed !== undefined && written !== undefined ? [written] : (typed ?? []);
  if (kinds.length > 0)
    return kinds.every((kind) => usualApiVersion(kind) !== undefined)
      ? { kinds, namespace, targetsIn: names }
      : undefined;
  return partReference(object, path, field) ?? ownReference(object, path, field);
}

function gatewayKindAt(object: JsonMap, field: string, written: string | undefined): string | undefined {
  const kind =
    stringAt(object, 'apiVersion')?.startsWith(GATEWAY_GROUP) === true ? GATEWAY_NAMES.get(field) : undefined;
  return (written ?? kind) === kind ? kind : undefined;
}

/** References to a key or port of another object. */
function partReference(object: JsonMap, path: FieldPath, field: string): Reference | undefined {
  const inNamed = (kind: string, up: number, targetsIn: Reference['targetsIn']): Reference => {
    const holder = valueAt(object, path.slice(0, -up));
    const name = stringAt(holder, 'name') ?? stringAt(holder, 'secretName');
    return {
      kinds: [kind],
      namespace: namespaceOf(object),
      targetsIn: (other) => (nameOf(other) === name ? targetsIn(other) : []),
    };
  };
  const [, holder, inItems] = /\.(configMap|secret)(?:KeyRef|(\.items))\.key$/.exec(field) ?? [];
  if (holder !== undefined)
    return inNamed(holder === 'secret' ? 'Secret' : 'ConfigMap', inItems === undefined ? 1 : 3, keys);
  const portField = /\.service\.port\.(number|name)$/.exec(field)?.[1];
  if (portField !== undefined)
    return inNamed('Service', 2, (service) =>
      fields(service, ['spec', 'ports'], portField === 'name' ? 'name' : 'port'),
    );
  if (/^spec\.(?:rules\.backendRefs|routes\.services)\.port$/.test(field))
    return inNamed('Service', 1, (service) => fields(service, ['spec', 'ports'], 'port'));
  if (field !== 'spec.ports.targetPort') return undefined;
  const selector = entriesAt(object, ['spec', 'selector']);
  const targetsIn = (other: JsonMap): readonly Target[] => {
    const pod = podPathOf(other) ?? [];
    if (!selector.every(([key, value]) => valueAt(other, [...pod, 'metadata', 'labels', key]) === value)) return [];
    return itemPaths(other, [...pod, 'spec', 'containers']).flatMap((container) => ports(other, container));
  };
  return { kinds: kindsWithPods, namespace: namespaceOf(object), targetsIn };
}

/** References to a volume, port or container of the same pod. */
function ownReference(object: JsonMap, path: FieldPath, field: string): Reference | undefined {
  const spec = [...(podPathOf(object) ?? []), 'spec'];
  const own = (targets: readonly Target[]): Reference => ({ kinds: [], targetsIn: () => targets });
  if (/\.(?:volumeMounts|volumeDevices)\.name$/.test(field)) {
    const claims = itemPaths(object, ['spec', 'volumeClaimTemplates']).flatMap((claim) =>
      at(object, [...claim, 'metadata', 'name']),
    );
    return own([...fields(object, [...spec, 'volumes'], 'name'), ...claims]);
  }
  if (/\.(?:httpGet|tcpSocket|grpc)\.port$/.test(field)) {
    const all = ports(object, path.slice(0, spec.length + 2));
    return own(field.endsWith('grpc.port') ? all.filter(({ value }) => typeof value === 'number') : all);
  }
  return field.endsWith('.resourceFieldRef.containerName')
    ? own(fields(object, [...spec, 'containers'], 'name'))
    : undefined;
}

/** The kind of objects whose labels the selector at `path` matches. `path` ends before `matchLabels`. */
export function selectedKind(
  object: JsonMap,
  path: FieldPath,
): 'Pod' | 'Node' | 'Namespace' | 'PersistentVolume' | 'Service' | undefined {
  const field = dotted(path);
  if (field === 'spec.selector' && kindOf(object) === 'ServiceMonitor') return 'Service';
  if (/\.(?:nodeSelector|nodeSelectorTerms|preference)$/.test(field)) return 'Node';
  if (field.endsWith('.namespaceSelector')) return 'Namespace';
  if (
    field.endsWith('Templates.spec.selector') ||
    (field === 'spec.selector' && kindOf(object) === 'PersistentVolumeClaim')
  ) {
    return 'PersistentVolume';
  }
  return /^spec(?:\.jobTemplate\.spec)?\.selector$|\.(?:podSelector|labelSelector)$/.test(field) ? 'Pod' : undefined;
}

/** True for the selector with which a workload finds the pods of its own template. */
export function isOwnSelector(object: JsonMap, path: FieldPath): boolean {
  return (
    path.at(-1) === 'selector' && dotted(path.slice(0, -1)) === dotted(podPathOf(object)?.slice(0, -1) ?? ['none'])
  );
}

/** The labels that fit into the map at `path`: a selector, or the labels of a template, which its selector needs. */
export function labelsReference(object: JsonMap, path: FieldPath): Reference | undefined {
  const pod = podPathOf(object);
  if (pod !== undefined && pod.length > 0 && dotted(path) === dotted([...pod, 'metadata', 'labels'])) {
    const selector = [
      ...pod.slice(0, -1),
      'selector',
      ...(kindOf(object) === 'ReplicationController' ? [] : ['matchLabels']),
    ];
    return { kinds: [], targetsIn: () => [...labels(object, selector), ...labels(object, ['metadata', 'labels'])] };
  }
  const selector = path.at(-1) === 'matchLabels' ? path.slice(0, -1) : path;
  const kind = selectedKind(object, selector);
  if (kind === undefined) return undefined;
  if (kind !== 'Pod')
    return { kinds: [kind], namespace: '*', targetsIn: (other) => labels(other, ['metadata', 'labels']) };
  if (isOwnSelector(object, selector))
    return { kinds: [], targetsIn: () => [...podLabels(object), ...labels(object, ['metadata', 'labels'])] };
  const isAnywhere = valueAt(object, [...selector.slice(0, -1), 'namespaceSelector']) !== undefined;
  return { kinds: kindsWithPods, namespace: isAnywhere ? '*' : namespaceOf(object), targetsIn: podLabels };
}

/** `known` is in the order of preference. A manifest without a namespace can be applied to any. */
export function findTargets(
  reference: Reference,
  object: JsonMap,
  known: readonly KnownObject[],
  defaultNamespace: string,
): readonly FoundTarget[] {
  if (reference.kinds.length === 0) return reference.targetsIn(object);
  const wanted = reference.namespace ?? defaultNamespace;
  return known.flatMap((source) => {
    const kind = kindOf(source.object);
    const isNamespaced =
      resourceByKind(usualApiVersion(kind) ?? '', kind)?.namespaced ?? !/^(?:Cluster|AppProject)/.test(kind);
    if (isNamespaced && wanted !== '*' && (namespaceOf(source.object) ?? wanted) !== wanted) return [];
    return reference.targetsIn(source.object).map((target) => ({ ...target, source }));
  });
}

function at(object: JsonMap, path: FieldPath): readonly Target[] {
  const value = valueAt(object, path);
  return typeof value === 'string' || typeof value === 'number' ? [{ value, path }] : [];
}

function names(object: JsonMap): readonly Target[] {
  return at(object, ['metadata', 'name']);
}

function fields(object: JsonMap, list: FieldPath, field: string): readonly Target[] {
  return itemPaths(object, list).flatMap((item) => at(object, [...item, field]));
}

function keys(object: JsonMap): readonly Target[] {
  return ['data', 'stringData', 'binaryData'].flatMap((map) =>
    entriesAt(object, [map]).map(([key]) => ({ value: key, path: [map, key] })),
  );
}

function ports(object: JsonMap, container: FieldPath): readonly Target[] {
  return ['containerPort', 'name'].flatMap((field) => fields(object, [...container, 'ports'], field));
}

function labels(object: JsonMap, path: FieldPath): readonly Target[] {
  return entriesAt(object, path).flatMap(([label]) =>
    at(object, [...path, label]).map((target) => ({ ...target, label })),
  );
}

/** Pods and ReplicaSets that have an owner only repeat its labels, with hashes that change. */
function podLabels(object: JsonMap): readonly Target[] {
  if (kindsWithPods.includes(kindOf(valueAt(object, ['metadata', 'ownerReferences', 0])))) return [];
  return labels(object, [...(podPathOf(object) ?? []), 'metadata', 'labels']);
}
