// `kubelab try` in the simulated shell. It reads the computer's files, and leaves the running cluster alone.
import type { Task } from '../../../base/sim/sim.ts';
import { printable } from '../../../base/text/printable.ts';
import { sourceFilesOf } from '../../../clients/kubectl/cli/files.ts';
import { unknownNameHint } from '../../../manifests/validation/warnings/switches.ts';
import { configFlags } from '../../../manifests/project/config/config-flags.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { runFetching } from '../../../unix/download.ts';
import type { Process } from '../../../unix/program.ts';
import { SOURCE_FLAGS, sourceArguments } from '../../cluster-commands/chart-arguments.ts';
import { readCommandLine, wholeNumber } from '../../cluster-commands/command-line.ts';
import { EXIT_CODES } from '../../runner/result/result.ts';
import { loadTry } from '../../try/load-try.ts';
import type { ComputerLink } from '../computer-link.ts';
import { printedCommands, readRealCluster } from '../../../pictures/real-clusters.ts';
import { imagesIn, pathsOf, runningChoice, stepByStep, styled } from './own-cluster.ts';

const FLAGS = new Set(['--format', '--ignore', '--seed', '--images', '--commands', ...SOURCE_FLAGS]);
const COLUMNS = 100;

/** Returns the exit code. Throws an error with a sentence for the user. */
export function* tryInShell(
  process: Process,
  { cluster, waitFor }: ComputerLink,
  words: readonly string[],
): Task<number> {
  const valid = <T>(read: T | string): T => {
    if (typeof read === 'string') throw new Error(`${read}\nSee 'kubelab try --help' for usage.`);
    return read;
  };
  if (words.some((word) => /^--from(?:=|$)/.test(word)))
    throw new Error(
      'only the installed kubelab command has "try --from". Here, use "kubelab test NEW --from OLD" with two folders',
    );
  const { absolute, shown } = pathsOf(process);
  const line = valid(readCommandLine(words, FLAGS, ['--all']));
  const { files, ...named } = valid(
    sourceArguments(line.words.length === 0 ? ['.'] : line.words, line.values, line, absolute),
  );
  const where = { paths: files.map(absolute), workingFolder: absolute('.'), usual: runningChoice(cluster) };
  // Only the installed command has the flags that shape the cluster.
  const usual = configFlags('try', words, where, sourceFilesOf(process)).filter((word) =>
    FLAGS.has(word.replace(/=.*/, '')),
  );
  const { values } = valid(readCommandLine([...usual, ...words], FLAGS, ['--all']));
  const ignored = values.get('--ignore')?.match(/[^\s,]+/g) ?? [];
  for (const name of ignored) valid(unknownNameHint(name));
  const [format = 'text', folder] = [values.get('--format'), values.get('--images')];
  valid(format === 'text' || format === 'json' || `--format takes text or json, not "${format}"`);
  const seed = valid(
    wholeNumber(values.get('--seed') ?? '1') ?? `--seed takes a whole number, not "${values.get('--seed')}"`,
  );
  const real = valid(readRealCluster(values.get('--commands'))).cluster;
  if (waitFor === undefined)
    throw new Error(
      '"kubelab try" runs in a terminal and in "kubelab shell", but not in the scripts of lessons and submissions',
    );
  const { readWithDependencies, tryProject, screenLines } = loadTry();
  const request = {
    ...(yield* runFetching(process, readWithDependencies({ ...named, ...where }, sourceFilesOf(process)))),
    cluster: { seed, images: folder === undefined ? [] : imagesIn(process, folder) },
    ignored,
    showPath: shown,
    writesCommands: real !== undefined,
  };
  const result = yield* stepByStep(process, waitFor, (progress) => tryProject({ ...request, progress }));
  if (result.type === 'refused') {
    for (const error of result.errors) yield* process.complain(toBytes(`${printable(shown(error))}\n`));
    return 1;
  }
  const lines = screenLines(result.report, { columns: COLUMNS, showsAll: values.has('--all') });
  const screen = lines.map(({ lead, body }) =>
    [...lead, ...body]
      .map((piece) => styled(process, piece))
      .join('')
      .trimEnd(),
  );
  if (real !== undefined) screen.push(printedCommands(result.report.commands, real));
  yield* process.print(
    toBytes(`${format === 'json' ? printable(JSON.stringify(result.report, undefined, 2)) : screen.join('\n')}\n`),
  );
  return EXIT_CODES[result.report.outcome];
}
