// What the parts that are left out, and the values that are made up, mean for a check.
import { grouped } from '../application/surroundings.ts';
import type { Problem } from '../validation/manifest-types.ts';
import type { Place } from '../../clients/rendering/rendering.ts';
import type { LeftOut } from './project-types.ts';

/** A made-up value is not the user's mistake. */
export function createStandInTest(gaps: readonly LeftOut[]): (place: Place) => boolean {
  const places = grouped(
    gaps.flatMap(({ type, place }) => (place && (type === 'placeholder' || type === 'value') ? [place] : [])),
    ({ path }) => [path],
  );
  return ({ path, start, end }) => places.get(path)?.some((place) => place.start < end && start < place.end) === true;
}

/** One for each name in a file. */
export function problemsOfGaps(gaps: readonly LeftOut[]): readonly (Problem & Place)[] {
  const reported = grouped(gaps, ({ report, place, name }) => (report === undefined ? [] : [`${place?.path} ${name}`]));
  return [...reported.values()].flatMap(([first]) => {
    if (first?.place === undefined) return [];
    const { place, text: explanation, message = explanation, report } = first;
    const severity = report === 'warning' ? 'warning' : 'information';
    return [
      {
        ...place,
        severity,
        message,
        explanation,
        code: 'file',
        fixes: [],
        isUnchecked: report === 'unchecked',
      } as const,
    ];
  });
}
