// Parses the command line of `kubelab`, or returns a sentence about the error in it.
import { isHelpQuery } from '../features/manual/help-query.ts';
import { RELEASE_FLAGS } from '../features/cluster-commands/release-arguments.ts';
import { configFlags } from '../manifests/project/config/config-flags.ts';
import { CONFIG_FILE } from '../manifests/project/project-root.ts';
import { diskFiles } from '../manifests/sources/disk-files.node.ts';
import { type ClusterCommand, isClusterCommand, parseClusterCommand } from '../features/cluster-commands/arguments.ts';
import { type ConfirmArguments, parseConfirm } from '../features/cluster-commands/confirm.ts';
import { type ExplainArguments, parseExplain } from '../features/cluster-commands/explain.ts';
import { parseWhatIf, type WhatIfArguments } from '../features/cluster-commands/what-if.ts';
import {
  type CommandLine,
  readCommandLine,
  type Values,
  wholeNumber,
} from '../features/cluster-commands/command-line.ts';
import {
  choiceIn,
  DEFAULT_PRESET,
  DEFAULT_RUNTIME,
  isRuntimeName,
  type NodeSize,
  nodeSizeIn,
  defaultWorkers,
  presetNamed,
  workerName,
  presets,
  type ReleaseChoice,
  type RuntimeName,
  runtimeNames,
} from '../index.ts';
import { SOURCE_FLAGS, type SourceArguments, sourceArguments } from '../features/cluster-commands/chart-arguments.ts';
import { type CourseArguments, gradeArguments, lessonArguments, pageArguments } from './course-arguments.ts';
import {
  REHEARSAL_FLAGS,
  type RehearsalArguments,
  rehearsalArguments,
} from '../features/cluster-commands/rehearsal-arguments.ts';
import type { DownloadFlags } from '../host/node/downloads/node-downloads.ts';
import { readRealCluster, type RealCluster } from '../pictures/real-clusters.ts';
import { DOWNLOAD_FLAGS, downloadArguments } from './download-arguments.ts';
import { DRAW_FLAGS, type DrawArguments, drawArguments } from './draw-arguments.ts';
import { NODE_SIZE_FLAGS, nodeSizeArguments } from './node-size-arguments.ts';
import { type InitArguments, parseInit } from './init-arguments.ts';
import { podLimitProblem } from './pod-limit-argument.ts';
import { keyOf } from './project-request.ts';
import { MAX_NODES, OVERVIEW, USAGE } from './usage.ts';
import { type SessionArguments, sessionArguments } from './session-arguments.ts';
import { expandPath, expandPattern } from './user-paths.ts';
import { expectedMessage } from '../base/text/internal-error.ts';

export interface RunArguments extends SourceArguments, NodeSize {
  readonly command: 'run';
  readonly until: string | undefined;
  /** The node that loses its power. */
  readonly fail: string | undefined;
  readonly seed: number;
  readonly nodes: number;
  /** Undefined: there is no autoscaler. */
  readonly maxNodes: number | undefined;
  /** Undefined: the default. */
  readonly podLimit: number | undefined;
  /** Undefined: as the preset or the saved cluster has them. */
  readonly etcdMembers: number | undefined;
  readonly preset: string;
  readonly runtime: RuntimeName;
  readonly tracePath: string | undefined;
  readonly sequencePath: string | undefined;
  /** A terminal gets every step, as a pipe does. */
  readonly showsAll: boolean;
  readonly images: string | undefined;
}

export interface TryArguments extends Omit<RunArguments, 'command'> {
  readonly command: 'try';
  readonly format: (typeof TRY_FORMATS)[number];
  /** The files of the previous version, or one Git revision. Empty for a try of one version. */
  readonly from: readonly string[];
  readonly ignored: readonly string[];
  /** The real cluster for which the commands are printed. */
  readonly commandsFor: RealCluster | undefined;
  /** The user has chosen the number of nodes, so they have their usual size. */
  readonly hasOwnSize: boolean;
  readonly downloads: DownloadFlags;
}

export interface ServeArguments extends ReleaseChoice, NodeSize {
  readonly command: 'serve';
  readonly port: number;
  /** Undefined: etcd has no port. */
  readonly etcdPort: number | undefined;
  readonly hasEtcdTls: boolean;
  readonly etcdQuotaBytes: number | undefined;
  readonly hasNewKeys: boolean;
  readonly allowedPorts: readonly number[];
  readonly kubeconfig: string | undefined;
  /** Undefined: the value saved in the data directory, or 3. */
  readonly nodes: number | undefined;
  /** Undefined: there is no autoscaler. */
  readonly maxNodes: number | undefined;
  /** Undefined: the default. */
  readonly podLimit: number | undefined;
  /** Undefined: as the preset or the saved cluster has them. */
  readonly etcdMembers: number | undefined;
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
  readonly session: string | undefined;
  readonly importFile: string | undefined;
  /** Undefined: the default. */
  readonly historyMegabytes: number | undefined;
  readonly images: string | undefined;
}

export interface ShellArguments extends NewCluster {
  readonly command: 'shell';
  readonly downloads: DownloadFlags;
  /** Undefined: standard input, or the keyboard. */
  readonly script: string | undefined;
  readonly preset: string;
  /** The folder that is copied into the terminal. */
  readonly files: string | undefined;
  readonly images: string | undefined;
}

export interface CheckArguments extends SourceArguments {
  readonly command: 'check';
  readonly format: 'text' | 'json' | 'sarif' | 'github';
  /** Whether templates and custom resources without a definition make the command fail. */
  readonly unchecked: 'note' | 'error';
  /** Warnings make the command fail. */
  readonly isStrict: boolean;
  /** An object that no file has is an error. */
  readonly isComplete: boolean;
  readonly skipsOtherFiles: boolean;
  readonly schemas: string | undefined;
  /** The names of the warnings that are switched off. */
  readonly ignored: readonly string[];
  /** With one of these, the objects of a served cluster count, too. */
  readonly kubeconfig: string | undefined;
  readonly context: string | undefined;
  readonly images: string | undefined;
}

export type Arguments =
  | TryArguments
  | RunArguments
  | ServeArguments
  | ShellArguments
  | CheckArguments
  | RehearsalArguments
  | DrawArguments
  | ClusterCommand
  | WhatIfArguments
  | ConfirmArguments
  | InitArguments
  | ExplainArguments
  | CourseArguments
  | SessionArguments
  | { readonly command: 'help'; readonly usage: string }
  | { readonly command: 'manual'; readonly query: string }
  | { readonly command: 'etcd'; readonly words: readonly string[] }
  | { readonly command: 'envtest'; readonly words: readonly string[] }
  | { readonly command: 'version' }
  | Wrong;

interface Wrong {
  readonly command: 'wrong';
  readonly problem: string;
  /** The command that prints the usage. */
  readonly see: string;
}

const RUN_FLAGS = [
  '--until',
  '--fail',
  '--seed',
  '--nodes',
  '--max-nodes',
  ...NODE_SIZE_FLAGS,
  '--pod-limit',
  '--etcd-members',
  '--preset',
  '--runtime',
  '--images',
  '--trace',
  '--sequence',
  ...SOURCE_FLAGS,
];

const TRY_FORMATS = ['text', 'json', 'markdown', 'sarif', 'github'] as const;
const FOR_ONE_VERSION = ['--until', '--fail', '--trace', '--sequence', '--commands'];

const VALUE_FLAGS = {
  run: new Set(RUN_FLAGS),
  try: new Set([...RUN_FLAGS, '--from', '--tool', '--format', '--ignore', '--commands', ...DOWNLOAD_FLAGS]),
  check: new Set([
    '--format',
    '--unchecked',
    '--schemas',
    '--ignore',
    '--images',
    '--kubeconfig',
    '--context',
    ...SOURCE_FLAGS,
  ]),
  shell: new Set([
    '--preset',
    '--files',
    '--nodes',
    ...NODE_SIZE_FLAGS,
    '--seed',
    '--runtime',
    '--images',
    ...RELEASE_FLAGS,
    ...DOWNLOAD_FLAGS,
  ]),
  draw: DRAW_FLAGS,
  test: REHEARSAL_FLAGS,
  grade: new Set(['--submission', '--junit', '--lessons', '--csv', '--cluster', '--task', ...RELEASE_FLAGS]),
  lesson: new Set(RELEASE_FLAGS),
  page: new Set(['--lessons', '--output']),
  replay: new Set<string>(),
  save: new Set(['--kubeconfig', '--context']),
  serve: new Set([
    '--port',
    '--etcd-port',
    '--etcd-quota-bytes',
    '--kubeconfig',
    '--nodes',
    '--max-nodes',
    ...NODE_SIZE_FLAGS,
    '--pod-limit',
    '--etcd-members',
    '--preset',
    '--runtime',
    '--speed',
    '--seed',
    '--data',
    '--images',
    '--audit-log',
    '--session',
    '--import',
    '--history',
    '--allow-ports',
    ...RELEASE_FLAGS,
  ]),
} as const;

const SWITCHES: Partial<Record<Command, readonly string[]>> = {
  serve: ['--new-keys', '--etcd-tls'],
  check: ['--strict', '--complete', '--skip-other-files'],
  run: ['--all'],
  try: ['--all', '--allow-downloads'],
  shell: ['--allow-downloads'],
};
const SET_BY_A_SESSION = [
  '--nodes',
  '--max-nodes',
  ...NODE_SIZE_FLAGS,
  '--pod-limit',
  '--preset',
  '--runtime',
  '--seed',
  '--images',
  '--etcd-members',
  '--etcd-quota-bytes',
  ...RELEASE_FLAGS,
];

/** The parsed arguments, or a sentence about the error in them. */
type Parsed =
  | TryArguments
  | RunArguments
  | ServeArguments
  | ShellArguments
  | CheckArguments
  | RehearsalArguments
  | DrawArguments
  | ClusterCommand
  | WhatIfArguments
  | ConfirmArguments
  | InitArguments
  | ExplainArguments
  | CourseArguments
  | SessionArguments
  | string;

/** `args` are the arguments after `node` and the script. */
export function parseArguments(args: readonly string[]): Arguments {
  const [command = '', ...rest] = args;
  const topic = command === 'help' ? (rest[0] ?? '') : command;
  const usageTopic = isTopic(topic) ? topic : undefined;
  if (command === 'help' && isHelpQuery(rest, usageTopic && USAGE[usageTopic]))
    return { command: 'manual', query: rest.join(' ') };
  if (command === '' || command === 'help' || args.includes('--help') || args.includes('-h'))
    return { command: 'help', usage: usageTopic === undefined ? OVERVIEW : USAGE[usageTopic] };
  if (command === '--version' || command === 'version') return { command: 'version' };
  if (usageTopic === undefined)
    return { command: 'wrong', problem: `unknown command "${command}"`, see: 'kubelab --help' };
  if (usageTopic === 'etcd' || usageTopic === 'envtest') return { command: usageTopic, words: rest };
  const parsed = parseOrExplain(usageTopic, rest);
  return typeof parsed === 'string'
    ? { command: 'wrong', problem: parsed, see: `kubelab ${usageTopic} --help` }
    : parsed;
}

function isTopic(word: string): word is keyof typeof USAGE {
  return Object.hasOwn(USAGE, word);
}

type Command = Exclude<keyof typeof USAGE, 'etcd' | 'envtest'>;

function parseOrExplain(command: Command, rest: readonly string[]): Parsed {
  try {
    const parsed = parse(command, rest);
    const flags = typeof parsed === 'object' && 'chart' in parsed ? flagsOfConfig(command, parsed.files, rest) : [];
    if (flags.length === 0) return parsed;
    const isChange = typeof parsed === 'object' && parsed.command === 'try' && parsed.from.length > 0;
    const usual = flags.filter((word) => !isChange || !FOR_ONE_VERSION.includes(word.replace(/=.*/s, '')));
    const completed = parse(command, [...usual, ...rest]);
    return typeof completed === 'string' ? `${CONFIG_FILE}: flags.${command}: ${completed}` : completed;
  } catch (error) {
    return expectedMessage(error);
  }
}

function flagsOfConfig(command: Command, files: readonly string[], words: readonly string[]): readonly string[] {
  return configFlags(command, words, { paths: files.map(keyOf), workingFolder: keyOf('.') }, diskFiles());
}

/** A flag takes a path if the help text calls its value FILE or DIR. */
function withPathsExpanded(command: Command, values: Values): Values {
  const isPath = (flag: string): boolean => new RegExp(`${flag} (FILE|DIR)\\b`).test(USAGE[command]);
  return new Map([...values].map(([flag, value]) => [flag, isPath(flag) ? expandPath(value) : value]));
}

/** Throws if a path cannot be expanded. */
function parse(command: Command, rest: readonly string[]): Parsed {
  if (command === 'what-if' || isClusterCommand(command)) {
    const parsed = command === 'what-if' ? parseWhatIf(rest) : parseClusterCommand(command, rest);
    return typeof parsed === 'string' || parsed.kubeconfig === undefined
      ? parsed
      : { ...parsed, kubeconfig: expandPath(parsed.kubeconfig) };
  }
  if (command === 'init') return parseInit(rest);
  if (command === 'confirm') {
    const parsed = parseConfirm(rest);
    return typeof parsed === 'string' ? parsed : { ...parsed, folder: expandPath(parsed.folder) };
  }
  if (command === 'explain') {
    const parsed = parseExplain(rest);
    return typeof parsed === 'string' ? parsed : { ...parsed, file: expandPath(parsed.file) };
  }
  const line = readCommandLine(rest, VALUE_FLAGS[command], SWITCHES[command]);
  if (typeof line === 'string') return line;
  const takesPatterns = ['check', 'draw', 'run', 'test', 'try', 'lesson'].includes(command);
  const files = line.words.flatMap((word) => (takesPatterns ? expandPattern(word) : expandPath(word)));
  const values = withPathsExpanded(command, line.values);
  const sources = sourceArguments(files, values, line, expandPath);
  if (typeof sources === 'string') return sources;
  const choice = choiceIn(sources);
  if (command === 'check') return checkArguments(sources, values);
  if (command === 'draw') return drawArguments(sources, values);
  if (command === 'test') return rehearsalArguments(sources, values, line, expandPattern);
  if (command === 'grade') return gradeArguments(files, values, choice);
  if (command === 'replay' || command === 'save') return sessionArguments(command, files, values);
  if (command === 'lesson') return lessonArguments(files, choice);
  if (command === 'page') return pageArguments(files, values);
  const seed = wholeNumber(values.get('--seed') ?? '1');
  const nodes = wholeNumber(values.get('--nodes') ?? String(defaultWorkers(values.get('--preset'))));
  if (seed === undefined) return `--seed takes a whole number, not "${values.get('--seed')}"`;
  if (nodes === undefined || nodes < 1) return `--nodes takes 1 to ${MAX_NODES}, not "${values.get('--nodes')}"`;
  if (nodes > MAX_NODES)
    return `--nodes takes 1 to ${MAX_NODES}, not "${values.get('--nodes')}". Kubernetes supports at most 5,000 nodes`;
  const maxNodes = wholeNumber(values.get('--max-nodes') ?? '5000');
  if (maxNodes === undefined || maxNodes < nodes || maxNodes > 5000)
    return `--max-nodes takes ${nodes} to 5000, not "${values.get('--max-nodes')}"`;
  const limitProblem = podLimitProblem(values.get('--pod-limit'));
  if (limitProblem !== undefined) return limitProblem;
  const preset = values.get('--preset');
  if (presetNamed(preset) === undefined)
    return `--preset takes ${presets.map(({ name }) => name).join(' or ')}, not "${preset}"`;
  if (values.has('--max-nodes') && presetNamed(preset)?.hasCloud === false)
    return `--max-nodes needs a cloud provider, which the preset ${preset} does not have`;
  if (!['1', '3', '5'].includes(values.get('--etcd-members') ?? '1'))
    return `--etcd-members takes 1, 3 or 5, not "${values.get('--etcd-members')}"`;
  const runtime = values.get('--runtime') ?? DEFAULT_RUNTIME;
  if (!isRuntimeName(runtime)) return `--runtime takes ${runtimeNames.join(', ')}, not "${runtime}"`;
  const size = nodeSizeArguments(values);
  if (typeof size === 'string') return size;
  const common = { seed, nodes, runtime, ...size, ...choice };
  const downloads = downloadArguments(line, values);
  if (typeof downloads === 'string') return downloads;
  if (command === 'try') return tryArguments(sources, { ...line, values }, common, downloads);
  if (command === 'shell') return shellArguments(files, values, common, downloads);
  return command === 'run' ? runArguments(sources, values, common) : serveArguments(files, values, common);
}

/** What a command needs to create a cluster. */
interface NewCluster extends ReleaseChoice, NodeSize {
  readonly seed: number;
  readonly nodes: number;
  readonly runtime: RuntimeName;
}

function runArguments(
  sources: SourceArguments,
  values: Values,
  { seed, nodes, runtime, ...others }: NewCluster,
): RunArguments | string {
  if (sources.files.length === 0) return 'name at least one manifest file, or - for standard input';
  const fail = values.get('--fail');
  const names = Array.from({ length: nodes }, (_, index) =>
    workerName(presetNamed(values.get('--preset')) ?? DEFAULT_PRESET, index + 1),
  );
  if (fail !== undefined && !names.includes(fail))
    return `--fail takes a node of the cluster, ${names[0]}${nodes > 1 ? ` to ${names.at(-1)}` : ''}, not "${fail}"`;
  return {
    command: 'run',
    ...sources,
    until: values.get('--until'),
    fail,
    seed,
    nodes,
    ...nodeSizeIn(others),
    maxNodes: maxNodesOf(values),
    podLimit: wholeNumber(values.get('--pod-limit') ?? ''),
    etcdMembers: wholeNumber(values.get('--etcd-members') ?? ''),
    preset: values.get('--preset') ?? DEFAULT_PRESET.name,
    runtime,
    tracePath: values.get('--trace'),
    sequencePath: values.get('--sequence'),
    showsAll: values.has('--all'),
    images: values.get('--images'),
  };
}

function tryArguments(
  sources: SourceArguments,
  { values, given }: CommandLine,
  cluster: NewCluster,
  downloads: DownloadFlags,
): Parsed {
  const run = runArguments(sources.files.length === 0 ? { ...sources, files: ['.'] } : sources, values, cluster);
  const format = TRY_FORMATS.find((each) => each === (values.get('--format') ?? 'text'));
  if (typeof run === 'string') return run;
  if (format === undefined)
    return `--format takes text, json, markdown, sarif or github, not "${values.get('--format')}"`;
  const all = (wanted: string): readonly string[] => given.flatMap(([flag, value]) => (flag === wanted ? [value] : []));
  const from = all('--from').flatMap(expandPattern);
  if (from.length === 0 && format === 'markdown')
    return '--format markdown describes a change: add --from, such as --from main';
  if (from.length === 0 && values.has('--tool'))
    return '--tool says how a change is applied: add --from, such as --from main';
  const misfit = FOR_ONE_VERSION.find((flag) => from.length > 0 && values.has(flag));
  if (misfit !== undefined) return `${misfit} is for a try of one version: leave out ${misfit} or --from`;
  if (from.includes('-') && run.files.includes('-')) return 'only one version can come from standard input';
  const real = readRealCluster(values.get('--commands'));
  if (typeof real === 'string') return real;
  if (real.cluster !== undefined && format !== 'text' && format !== 'json')
    return `--format ${format} has no place for commands: leave out --commands or --format`;
  const ignored = all('--ignore').flatMap((list) => list.match(/[^\s,]+/g) ?? []);
  return {
    ...run,
    command: 'try',
    format,
    from,
    ignored,
    commandsFor: real.cluster,
    downloads,
    hasOwnSize: values.has('--nodes') || values.has('--max-nodes'),
  };
}

function shellArguments(
  [script, other]: readonly string[],
  values: Values,
  cluster: NewCluster,
  downloads: DownloadFlags,
): Parsed {
  if (other !== undefined) return `name one script, not also "${other}"`;
  const preset = values.get('--preset') ?? DEFAULT_PRESET.name;
  return {
    command: 'shell',
    script,
    ...cluster,
    preset,
    downloads,
    files: values.get('--files'),
    images: values.get('--images'),
  };
}

function checkArguments(sources: SourceArguments, values: Values): Parsed {
  const format = values.get('--format') ?? 'text';
  if (sources.files.length === 0) return 'name at least one file or folder';
  if (format !== 'text' && format !== 'json' && format !== 'sarif' && format !== 'github')
    return `--format takes text, json, sarif or github, not "${format}"`;
  const unchecked = values.get('--unchecked') ?? 'error';
  if (unchecked !== 'note' && unchecked !== 'error') return `--unchecked takes note or error, not "${unchecked}"`;
  const ignored = values.get('--ignore')?.match(/[^\s,]+/g) ?? [];
  return {
    command: 'check',
    ...sources,
    format,
    unchecked,
    isStrict: values.has('--strict'),
    isComplete: values.has('--complete'),
    skipsOtherFiles: values.has('--skip-other-files'),
    schemas: values.get('--schemas'),
    ignored,
    images: values.get('--images'),
    kubeconfig: values.get('--kubeconfig'),
    context: values.get('--context'),
  };
}

function serveArguments(
  files: readonly string[],
  values: Values,
  { seed, nodes, runtime, ...others }: NewCluster,
): Parsed {
  if (files.length > 0) return `serve takes no files: "${files[0]}"`;
  const port = wholeNumber(values.get('--port') ?? '0');
  if (port === undefined || port > 65_535) return `--port takes 0 to 65535, not "${values.get('--port')}"`;
  const etcdPort = wholeNumber(values.get('--etcd-port') ?? '0');
  if (etcdPort === undefined || etcdPort > 65_535)
    return `--etcd-port takes 0 to 65535, not "${values.get('--etcd-port')}"`;
  if (values.has('--etcd-tls') && !values.has('--etcd-port')) return '--etcd-tls needs --etcd-port';
  const allowedPorts = (values.get('--allow-ports')?.split(',') ?? []).map((text) => wholeNumber(text) ?? 0);
  if (allowedPorts.some((each) => each < 1 || each > 65_535))
    return `--allow-ports takes ports from 1 to 65535, with commas between them, not "${values.get('--allow-ports')}"`;
  const quotaText = values.get('--etcd-quota-bytes');
  if (quotaText !== undefined && !/^[1-9]\d{0,11}$/.test(quotaText))
    return `--etcd-quota-bytes takes a positive number of bytes, not "${quotaText}"`;
  const speedText = values.get('--speed') ?? '1';
  const speed = speedText === 'max' ? 'max' : /^\d{1,4}(\.\d{1,4})?$/.test(speedText) ? Number(speedText) : 0;
  if (speed !== 'max' && (speed < 0.01 || speed > 1000)) return `--speed takes 0.01 to 1000 or max, not "${speedText}"`;
  const historyMegabytes = values.has('--history') ? (wholeNumber(values.get('--history') ?? '') ?? -1) : undefined;
  if (historyMegabytes !== undefined && (historyMegabytes < 0 || historyMegabytes > 16_384))
    return `--history takes 0 to 16384 megabytes, not "${values.get('--history')}"`;
  const settled = values.has('--session') && SET_BY_A_SESSION.find((flag) => values.has(flag));
  if (typeof settled === 'string') return `a session has the settings of its cluster: leave out ${settled}`;
  return {
    command: 'serve',
    ...others,
    session: values.get('--session'),
    importFile: values.get('--import'),
    historyMegabytes,
    port,
    etcdPort: values.has('--etcd-port') ? etcdPort : undefined,
    hasEtcdTls: values.has('--etcd-tls'),
    hasNewKeys: values.has('--new-keys'),
    allowedPorts,
    etcdQuotaBytes: quotaText === undefined ? undefined : Number(quotaText),
    speed,
    seed: values.has('--seed') ? seed : undefined,
    nodes: values.has('--nodes') ? nodes : undefined,
    maxNodes: maxNodesOf(values),
    podLimit: wholeNumber(values.get('--pod-limit') ?? ''),
    etcdMembers: wholeNumber(values.get('--etcd-members') ?? ''),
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
