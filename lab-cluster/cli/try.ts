// `kubelab try`: reads a project, tries it, and prints the report.
import { meaningOf } from '../base/causes/catalogue.ts';
import { unknownNameHint } from '../manifests/validation/warnings/switches.ts';
import { EXIT_CODES } from '../features/runner/result/result.ts';
import type { Output } from '../host/node/terminal-output.ts';
import { loadTry, type TryReport } from '../index.ts';
import { printedCommands } from '../pictures/real-clusters.ts';
import type { TryArguments } from './arguments.ts';
import { tryFrom } from './change/try-from.ts';
import type { CiFinding } from './ci/ci-finding.ts';
import { printForCi } from './ci/print-for-ci.ts';
import { reports } from './code-caches.ts';
import { parseCondition } from './condition.ts';
import { commandDownload } from './downloads.ts';
import { requestOf } from './project-request.ts';
import { attempt, failNode, prepareRun, traceText, tryOptionsOf, writeOutput } from './run-flags.ts';
import { flowsOfRun } from './run-flows.ts';
import { printScreen } from './run-screen.ts';
import { sequenceOfRun } from './run-sequence.ts';

/** Returns the exit code. */
export async function runTry(args: TryArguments, output: Output): Promise<number> {
  const until = args.until === undefined ? undefined : parseCondition(args.until);
  const wrong =
    typeof until === 'string' ? until : args.ignored.map(unknownNameHint).find((hint) => hint !== undefined);
  if (typeof until === 'string' || wrong !== undefined) {
    output.err(`error: ${wrong}\nSee 'kubelab try --help' for usage.`);
    return 1;
  }
  if (args.from.length > 0) return tryFrom(args, output);
  const progress = (text: string): undefined => {
    output.terminal?.showProgress(text);
  };
  const prepared = attempt(output, () => prepareRun(args));
  if (prepared === undefined) return 1;
  progress('reading the files');
  const named = requestOf(args);
  const download = commandDownload(args.downloads, output);
  const reading = loadTry().readWithDependencies(named.request, named.files);
  let step = reading.next();
  while (step.done !== true) step = reading.next(await download(step.value));
  const request = { ...step.value, cluster: tryOptionsOf(args, prepared.images), showPath: named.shown };
  const result = await loadTry()
    .tryProject({ ...request, ignored: args.ignored, until, progress, writesCommands: args.commandsFor !== undefined })
    .finally(() => progress(''));
  if (result.type === 'refused') {
    for (const line of result.errors) output.err(line);
    return 1;
  }
  const { report, cluster, roots } = result;
  reports.publish('try');
  printReport(report, args, output);
  const failure = args.fail === undefined ? [] : failNode(cluster, args.fail, () => undefined);
  for (const line of failure) (args.format === 'text' ? output.out : output.err)(line);
  const drawn = (): string =>
    sequenceOfRun(
      flowsOfRun(cluster, {
        files: args.files,
        roots,
        hasErrors: report.outcome === 'failed',
        hasFailedNode: failure.length > 0,
      }),
    );
  const written = [
    writeOutput(output, prepared.trace, () => traceText(cluster)),
    writeOutput(output, prepared.sequence, drawn),
  ];
  return written.every(Boolean) ? EXIT_CODES[report.outcome] : 1;
}

function printReport(report: TryReport, { format, showsAll, commandsFor }: TryArguments, output: Output): void {
  if (format === 'json') return output.out(JSON.stringify(report, undefined, 2));
  if (format === 'sarif' || format === 'github') return printForCi(format, findingsForCi(report), output);
  printScreen(output, (columns) => loadTry().screenLines(report, { columns, showsAll }));
  if (commandsFor !== undefined) output.out(printedCommands(report.commands, commandsFor));
}

function findingsForCi({ causes, questions, until }: TryReport): readonly CiFinding[] {
  const others = causes.filter(({ question }) => question === undefined);
  const all = [...others, ...questions.map((question) => ({ ...question, type: 'warning' }) as const)];
  const found = all.flatMap(({ type, name, text, advice, places }) => {
    const severity: CiFinding['severity'] = type === 'mistake' ? 'error' : 'warning';
    const finding = { severity, rule: name, meaning: meaningOf(name), message: `${text} ${advice}`.trim() };
    return places.length === 0 ? [finding] : places.map((place) => ({ ...finding, ...place }));
  });
  return until?.isMet === false
    ? [...found, { severity: 'error', rule: 'until', message: `${until.condition} was not reached.` }]
    : found;
}
