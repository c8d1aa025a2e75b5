// The curricula of the CKA and the CKAD: their domains with the official weights, and their items in our own words.

export type ExamName = 'CKA' | 'CKAD';

export interface CurriculumItem {
  /** How tasks name it: `cka/rbac`. */
  readonly id: string;
  readonly text: string;
}

export interface Domain {
  readonly title: string;
  /** Percent of the score. */
  readonly weight: number;
  readonly items: readonly CurriculumItem[];
}

export const EXAM_NAMES: readonly ExamName[] = ['CKA', 'CKAD'];

export const EXAM_TITLES: Readonly<Record<ExamName, string>> = {
  CKA: 'Certified Kubernetes Administrator',
  CKAD: 'Certified Kubernetes Application Developer',
};

export const curricula: Readonly<Record<ExamName, readonly Domain[]>> = {
  CKA: [
    {
      title: 'Cluster architecture, installation and configuration',
      weight: 25,
      items: [
        { id: 'cka/rbac', text: 'Give users and ServiceAccounts permissions with roles and bindings' },
        { id: 'cka/prepare-machines', text: 'Get machines ready for Kubernetes' },
        { id: 'cka/kubeadm', text: 'Build and run a cluster with kubeadm' },
        { id: 'cka/lifecycle', text: 'Upgrade and maintain a cluster' },
        { id: 'cka/high-availability', text: 'Set up a control plane that survives the loss of a node' },
        { id: 'cka/helm-kustomize', text: 'Install parts of a cluster with Helm and Kustomize' },
        { id: 'cka/interfaces', text: 'Know the plug-in interfaces for networks, storage and runtimes' },
        { id: 'cka/operators', text: 'Work with CRDs, and set up operators' },
      ],
    },
    {
      title: 'Workloads and scheduling',
      weight: 15,
      items: [
        { id: 'cka/rollouts', text: 'Roll a Deployment out and back' },
        { id: 'cka/configuration', text: 'Pass settings to applications in ConfigMaps and Secrets' },
        { id: 'cka/autoscaling', text: 'Let workloads scale with their load' },
        { id: 'cka/self-healing', text: 'Build workloads that recover from failures' },
        { id: 'cka/scheduling', text: 'Control which pods are admitted, and where they run' },
      ],
    },
    {
      title: 'Services and networking',
      weight: 20,
      items: [
        { id: 'cka/pod-network', text: 'Know how pods reach each other' },
        { id: 'cka/network-policies', text: 'Restrict traffic with NetworkPolicies' },
        { id: 'cka/services', text: 'Choose among the types of Services, and read their endpoints' },
        { id: 'cka/gateway', text: 'Route incoming traffic with the Gateway API' },
        { id: 'cka/ingress', text: 'Route incoming traffic with an Ingress and its controller' },
        { id: 'cka/coredns', text: 'Use and configure CoreDNS' },
      ],
    },
    {
      title: 'Storage',
      weight: 10,
      items: [
        { id: 'cka/storage-classes', text: 'Provision volumes on demand with StorageClasses' },
        { id: 'cka/volume-settings', text: "Choose a volume's type, access mode and reclaim policy" },
        { id: 'cka/claims', text: 'Bind and look after PersistentVolumes and their claims' },
      ],
    },
    {
      title: 'Troubleshooting',
      weight: 30,
      items: [
        { id: 'cka/repair-nodes', text: 'Repair clusters and nodes' },
        { id: 'cka/repair-components', text: 'Repair the components of a cluster' },
        { id: 'cka/resource-usage', text: 'Find out what uses CPU and memory' },
        { id: 'cka/logs', text: 'Read and collect the output of containers' },
        { id: 'cka/repair-network', text: 'Repair Services and the network' },
      ],
    },
  ],
  CKAD: [
    {
      title: 'Application design and build',
      weight: 20,
      items: [
        { id: 'ckad/images', text: 'Write, build and change container images' },
        { id: 'ckad/workloads', text: 'Pick the kind of workload that fits a job' },
        { id: 'ckad/multi-container', text: 'Combine containers in a pod, as sidecars and init containers' },
        { id: 'ckad/volumes', text: 'Give pods persistent and ephemeral volumes' },
      ],
    },
    {
      title: 'Application deployment',
      weight: 20,
      items: [
        { id: 'ckad/strategies', text: 'Run blue-green and canary releases' },
        { id: 'ckad/rollouts', text: 'Update a Deployment step by step' },
        { id: 'ckad/helm', text: 'Install charts with Helm' },
        { id: 'ckad/kustomize', text: 'Adapt manifests with Kustomize' },
      ],
    },
    {
      title: 'Application observability and maintenance',
      weight: 15,
      items: [
        { id: 'ckad/deprecations', text: 'Move manifests off deprecated API versions' },
        { id: 'ckad/probes', text: 'Check the health of containers with probes' },
        { id: 'ckad/monitoring', text: 'Watch applications with kubectl' },
        { id: 'ckad/logs', text: 'Read the logs of containers' },
        { id: 'ckad/debugging', text: 'Find out why an application fails' },
      ],
    },
    {
      title: 'Application environment, configuration and security',
      weight: 25,
      items: [
        { id: 'ckad/extensions', text: 'Find and use custom resources and operators' },
        { id: 'ckad/access', text: 'Know how requests are authenticated, authorised and admitted' },
        { id: 'ckad/quotas', text: 'Work within quotas and limit ranges' },
        { id: 'ckad/resources', text: 'State the requests and limits of containers' },
        { id: 'ckad/configmaps', text: 'Pass settings in ConfigMaps' },
        { id: 'ckad/secrets', text: 'Store Secrets, and pass them to pods' },
        { id: 'ckad/service-accounts', text: 'Give pods an identity with ServiceAccounts' },
        { id: 'ckad/security', text: 'Restrict containers with security contexts and capabilities' },
      ],
    },
    {
      title: 'Services and networking',
      weight: 20,
      items: [
        { id: 'ckad/network-policies', text: 'Restrict traffic with NetworkPolicies' },
        { id: 'ckad/services', text: 'Expose an application through a Service, and debug it' },
        { id: 'ckad/ingress', text: 'Publish an application with an Ingress' },
      ],
    },
  ],
};

export function itemsOf(exam: ExamName): readonly CurriculumItem[] {
  return curricula[exam].flatMap(({ items }) => items);
}

/** The domain of the first of these items that the exam has. Undefined if it has none of them. */
export function domainOf(exam: ExamName, itemIds: readonly string[]): Domain | undefined {
  return itemIds.flatMap((id) => curricula[exam].filter(({ items }) => items.some((item) => item.id === id)))[0];
}
