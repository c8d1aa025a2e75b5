// Tries a lesson in clusters of its own, as `kubelab lesson check` does.
import { trialsOf } from '../../features/course/check-lesson.ts';
import { LESSON_FILE, readLesson } from '../../features/course/read-lesson.ts';
import { files } from './lesson-checks.ts';
import { defineMethod } from './method.ts';

export const checkLesson = defineMethod({
  name: 'checkLesson',
  params: { folder: files },
  async run(lab, { folder }) {
    const read = readLesson(folder);
    const warnings: string[] = [];
    if ('problems' in read) return { problems: read.problems, warnings };
    const problems: string[] = [];
    for (const { field, problem, isWarning } of trialsOf(read.lesson)) {
      if (problem !== undefined)
        (isWarning === true ? warnings : problems).push(`${LESSON_FILE}: ${field}: ${problem}`);
      await lab.letOthersRun();
    }
    return { problems, warnings };
  },
});
