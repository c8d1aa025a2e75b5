// Warns about the values that the new version of a chart needs or refuses.
import { isIgnored } from '../../../base/causes/ignored.ts';
import { listed } from '../../../base/text/phrases.ts';
import { type Advice, safe } from '../../../base/text/repair-harm.ts';
import type { Place } from '../../../clients/rendering/rendering.ts';
import { entryOf } from '../../../manifests/project/applications/heads.ts';
import { fileText } from '../../../manifests/sources/places.ts';
import { lineAt } from '../../../manifests/validation/picture/excerpt.ts';
import type { ChangeEffect, ChangeRequest, EnvironmentReport, Reason } from '../change-types.ts';
import type { Pair } from '../touched/pairs.ts';
import type { ApplicationPair } from '../touched/touched-types.ts';
import { both } from '../touched/versions.ts';
import { worstFirst } from '../watch/reported.ts';
import { shortened } from '../watch/words.ts';
import { hasFailures, templatesOf } from './chart-pair.ts';
import { chartsOf } from './completed.ts';

export function withChartNotes(
  report: EnvironmentReport,
  pairs: readonly ApplicationPair[],
  request: ChangeRequest,
): EnvironmentReport {
  const changed = pairs.filter(({ isChanged }) => isChanged);
  const notes = changed.flatMap(({ chartNotes }) => chartNotes ?? []);
  // If the run had to make up a value, it has already asked for it.
  const warnings = changed
    .flatMap((pair) => valueWarnings(pair, request))
    .filter((warning) => !report.effects.some(({ reason }) => reason === warning.reason));
  return {
    ...report,
    effects: worstFirst([...report.effects, ...warnings]),
    assumptions: [...new Set([...notes.flatMap(({ assumptions }) => assumptions), ...report.assumptions])],
    shared: [...report.shared, ...notes.flatMap(({ shared }) => shared)],
  };
}

/** Whether the new version needs or refuses a value, which need not alter any object of its preview. */
export function treatsValuesDifferently({ before, after, chartNotes }: Pair): boolean {
  const pair = { before: before?.application, after: after?.application, chartNotes };
  return valueWarnings(pair, { accepted: [], showPath: (path) => path }).length > 0;
}

function valueWarnings(
  { before, after, chartNotes }: Omit<ApplicationPair, 'isChanged'>,
  { accepted, showPath }: Pick<ChangeRequest, 'accepted' | 'showPath'>,
): readonly ChangeEffect[] {
  const charts = chartNotes && chartsOf(before, after);
  if (charts === undefined || hasFailures(charts.before) || hasFailures(charts.after)) return [];
  const part = charts.after;
  const warning = (
    reason: Reason,
    text: string,
    advice: Advice,
    at: Place = { path: entryOf(part), start: 0, end: 0 },
  ): ChangeEffect => ({
    ...{ kind: 'may-fail', reason, fields: [], others: [], text, advice },
    place: { file: showPath(at.path, 'next'), line: lineAt(fileText(part.files, at), at.start), side: 'next' },
    fails: false,
    isQuestion: false,
    isAccepted: ['may-fail', reason].some((name) => isIgnored(name, undefined, accepted)),
  });
  const gaps = both((side) => (charts[side].leftOut ?? []).filter(({ type }) => type === 'value'));
  const isOfDependency = (key: string): boolean =>
    part.rendered.chart?.missing.some(({ prefix }) => key.startsWith(`${prefix[0]}.`)) === true;
  const needed = gaps.after.filter(
    ({ name }) => !gaps.before.some((old) => old.name === name) && !isOfDependency(name),
  );
  const warnings: ChangeEffect[] = [];
  if (needed.length > 0) {
    const text = `The chart now needs a value for ${listed(needed.map(({ name }) => name))}. The upgrade of a release without one fails.`;
    warnings.push(
      warning('value-required', text, safe('Give it a default, or set it in each release'), needed[0]?.place),
    );
  }
  for (const message of chartNotes?.newRefusals.slice(0, 1) ?? []) {
    // Only a message that the template has word for word is free of the user's values.
    const file = templatesOf(part).find(({ text, offset }) => offset !== undefined && text.includes(message));
    const start = file?.text.indexOf(message) ?? 0;
    const text = `The chart now refuses values that its previous version accepts${file ? `: ${shortened(message)}` : '.'}`;
    warnings.push(
      warning(
        'values-refused',
        text,
        safe('Try it with the values of your release'),
        file && { path: file.path, start, end: start },
      ),
    );
  }
  return warnings;
}
