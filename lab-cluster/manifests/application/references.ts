// Lists the objects that an object names in its fields, without looking them up.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { type Path, valueAt } from '../../api/shared/schema/field-path.ts';
import { isMap } from '../../clients/kubectl/values.ts';
import { fileSourcesOf } from './container-settings.ts';
import { kindsNamedAt, namePathsOf } from './links/known-kinds/name-fields.ts';
import { kindKeyOf, type Surroundings } from './surroundings.ts';
import { type Workload, workloadOf } from './workload.ts';
import { dataEntriesOf } from '../../api/core/pod/variables/variables.ts';

/** A ConfigMap or Secret that a pod reads. */
export interface DataReference {
  readonly kind: 'ConfigMap' | 'Secret';
  readonly name: string;
  /** Of the name. */
  readonly path: Path;
  readonly keys: readonly { readonly key: string; readonly path: Path }[];
  /** Also for a volume that no container mounts: the pod starts without it. */
  readonly isOptional: boolean;
}

export function dataReferencesOf(workload: Workload): readonly DataReference[] {
  const found: DataReference[] = [];
  for (const { container, path } of workload.containers) {
    for (const entry of dataEntriesOf(container)) {
      const { kind, name, isOptional } = entry.object;
      const at = [...path, ...entry.object.path];
      const keys = entry.type === 'key' && entry.key ? [{ key: entry.key, path: [...at, 'key'] }] : [];
      if (name) found.push({ kind, name, path: [...at, 'name'], keys, isOptional });
    }
  }
  for (const [index, volume] of (workload.spec.volumes ?? []).entries()) {
    for (const { kind, name, path, nameField, items, isOptional } of fileSourcesOf(volume)) {
      const at = [...workload.path, 'spec', 'volumes', index, ...path];
      const keys = items.map(({ key }, item) => ({ key, path: [...at, 'items', item, 'key'] }));
      found.push({
        kind,
        name,
        path: [...at, nameField],
        keys,
        isOptional: isOptional || !isMounted(workload, volume.name),
      });
    }
  }
  return found;
}

function isMounted({ containers }: Workload, volume: string): boolean {
  const isIt = ({ name }: { readonly name: string }): boolean => name === volume;
  return containers.some(({ container }) => container.volumeMounts?.some(isIt) || container.volumeDevices?.some(isIt));
}

/** Kind of the user → the kind that it names, and where. `*` stands for each item of a list. */
const NAME_FIELDS: Readonly<Record<string, readonly (readonly [kind: string, field: string])[]>> = {
  Pod: [
    ['PersistentVolumeClaim', 'volumes.*.persistentVolumeClaim.claimName'],
    ['Secret', 'imagePullSecrets.*.name'],
    ['ServiceAccount', 'serviceAccountName'],
    ['PriorityClass', 'priorityClassName'],
    ['RuntimeClass', 'runtimeClassName'],
    ['ResourceClaim', 'resourceClaims.*.resourceClaimName'],
    ['ResourceClaimTemplate', 'resourceClaims.*.resourceClaimTemplateName'],
  ],
  StatefulSet: [
    ['Service', 'spec.serviceName'],
    ['StorageClass', 'spec.volumeClaimTemplates.*.spec.storageClassName'],
  ],
  Ingress: [
    ['Service', 'spec.rules.*.http.paths.*.backend.service.name'],
    ['Service', 'spec.defaultBackend.service.name'],
    ['Secret', 'spec.tls.*.secretName'],
    ['IngressClass', 'spec.ingressClassName'],
  ],
  HTTPRoute: [
    ['Service', 'spec.rules.*.backendRefs.*.name'],
    ['Gateway', 'spec.parentRefs.*.name'],
  ],
  Gateway: [
    ['Secret', 'spec.listeners.*.tls.certificateRefs.*.name'],
    ['GatewayClass', 'spec.gatewayClassName'],
  ],
  PersistentVolumeClaim: [
    ['StorageClass', 'spec.storageClassName'],
    ['PersistentVolume', 'spec.volumeName'],
  ],
  ServiceAccount: [['Secret', 'imagePullSecrets.*.name']],
  RoleBinding: [
    ['Role', 'roleRef.name'],
    ['ClusterRole', 'roleRef.name'],
  ],
  ClusterRoleBinding: [['ClusterRole', 'roleRef.name']],
  HorizontalPodAutoscaler: [
    ['Deployment', 'spec.scaleTargetRef.name'],
    ['StatefulSet', 'spec.scaleTargetRef.name'],
  ],
};

/** `Kind/name` of all that an object names, and the same with `/namespace` of that object. */
export function namesInUse({ objects }: Pick<Surroundings, 'objects'>): ReadonlySet<string> {
  const used = new Set<string>();
  for (const object of objects) {
    const add = (kind: string, name: unknown): void => {
      if (typeof name === 'string') used.add(`${kind}/${name}`).add(`${kind}/${name}/${object.metadata.namespace}`);
    };
    const addFields = (user: string, root: KubeObject | Workload['spec']): void => {
      for (const [kind, field] of Object.hasOwn(NAME_FIELDS, user) ? (NAME_FIELDS[user] ?? []) : [])
        visitValues(root, field.split('.'), 0, (name) => add(kind, name));
    };
    for (const path of namePathsOf(object)) add(kindsNamedAt(object, path)[0] ?? '', valueAt(object, path));
    // Any field of a custom resource can name these, such as the values of a HelmRelease. Those that make a Secret do
    // not use it.
    if (kindKeyOf(object) !== object.kind && !/Secret$|^Certificate$/.test(object.kind))
      for (const name of namesIn(valueAt(object, ['spec'])))
        for (const kind of ['Secret', 'ConfigMap', 'PersistentVolumeClaim']) add(kind, name);
    if (object.kind !== 'Pod') addFields(kindKeyOf(object), object);
    const workload = workloadOf(object);
    if (workload === undefined) continue;
    addFields('Pod', workload.spec);
    for (const { kind, name } of dataReferencesOf(workload)) add(kind, name);
  }
  return used;
}

function namesIn(value: unknown, isInReference = false): readonly unknown[] {
  if (typeof value !== 'object' || value === null) return isInReference ? [value] : [];
  return Object.entries(value).flatMap(([key, inner]) =>
    namesIn(inner, isInReference || /secret|config|claim|credential|Ref$/i.test(key)),
  );
}

function visitValues(value: unknown, steps: readonly string[], at: number, visit: (value: unknown) => void): void {
  const step = steps[at];
  if (step === undefined) visit(value);
  else if (step !== '*' && isMap(value)) visitValues(value[step], steps, at + 1, visit);
  else if (step === '*' && Array.isArray(value)) for (const item of value) visitValues(item, steps, at + 1, visit);
}
