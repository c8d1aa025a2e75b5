// Follows renamed objects in the fields that refer to them, such as a pod's ConfigMaps or the role of a binding.
// Models kustomize/api/konfig/builtinpluginconsts/namereference.go.
import { isMap, type JsonMap, stringAt } from '../values.ts';

/** Returns the new name of an object, or undefined if it keeps its name. */
export type NewName = (kind: string, name: string) => string | undefined;

/** The kind that a field names, by `parent.field` or by the field alone. */
const KINDS: ReadonlyMap<string, string> = new Map([
  ['configMap.name', 'ConfigMap'],
  ['configMapRef.name', 'ConfigMap'],
  ['configMapKeyRef.name', 'ConfigMap'],
  ['secret.name', 'Secret'],
  ['secretRef.name', 'Secret'],
  ['secretKeyRef.name', 'Secret'],
  ['imagePullSecrets.name', 'Secret'],
  ['secretName', 'Secret'],
  ['serviceAccountName', 'ServiceAccount'],
  ['persistentVolumeClaim.claimName', 'PersistentVolumeClaim'],
  ['spec.volumeName', 'PersistentVolume'],
  ['storageClassName', 'StorageClass'],
  ['priorityClassName', 'PriorityClass'],
  ['spec.serviceName', 'Service'],
  ['service.name', 'Service'],
]);
/** These name the kind beside the name. */
const WITH_KIND = new Set(['roleRef', 'subjects', 'scaleTargetRef']);
const FREE_TEXT = new Set(['data', 'stringData', 'metadata']);

export function withNewNames(object: JsonMap, newName: NewName, parent = ''): JsonMap {
  const visit = (key: string, value: unknown): unknown => {
    if (Array.isArray(value)) return value.map((item) => visit(key, item));
    if (isMap(value)) return FREE_TEXT.has(key) ? value : withNewNames(value, newName, key);
    const kind = key === 'name' && WITH_KIND.has(parent) ? stringAt(object, 'kind') : (KINDS.get(`${parent}.${key}`) ?? KINDS.get(key));
    return (kind !== undefined && typeof value === 'string' ? newName(kind, value) : undefined) ?? value;
  };
  return Object.fromEntries(Object.entries(object).map(([key, value]) => [key, visit(key, value)]));
}
