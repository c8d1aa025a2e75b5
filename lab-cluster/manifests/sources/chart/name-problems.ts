// Adds misspelt names and unread values to the problems of a chart. Where one of them explains an error, both become
// one problem.
import type { Place } from '../../../clients/rendering/rendering.ts';
import { fileText, isSamePlace, lineAround, withNote } from '../places.ts';
import type { SourceProblem } from '../source-types.ts';
import type { ChartModel } from './chart-model.ts';
import { type MisspeltName, misspeltNames } from './misspelt-names.ts';
import { renameFix } from './typos.ts';
import { type UnreadValue, unreadValues } from './unread-values.ts';

export function withNameProblems(chart: ChartModel, problems: readonly SourceProblem[]): readonly SourceProblem[] {
  const { names, unread } = withoutRightOnes(chart, misspeltNames(chart), unreadValues(chart));
  const used = new Set<MisspeltName | UnreadValue>();
  const explained = problems.map((problem): SourceProblem => {
    if (problem.severity !== 'error') return problem;
    const line = lineAround(fileText(chart.files, problem), problem.start);
    const name = names.find(
      ({ path, start }) => path === problem.path && line.start <= start && start < Math.max(line.end, problem.end),
    );
    const value = unread.find((each) => isSamePlace(each, problem) || isMissedAt(chart, each, problem));

    const cause = name?.isDoubtful === false ? name : (value ?? name);
    if (cause?.meant === undefined || (cause === name && name.isDoubtful && problem.code !== 'helm')) return problem;
    used.add(cause);
    if (isSamePlace(cause, problem) && problem.fixes.length > 0) return problem;
    const related = cause.path === problem.path ? [] : [{ ...placeOf(problem), message: 'The template needs it here' }];
    const { message, fixes } = problemOf(cause, '');
    return {
      ...problem,
      ...placeOf(cause),
      message: withNote(problem.message, message),
      ...(problem.explanation && { explanation: `${message} ${problem.explanation}` }),
      fixes,
      related: [...related, ...problem.related],
    };
  });
  // A misspelt template also leaves the right keys unread.
  const isBroken = problems.some(({ code }) => code === 'helm') || names.some(({ isDoubtful }) => !isDoubtful);
  const isChosen = ({ path }: Place): boolean => chart.source.valueFiles.includes(path);
  return [
    ...explained,
    ...names.filter((name) => !name.isDoubtful && !used.has(name)).map((name) => problemOf(name, 'misspelt-name')),
    ...unread.flatMap((value): readonly SourceProblem[] => {
      if (used.has(value) || (isBroken && value.meant === undefined)) return [];
      // The defaults of many public charts have old keys, which do no harm.
      return [
        {
          ...problemOf(value, 'unread-value'),
          ...(value.meant === undefined && !isChosen(value) && { severity: 'information' }),
        },
      ];
    }),
  ];
}

/**
 * If a template and a value disagree about a name, the spelling that the chart has more often is right. At a tie both
 * are reported.
 */
function withoutRightOnes(
  chart: ChartModel,
  names: readonly MisspeltName[],
  unread: readonly UnreadValue[],
): { readonly names: readonly MisspeltName[]; readonly unread: readonly UnreadValue[] } {
  const right = new Set<MisspeltName | UnreadValue>();
  for (const name of names.filter(({ isDoubtful }) => !isDoubtful)) {
    const value = unread.find(({ key, meant }) => key.at(-1) === name.meant && meant === name.written);
    const lead = value === undefined ? 0 : countOf(chart, name.written) - countOf(chart, name.meant);
    if (value !== undefined && lead !== 0) right.add(lead > 0 ? name : value);
  }
  return { names: names.filter((name) => !right.has(name)), unread: unread.filter((value) => !right.has(value)) };
}

/** It also counts as a part of a longer name: `pullPolicy` in `imagePullPolicy`. */
function countOf({ loaded }: ChartModel, name: string): number {
  const plain = name.replace(/\W/g, '.');
  const word = new RegExp(`(?:\\b${plain}|(?<=[a-z])${plain.charAt(0).toUpperCase()}${plain.slice(1)})(?![a-z])`, 'g');
  const files = loaded.parts[0]?.chart.raw.filter(({ name: file }) => !/^crds\/|\.tgz$/.test(file)) ?? [];
  return files.reduce((sum, { text }) => sum + (text.match(word)?.length ?? 0), 0);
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
  if (meant === undefined) return { ...common, severity: 'warning', message, fixes: [] };
  return {
    ...common,
    severity: 'warning',
    message: `${message} Did you mean ${JSON.stringify(meant)}?`,
    fixes: [renameFix(found, meant)],
  };
}
