// The one list of what a user can do with an object. The CodeLens, the tree and the cluster view build their menus from
// it. It also owns the names of these actions, which are their titles in the palette too.

export type ObjectAction = DefinedAction<ActionCommand>;

interface DefinedAction<Command extends string> {
  /** The id of the editor's command, without `kubelab.`. */
  readonly command: Command;
  readonly label: string;
  /** The name of a product icon of VS Code. */
  readonly icon: string;
  readonly hint: string;
  /** The resources that have it in their menu. */
  readonly usual?: Resources;
  /** Those that have it one level down, unless it is usual for them. */
  readonly rare?: Resources;
  readonly only?: ObjectState;
  readonly unless?: ObjectState;
  /** `ports`: real ports of the computer. `causes`: nothing hides them. The editor and the view check that. */
  readonly needs?: 'ports' | 'causes';
}

export type Resources = readonly string[] | { readonly except: readonly string[] };
export type ObjectState = 'cordoned' | 'traffic' | 'database';
export type ActionCommand = (typeof GROUPS)[number][number]['command'];

export interface ActionSituation {
  readonly plural: string;
  readonly state: ObjectState | undefined;
  readonly hasPorts: boolean;
}

/** The label of the entry that opens the rare actions. */
export const MORE_ACTIONS = 'More';

const ALL = { except: [] };
const NODES = ['nodes'];
const ROLLED = ['deployments', 'statefulsets', 'daemonsets'];
const WORKLOADS = [...ROLLED, 'replicasets', 'jobs'];
const RUNNING = ['pods', ...WORKLOADS];
const SCALED = ['deployments', 'statefulsets', 'replicasets', 'replicationcontrollers'];
const ENTRANCES = ['services', 'ingresses', 'httproutes.gateway.networking.k8s.io'];
export const TRAFFIC_TARGETS: readonly string[] = [...ENTRANCES, 'gateways.gateway.networking.k8s.io'];

const USE = [
  action('openApp', 'Open My App', 'globe', 'Show its page in a tab', { usual: ENTRANCES, unless: 'database' }),
  action('sendPacket', 'Send Request', 'send', 'Follow a request through the cluster to a pod', { usual: ENTRANCES }),
  action('sendTraffic', 'Send Traffic', 'pulse', 'Send steady requests, and count the answers', {
    usual: TRAFFIC_TARGETS,
    unless: 'traffic',
  }),
  action('stopTraffic', 'Stop Traffic', 'debug-stop', 'End the steady requests', { usual: ALL, only: 'traffic' }),
  action('addLoad', 'Add Load', 'pulse', 'Keep the pods busy, and watch them scale', {
    usual: ['horizontalpodautoscalers'],
  }),
  action('revealSecret', 'Reveal Secret', 'eye', 'Decode its values from base64', { usual: ['secrets'] }),
  action('runCronJob', 'Run CronJob Now', 'play', 'Start a Job from it (kubectl create job --from)', {
    usual: ['cronjobs'],
  }),
  action('useNamespace', 'Use Namespace', 'check', 'Make it the default for Apply and kubectl', {
    usual: ['namespaces'],
  }),
];

const LOOK = [
  action('why', 'Why?', 'question', 'Explain its state, and what to do about a problem', {
    usual: ALL,
    needs: 'causes',
  }),
  action('lookInside', 'Look Inside', 'zoom-in', 'Open it in the cluster view', {
    usual: [...RUNNING, 'cronjobs', 'nodes'],
    needs: 'causes',
  }),
  action('followLogs', 'Follow Logs', 'output', 'Show what its containers print (kubectl logs)', {
    usual: RUNNING,
    rare: ['services'],
  }),
  action('openShell', 'Open Shell (exec)', 'terminal', 'Run commands in a container (kubectl exec)', {
    usual: ['pods'],
    rare: WORKLOADS,
  }),
  action('describe', 'Describe', 'list-flat', 'Show its details and events (kubectl describe)', {
    usual: { except: ROLLED },
    rare: ALL,
  }),
  action('showEvents', 'Show Events', 'history', 'List what happened (kubectl events)', {
    usual: ['namespaces'],
    rare: ALL,
  }),
  action('openYaml', 'Open YAML', 'code', 'Show it as the cluster stores it (kubectl get -o yaml)', { rare: ALL }),
  action('saveManifest', 'Save as Manifest', 'save', 'Write it to a file, without its status and defaults', {
    rare: ALL,
  }),
  action('showHistory', 'Show History', 'versions', 'Compare its versions, or go back to one', { rare: ALL }),
];

const CONNECT = [
  action('openService', 'Open in Browser', 'link-external', 'Open its page on this computer', {
    rare: ENTRANCES,
    needs: 'ports',
  }),
  action('forwardPort', 'Port Forward', 'radio-tower', 'Reach it from this computer (kubectl port-forward)', {
    rare: [...RUNNING, 'services'],
    needs: 'ports',
  }),
  action('sendPacketFrom', 'Test Connectivity', 'send', 'Send a request from it, to test DNS and NetworkPolicies', {
    rare: ['pods', 'nodes'],
  }),
];

const CHANGE = [
  action('editObject', 'Edit', 'edit', 'Change the object in the cluster (kubectl edit)', {
    usual: { except: ['pods', 'nodes', 'namespaces'] },
    rare: ALL,
  }),
  action('editSecret', 'Edit Secret as Text', 'key', 'Change its values without encoding them yourself', {
    usual: ['secrets'],
  }),
  action('scale', 'Scale', 'unfold', 'Change the number of pods (kubectl scale)', { usual: SCALED }),
  action('restartWorkload', 'Restart', 'debug-restart', 'Replace all its pods (kubectl rollout restart)', {
    usual: ROLLED,
  }),
  action('undoRollout', 'Roll Back', 'discard', 'Return to an earlier revision (kubectl rollout undo)', {
    rare: ROLLED,
  }),
  action('cordon', 'Cordon Node', 'circle-slash', 'Keep new pods off it (kubectl cordon)', {
    usual: NODES,
    unless: 'cordoned',
  }),
  action('uncordon', 'Uncordon Node', 'check', 'Allow new pods again (kubectl uncordon)', {
    usual: NODES,
    only: 'cordoned',
  }),
  action('drain', 'Drain Node', 'sign-out', 'Evict its pods (kubectl drain)', { usual: NODES }),
];

const BREAK = [
  action('switchMachine', 'Switch a Node Off or On', 'plug', 'Its pods stop at once', { usual: NODES }),
  action('applyFault', 'Inject a Fault…', 'zap', 'Break it, and watch the cluster react', {
    usual: [...RUNNING, 'nodes'],
  }),
  action('removeWorker', 'Remove Node', 'trash', 'Delete a worker node and its disk', { rare: NODES }),
  action('delete', 'Delete', 'trash', 'Remove it from the cluster (kubectl delete)', { usual: { except: NODES } }),
];

const GROUPS = [USE, LOOK, CONNECT, CHANGE, BREAK] as const;

/** In the order of the menus, which may draw a line between two groups. */
export const ACTION_GROUPS: readonly (readonly ObjectAction[])[] = GROUPS;
export const OBJECT_ACTIONS = ACTION_GROUPS.flat();

export const ACTION_NAMES = Object.fromEntries(
  OBJECT_ACTIONS.map(({ command, label }) => [command, label]),
) as Readonly<Record<ActionCommand, string>>;

export function objectActionsIn({
  plural,
  state,
  hasPorts,
}: ActionSituation): Record<'usual' | 'rare', readonly ObjectAction[]> {
  const isAmong = (resources: Resources = []): boolean =>
    'except' in resources ? !resources.except.includes(plural) : resources.includes(plural);
  const possible = OBJECT_ACTIONS.filter(({ needs }) => needs !== 'ports' || hasPorts)
    .filter(({ only }) => only === undefined || only === state)
    .filter(({ unless }) => unless === undefined || unless !== state);
  return {
    usual: possible.filter(({ usual }) => isAmong(usual)),
    rare: possible.filter(({ usual, rare }) => isAmong(rare) && !isAmong(usual)),
  };
}

function action<Command extends string>(
  command: Command,
  label: string,
  icon: string,
  hint: string,
  place: Omit<DefinedAction<string>, 'command' | 'label' | 'icon' | 'hint'>,
): DefinedAction<Command> {
  return { command, label, icon, hint, ...place };
}
