// The program `kustomize`: `build`, `create`, `version`, and a part of `edit`.
import type { Task } from '../../../../base/sim/sim.ts';
import { toBytes, toText } from '../../../../unix/bytes.ts';
import type { Process } from '../../../../unix/program.ts';
import { caught, fail } from '../../cli/errors.ts';
import { sourceFilesOf, writeText } from '../../cli/files.ts';
import { type Flags, parseFlags } from '../../../../base/text/commands/typed-flags.ts';
import { VERSIONS } from '../build.ts';
import type { ChartRenderer } from '../chart-renderer.ts';
import { attempt, BuildFailure } from '../failure.ts';
import { isRemote } from '../reading/folder.ts';
import { KUSTOMIZATION_NAMES } from '../reading/kustomization.ts';
import { objectsIn } from '../reading/objects.ts';
import { buildFlags } from './build-flags.ts';
import { buildFolder } from './build-folder.ts';
import { editCommands, pairsOf } from './edit-commands.ts';
import { editKustomization } from './edited-file.ts';
import type { StandIns } from './remote-files.ts';

const createFlags = {
  autodetect: { type: 'boolean', help: 'List the manifests of this folder.' },
  resources: { type: 'strings', help: 'The files and folders to list.' },
  namespace: { type: 'string', help: 'The namespace of all objects.' },
  nameprefix: { type: 'string', help: 'The prefix of all names.' },
  namesuffix: { type: 'string', help: 'The suffix of all names.' },
  labels: { type: 'strings', help: 'KEY:VALUE for all objects and selectors.' },
  annotations: { type: 'strings', help: 'KEY:VALUE for all objects.' },
} as const satisfies Flags;

const FIXED =
  '\nFixed fields:\n  patchesJson6902 -> patches\n  patchesStrategicMerge -> patches\n  commonLabels -> labels\n';

const USAGES = [
  'build [DIR] [-o PATH] [--enable-helm] [--load-restrictor LoadRestrictionsNone]',
  'create [--autodetect] [--resources A,B] [--namespace NS] [--nameprefix TEXT] [--namesuffix TEXT] [--labels K:V] [--annotations K:V]',
  ...editCommands.map(({ name, usage }) => `edit ${name} ${usage}`.trim()),
  'version',
];

export function* runKustomize(process: Process, renderChart: ChartRenderer, standIns: StandIns): Task<number> {
  try {
    yield* process.print(toBytes(yield* run(process, process.argv.slice(1).map(toText), renderChart, standIns)));
    return 0;
  } catch (error) {
    const { message } = error instanceof BuildFailure ? error : caught(error);
    yield* process.complain(toBytes(`Error: ${message}\n`));
    return 1;
  }
}

function* run(
  process: Process,
  words: readonly string[],
  renderChart: ChartRenderer,
  standIns: StandIns,
): Task<string> {
  const [command = 'help', ...rest] = words;
  if (command === 'help' || words.includes('--help') || words.includes('-h')) return helpOn(words);
  if (command === 'version') return parseFlags({}, rest) && `${VERSIONS['5.8']}\n`;
  if (command === 'create' || command === 'init') return create(process, rest);
  if (command === 'build') {
    const { args, flags } = parseFlags(buildFlags, rest);
    if (args.length > 1) fail('specify one path to kustomization.yaml');
    const built = yield* buildFolder(process, args[0] ?? '.', { ...flags, renderChart }, standIns);
    return built.ok ? built.text : fail(built.problem);
  }
  const edit =
    command === 'edit' ? editCommands.find(({ name }) => `${rest.join(' ')} `.startsWith(`${name} `)) : undefined;
  if (edit === undefined) {
    if (!['edit', 'cfg', 'fn', 'localize', 'completion'].includes(command))
      fail(`unknown command "${command}" for "kustomize"`);
    fail(`"kustomize ${words.slice(0, 3).join(' ')}" is not simulated. "kustomize --help" lists the commands.`);
  }
  editKustomization(
    process,
    edit.edit(parseFlags(edit.flags ?? {}, rest.slice(edit.name.split(' ').length)), sourceFilesOf(process)),
  );
  return edit.name === 'fix' ? FIXED : '';
}

function helpOn(words: readonly string[]): string {
  const topic = words.filter((word) => word !== 'help' && !word.startsWith('-')).join(' ');
  const some = USAGES.filter((usage) => usage.startsWith(topic));
  return `Usage:\n${(some.length > 0 ? some : USAGES).map((usage) => `  kustomize ${usage}\n`).join('')}`;
}

function create(process: Process, words: readonly string[]): string {
  const { flags } = parseFlags(createFlags, words);
  const files = sourceFilesOf(process);
  if (KUSTOMIZATION_NAMES.some((name) => files.text(name) !== undefined)) fail('kustomization file already exists');
  const absent = flags.resources.find(
    (path) => !isRemote(path) && files.text(path) === undefined && files.names(path) === undefined,
  );
  if (absent !== undefined) fail(`${absent} has no match: must build at directory: not a valid directory`);
  const isManifest = (path: string): boolean => {
    const text = files.text(path);
    return text !== undefined && !(attempt(() => objectsIn({ path, text })) instanceof BuildFailure);
  };
  const found = flags.autodetect ? (files.names('.') ?? []).filter(isManifest).sort() : [];
  writeText(process, 'kustomization.yaml', '');
  editKustomization(process, () => ({
    resources: [...new Set([...flags.resources, ...found])],
    namePrefix: flags.nameprefix,
    nameSuffix: flags.namesuffix,
    namespace: flags.namespace,
    commonLabels: pairsOf(flags.labels),
    commonAnnotations: pairsOf(flags.annotations),
  }));
  return '';
}
