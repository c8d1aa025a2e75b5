// `kubelab lesson check`: tries lessons and paths for their author.
import { chosenRelease, type ReleaseChoice, trialsOf } from '../index.ts';
import type { LessonArguments } from './course-arguments.ts';
import { lessonAt, withChoice } from './lesson-folder.ts';
import { checkPath, isPathFile } from './path-check.ts';
import type { Output } from '../host/node/terminal-output.ts';
import { expectedMessage } from '../base/text/internal-error.ts';

/** Returns the exit code. */
export function checkLessons({ lessons, ...flags }: LessonArguments, output: Output): 0 | 1 {
  return lessons.map((named) => isSound(named, flags, output)).includes(false) ? 1 : 0;
}

function isSound(named: string, flags: ReleaseChoice, output: Output): boolean {
  try {
    if (isPathFile(named)) {
      checkPath(named, output);
      return true;
    }
    const lesson = withChoice(lessonAt(named), flags, output);
    let failed = 0;
    output.out(`${lesson.title} (${named}), Kubernetes ${chosenRelease(lesson.cluster).minor}`);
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
