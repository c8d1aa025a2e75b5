// `kubelab try --from`: runs the old version, applies the new one, and prints what that does.
import { expectedMessage } from '../../base/text/internal-error.ts';
import type { ChangeSide } from '../../features/change/change-types.ts';
import { loadChange } from '../../features/change/load-change.ts';
import type { Comparison } from '../../features/change/report/summary.ts';
import { EXIT_CODES } from '../../features/runner/result/result.ts';
import type { Output } from '../../host/node/terminal-output.ts';
import type { TryArguments } from '../arguments.ts';
import { printForCi } from '../ci/print-for-ci.ts';
import { reports } from '../code-caches.ts';
import { commandDownload } from '../downloads.ts';
import { prepareRun, tryOptionsOf } from '../run-flags.ts';
import { printScreen } from '../run-screen.ts';
import { versionsOf } from './versions.ts';

/** Returns the exit code. */
export async function tryFrom(args: TryArguments, output: Output): Promise<number> {
  const { changeFindings, changeJson, changeMarkdown, changeScreen, errorMarkdown } = loadChange();
  const { format, showsAll } = args;
  const report = await compare(args, output)
    .catch((error: unknown) => ({ errors: [`error: ${expectedMessage(error)}`] }))
    .finally(() => output.terminal?.showProgress(''));
  if ('errors' in report) {
    for (const line of report.errors) output.err(line);
    if (format === 'markdown') output.out(errorMarkdown(report.errors));
    return 1;
  }
  if (report.environments.length > 0) reports.publish('change');
  if (format === 'text') printScreen(output, (columns) => changeScreen(report, { columns, showsAll }));
  else if (format === 'json') output.out(changeJson(report));
  else if (format === 'markdown') output.out(changeMarkdown(report));
  else printForCi(format, changeFindings(report), output);
  return EXIT_CODES[report.outcome];
}

async function compare(
  args: TryArguments,
  output: Output,
): Promise<Comparison | { readonly errors: readonly string[] }> {
  const { resultOfChange, sideWithDependencies, tryChange } = loadChange();
  const progress = (text: string): undefined => {
    output.terminal?.showProgress(text);
  };
  const cluster = tryOptionsOf(args, prepareRun(args).images);
  progress('reading both versions');
  const versions = versionsOf(args);
  const download = commandDownload(args.downloads, output);
  const complete = async (side: ChangeSide, other?: ChangeSide): Promise<ChangeSide & Pick<Comparison, 'notes'>> => {
    const reading = sideWithDependencies(side, other);
    let step = reading.next();
    while (step.done !== true) step = reading.next(await download(step.value));
    return step.value;
  };
  const previous = await complete(versions.previous);
  const next = await complete(versions.next, previous);
  const result = await tryChange({
    previous: { ...previous, request: { ...previous.request, findsNamespace: true } },
    next,
    cluster,
    progress,
    accepted: args.ignored,
    showPath: versions.shown,
    download: args.downloads.isAllowed || args.downloads.cacheFile !== undefined ? download : 'not allowed',
  });
  const { missing, unknown, notes } = versions.remarks();
  if (missing.length > 0) return { errors: missing.map((text) => `error: ${text}`) };
  if (result.type === 'refused') return result;
  const { environments } = result.report;
  const isEmpty = environments.length + result.report.notJudged.length === 0;
  const notJudged = [...unknown.map((text) => ({ text, objects: [] })), ...result.report.notJudged];
  return {
    outcome: resultOfChange({ environments, notJudged }).outcome,
    from: { ...versions.from, ...(isEmpty && versions.isCurrentCommit?.() && { isSame: true }) },
    environments,
    notJudged,
    notes: [...new Set([...notes, ...result.report.notes, ...(isEmpty ? [] : [...previous.notes, ...next.notes])])],
  };
}
