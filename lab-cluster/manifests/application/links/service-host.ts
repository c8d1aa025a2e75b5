// Reads a host name as the DNS of the cluster does: which Service does it mean for a pod in this namespace?
import type { ObjectName } from '../model-types.ts';
import type { Surroundings } from '../surroundings.ts';

export interface ServiceHost {
  readonly wants: ObjectName;
  /** The host has the name of a pod in front: `db-0.db`. */
  readonly isOfPod: boolean;
  /** The name ends like one of the cluster, but lacks the namespace or `svc`. */
  readonly isMalformed?: boolean;
}

const TOP_LEVEL =
  /^(?:com|org|net|io|dev|app|cloud|local|internal|localhost|lan|home|co|de|uk|me|sh|ai|info|yaml|yml|json|conf|txt|js|py|sock|log|html)$/;

/** Undefined for a host outside the cluster. */
export function serviceHostOf(host: string, own: string | undefined, around: Surroundings): ServiceHost | undefined {
  const service = (name = '', namespace = own, isOfPod = false): ServiceHost => ({
    wants: { kind: 'Service', namespace, name },
    isOfPod,
  });
  const exists = ({ wants }: ServiceHost): boolean => around.named(wants).length > 0;
  const [, front, suffix] = /^(.+?)(\.svc(?:\.cluster(?:\.local)?)?|\.cluster\.local)?$/.exec(host) ?? [];
  const labels = front?.split('.') ?? [];
  const [first, second, third] = labels;
  if (first === undefined || labels.length > 3 || labels.includes('pod') || host === '127.0.0.1') return undefined;
  if (suffix === '.cluster.local' || (suffix !== undefined && second === undefined))
    return third === undefined && exists(service(first, second))
      ? { ...service(first, second), isMalformed: true }
      : undefined;
  if (second === undefined) return service(first);
  if (suffix !== undefined) return third === undefined ? service(first, second) : service(second, third, true);
  const isNamespace = (name: string): boolean => around.index(namespaces).has(name);
  if (third !== undefined)
    return isNamespace(third) && !TOP_LEVEL.test(third) ? service(second, third, true) : undefined;
  if (/-\d+$/.test(first) && exists(service(second))) return service(second, own, true);
  if (TOP_LEVEL.test(second))
    return isNamespace(second) && exists(service(first, second)) ? service(first, second) : undefined;
  return isNamespace(second) || around.named({ kind: 'Service', name: first }).length > 0
    ? service(first, second)
    : undefined;
}

function namespaces({ objects }: Surroundings): ReadonlySet<string | undefined> {
  return new Set([
    'default',
    ...objects.map(({ kind, metadata }) => (kind === 'Namespace' ? metadata.name : metadata.namespace)),
  ]);
}
