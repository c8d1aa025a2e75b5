// Reduces a stored object to what a user writes. The rest differs between any two clusters.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';

const GENERATED = [
  /^\w+\.(?:status|metadata\.(?!(?:name|namespace|labels|annotations|finalizers)\b)\w+)$/,
  /\.annotations\.(?:(?:kubectl|deployment|pv|volume|volume\.beta)\.kubernetes\.io\/|deprecated\.daemonset)/,
  /^(?:Pod\.spec\.(?:nodeName|priority)|PersistentVolumeClaim\.spec\.volumeName|PersistentVolume\.spec\.claimRef\.\w+)$/,
  /^Job\.(?:spec\.selector|.*labels\..*(?:controller-uid|job-name))$|\.spec\.serviceAccount$|^Service\.spec\.clusterIPs$/,
];

export function manifestOf(object: KubeObject): unknown {
  return written(object, object.kind);
}

function written(value: unknown, path: string): unknown {
  if (GENERATED.some((pattern) => pattern.test(path)) || (path === 'Service.spec.clusterIP' && value !== 'None'))
    return undefined;
  if (Array.isArray(value)) return value.filter((item) => !isTokenVolume(item)).map((item) => written(item, path));
  if (!isPlainObject(value)) return value;
  const fields = Object.keys(value)
    .sort()
    .map((key) => [key, written(value[key], `${path}.${key}`)])
    .filter(([, field]) => field !== undefined);
  return fields.length === 0 && /\.(?:annotations|labels)$/.test(path) ? undefined : Object.fromEntries(fields);
}

function isTokenVolume(item: unknown): boolean {
  return isPlainObject(item) && typeof item['name'] === 'string' && item['name'].startsWith('kube-api-access-');
}
