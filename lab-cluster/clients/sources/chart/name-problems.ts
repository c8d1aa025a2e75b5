// Adds misspelt names and unread values to the problems of a chart. Where one of them explains an error, both become one problem.
import type { Place } from '../../rendering/rendering.ts';
import { fileText, isSamePlace, lineAround, withNote } from '../places.ts';
import type { SourceProblem } from '../source-types.ts';
import type { ChartModel } from './chart-model.ts';
import { type MisspeltName, misspeltNames } from './misspelt-names.ts';
import { renameFix } from './typos.ts';
import { type UnreadValue, unreadValues } from './unread-values.ts';

export function withNameProblems(chart: ChartModel, problems: readonly SourceProblem[]): readonly SourceProblem[] {
  const names = misspeltNames(chart);
  const unread = unreadValues(chart);
  const used = new Set<MisspeltName | UnreadValue>();
  const explained = problems.map((problem): SourceProblem => {
    if (problem.severity !== 'error') return problem;
    const line = lineAround(fileText(chart.files, problem), problem.start);
    const name = names.find(({ path, start }) => path === problem.path && line.start <= start && start < Math.max(line.end, problem.end));
    const value = unread.find((each) => isSamePlace(each, problem) || isMissedAt(chart, each, problem));
    // If a template and a value disagree and nothing else uses either name, each may be the wrong one.
    const cause = name?.isDoubtful === false ? name : (value ?? name);
    if (cause?.meant === undefined || (cause === name && name.isDoubtful && problem.code !== 'helm')) return problem;
    used.add(cause);
    if (isSamePlace(cause, problem) && problem.fixes.length > 0) return problem;
    const related = cause.path === problem.path ? [] : [{ ...placeOf(problem), message: 'The template needs it here' }];
    const { message, fixes } = problemOf(cause, '');
    return { ...problem, ...placeOf(cause), message: withNote(problem.message, message), fixes, related: [...related, ...problem.related] };
  });
  return [
    ...explained,
    ...names.filter((name) => !name.isDoubtful && !used.has(name)).map((name) => problemOf(name, 'misspelt-name')),
    ...unread.filter((value) => !used.has(value)).map((value) => problemOf(value, 'unread-value')),
  ];
}

/** Whether the line of a template reads the key that was meant. */
function isMissedAt(chart: ChartModel, { key, meant }: UnreadValue, place: Place): boolean {
  const wanted = [...key.slice(0, -1), meant];
  if (meant === undefined || chart.valueAt([...key.slice(0, -1), meant]) !== undefined) return false;
  return chart.valuesInLine(place).some((path) => wanted.every((step, at) => step === path[at]));
}

function placeOf({ path, start, end }: Place): Place {
  return { path, start, end };
}

function problemOf(found: MisspeltName | UnreadValue, code: string): SourceProblem {
  const { message, meant } = found;
  const common = { ...placeOf(found), code, related: [] };
  if (meant === undefined) return { ...common, severity: 'information', message, fixes: [] };
  return { ...common, severity: 'warning', message: `${message} Did you mean ${JSON.stringify(meant)}?`, fixes: [renameFix(found, meant)] };
}
