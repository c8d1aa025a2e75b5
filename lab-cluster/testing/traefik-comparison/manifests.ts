// The workloads of the comparison in a simulated cluster: Traefik with the rights that its public chart gives it, and
// the backends.
import { BACKEND_PORT, BACKENDS, classesAndSecrets, serviceOf, SERVICES } from './shared-objects.ts';
import { ENTRY_POINTS, type Manifest } from './situation.ts';

export const TRAEFIK = { name: 'traefik', namespace: 'traefik' } as const;

const RBAC = 'rbac.authorization.k8s.io';
const READ = ['get', 'list', 'watch'];
const RULES = [
  { apiGroups: [''], resources: ['configmaps', 'nodes', 'services', 'secrets'], verbs: READ },
  { apiGroups: [''], resources: ['namespaces'], verbs: ['list', 'watch'] },
  { apiGroups: ['discovery.k8s.io'], resources: ['endpointslices'], verbs: ['list', 'watch'] },
  { apiGroups: ['extensions', 'networking.k8s.io'], resources: ['ingressclasses', 'ingresses'], verbs: READ },
  { apiGroups: ['extensions', 'networking.k8s.io'], resources: ['ingresses/status'], verbs: ['update'] },
];

export function sharedManifests(): readonly Manifest[] {
  const metadata = { name: TRAEFIK.name };
  const roleRef = { apiGroup: RBAC, kind: 'ClusterRole', ...metadata };
  return [
    ...[TRAEFIK.namespace, BACKENDS.d].map((name) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } })),
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: TRAEFIK },
    { apiVersion: `${RBAC}/v1`, kind: 'ClusterRole', metadata, rules: RULES },
    {
      apiVersion: `${RBAC}/v1`,
      kind: 'ClusterRoleBinding',
      metadata,
      roleRef,
      subjects: [{ kind: 'ServiceAccount', ...TRAEFIK }],
    },
    ...Object.entries(BACKENDS).map(([name, namespace]) => {
      const container = { name, image: 'traefik/whoami', args: [`--name=${name}`, `--port=${BACKEND_PORT}`] };
      return deploymentOf({ name, namespace }, { containers: [container] });
    }),
    ...SERVICES.map(serviceOf),
    ...classesAndSecrets(),
  ];
}

export function traefikDeployment(version: string, args: readonly string[]): Manifest {
  const ports = Object.entries(ENTRY_POINTS).map(([name, containerPort]) => ({ name, containerPort }));
  const containers = [{ name: 'traefik', image: `traefik:v${version}`, args, ports }];
  return deploymentOf(TRAEFIK, { serviceAccountName: TRAEFIK.name, terminationGracePeriodSeconds: 1, containers });
}

function deploymentOf(metadata: Manifest['metadata'], spec: object): Manifest {
  const labels = { app: metadata.name };
  const template = { metadata: { labels }, spec };
  return { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { selector: { matchLabels: labels }, template } };
}
