// The metric with which the API server and the kubelets show their feature gates.
// Simplified: it lists only recent features that the lab implements, and no gate can be switched.

/** The stage of each in Kubernetes 1.34. It is empty for a stable feature. */
const STAGES: Readonly<Record<string, 'BETA' | ''>> = {
  InPlacePodVerticalScaling: 'BETA',
  JobBackoffLimitPerIndex: '',
  JobSuccessPolicy: '',
  MultiCIDRServiceAllocator: '',
  NFTablesProxyMode: '',
  ServiceTrafficDistribution: '',
  SidecarContainers: '',
  StatefulSetAutoDeletePVC: '',
  UserNamespacesSupport: 'BETA',
};

/** In the format of Prometheus. */
export function featureMetric(): string {
  const name = 'kubernetes_feature_enabled';
  const samples = Object.entries(STAGES).map(([gate, stage]) => `${name}{name="${gate}",stage="${stage}"} 1\n`);
  return `# HELP ${name} 1 if a feature gate is enabled. The labels contain its name and stage.\n# TYPE ${name} gauge\n${samples.join('')}`;
}
