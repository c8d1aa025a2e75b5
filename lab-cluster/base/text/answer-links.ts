// Finds the answer in the manual that explains a problem or a field. A key such as `Service:targetPort` holds only for
// that kind.
import { BY_CAUSE, BY_FIELD } from './generated/answers.ts';

export interface AnswerLink {
  readonly place: string;
  readonly title: string;
}

/** `names`: of mistakes and causes, the most specific first. */
export function answerForCause(kind: string, names: readonly (string | undefined)[]): AnswerLink | undefined {
  return firstLink(
    BY_CAUSE,
    kind,
    names.filter((name) => name !== undefined),
  );
}

/** The longest end of the path decides. */
export function answerForField(kind: string, path: readonly (string | number)[]): AnswerLink | undefined {
  const names = path.filter((name) => typeof name === 'string');
  const ends = names.map((_, at) => names.slice(at).join('.'));
  return firstLink(BY_FIELD, kind, ends);
}

function firstLink(table: typeof BY_CAUSE, kind: string, wanted: readonly string[]): AnswerLink | undefined {
  const [row] = wanted.flatMap((key) =>
    table.filter(([, , keys]) => keys.includes(key) || keys.includes(`${kind}:${key}`)),
  );
  return row && { place: `answers/${row[0]}`, title: row[1] };
}
