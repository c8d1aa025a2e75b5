// The names of kinds in texts. The view has no schema, so they are derived from the plural.

/** Names that cannot be derived from the plural. */
const kinds: Readonly<Record<string, string>> = {
  configmaps: 'ConfigMap',
  controllerrevisions: 'ControllerRevision',
  cronjobs: 'CronJob',
  customresourcedefinitions: 'CRD',
  daemonsets: 'DaemonSet',
  endpoints: 'Endpoints',
  endpointslices: 'EndpointSlice',
  horizontalpodautoscalers: 'Autoscaler',
  httproutes: 'HTTPRoute',
  ingresses: 'Ingress',
  limitranges: 'LimitRange',
  networkpolicies: 'NetworkPolicy',
  persistentvolumeclaims: 'Volume claim',
  persistentvolumes: 'Volume',
  poddisruptionbudgets: 'Disruption budget',
  priorityclasses: 'PriorityClass',
  replicasets: 'ReplicaSet',
  replicationcontrollers: 'Replication controller',
  resourcequotas: 'Quota',
  serviceaccounts: 'ServiceAccount',
  statefulsets: 'StatefulSet',
  storageclasses: 'StorageClass',
  pods: 'pod',
  nodes: 'node',
};

/** `deployments` becomes `Deployment`, or `Deployments` for another amount than 1. */
export function kindWord(resource: string, amount = 1): string {
  const [plural = ''] = resource.split('.');
  const singular = plural.replace(/ies$/, 'y').replace(/(?<=ss)es$|s$/, '');
  const word = kinds[plural] ?? `${singular.slice(0, 1).toUpperCase()}${singular.slice(1)}`;
  if (amount === 1 || word === 'Endpoints') {
    return word;
  }
  return word.endsWith('s') ? `${word}es` : `${word.replace(/(?<![aeou])y$/, 'ie')}s`;
}
