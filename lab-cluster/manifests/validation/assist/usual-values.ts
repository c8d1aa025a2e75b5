// Usual keys and values of fields for which the API's schema allows any text.
import { storedResources } from '../../../clients/kubectl/resources.ts';

type Table = readonly (readonly [field: RegExp, words: string])[];

const RESOURCES = 'cpu memory ephemeral-storage';
const TOPOLOGY = 'kubernetes.io/hostname topology.kubernetes.io/zone topology.kubernetes.io/region';
const NODE_LABELS = `${TOPOLOGY} kubernetes.io/os kubernetes.io/arch`;
const CAPABILITIES =
  'ALL NET_BIND_SERVICE NET_ADMIN NET_RAW SYS_ADMIN SYS_TIME SYS_PTRACE SYS_CHROOT CHOWN DAC_OVERRIDE FOWNER KILL SETGID SETUID IPC_LOCK';
const SUBRESOURCES =
  'pods/log pods/exec pods/portforward pods/eviction pods/status nodes/proxy nodes/status deployments/scale';

/** The patterns match `Kind:path.without.indexes`. The first match counts. */
const VALUES: Table = [
  [/^CustomResourceDefinition:spec\.scope$/, 'Namespaced Cluster'],
  [/^CustomResourceDefinition:spec\.conversion\.strategy$/, 'None Webhook'],
  [/^CustomResourceDefinition:.*\.conversionReviewVersions$/, 'v1'],
  [/^CustomResourceDefinition:.*\.additionalPrinterColumns\.type$/, 'string integer number boolean date'],
  [/\.openAPIV3Schema\.type$/, 'object'],
  [/\.openAPIV3Schema\..*\.type$/, 'string integer number boolean object array'],
  [
    /\.openAPIV3Schema\..*\.format$/,
    'date-time date duration uri email hostname ipv4 ipv6 cidr mac uuid byte password int32 int64',
  ],
  [/\.x-kubernetes-list-type$/, 'atomic set map'],
  [/\.x-kubernetes-map-type$/, 'granular atomic'],
  [
    /^Secret:type$/,
    'Opaque kubernetes.io/tls kubernetes.io/basic-auth kubernetes.io/ssh-auth kubernetes.io/dockerconfigjson kubernetes.io/service-account-token',
  ],
  [/:rules\.verbs$/, 'get list watch create update patch delete deletecollection bind escalate impersonate *'],
  [/rules\.resources$/i, `${storedResources.map(({ plural }) => plural).join(' ')} ${SUBRESOURCES} *`],
  // The name of the core group is empty.
  [/rules\.apiGroups$/i, `${[...new Set(storedResources.map(({ group }) => group))].join(' ')} *`],
  [/^ClusterRoleBinding:roleRef\.kind$/, 'ClusterRole'],
  [/:roleRef\.kind$/, 'Role ClusterRole'],
  [/:subjects\.kind$/, 'ServiceAccount User Group'],
  [/:(?:roleRef|subjects)\.apiGroup$/, 'rbac.authorization.k8s.io'],
  [/\.scaleTargetRef\.kind$/, 'Deployment StatefulSet ReplicaSet'],
  [/\.scaleTargetRef\.apiVersion$/, 'apps/v1'],
  [/\.metrics\.type$/, 'Resource ContainerResource Pods Object External'],
  [/\.metrics\.\w+\.target\.type$/, 'Utilization AverageValue Value'],
  [/\.metrics\.(?:resource|containerResource)\.name$/, 'cpu memory'],
  [/\.behavior\.\w+\.policies\.type$/, 'Pods Percent'],
  [/\.selectPolicy$/, 'Max Min Disabled'],
  [/^LimitRange:spec\.limits\.type$/, 'Container Pod PersistentVolumeClaim'],
  [
    /\.fieldRef\.fieldPath$/,
    'metadata.name metadata.namespace metadata.uid spec.nodeName spec.serviceAccountName status.podIP status.hostIP',
  ],
  [/\.fieldRef\.apiVersion$/, 'v1'],
  [/\.resourceFieldRef\.resource$/, 'limits.cpu limits.memory requests.cpu requests.memory'],
  [/\.capabilities\.(?:add|drop)$/, CAPABILITIES],
  [/\.topologyKey$/, TOPOLOGY],
  [/\.(?:nodeSelectorTerms|preference)\.matchExpressions\.key$/, NODE_LABELS],
  [/\.nodeSelector\.kubernetes\.io\/os$/, 'linux windows'],
  [
    /\.tolerations\.key$/,
    'node-role.kubernetes.io/control-plane node.kubernetes.io/not-ready node.kubernetes.io/unreachable',
  ],
  [/\.onPodConditions\.type$/, 'DisruptionTarget'],
  [/\.serviceAccountName$/, 'default'],
  [/:roleRef\.name$/, 'view edit admin cluster-admin'],
  [/\.emptyDir\.medium$/, 'Memory'],
  [/^Service:spec\.clusterIP$/, 'None'],
  [/:metadata\.labels\.pod-security\.kubernetes\.io\/(?:enforce|audit|warn)$/, 'privileged baseline restricted'],
];

const KEYS: Table = [
  [
    /ontainers\.resources\.(?:requests|limits)$|\.overhead$|^(?!PersistentVolumeClaim)\w+:spec(?:\.template\.spec)?\.resources\.\w+$/,
    RESOURCES,
  ],
  [/\.resources\.(?:requests|limits)$|^PersistentVolume:spec\.capacity$/, 'storage'],
  [/^LimitRange:spec\.limits\.\w+$/, `${RESOURCES} storage`],
  [
    /^ResourceQuota:spec\.hard$/,
    'pods requests.cpu requests.memory limits.cpu limits.memory requests.storage persistentvolumeclaims services configmaps secrets',
  ],
  [/\.nodeSelector$/, NODE_LABELS],
  [/\.namespaceSelector\.matchLabels$/, 'kubernetes.io/metadata.name'],
  [
    /^Namespace:metadata\.labels$/,
    'pod-security.kubernetes.io/enforce pod-security.kubernetes.io/audit pod-security.kubernetes.io/warn',
  ],
  [
    /metadata\.labels$/,
    'app app.kubernetes.io/name app.kubernetes.io/instance app.kubernetes.io/version app.kubernetes.io/component app.kubernetes.io/part-of',
  ],
];

export function usualValues(kind: string, field: string): readonly string[] {
  return lookUp(VALUES, `${kind}:${field}`);
}

/** The usual keys of a map with free keys. */
export function usualKeys(kind: string, field: string): readonly string[] {
  return lookUp(KEYS, `${kind}:${field}`);
}

function lookUp(table: Table, field: string): readonly string[] {
  return table.find(([pattern]) => pattern.test(field))?.[1].split(' ') ?? [];
}
