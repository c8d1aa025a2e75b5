// A copy of a document to which repairs are applied one by one. It moves the problems of the copy back to the author's
// text.
import { offsetOfLine } from '../../../clients/kubectl/yaml-text.ts';
import type { Range } from '../field-ranges.ts';
import type { Problem, TextChange } from '../manifest-types.ts';
import { changed } from '../yaml-edits.ts';

interface Step {
  readonly before: string;
  readonly changes: readonly TextChange[];
}

export class RepairedText {
  text: string;
  /** With offsets in the author's text. */
  readonly problems: Problem[] = [];
  readonly #steps: Step[] = [];

  constructor(text: string) {
    this.text = text;
  }

  /** Takes problems with offsets in the current text. */
  report(problems: readonly Problem[]): void {
    for (const problem of problems) this.problems.push(this.#steps.reduceRight(movedBack, problem));
  }

  /** Reports the problem, and applies its first fix to the copy. */
  repair(problem: Problem): void {
    this.report([problem]);
    const changes = (problem.fixes[0]?.changes ?? []).toSorted((a, b) => a.start - b.start);
    this.#steps.push({ before: this.text, changes });
    this.text = changed(this.text, changes);
  }
}

/**
 * A fix is dropped if it depends on the repair: it changes the same text, or adds lines with the repaired indentation.
 */
function movedBack(problem: Problem, { before, changes }: Step): Problem {
  const back = <T extends Range>(range: T): T => ({
    ...range,
    start: offsetBefore(range.start, changes),
    end: offsetBefore(range.end, changes),
  });
  const isIndependent = ({ start, end, text }: TextChange): boolean => {
    const from = text.includes('\n') ? offsetOfLine(before, start) : start;
    return !changes.some((other) => other.start <= end && (from < other.end || from === other.start));
  };
  const fixes = problem.fixes.map((fix) => ({ ...fix, changes: fix.changes.map(back) }));
  return { ...back(problem), fixes: fixes.filter((fix) => fix.changes.every(isIndependent)) };
}

function offsetBefore(offset: number, changes: readonly TextChange[]): number {
  let gained = 0;
  for (const { start, end, text } of changes) {
    if (offset <= start + gained) break;
    if (offset < start + gained + text.length) return Math.min(end, offset - gained);
    gained += text.length - (end - start);
  }
  return offset - gained;
}
