// Some annotations and labels are orders to a cloud or to an add-on that the simulation does not have.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import type { Assumption } from '../model-types.ts';
import { defineRule } from '../rule.ts';
import type { Surroundings } from '../surroundings.ts';
import { kindsWithPods, workloadOf } from '../workload.ts';
import { clusterAssumptions, type Effect } from './wording/cluster.ts';

/** The keys, and what is missing here as a result. */
type Orders = readonly (readonly [keys: RegExp, effect: Effect])[];

const OF_PODS: Orders = [
  [/^(?:sidecar\.istio\.io\/inject|istio-injection|istio\.io\/rev|linkerd\.io\/inject)$/, 'mesh'],
  [/^(?:consul\.hashicorp\.com\/connect-inject|kuma\.io\/sidecar-injection)$/, 'mesh'],
  [/^(?:vault\.hashicorp\.com\/agent-inject|dapr\.io\/enabled|sidecar\.jaegertracing\.io\/inject)$/, 'sidecar'],
  [/^(?:sidecar|instrumentation)\.opentelemetry\.io\/inject/, 'agent'],
  [/^k8s\.v1\.cni\.cncf\.io\/networks$/, 'network'],
  [/^kubernetes\.io\/(?:in|e)gress-bandwidth$/, 'bandwidth'],
  [/^(?:azure\.workload\.identity\/use|iam\.amazonaws\.com\/role)$/, 'identity'],
];

const OF_KIND: Readonly<Record<string, Orders>> = {
  Service: [
    [
      /^(?:service\.(?:beta\.)?kubernetes\.io\/.*load-?balancer|(?:beta\.)?cloud\.google\.com\/|networking\.gke\.io\/|oci\.oraclecloud\.com\/)/,
      'balancer',
    ],
    [
      /^(?:load-balancer\.hetzner\.cloud|loadbalancer\.openstack\.org|kube-vip\.io|(?:lbipam|io)\.cilium[\w.]*)\//,
      'balancer',
    ],
    [/^external-dns\.alpha\.kubernetes\.io\//, 'dns'],
    [
      /^traefik\.ingress\.kubernetes\.io\/service\.(?:sticky|middlewares|serverstransport|passhostheader|n\w+lb)/i,
      'proxy',
    ],
  ],
  ServiceAccount: [
    [
      /^(?:eks\.amazonaws\.com\/role-arn|iam\.gke\.io\/gcp-service-account|azure\.workload\.identity\/client-id)$/,
      'identity',
    ],
  ],
};

const OF_WORKLOADS: Orders = [[/reloader\.stakater\.com\//, 'reload']];
const SWITCHED_OFF = /^(?:false|disabled)$/;

export const ignoredAnnotations = defineRule<Assumption>({
  kinds: [...kindsWithPods, ...Object.keys(OF_KIND)],
  find(object, around) {
    const workload = workloadOf(object);
    if (workload === undefined) return ignoredAt(object, ['metadata'], OF_KIND[object.kind] ?? []);
    const metadata = [...workload.path, 'metadata'];
    const hasOwnOrder = entriesAt(object, metadata).some(({ key }) =>
      OF_PODS.some(([keys, effect]) => effect === 'mesh' && keys.test(key)),
    );
    return [
      ...ignoredAt(object, metadata, OF_PODS),
      ...ignoredAt(object, ['metadata'], OF_WORKLOADS),
      ...(hasOwnOrder ? [] : ofNamespace(object, around)),
    ];
  },
});

/** A namespace can order a sidecar for all its pods. */
function ofNamespace({ metadata }: KubeObject, around: Surroundings): readonly Assumption[] {
  const namespaces = around.named({ kind: 'Namespace', name: metadata.namespace ?? '' });
  return namespaces.flatMap((namespace) => ignoredAt(namespace, ['metadata'], OF_PODS));
}

function ignoredAt(object: KubeObject, metadata: Path, orders: Orders): readonly Assumption[] {
  const entries = entriesAt(object, metadata).filter(({ value }) => !SWITCHED_OFF.test(value));
  return orders.flatMap(([keys, effect]) => {
    const found = entries.filter(({ key }) => keys.test(key));
    const [first] = found;
    if (first === undefined) return [];
    const evidence = {
      kind: object.kind,
      name: object.metadata.name,
      map: first.map,
      keys: found.map(({ key }) => key),
      effect,
    };
    const words = clusterAssumptions.ignoredOrder(evidence);
    return [{ name: 'ignored-setting', about: 'setting', object, path: [...metadata, first.map, first.key], ...words }];
  });
}

function entriesAt(
  object: KubeObject,
  metadata: Path,
): readonly { readonly map: string; readonly key: string; readonly value: string }[] {
  return ['annotations', 'labels'].flatMap((map) =>
    Object.entries(valueAt(object, [...metadata, map]) ?? {}).map(([key, value]) => ({
      map,
      key,
      value: String(value),
    })),
  );
}
