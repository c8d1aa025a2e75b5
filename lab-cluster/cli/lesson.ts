// `kubelab lesson check`: tries lessons, paths and whole courses for their author.
import { existsSync, statSync } from 'node:fs';
import path from 'node:path';
import { counted } from '../base/text/phrases.ts';
import { chosenRelease, LESSON_FILE, type ReleaseChoice, trialsOf } from '../index.ts';
import type { LessonArguments } from './course-arguments.ts';
import { filesBelow, lessonAt, withChoice } from './lesson-folder.ts';
import { isCourseFile, lessonFolders, readOwnCourse } from './page/own-course.ts';
import { checkPath, courseSteps, isPathFile } from './path-check.ts';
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
    if (isCourse(named)) return isSoundCourse(named, flags, output);
    const lesson = withChoice(lessonAt(named), flags, output);
    let failed = 0;
    output.out(`${lesson.title} (${named}), Kubernetes ${chosenRelease(lesson.cluster).minor}`);
    for (const { field, claim, problem, isWarning } of trialsOf(lesson)) {
      output.out(
        problem === undefined ? `  ok    ${field}: ${claim}` : `  ${isWarning ? 'warn' : 'FAIL'}  ${field}: ${problem}`,
      );
      if (problem !== undefined && isWarning !== true) failed++;
    }
    return failed === 0;
  } catch (error) {
    output.err(`error: ${expectedMessage(error)}`);
    return false;
  }
}

function isCourse(named: string): boolean {
  const isFolder = statSync(named, { throwIfNoEntry: false })?.isDirectory() === true;
  return isFolder && !existsSync(path.join(named, LESSON_FILE)) && filesBelow(named).some(isCourseFile);
}

/** It first reads the course as `kubelab page` does, so the two commands accept the same folders. */
function isSoundCourse(folder: string, flags: ReleaseChoice, output: Output): boolean {
  const { paths, entries } = readOwnCourse(folder, courseSteps());
  const failed = lessonFolders(folder).filter((name) => !isSound(path.join(folder, name), flags, output));
  output.out(`The whole course (${folder})`);
  for (const { name, title, beside } of paths)
    if (beside !== undefined) output.out(`  ok    path ${name}: each step of "${title}" exists`);
  const checked = `${entries.length - failed.length} of ${counted(entries.length, 'lesson')} passed`;
  if (entries.length > 0)
    output.out(failed.length === 0 ? `  ok    ${checked}` : `  FAIL  ${checked}. Repair ${failed.join(', ')}`);
  return failed.length === 0;
}
