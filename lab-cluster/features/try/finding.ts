// What a try has found, as a typed cause. Its sentence and its advice are derived from the evidence alone.
import type { Path } from '../../api/shared/schema/field-path.ts';
import { type Causes, causesOf, type Derived, type Wording, wordsOf } from '../../manifests/application/wording.ts';
import type { TryCause } from './try-types.ts';

type Words = Pick<TryCause, 'text' | 'advice'>;

export interface Found extends Omit<TryCause, keyof Words> {
  readonly text: Derived<string>;
  readonly advice?: Derived<string> | undefined;
  /** The field on the first of its lines, if it is known. */
  readonly field?: Path | undefined;
  /** The lines that contradict the first one. */
  readonly otherPlaces?: Found['places'] | undefined;
  /** The workload was started again without a command that the simulation cannot judge. */
  readonly isCodeSkipped?: true;
  /** The user has answered it with `--ignore` or a comment. */
  readonly isAccepted?: boolean;
  /** A database has refused a login. */
  readonly isLogin?: boolean;
  /** The title of the first repair that the editor offers. */
  readonly quickFix?: string | undefined;
  /** The facts that identify it. The report shows causes with equal ones as one. Default: its lines and objects. */
  readonly identity?: string | readonly (string | number | undefined)[] | undefined;
}

/** The warnings that explain a failed request. */
export const ABOUT_REQUESTS = /port|service|selector|protocol|loopback|^ingress-|^route-taken$|^broken$/;

export function defineWording<T extends Wording<Words>>(wording: T): Causes<Words, T> {
  return causesOf<Words, T>(wording);
}

export function questionOf({ type, question }: Found): Found['question'] {
  if (type === 'mistake') return undefined;
  return type === 'limit' ? (question ?? 'unclear-failure') : question;
}

export function reportedCause(found: Found): TryCause {
  const { type, name, text, advice, places, objects, madeUp } = found;
  const question = questionOf(found);
  return {
    type,
    ...(question && { question }),
    name,
    text: wordsOf(text),
    advice: advice === undefined ? '' : wordsOf(advice),
    places,
    objects,
    ...(madeUp && { madeUp }),
  };
}
