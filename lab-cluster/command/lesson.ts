// `kubelab lesson check`: tries lessons for their author.
import { trialsOf } from '../index.ts';
import type { LessonArguments } from './course-arguments.ts';
import { lessonAt } from './lesson-folder.ts';
import type { Output } from '../host/node/terminal-output.ts';
import { expectedMessage } from '../base/text/internal-error.ts';

/** Returns the exit code. */
export function checkLessons({ lessons }: LessonArguments, output: Output): 0 | 1 {
  return lessons.map((named) => isSound(named, output)).includes(false) ? 1 : 0;
}

function isSound(named: string, output: Output): boolean {
  try {
    const lesson = lessonAt(named);
    let failed = 0;
    output.out(`${lesson.title} (${named})`);
    for (const { field, claim, problem, isWarning } of trialsOf(lesson)) {
      output.out(problem === undefined ? `  ok    ${field}: ${claim}` : `  ${isWarning ? 'warn' : 'FAIL'}  ${field}: ${problem}`);
      if (problem !== undefined && isWarning !== true) failed++;
    }
    return failed === 0;
  } catch (error) {
    output.err(`error: ${expectedMessage(error)}`);
    return false;
  }
}
