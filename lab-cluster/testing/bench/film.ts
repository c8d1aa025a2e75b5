// Measures the CPU time of the café's last check with and without its film, in turns. Prints one line of JSON.
// Arguments: the lesson's folder, and the number of rounds.
import { lessonAt } from '../../cli/lesson-folder.ts';
import { loadMilestones } from '../../features/course/milestone/load-milestones.ts';
import { cpuSeconds } from './measure.ts';

const lesson = lessonAt(process.argv[2] ?? '');
const { startCheck, checkMilestone } = loadMilestones();

/** Each report is copied, as it is on its way out of the worker. */
function measure(isFilmed: boolean): number {
  const started = startCheck(lesson);
  const startS = cpuSeconds();
  structuredClone(
    checkMilestone(lesson, lesson.project?.solved ?? {}, { started, isFilmed, onProgress: structuredClone }),
  );
  return cpuSeconds() - startS;
}

// The first two checks warm up the compiler.
for (const isFilmed of [true, false]) measure(isFilmed);
const rounds = Array.from({ length: Number(process.argv[3]) }, (_, round) =>
  round % 2 === 0
    ? { filmedS: measure(true), plainS: measure(false) }
    : { plainS: measure(false), filmedS: measure(true) },
);
console.log(JSON.stringify(rounds));
