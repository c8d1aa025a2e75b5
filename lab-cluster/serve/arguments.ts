// Parses the command line of `kubelab`, or returns a sentence about the error in it.
import {
  DEFAULT_PRESET,
  DEFAULT_RUNTIME,
  isRuntimeName,
  type MachineChange,
  presetNamed,
  presets,
  type RuntimeName,
  runtimeNames,
} from '../index.ts';
import { type CourseArguments, gradeArguments, lessonArguments } from './course-arguments.ts';
import { OVERVIEW, USAGE } from './usage.ts';

export interface RunArguments {
  readonly command: 'run';
  readonly files: readonly string[];
  readonly until: string | undefined;
  /** The node that loses its power. */
  readonly fail: string | undefined;
  readonly seed: number;
  readonly nodes: number;
  /** Undefined: there is no autoscaler. */
  readonly maxNodes: number | undefined;
  readonly preset: string;
  readonly runtime: RuntimeName;
  readonly tracePath: string | undefined;
  readonly images: string | undefined;
}

export interface ServeArguments {
  readonly command: 'serve';
  readonly port: number;
  readonly kubeconfig: string | undefined;
  /** Undefined: the value saved in the data directory, or 3. */
  readonly nodes: number | undefined;
  /** Undefined: there is no autoscaler. */
  readonly maxNodes: number | undefined;
  /** Undefined: the preset of the cluster in the data directory, or the default. */
  readonly preset: string | undefined;
  /** Undefined: the value saved in the data directory, or containerd. */
  readonly runtime: RuntimeName | undefined;
  /** Virtual seconds per real second. */
  readonly speed: number | 'max';
  /** Undefined: the value saved in the data directory, or 1. */
  readonly seed: number | undefined;
  readonly data: string | undefined;
  readonly auditLog: string | undefined;
  readonly images: string | undefined;
}

export interface CheckArguments {
  readonly command: 'check';
  readonly files: readonly string[];
  readonly format: 'text' | 'json';
}

/** Which served cluster a command is for. */
export interface ClusterArguments {
  readonly kubeconfig: string | undefined;
  readonly context: string | undefined;
}

export interface WhyArguments extends ClusterArguments {
  readonly command: 'why';
  /** `pod/web`, or `pod/shop/web`. */
  readonly object: string;
  readonly namespace: string;
}

export interface PacketArguments extends Omit<WhyArguments, 'command'> {
  readonly command: 'packet';
  /** `pod/web` or `node/node-1`. Undefined: a client outside the cluster. */
  readonly from: string | undefined;
  readonly port: number | undefined;
}

export interface MachineArguments extends ClusterArguments {
  readonly command: 'machine';
  readonly node: string;
  readonly change: MachineChange;
}

export type Arguments =
  | RunArguments
  | ServeArguments
  | CheckArguments
  | WhyArguments
  | PacketArguments
  | MachineArguments
  | CourseArguments
  | { readonly command: 'help'; readonly usage: string }
  | { readonly command: 'version' }
  | Wrong;

interface Wrong {
  readonly command: 'wrong';
  readonly problem: string;
  /** The command that prints the usage. */
  readonly see: string;
}

const MACHINE_ACTIONS: ReadonlyMap<string, MachineChange> = new Map([
  ['off', 'switchOff'],
  ['on', 'switchOn'],
  ['unplug', 'unplug'],
  ['plug-in', 'plugIn'],
  ['fill-disk', 'fillDisk'],
  ['free-disk', 'freeDisk'],
  ['reset-kubelet', 'resetKubelet'],
]);

const VALUE_FLAGS = {
  run: new Set(['--until', '--fail', '--seed', '--nodes', '--max-nodes', '--preset', '--runtime', '--images', '--trace']),
  check: new Set(['--format']),
  grade: new Set(['--submission', '--junit']),
  lesson: new Set<string>(),
  why: new Set(['--namespace', '-n', '--kubeconfig', '--context']),
  packet: new Set(['--from', '--port', '--namespace', '-n', '--kubeconfig', '--context']),
  machine: new Set(['--kubeconfig', '--context']),
  serve: new Set([
    '--port',
    '--kubeconfig',
    '--nodes',
    '--max-nodes',
    '--preset',
    '--runtime',
    '--speed',
    '--seed',
    '--data',
    '--images',
    '--audit-log',
  ]),
} as const;

type Values = ReadonlyMap<string, string>;
/** The parsed arguments, or a sentence about the error in them. */
type Parsed = RunArguments | ServeArguments | CheckArguments | WhyArguments | PacketArguments | MachineArguments | CourseArguments | string;

/** `args` are the arguments after `node` and the script. */
export function parseArguments(args: readonly string[]): Arguments {
  const [command = '', ...rest] = args;
  const topic = command === 'help' ? (rest[0] ?? '') : command;
  const usageTopic = isTopic(topic) ? topic : undefined;
  if (command === '' || command === 'help' || args.includes('--help') || args.includes('-h'))
    return { command: 'help', usage: usageTopic === undefined ? [OVERVIEW, ...Object.values(USAGE)].join('\n\n') : USAGE[usageTopic] };
  if (command === '--version' || command === 'version') return { command: 'version' };
  if (usageTopic === undefined) return { command: 'wrong', problem: `unknown command "${command}"`, see: 'kubelab --help' };
  const parsed = parse(usageTopic, rest);
  return typeof parsed === 'string' ? { command: 'wrong', problem: parsed, see: `kubelab ${usageTopic} --help` } : parsed;
}

function isTopic(word: string): word is keyof typeof USAGE {
  return Object.hasOwn(USAGE, word);
}

function parse(command: keyof typeof USAGE, rest: readonly string[]): Parsed {
  const files: string[] = [];
  const values = new Map<string, string>();
  for (let i = 0; i < rest.length; i++) {
    const word = rest[i] as string;
    const [flag, inline] = word.startsWith('--') ? splitOnce(word, '=') : [word, undefined];
    if (!word.startsWith('-') || word === '-') {
      files.push(word);
      continue;
    }
    if (!VALUE_FLAGS[command].has(flag)) return `unknown flag: ${flag}`;
    const value = inline ?? rest[++i];
    if (value === undefined || value === '') return `flag needs an argument: ${flag}`;
    values.set(flag, value);
  }
  if (command === 'check') return checkArguments(files, values);
  if (command === 'grade') return gradeArguments(files, values);
  if (command === 'lesson') return lessonArguments(files);
  if (command === 'why') return whyArguments(files, values);
  if (command === 'packet') return packetArguments(files, values);
  if (command === 'machine') return machineArguments(files, values);
  const seed = wholeNumber(values.get('--seed') ?? '1');
  const nodes = wholeNumber(values.get('--nodes') ?? '3');
  if (seed === undefined) return `--seed takes a whole number, not "${values.get('--seed')}"`;
  if (nodes === undefined || nodes < 1 || nodes > 5000) return `--nodes takes 1 to 5000, not "${values.get('--nodes')}"`;
  const maxNodes = wholeNumber(values.get('--max-nodes') ?? '5000');
  if (maxNodes === undefined || maxNodes < nodes || maxNodes > 5000)
    return `--max-nodes takes ${nodes} to 5000, not "${values.get('--max-nodes')}"`;
  const preset = values.get('--preset');
  if (presetNamed(preset) === undefined) return `--preset takes ${presets.map(({ name }) => name).join(' or ')}, not "${preset}"`;
  if (values.has('--max-nodes') && presetNamed(preset)?.hasCloud === false)
    return `--max-nodes needs a cloud provider, which the preset ${preset} does not have`;
  const runtime = values.get('--runtime') ?? DEFAULT_RUNTIME;
  if (!isRuntimeName(runtime)) return `--runtime takes ${runtimeNames.join(', ')}, not "${runtime}"`;
  const common = { seed, nodes, runtime };
  return command === 'run' ? runArguments(files, values, common) : serveArguments(files, values, common);
}

/** What both commands need to create a cluster. */
interface NewCluster {
  readonly seed: number;
  readonly nodes: number;
  readonly runtime: RuntimeName;
}

function runArguments(files: readonly string[], values: Values, { seed, nodes, runtime }: NewCluster): Parsed {
  if (files.length === 0) return 'name at least one manifest file, or - for standard input';
  const fail = values.get('--fail');
  const number = /^node-([1-9]\d*)$/.exec(fail ?? 'node-1')?.[1];
  if (number === undefined || Number(number) > nodes) return `--fail takes a node of the cluster, node-1 to node-${nodes}, not "${fail}"`;
  return {
    command: 'run',
    files,
    until: values.get('--until'),
    fail,
    seed,
    nodes,
    maxNodes: maxNodesOf(values),
    preset: values.get('--preset') ?? DEFAULT_PRESET.name,
    runtime,
    tracePath: values.get('--trace'),
    images: values.get('--images'),
  };
}

function checkArguments(files: readonly string[], values: Values): Parsed {
  const format = values.get('--format') ?? 'text';
  if (files.length === 0) return 'name at least one file or folder';
  if (format !== 'text' && format !== 'json') return `--format takes text or json, not "${format}"`;
  return { command: 'check', files, format };
}

function whyArguments([object, ...others]: readonly string[], values: Values): WhyArguments | string {
  if (object === undefined) return 'name an object as KIND/NAME, for example pod/web';
  if (!object.includes('/')) return `"${object}" is not an object: write KIND/NAME, for example ${object}/${others[0] ?? 'web'}`;
  if (others.length > 0) return `name one object, not also "${others[0]}"`;
  const namespace = values.get('--namespace') ?? values.get('-n') ?? 'default';
  return { command: 'why', object, namespace, ...clusterArguments(values) };
}

function packetArguments(words: readonly string[], values: Values): Parsed {
  const target = whyArguments(words, values);
  if (typeof target === 'string') return target;
  const text = values.get('--port');
  const port = text === undefined ? undefined : (wholeNumber(text) ?? 0);
  if (port !== undefined && (port < 1 || port > 65_535)) return `--port takes 1 to 65535, not "${text}"`;
  const from = values.get('--from') ?? 'outside';
  if (from !== 'outside' && !from.includes('/')) return `--from takes pod/NAME, node/NAME or outside, not "${from}"`;
  return { ...target, command: 'packet', from: from === 'outside' ? undefined : from, port };
}

function machineArguments([node, action, other]: readonly string[], values: Values): Parsed {
  const actions = [...MACHINE_ACTIONS.keys()].join(', ');
  if (node === undefined || action === undefined) return `name a node and one of these actions: ${actions}`;
  if (other !== undefined) return `name one node and one action, not also "${other}"`;
  const change = MACHINE_ACTIONS.get(action);
  if (change === undefined) return `the action after the node is one of ${actions}, not "${action}"`;
  return { command: 'machine', node: node.replace(/^(?:no|nodes?)\//, ''), change, ...clusterArguments(values) };
}

function clusterArguments(values: Values): ClusterArguments {
  return { kubeconfig: values.get('--kubeconfig'), context: values.get('--context') };
}

function serveArguments(files: readonly string[], values: Values, { seed, nodes, runtime }: NewCluster): Parsed {
  if (files.length > 0) return `serve takes no files: "${files[0]}"`;
  const port = wholeNumber(values.get('--port') ?? '0');
  if (port === undefined || port > 65_535) return `--port takes 0 to 65535, not "${values.get('--port')}"`;
  const speedText = values.get('--speed') ?? '1';
  const speed = speedText === 'max' ? 'max' : /^\d{1,4}(\.\d{1,4})?$/.test(speedText) ? Number(speedText) : 0;
  if (speed !== 'max' && (speed < 0.01 || speed > 1000)) return `--speed takes 0.01 to 1000 or max, not "${speedText}"`;
  return {
    command: 'serve',
    port,
    speed,
    seed: values.has('--seed') ? seed : undefined,
    nodes: values.has('--nodes') ? nodes : undefined,
    maxNodes: maxNodesOf(values),
    preset: values.get('--preset'),
    runtime: values.has('--runtime') ? runtime : undefined,
    kubeconfig: values.get('--kubeconfig'),
    data: values.get('--data'),
    auditLog: values.get('--audit-log'),
    images: values.get('--images'),
  };
}

function maxNodesOf(values: Values): number | undefined {
  const text = values.get('--max-nodes');
  return text === undefined ? undefined : wholeNumber(text);
}

function splitOnce(text: string, mark: string): [string, string | undefined] {
  const at = text.indexOf(mark);
  return at < 0 ? [text, undefined] : [text.slice(0, at), text.slice(at + 1)];
}

function wholeNumber(text: string): number | undefined {
  return /^\d{1,15}$/.test(text) ? Number(text) : undefined;
}
