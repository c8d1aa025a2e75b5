// Defines the settings of the extension, and reads them. package.json is generated from these definitions.
import type * as vscode from 'vscode';
import {
  type Analogy,
  COMPARISON_NOTE,
  DEFAULT_PRESET,
  MAX_NODE_CPUS,
  MAX_NODE_MEMORY_GI,
  NEWEST_RELEASE,
  presets,
  RELEASES,
  releaseTitle,
  USUAL_NODE_SIZE,
} from '../lab-cluster/index.ts';
import { analogies, analogyLabels } from '../webview/lesson/protocol.ts';

export const settings = {
  'kubelab.workers': {
    type: 'integer',
    default: 3,
    minimum: 1,
    maximum: 200,
    description: 'Number of worker nodes in a new cluster. If you do not set it, the preset cka has one.',
  },
  'kubelab.maxWorkers': {
    type: 'integer',
    default: 0,
    minimum: 0,
    maximum: 200,
    description:
      'An autoscaler adds worker nodes when pods do not fit, up to this number. With 0, the number of nodes stays the same.',
  },
  'kubelab.nodeCpus': {
    type: 'integer',
    default: USUAL_NODE_SIZE.nodeCpus,
    minimum: 1,
    maximum: MAX_NODE_CPUS,
    description: 'Number of CPUs of each node in a new cluster.',
  },
  'kubelab.nodeMemoryGi': {
    type: 'number',
    default: USUAL_NODE_SIZE.nodeMemoryGi,
    minimum: 1,
    maximum: MAX_NODE_MEMORY_GI,
    description: 'Memory of each node in a new cluster, in GiB.',
  },
  'kubelab.kubernetes': {
    type: 'string',
    default: 'latest',
    enum: ['latest', ...RELEASES.map(({ minor }) => minor)],
    enumDescriptions: [`The newest, now ${releaseTitle(NEWEST_RELEASE)}`, ...RELEASES.map(releaseTitle)],
    description:
      `Kubernetes version of a new cluster, and for checking manifests while no cluster runs. A version in .kubelab/config.yaml takes precedence. ${COMPARISON_NOTE}`.trim(),
  },
  'kubelab.preset': {
    type: 'string',
    default: DEFAULT_PRESET.name,
    enum: presets.map(({ name }) => name),
    enumDescriptions: presets.map(({ summary }) => summary),
    description: 'The kind of cluster to create.',
  },
  'kubelab.runtime': {
    type: 'string',
    default: 'containerd',
    enum: ['containerd', 'cri-o', 'docker'],
    enumDescriptions: ['containerd with runc', 'CRI-O with crun', 'Docker Engine through cri-dockerd'],
    description: 'Container runtime for the nodes in a new cluster.',
  },
  'kubelab.etcdMembers': {
    type: 'integer',
    default: 0,
    enum: [0, 1, 3, 5],
    enumDescriptions: [
      'As many as the preset has',
      'One member',
      'Three members, which tolerate one failure',
      'Five members, which tolerate two failures',
    ],
    description: 'Number of etcd members in a new cluster, each on its own machine.',
  },
  'kubelab.standby': {
    type: 'boolean',
    default: false,
    description:
      'A new cluster has a second controller manager and scheduler, which take over when you kill the first ones.',
  },
  'kubelab.seed': {
    type: 'integer',
    default: 1,
    minimum: 0,
    description: 'Random seed for a new cluster. The same seed and the same actions always give the same history.',
  },
  'kubelab.speed': {
    type: 'number',
    default: 1,
    minimum: 0.01,
    maximum: 1000,
    description: 'Virtual seconds per real second when a cluster starts.',
  },
  'kubelab.historyMegabytes': {
    type: 'integer',
    default: 256,
    minimum: 16,
    maximum: 2048,
    description:
      'Memory for time travel in a new cluster. Half of it holds old revisions, of which the oldest are thinned out to keyframes. The other half holds the inputs that a rewind replays. On disk, the bookmarks and timelines of a workspace may take as much again.',
  },
  'kubelab.namespace': {
    type: 'string',
    default: 'default',
    description:
      'Namespace for manifests that do not name one, unless you have chosen one with Use Namespace or kubectl.',
  },
  'kubelab.pageUrl': {
    type: 'string',
    default: '',
    // A folder's settings must not send links to a stranger's page.
    scope: 'application',
    description: 'The URL where you or your school host the web app. Shared links then open there, in a browser.',
  },
  'kubelab.projectsFolder': {
    type: 'string',
    default: '~/Kubelab',
    // A folder's settings must not choose where Kubelab writes.
    scope: 'machine',
    description:
      'The folder for your course projects, such as the café. To keep your work when you change this, move the whole folder too. Kubelab also keeps a backup of your progress there.',
  },
  'kubelab.downloads.allowedHosts': {
    type: 'array',
    default: [] as readonly string[],
    items: { type: 'string' },
    scope: 'application',
    description: 'Hosts from which the terminal downloads without asking, such as k8s.io.',
  },
  'kubelab.downloads.privateAddresses': {
    type: 'array',
    default: [] as readonly string[],
    items: { type: 'string' },
    scope: 'application',
    description:
      'Private host names, IP addresses or CIDR ranges from which the terminal may download if you agree. A proxy or browser may resolve these names unchecked.',
  },
  'kubelab.ignoredWarnings': {
    type: 'array',
    default: [] as readonly string[],
    items: { type: 'string' },
    description: 'Application warnings to hide in the editor, such as selector-matches-nothing.',
  },
  'kubelab.ignoredFindings': {
    type: 'array',
    default: [] as readonly string[],
    items: { type: 'string' },
    description: 'The causes that a rehearsal accepts, such as single-replica, or single-replica:cache for one object.',
  },
  'kubelab.kubectl.serve': {
    type: 'boolean',
    default: false,
    description:
      'Serve every new cluster to kubectl on 127.0.0.1; the terminals of this window get KUBECONFIG and KUBECACHEDIR set.',
  },
  'kubelab.kubectl.port': {
    type: 'integer',
    default: 0,
    minimum: 0,
    maximum: 65535,
    description: 'Port on which the cluster is served to kubectl. 0 uses any free port.',
  },
  'kubelab.openServicePorts': {
    type: 'string',
    default: 'onDemand',
    enum: ['onDemand', 'always'],
    enumDescriptions: ['When you open the Service in the browser', 'As soon as the Service exists'],
    description: 'When a LoadBalancer or NodePort Service gets a real port on 127.0.0.1.',
  },
  'kubelab.terminal.editor': {
    type: 'string',
    default: 'tab',
    enum: ['tab', 'terminal'],
    enumDescriptions: ['In a VS Code tab', 'In the terminal, as in the exams'],
    description:
      'Where vi, nano and kubectl edit show a file in a new terminal. On nodes and in pods they always use the terminal.',
  },
  'kubelab.analogy': {
    type: 'string',
    default: 'plain',
    enum: analogies,
    enumDescriptions: Object.values(analogyLabels),
    description: 'How lessons and the cluster view explain the role of a component.',
  },
  'kubelab.openClusterViewOnApply': {
    type: 'boolean',
    default: true,
    description: 'Show the cluster view, following the request, when a manifest is applied.',
  },
} as const;

/** VS Code ignores these settings of a folder that the user does not trust. */
export const restrictedSettings: readonly SettingName[] = [
  'kubelab.kubectl.serve',
  'kubelab.kubectl.port',
  'kubelab.openServicePorts',
];

export type SettingName = keyof typeof settings;

/** The value of a setting, or its default if the setting does not allow the value. */
export function readSetting<N extends SettingName>(
  configuration: vscode.WorkspaceConfiguration,
  name: N,
): ValueOf<(typeof settings)[N]> {
  const value: unknown = configuration.get(name);
  const setting: { readonly default: unknown; readonly enum?: readonly unknown[] } = settings[name];
  const isList = Array.isArray(value) && value.every((item) => typeof item === 'string');
  const isAllowed =
    setting.enum?.includes(value) ??
    (Array.isArray(setting.default) ? isList : typeof value === typeof setting.default);
  return (isAllowed ? value : setting.default) as ValueOf<(typeof settings)[N]>;
}

/** Saves the user's choice for all windows. */
export async function writeAnalogy(configuration: vscode.WorkspaceConfiguration, analogy: Analogy): Promise<void> {
  const isForAllWindows = configuration.inspect('kubelab.analogy')?.workspaceValue === undefined;
  await configuration.update('kubelab.analogy', analogy, isForAllWindows);
}

type ValueOf<Setting extends { readonly default: unknown }> = Setting extends {
  readonly enum: readonly (infer Choice)[];
}
  ? Choice
  : Widen<Setting['default']>;

type Widen<T> = T extends number ? number : T extends string ? string : T extends boolean ? boolean : T;
