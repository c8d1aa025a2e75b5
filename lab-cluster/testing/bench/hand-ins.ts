// Writes the hand-ins of random learners. Arguments: the folder of a lesson, the folder for the files, and their
// number.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { lessonFiles } from '../../cli/lesson-folder.ts';
import { nameOf } from '../../features/paths/course-index.ts';
import { randomLearner } from '../hand-in/random-learner.ts';

const MAX_PAUSE_SECONDS = 60;
const [lesson = '', folder = '', count] = process.argv.slice(2);

for (let seed = 1; seed <= Number(count); seed++) {
  const { learner } = await randomLearner(lessonFiles(lesson), seed, MAX_PAUSE_SECONDS);
  writeFileSync(path.join(folder, `${seed}.kubelab-hand-in`), await learner.handIn(`lesson/${nameOf(lesson)}`));
}
