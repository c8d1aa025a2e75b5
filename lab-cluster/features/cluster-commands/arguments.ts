// Parses the arguments of the commands that act on a running cluster.
import type { FaultRequest } from '../../cluster/faults/requests.ts';
import type { MachineChange } from '../../cluster/faults/switches.ts';
import type { TrafficOrder } from '../../cluster/traffic/traffic-types.ts';
import { readCommandLine, type Values, wholeNumber } from './command-line.ts';

/** Which served cluster a command is for. */
interface ClusterArguments {
  readonly kubeconfig: string | undefined;
  readonly context: string | undefined;
}

interface ObjectArguments extends ClusterArguments {
  /** `pod/web`, or `pod/shop/web`. */
  readonly object: string;
  /** Undefined: that of the context. */
  readonly namespace: string | undefined;
  /** The file for the picture of its inside. */
  readonly picture?: string;
}

export interface WhyArguments extends Omit<ObjectArguments, 'object'> {
  readonly command: 'why';
  /** Without one, the command lists the root causes in `namespace`, or else in the whole cluster. */
  readonly object?: string;
  readonly format?: 'json';
}

export interface PacketArguments extends ObjectArguments {
  readonly command: 'packet';
  /** `pod/web` or `node/node-1`. Undefined: a client outside the cluster. */
  readonly from: string | undefined;
  readonly port: number | undefined;
  readonly host?: string;
  readonly path?: string;
  readonly count?: number;
}

export interface FlowArguments extends ClusterArguments {
  readonly command: 'flow';
  /** A number is the ID of an action. */
  readonly choice: 'latest' | 'list' | number;
  readonly format: 'text' | 'json';
  readonly isUnfolded?: true;
  /** The file for the sequence diagram. */
  readonly sequence: string | undefined;
  /** The file for the picture of a request, or for the architecture diagram of another action. */
  readonly picture?: string;
  /** The step that the architecture diagram shows. */
  readonly step?: number;
}

export interface TrafficArguments extends ClusterArguments {
  readonly command: 'traffic';
  readonly action: 'start' | 'stop' | 'list';
  readonly object: string | undefined;
  readonly namespace: string | undefined;
  readonly options: Pick<TrafficOrder, 'perSecond' | 'path' | 'port'>;
}

export interface MachineArguments extends ClusterArguments {
  readonly command: 'machine';
  readonly node: string;
  readonly change: MachineChange;
}

export interface ComponentArguments extends ClusterArguments {
  readonly command: 'component';
  /** `kube-scheduler`, `kubelet/node-1` */
  readonly process: string;
  readonly isRunning: boolean;
}

export interface NodeChangeArguments extends ClusterArguments {
  readonly command: 'control-plane' | 'worker';
  /** The node to remove. Undefined: a node is added. */
  readonly remove: string | undefined;
}

export interface FaultArguments extends ClusterArguments {
  readonly command: 'fault';
  readonly request: FaultRequest;
}

export type ClusterCommand =
  | WhyArguments
  | FlowArguments
  | PacketArguments
  | TrafficArguments
  | MachineArguments
  | ComponentArguments
  | FaultArguments
  | NodeChangeArguments;

export const FAULT_WORDS: readonly FaultRequest['action'][] = [
  'list',
  'forecast',
  'apply',
  'repair',
  'report',
  'backup',
];

export const TRAFFIC_WORDS: readonly TrafficArguments['action'][] = ['start', 'stop', 'list'];

export const MACHINE_ACTIONS: ReadonlyMap<string, MachineChange> = new Map([
  ['off', 'switchOff'],
  ['on', 'switchOn'],
  ['unplug', 'unplug'],
  ['plug-in', 'plugIn'],
  ['fill-disk', 'fillDisk'],
  ['free-disk', 'freeDisk'],
  ['reset-kubelet', 'resetKubelet'],
]);

const CLUSTER_FLAGS = ['--kubeconfig', '--context'];

const COMMANDS = {
  why: { flags: ['--format', '--picture', '--namespace', '-n'], parse: whyArguments },
  flow: { flags: ['--format', '--sequence', '--picture', '--step'], parse: flowArguments },
  packet: {
    flags: ['--from', '--port', '--host', '--path', '--count', '--picture', '--namespace', '-n'],
    parse: packetArguments,
  },
  traffic: { flags: ['--rate', '--path', '--port', '--namespace', '-n'], parse: trafficArguments },
  machine: { flags: [], parse: machineArguments },
  'control-plane': {
    flags: [],
    parse: (words: readonly string[], values: Values) => nodeChangeArguments('control-plane', words, values),
  },
  worker: {
    flags: [],
    parse: (words: readonly string[], values: Values) => nodeChangeArguments('worker', words, values),
  },
  component: { flags: [], parse: componentArguments },
  fault: { flags: [], parse: faultArguments },
} as const;

export function isClusterCommand(word: string): word is ClusterCommand['command'] {
  return Object.hasOwn(COMMANDS, word);
}

/** Returns a sentence if the arguments have an error. */
export function parseClusterCommand(
  command: ClusterCommand['command'],
  args: readonly string[],
): ClusterCommand | string {
  const { flags, parse } = COMMANDS[command];
  // Only the cluster knows the parameters of its faults.
  const parameters = command === 'fault' ? args.flatMap((word) => /^--[a-z-]+/.exec(word) ?? []) : [];
  const line = readCommandLine(
    args,
    new Set([...flags, ...parameters, ...CLUSTER_FLAGS]),
    command === 'flow' ? ['--all'] : [],
  );
  return typeof line === 'string' ? line : parse(line.words, line.values);
}

function whyArguments(words: readonly string[], values: Values): WhyArguments | string {
  const format = values.get('--format') ?? 'text';
  if (format !== 'text' && format !== 'json') return `--format takes text or json, not "${format}"`;
  if (format === 'json' && values.has('--picture')) return 'use either --picture or --format json';
  const output = format === 'json' && ({ format } as const);
  if (words.length === 0 && !values.has('--picture'))
    return { command: 'why', namespace: namespaceIn(values), ...output, ...clusterArguments(values) };
  const target = objectArguments(words, values);
  return typeof target === 'string' ? target : { command: 'why', ...target, ...output };
}

function objectArguments([object, ...others]: readonly string[], values: Values): ObjectArguments | string {
  if (object === undefined) return 'name an object as KIND/NAME, for example pod/web';
  if (!object.includes('/') && !/^etcd(-\d+)?$/.test(object))
    return `"${object}" is not an object: write KIND/NAME, for example ${object}/${others[0] ?? 'web'}`;
  if (others.length > 0) return `name one object, not also "${others[0]}"`;
  const picture = values.get('--picture');
  return {
    object,
    namespace: namespaceIn(values),
    ...(picture !== undefined && { picture }),
    ...clusterArguments(values),
  };
}

function namespaceIn(values: Values): string | undefined {
  return values.get('--namespace') ?? values.get('-n');
}

function flowArguments([word, other]: readonly string[], values: Values): FlowArguments | string {
  const choice = word === undefined ? 'latest' : word === 'list' ? word : wholeNumber(word);
  if (choice === undefined) return `the word after "flow" is list or an ID from that list, not "${word}"`;
  if (other !== undefined) return `flow takes list or one ID: leave out "${other}"`;
  const [format = 'text', sequence] = [values.get('--format'), values.get('--sequence')];
  if (format !== 'text' && format !== 'json') return `--format takes text or json, not "${format}"`;
  if (choice === 'list' && sequence !== undefined) return '--sequence draws one action: name its ID instead of list';
  const picture = values.get('--picture');
  if (choice === 'list' && picture !== undefined) return '--picture draws one action: name its ID instead of list';
  if (sequence !== undefined && picture !== undefined) return 'flow writes one file: use --sequence or --picture';
  const step = wholeNumber(values.get('--step') ?? '');
  if (values.has('--step') && !step) return `--step takes the number of a step, not "${values.get('--step')}"`;
  if (step && picture === undefined) return '--step chooses what --picture draws, so add --picture FILE';
  const unfolded = values.has('--all') && ({ isUnfolded: true } as const);
  return (
    otherFormat(picture) ?? {
      command: 'flow',
      choice,
      format,
      sequence,
      ...unfolded,
      ...(step && { step }),
      ...(picture && { picture }),
      ...clusterArguments(values),
    }
  );
}

function packetArguments(words: readonly string[], values: Values): PacketArguments | string {
  const [word = ''] = words;
  if (words.length === 1 && !word.includes('/'))
    return `"${word}" is neither an object nor a URL: write service/NAME or http://${word}`;
  const target = objectArguments(words, values);
  if (typeof target === 'string') return target;
  const port = numberFlag(values, '--port', 65_535);
  if (typeof port === 'string') return port;
  const from = values.get('--from') ?? 'outside';
  if (from !== 'outside' && !from.includes('/')) return `--from takes pod/NAME, node/NAME or outside, not "${from}"`;
  const [host, path, count] = [values.get('--host'), values.get('--path'), numberFlag(values, '--count', 10)];
  if (typeof count === 'string') return count;
  if (host !== undefined && !/^[\w.-]+(?::\d+)?$/.test(host))
    return `--host takes a name such as shop.example, not "${host}"`;
  if (path !== undefined && !/^\/.*$/.test(path)) return `--path begins with /, unlike "${path}"`;
  const isUrl = target.object.includes('://');
  if (isUrl && !/^https?:\/\/[^\s/]+(?:\/.*)?$/i.test(target.object))
    return `"${target.object}" is not an http or https URL`;
  if (isUrl && (port ?? host ?? path) !== undefined)
    return 'a URL has its own host, port and path: leave out those flags';
  const asked = { ...(host && { host }), ...(path && { path }), ...(count && { count }) };
  return (
    otherFormat(values.get('--picture')) ?? {
      command: 'packet',
      ...target,
      ...asked,
      from: from === 'outside' ? undefined : from,
      port,
    }
  );
}

function otherFormat(picture = ''): string | undefined {
  const asSvg = picture.replace(/\.(?:png|jpe?g|gif|webp|avif|bmp|tiff?|pdf)$/i, '.svg');
  return asSvg === picture ? undefined : `--picture writes only SVG: name the file "${asSvg}"`;
}

function trafficArguments([word = 'list', ...objects]: readonly string[], values: Values): TrafficArguments | string {
  const action = TRAFFIC_WORDS.find((each) => each === word);
  if (action === undefined) return `the word after "traffic" is start, stop or list, not "${word}"`;
  if (action === 'list' && objects.length > 0) return `list takes no object: leave out "${objects[0]}"`;
  if (action === 'start' && objects.length === 0) return 'name the target as KIND/NAME, for example service/web';
  const target = objects.length === 0 ? undefined : objectArguments(objects, values);
  if (typeof target === 'string') return target;
  const extra = ['--rate', '--path', '--port'].find((flag) => action !== 'start' && values.has(flag));
  if (extra !== undefined) return `only start takes ${extra}`;
  const [perSecond, port, path] = [
    numberFlag(values, '--rate', 50),
    numberFlag(values, '--port', 65_535),
    values.get('--path'),
  ];
  if (typeof perSecond === 'string') return perSecond;
  if (typeof port === 'string') return port;
  const options = { ...(perSecond && { perSecond }), ...(port && { port }), ...(path && { path }) };
  return {
    command: 'traffic',
    action,
    object: target?.object,
    namespace: target?.namespace,
    options,
    ...clusterArguments(values),
  };
}

/** Returns a sentence if the value is not a whole number from 1 to `most`. */
function numberFlag(values: Values, flag: string, most: number): number | string | undefined {
  const text = values.get(flag);
  if (text === undefined) return undefined;
  const number = wholeNumber(text) ?? 0;
  return number >= 1 && number <= most ? number : `${flag} takes 1 to ${most}, not "${text}"`;
}

function machineArguments([node, action, other]: readonly string[], values: Values): MachineArguments | string {
  const actions = [...MACHINE_ACTIONS.keys()].join(', ');
  if (node === undefined || action === undefined) return `name a node and one of these actions: ${actions}`;
  if (other !== undefined) return `name one node and one action, not also "${other}"`;
  const change = MACHINE_ACTIONS.get(action);
  if (change === undefined) return `the action after the node is one of ${actions}, not "${action}"`;
  return { command: 'machine', node: node.replace(/^(?:no|nodes?)\//, ''), change, ...clusterArguments(values) };
}

function componentArguments([process, action, other]: readonly string[], values: Values): ComponentArguments | string {
  if (process === undefined || action === undefined)
    return 'name a component and stop or start, for example: kube-scheduler stop';
  if (other !== undefined) return `name one component and one action, not also "${other}"`;
  if (action !== 'stop' && action !== 'start')
    return `the action after the component is stop or start, not "${action}"`;
  return { command: 'component', process, isRunning: action === 'start', ...clusterArguments(values) };
}

function faultArguments(
  [word = 'list', fault, target, other]: readonly string[],
  values: Values,
): FaultArguments | string {
  const action = FAULT_WORDS.find((each) => each === word);
  if (action === undefined) return `the word after "fault" is one of ${FAULT_WORDS.join(', ')}, not "${word}"`;
  if (other !== undefined) return `name one fault and one target, not also "${other}"`;
  if (fault === undefined && action === 'repair') return 'name the number or the name of an active fault, or all';
  const takesFlags = action === 'forecast' || action === 'apply';
  if (fault === undefined && takesFlags)
    return `name a fault, for example: ${action} switch-off node-1. "kubelab fault list" has all`;
  const flags = [...values].filter(([flag]) => !CLUSTER_FLAGS.includes(flag));
  if (flags.length > 0 && !takesFlags) return `unknown flag: ${flags[0]?.[0]}`;
  if (action === 'backup' && target !== undefined) return `name one backup, not also "${target}"`;
  const names = action === 'backup' ? { target: fault } : { fault, target };
  const parameters = Object.fromEntries(flags.map(([flag, value]) => [flag.slice(2), value]));
  const request = {
    action,
    ...Object.fromEntries(Object.entries(names).filter(([, name]) => name !== undefined)),
    parameters,
  };
  return { command: 'fault', request, ...clusterArguments(values) };
}

function nodeChangeArguments(
  command: NodeChangeArguments['command'],
  [action, node, other]: readonly string[],
  values: Values,
): NodeChangeArguments | string {
  if (action === undefined) return 'name an action: add, or remove with the name of a node';
  if (action !== 'add' && action !== 'remove') return `the action is add or remove, not "${action}"`;
  if (action === 'add' && node !== undefined) return `add chooses the name of the node itself: leave out "${node}"`;
  if (action === 'remove' && node === undefined)
    return `name the node to remove, for example: remove ${command === 'worker' ? 'node' : command}-3`;
  if (other !== undefined) return `name one node, not also "${other}"`;
  return { command, remove: node?.replace(/^(?:no|nodes?)\//, ''), ...clusterArguments(values) };
}

function clusterArguments(values: Values): ClusterArguments {
  return { kubeconfig: values.get('--kubeconfig'), context: values.get('--context') };
}
