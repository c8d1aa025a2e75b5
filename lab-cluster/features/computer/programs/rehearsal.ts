// `kubelab test` in the simulated shell. It reads the computer's files, and leaves the running cluster alone.
import type { Task } from '../../../base/sim/sim.ts';
import { sourceText } from '../../../base/text/file-text.ts';
import { printable } from '../../../base/text/printable.ts';
import { sourceFilesOf, writeText } from '../../../clients/kubectl/cli/files.ts';
import { configFlags } from '../../../manifests/project/config/config-flags.ts';
import { toBytes } from '../../../unix/bytes.ts';
import type { Process } from '../../../unix/program.ts';
import { readAll } from '../../../unix/read-all.ts';
import { sourceArguments } from '../../cluster-commands/chart-arguments.ts';
import { readCommandLine } from '../../cluster-commands/command-line.ts';
import { EXIT_CODES } from '../../runner/result/result.ts';
import {
  REHEARSAL_FLAGS,
  type RehearsalArguments,
  rehearsalArguments,
} from '../../cluster-commands/rehearsal-arguments.ts';
import { loadRehearsal } from '../../rehearsal/load-rehearsal.ts';
import type { RehearsalRequest, RehearsalResult, Remark } from '../../rehearsal/rehearsal-types.ts';
import type { ComputerLink } from '../computer-link.ts';
import { isJunitXml } from '../../../base/text/junit.ts';
import { imagesIn, isTerminal, pathsOf, runningChoice, stepByStep, styled } from './own-cluster.ts';

type WaitFor = NonNullable<ComputerLink['waitFor']>;
type EarlyLines = (found: readonly Remark[]) => readonly Parameters<typeof styled>[1][];

/** Returns the exit code. Throws an error with a sentence for the user. */
export function* runRehearsal(
  process: Process,
  { cluster, waitFor }: ComputerLink,
  words: readonly string[],
): Task<number> {
  const { absolute, shown } = pathsOf(process);
  const own = sourceFilesOf(process);
  const where = {
    paths: argumentsOf(words, absolute).files.map(absolute),
    workingFolder: absolute('.'),
    usual: runningChoice(cluster),
  };
  const args = argumentsOf([...configFlags('test', words, where, own), ...words], absolute);
  if (args.format === 'sarif' || args.format === 'github')
    throw new Error(`--format ${args.format} is for CI, so only the installed kubelab command has it`);
  if (waitFor === undefined)
    throw new Error(
      '"kubelab test" runs in a terminal and in "kubelab shell", but not in the scripts of lessons and submissions',
    );
  const { readApplication, foundLines, foundLogLines, reportJson, reportLines, junitOfErrors, junitOfReport } =
    loadRehearsal();
  // Files in the terminal's folder are the user's real files.
  const earlier = args.junit === undefined || args.junit.startsWith('/dev/') ? '' : (own.text(args.junit) ?? '');
  if (earlier.trim() !== '' && !isJunitXml(earlier))
    throw new Error(
      `"${args.junit}" cannot be written: it exists and is not a JUnit report. Write the output to another place`,
    );
  const missing = args.from.find((path) => path !== '-' && (own.names(path || '/') ?? own.text(path)) === undefined);
  if (missing !== undefined)
    throw new Error(
      `the path "${shown(missing)}" does not exist. This terminal has no Git, so --from takes only files and folders`,
    );
  const stdin = process.descriptors.get(0);
  const input =
    stdin && [...args.files, ...args.from].includes('-') ? sourceText(yield* readAll(process, stdin)) : undefined;
  const files = { ...own, text: (path: string) => (path === '-' ? input : own.text(path)) };
  const images = args.images === undefined ? [] : imagesIn(process, args.images);
  const request = { ...args, ...readApplication({ ...args, ...where, images }, files) };
  const { errors } = request;
  let hasShownFindings = false;
  const early: EarlyLines = (found) => {
    hasShownFindings = args.format !== 'json' && isTerminal(process, 1) && isTerminal(process, 2);
    return hasShownFindings ? foundLines(found, shown) : foundLogLines(found, shown);
  };
  const result =
    errors.length > 0 ? ({ type: 'refused', errors } as const) : yield* runByRun(process, waitFor, request, early);
  const name = args.files.join(' ');
  if (result.type !== 'report') {
    const lines = result.type === 'refused' ? result.errors.map(shown) : [];
    for (const line of lines) yield* process.complain(toBytes(`${printable(line)}\n`));
    if (args.junit !== undefined) writeText(process, args.junit, junitOfErrors(name, lines));
    return 1;
  }
  const { report } = result;
  const lines = reportLines(report, shown, hasShownFindings).map((line) => styled(process, line));
  yield* process.print(toBytes(`${args.format === 'json' ? reportJson(report, shown) : lines.join('\n')}\n`));
  if (args.junit !== undefined) writeText(process, args.junit, junitOfReport(name, report, shown));
  return EXIT_CODES[report.outcome];
}

function argumentsOf(words: readonly string[], absolute: (path: string) => string): RehearsalArguments {
  const valid = <T>(read: T | string): T => {
    if (typeof read === 'string') throw new Error(`${read}\nSee 'kubelab test --help' for usage.`);
    return read;
  };
  const line = valid(readCommandLine(words, REHEARSAL_FLAGS));
  const sources = valid(sourceArguments(line.words, line.values, line, absolute));
  return valid(rehearsalArguments(sources, line.values, line, (word) => [absolute(word)]));
}

function* runByRun(
  process: Process,
  waitFor: WaitFor,
  request: RehearsalRequest,
  early: EarlyLines,
): Task<RehearsalResult> {
  const { rehearse, createProgressLines } = loadRehearsal();
  const newLines = createProgressLines();
  const ended = (standing: Parameters<typeof newLines>[0]): string =>
    [...newLines(standing), ...(standing.found === undefined ? [] : early(standing.found))]
      .map((line) => `${styled(process, line)}\n`)
      .join('');
  return yield* stepByStep(process, waitFor, async (show) => {
    const result = await rehearse(request, (progress) =>
      show(`${ended(progress)}run ${progress.done + 1} of ${progress.total}: ${progress.text}`),
    );
    if (result.type === 'report') await show(ended(result.report));
    return result;
  });
}
