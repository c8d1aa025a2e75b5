// Offers the fields and values that fit at a place in a lesson.yaml. It asks the reader of lessons, so the two cannot
// disagree.
import { parseDocument, visit } from 'yaml';
import { LESSON_FILE, readLesson } from './read-lesson.ts';

/** Too far from every real name for a "did you mean". */
const PROBE = 'zzzzzzzzzzzz';
const UNKNOWN_FIELD = new RegExp(`${PROBE}: unknown field; valid fields are (.*)`);
const WRONG_CHOICE = new RegExp(`must be one of (.*), not "${PROBE}"`);
const WRONG_FLAG = new RegExp(`must be true or false, not "${PROBE}"`);

export interface LessonOffers {
  readonly kind: 'field' | 'value';
  readonly words: readonly string[];
}

/** `offset`: the cursor. An offer replaces the word around it. */
export function completeLesson(text: string, offset: number): LessonOffers {
  const before = text.slice(0, offset).replace(/[\w-]{0,40}$/, '');
  const after = text.slice(offset).replace(/^[\w-]*/, '');
  if (/: +(?:\[[\w, ]*)?$/.test(before.slice(-140))) {
    const problems = problemsOf(before + PROBE + after);
    return { kind: 'value', words: WRONG_FLAG.test(problems) ? ['true', 'false'] : listIn(problems, WRONG_CHOICE) };
  }
  const probed = `${before}${PROBE}${after.startsWith(':') ? '' : ': 0'}${after}`;
  const present = neighboursOfProbe(probed);
  return { kind: 'field', words: listIn(problemsOf(probed), UNKNOWN_FIELD).filter((word) => !present.includes(word)) };
}

function problemsOf(text: string): string {
  const read = readLesson({ [LESSON_FILE]: text });
  return 'problems' in read ? read.problems.join('\n') : '';
}

function listIn(problems: string, pattern: RegExp): readonly string[] {
  return pattern.exec(problems)?.[1]?.split(', ') ?? [];
}

function neighboursOfProbe(text: string): readonly string[] {
  let keys: readonly string[] = [];
  visit(parseDocument(text), {
    Map(_, map) {
      if (map.has(PROBE)) keys = map.items.map(({ key }) => String(key));
    },
  });
  return keys;
}
