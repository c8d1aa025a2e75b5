// `kubelab test`: reads an application, rehearses it, and prints the report.
import path from 'node:path';
import type { Output } from '../host/node/terminal-output.ts';
import { loadRehearsal, type RehearsalRequest, type RehearsalResult, type Remark } from '../index.ts';
import { readRehearsed } from './change/rehearsed-versions.ts';
import { EXIT_CODES } from '../features/runner/result/result.ts';
import type { RehearsalArguments } from '../features/cluster-commands/rehearsal-arguments.ts';
import { printForCi } from './ci/print-for-ci.ts';
import { reports } from './code-caches.ts';
import { ciFindings } from './rehearsal/ci-findings.ts';
import type { ThreadData } from './rehearsal/helper-thread.ts';
import { Threads } from './rehearsal/threads.ts';
import { RunScreen } from './run-screen.ts';
import { expectedMessage } from '../base/text/internal-error.ts';
import { checkOutput } from './output-file.ts';

/** Returns the exit code. */
export async function runRehearsal(args: RehearsalArguments, output: Output): Promise<number> {
  const errors: string[] = [];
  try {
    const inputs = [...args.files, ...args.from, ...(args.chart?.valueFiles ?? [])];
    const junit = args.junit === undefined ? undefined : checkOutput(args.junit, 'junit', inputs);
    // Without a new file, CI would show the result of an earlier run.
    const write = (report?: string): void =>
      junit?.write(report ?? loadRehearsal().junitOfErrors(args.files.join(' '), errors));
    const done = await rehearseFiles(args, output, errors).catch((error: Error) => {
      errors.push(`error: ${error.message}`);
      write();
      throw error;
    });
    for (const line of errors) output.err(line);
    write(done?.junit);
    return done?.code ?? 1;
  } catch (error) {
    output.err(`error: ${expectedMessage(error)}`);
    return 1;
  }
}

/** Undefined if it has added to `errors`. */
async function rehearseFiles(
  args: RehearsalArguments,
  output: Output,
  errors: string[],
): Promise<{ readonly code: number; readonly junit: string } | undefined> {
  const { foundLines, foundLogLines, junitOfReport, reportJson, reportLines } = loadRehearsal();
  const { application, data, shown } = readRehearsed(args);
  const parts = [...application.sources, ...(application.from ?? [])];
  errors.push(...application.errors);
  if (errors.length > 0) return undefined;
  const screen = args.format === 'text' && output.terminal ? new RunScreen(output.terminal) : undefined;
  let hasShownFindings = false;
  const result = await rehearseWithProgress({ ...args, ...application }, data, output, (found) => {
    output.terminal?.showProgress('');
    if (screen === undefined) for (const { text } of foundLogLines(found, shown)) output.err(text);
    else for (const { text, tone } of foundLines(found, shown)) screen.say(text, tone);
    hasShownFindings = true;
  });
  const paths = parts.map((part) => ('text' in part ? part.path : part.rendered.source.path));
  if (result.type === 'refused') {
    const read = parts.flatMap((part) => ('text' in part ? [] : part.rendered.paths));
    const files = [...paths, ...read].toSorted((a, b) => b.length - a.length);
    errors.push(...result.errors.map((line) => files.reduce((text, file) => text.split(file).join(shown(file)), line)));
  }
  if (result.type !== 'report') return undefined;
  reports.publish('test');
  const { report } = result;
  if (args.format === 'json') output.out(reportJson(report, shown));
  else if (args.format !== 'text') printForCi(args.format, ciFindings(report, paths[0]), output);
  else if (screen === undefined) for (const { text } of reportLines(report, shown)) output.out(text);
  else for (const { text, tone } of reportLines(report, shown, hasShownFindings)) screen.say(text, tone);
  return { code: EXIT_CODES[report.outcome], junit: junitOfReport(args.files.join(' '), report, shown) };
}

async function rehearseWithProgress(
  request: RehearsalRequest,
  data: ThreadData,
  output: Output,
  showFindings: (found: readonly Remark[]) => void,
): Promise<RehearsalResult> {
  const { rehearse, createProgressLines } = loadRehearsal();
  const { terminal } = output;
  const newLines = createProgressLines();
  const print = (line: string): void => {
    terminal?.showProgress('');
    output.err(line);
  };
  let threads: Threads | undefined;
  try {
    const result = await rehearse(
      request,
      (progress) => {
        const { scenarios, found } = progress;
        for (const { text } of newLines({ scenarios })) print(text);
        if (found !== undefined) showFindings(found);
        // A terminal shows the runs of the repairs in its line of progress.
        if (terminal === undefined) for (const { text } of newLines(progress)) print(text);
        terminal?.showProgress(`run ${progress.done + 1} of ${progress.total}: ${progress.text}`);
        // The results of other threads arrive only in the event loop.
        return new Promise<'continue'>((resolve) => setImmediate(() => resolve('continue')));
      },
      (demand) =>
        demand.usable === 0
          ? []
          : (threads = new Threads(path.join(__dirname, 'thread.cjs'), print)).start(demand, data),
    );
    if (result.type === 'report') for (const { text } of [...newLines(result.report), { text: '' }]) print(text);
    return result;
  } finally {
    terminal?.showProgress('');
    await threads?.stop();
  }
}
