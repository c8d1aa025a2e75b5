// Finds the checks of a goal that cannot word their miss, and whose author has not done so.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { type Check, checksIn } from '../../features/course/check.ts';
import { plainTextOf } from '../../features/course/pattern.ts';
import { conditionsOf, simpleWish } from '../../features/course/misses/expression-words.ts';

interface Fields {
  readonly where?: string;
  readonly together?: string;
  readonly matches?: string;
  readonly expected?: Readonly<
    Record<'is' | 'sameAs' | 'matches', string | undefined> & Record<'contains' | 'lacks', readonly string[]>
  >;
}

/** Each is a phrase such as `run needs about`. The `wanted` of an outer check speaks for the inner ones. */
export function missingWords(goal: Check): readonly string[] {
  const checks = checksIn(goal);
  const covered = new Set(checks.flatMap((check) => (check.words?.wanted === undefined ? [] : checksIn(check))));
  return checks.flatMap((check) => [
    ...(check.key === 'run' && check.words?.about === undefined ? ['run needs about'] : []),
    ...(!covered.has(check) && needsWanted(check) ? [`${check.key} needs wanted`] : []),
  ]);
}

function needsWanted({ key, fields }: Check): boolean {
  if (key === 'printed') return true;
  const { where, together, expected, matches = expected?.matches } = (isPlainObject(fields) ? fields : {}) as Fields;
  if (together !== undefined || (matches !== undefined && plainTextOf(matches) === undefined)) return true;
  if (where !== undefined) return conditionsOf(where).some((condition) => simpleWish(condition) === undefined);
  return (
    key === 'run' &&
    (matches ?? expected?.is ?? expected?.sameAs ?? expected?.contains[0] ?? expected?.lacks[0]) === undefined
  );
}
