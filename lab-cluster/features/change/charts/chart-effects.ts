// Warns if the new version of a chart refuses values. If it needs a further value, the run asks for that.
import { isIgnored } from '../../../base/causes/ignored.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { entryOf } from '../../../manifests/project/applications/heads.ts';
import type { ProjectApplication } from '../../../manifests/project/project-types.ts';
import { fileText } from '../../../manifests/sources/places.ts';
import { lineAt } from '../../../manifests/validation/picture/excerpt.ts';
import type { ChangeEffect, ChangeRequest, EnvironmentReport } from '../change-types.ts';
import type { Pair } from '../touched/pairs.ts';
import type { ApplicationPair } from '../touched/touched-types.ts';
import { both } from '../touched/versions.ts';
import { worstFirst } from '../watch/reported.ts';
import { shortened } from '../watch/words.ts';
import { type Charts, hasFailures, templatesOf } from './chart-pair.ts';
import { chartsOf } from './completed.ts';

export function withChartNotes(
  report: EnvironmentReport,
  pairs: readonly ApplicationPair[],
  request: ChangeRequest,
): EnvironmentReport {
  const changed = pairs.filter(({ isChanged }) => isChanged);
  const notes = changed.flatMap(({ chartNotes }) => chartNotes ?? []);
  const warnings = changed.flatMap((pair) => refusalWarning(pair, request) ?? []);
  return {
    ...report,
    effects: worstFirst([...report.effects, ...warnings]),
    assumptions: [...new Set([...notes.flatMap(({ assumptions }) => assumptions), ...report.assumptions])],
    shared: [...report.shared, ...notes.flatMap(({ shared }) => shared)],
  };
}

/** Whether the new version needs or refuses a value, which need not alter any object of its preview. */
export function treatsValuesDifferently({ before, after, chartNotes }: Pair): boolean {
  const charts = renderedCharts(before?.application, after?.application);
  if (chartNotes === undefined || charts === undefined) return false;
  const needed = both((side) =>
    (charts[side].leftOut ?? []).flatMap(({ type, name }) => (type === 'value' ? name : [])),
  );
  const isOfDependency = (key: string): boolean =>
    charts.after.rendered.chart?.missing.some(({ prefix }) => key.startsWith(`${prefix[0]}.`)) === true;
  return (
    chartNotes.newRefusals.length > 0 ||
    needed.after.some((key) => !needed.before.includes(key) && !isOfDependency(key))
  );
}

function renderedCharts(
  before: ProjectApplication | undefined,
  after: ProjectApplication | undefined,
): Charts | undefined {
  const charts = chartsOf(before, after);
  return charts === undefined || hasFailures(charts.before) || hasFailures(charts.after) ? undefined : charts;
}

function refusalWarning(
  { before, after, chartNotes }: ApplicationPair,
  { accepted, showPath }: ChangeRequest,
): ChangeEffect | undefined {
  const [message] = chartNotes?.newRefusals ?? [];
  const part = renderedCharts(before, after)?.after;
  if (message === undefined || part === undefined) return undefined;
  // Only a message that the template has word for word is free of the user's values.
  const file = templatesOf(part).find(({ text, offset }) => offset !== undefined && text.includes(message));
  const start = file?.text.indexOf(message) ?? 0;
  const at = { path: file?.path ?? entryOf(part), start, end: start };
  return {
    kind: 'may-fail',
    reason: 'values-refused',
    fields: [],
    others: [],
    text: `The chart now refuses values that its previous version accepts${file ? `: ${shortened(message)}` : '.'}`,
    advice: safe('Try it with the values of your release'),
    place: { file: showPath(at.path, 'next'), line: lineAt(fileText(part.files, at), start), side: 'next' },
    fails: false,
    isQuestion: false,
    isAccepted: ['may-fail', 'values-refused'].some((name) => isIgnored(name, undefined, accepted)),
  };
}
