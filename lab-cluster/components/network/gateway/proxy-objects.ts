// Describes the Deployment and the Service of a Gateway's proxy.
import { type Gateway, type GatewayClass, PROXY_OF, type Reference } from '../../../api/gateway/types.ts';
import { readFieldPattern, valuesAt } from '../../../api/shared/object/field-pattern.ts';
import { type KubeObject, keyOf, type ObjectMeta } from '../../../api/shared/object/object.ts';
import { ADMIN_PORT } from '../../../unix/servers/gateway/table.ts';
import type { Known } from './kinds.ts';
import { type Product, type ProxyForEach, shortened } from './products.ts';
import type { Resolved } from './references.ts';

export const MANAGED_BY = 'app.kubernetes.io/managed-by';
export const CONTROLLER = 'gateway.kubelab.example/controller';
const SERVICE_TYPE = 'networking.istio.io/service-type';

/** The fields that the controller sets. Users can add others. */
export interface Wanted {
  readonly metadata: Partial<ObjectMeta> & { readonly name: string; readonly namespace: string };
  readonly spec: Readonly<Record<string, unknown>>;
}

export interface ProxyObjects {
  readonly deployment: Wanted;
  readonly service: Wanted;
}

/** The settings of an EnvoyProxy or NginxProxy that have an effect. */
export interface Settings {
  readonly type?: string;
  readonly nodePorts?: readonly { readonly port: number; readonly listenerPort: number }[];
  readonly replicas?: number;
}

/** `owner`: the class or Gateway that has the reference. */
export function settingsOf(
  known: Known,
  { parameters }: Product,
  owner: Gateway | GatewayClass,
  reference?: Reference,
): Resolved<Settings> {
  // Simplified: Istio reads patches for its proxies from a ConfigMap. They have no effect here.
  if (reference === undefined || (parameters === undefined && reference.kind === 'ConfigMap')) return { value: {} };
  const { group, kind, namespace = owner.metadata.namespace ?? '', name } = reference;
  const invalid = (message: string): Resolved<never> => ({ problem: { reason: 'InvalidParameters', message } });
  if (parameters === undefined || group !== parameters.kind.group || kind !== parameters.kind.kind)
    return invalid(`The controller reads no parameters of the kind ${kind}`);
  const object = known.parameters?.get(`${namespace}/${name}`);
  if (object === undefined) return invalid(`${kind} ${namespace}/${name} does not exist`);
  const { type, nodePorts } = partOf(object, parameters.service);
  const { replicas } = partOf(object, parameters.deployment);
  return {
    value: { ...(type && { type }), ...(nodePorts && { nodePorts }), ...(replicas !== undefined && { replicas }) },
  };
}

function partOf(object: KubeObject, path: string): Settings {
  return (valuesAt(object, readFieldPattern(`.${path}`).pattern)[0] ?? {}) as Settings;
}

export function proxyObjects(
  gateway: Gateway,
  { product, proxies }: { readonly product: Product; readonly proxies: ProxyForEach },
  ports: readonly number[],
  settings: Settings,
): ProxyObjects {
  const { apiVersion, kind, metadata: own, spec } = gateway;
  const { labels: ownLabels, annotations: ownAnnotations } = spec.infrastructure ?? {};
  const selector = {
    [MANAGED_BY]: product.name,
    'gateway.networking.k8s.io/gateway-name': shortened(own.name),
    ...proxies.labelsOf?.(gateway),
  };
  const labels = { ...ownLabels, ...selector };
  const { namespace = own.namespace ?? '' } = proxies;
  const metadata = {
    name: shortened(
      proxies
        .nameOf(gateway)
        .replaceAll('.', '-')
        .replace(/^(?=\d)/, 'gateway-'),
    ),
    namespace,
    labels,
    annotations: { ...ownAnnotations, [PROXY_OF]: keyOf(gateway), [CONTROLLER]: product.controllerName },
    ...(namespace === own.namespace && {
      ownerReferences: [{ apiVersion, kind, name: own.name, uid: own.uid, controller: true }],
    }),
  };
  const { type = own.annotations?.[SERVICE_TYPE] ?? 'LoadBalancer', nodePorts = [], replicas } = settings;
  const servicePorts = ports.map((port) => {
    const nodePort =
      type === 'ClusterIP' ? undefined : nodePorts.find(({ listenerPort }) => listenerPort === port)?.port;
    return { name: `port-${port}`, port, targetPort: port, ...(nodePort && { nodePort }) };
  });
  const externalIPs = (spec.addresses ?? []).flatMap(({ value }) => value ?? []);
  const template = {
    metadata: { labels, ...(ownAnnotations && { annotations: ownAnnotations }) },
    spec: podSpec(proxies),
  };
  return {
    deployment: {
      metadata,
      spec: { ...(replicas !== undefined && { replicas }), selector: { matchLabels: selector }, template },
    },
    service: { metadata, spec: { type, selector, ports: servicePorts, externalIPs } },
  };
}

/**
 * It passes the Pod Security level `restricted`. A listener's port is not part of it, so a new listener restarts no
 * pod.
 */
function podSpec({ flavour }: ProxyForEach): object {
  const container = {
    name: 'proxy',
    image: 'kubelab/gateway-proxy:1',
    args: [`--flavour=${flavour}`],
    // The proxy is ready when it has its routing table.
    startupProbe: { httpGet: { path: '/ready', port: ADMIN_PORT }, periodSeconds: 1, failureThreshold: 300 },
    resources: { requests: { cpu: '10m', memory: '32Mi' } },
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
  };
  const securityContext = { runAsNonRoot: true, runAsUser: 65_532, seccompProfile: { type: 'RuntimeDefault' } };
  return { automountServiceAccountToken: false, securityContext, containers: [container] };
}

/** Whether the object has all wanted fields. */
export function hasFields(present: unknown, wanted: unknown): boolean {
  if (Array.isArray(wanted)) {
    const items: readonly unknown[] = Array.isArray(present) ? present : [];
    return items.length === wanted.length && wanted.every((item, index) => hasFields(items[index], item));
  }
  if (typeof wanted !== 'object' || wanted === null) return present === wanted;
  return Object.entries(wanted).every(([key, value]) =>
    hasFields((present as Record<string, unknown> | undefined)?.[key], value),
  );
}
