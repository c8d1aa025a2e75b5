// Replays the hand-in of an exam task or a mock exam, each task in its own revision.
import { EXAM_NAMES } from '../../exam/curricula.ts';
import { createSitting, taskOf } from '../../exam/exam-run.ts';
import { gradeTask } from '../../exam/grading/grade-task.ts';
import { scoreOf } from '../../exam/score.ts';
import { answeredTask } from '../answered-revision.ts';
import type { Score } from '../class/class-types.ts';
import type { HandIn } from '../hand-in-file.ts';
import type { ReplayOptions } from '../player.ts';
import { expectField } from '../read-work.ts';
import { replayTask } from '../replay-task.ts';
import type { WorkSource } from '../work.ts';
import { claimedMarks, doubtOf, type Evidence, type Replayed } from './evidence.ts';
import { type GoalMarks, totalOf } from './points.ts';

/** A mock exam has no command and no menu for these inputs. */
const NOT_IN_EXAM = new Set([
  'fault',
  'repair',
  'backup',
  'kill',
  'restart',
  'machine',
  'controlPlane',
  'worker',
  'packet',
  'traffic',
]);

export function examEvidence(handIn: HandIn, sources: readonly WorkSource[], options: ReplayOptions): Replayed {
  const { step, seed, parts, release } = handIn;
  const exam = EXAM_NAMES.find((name) => step === `exam/${name}`);
  const answered = sources
    .filter((source) => 'file' in source)
    .map((source, part) => {
      const { copy, found, name: earlier } = answeredTask(source, parts[part]?.work ?? { release });
      return { ...copy, found, earlier, task: taskOf(copy, seed) };
    });
  const tasks = answered.map(({ task, samples, found }, part): Evidence => {
    const [{ name: key, title, goals, revision }, work, seen] = [task, parts[part]?.work, handIn.seen[part] ?? ''];
    const outline = { key, title, goals, isOptional: false, seen, ...(found === 'earlier' && { revision }) };
    // A task that was never opened has only zeros. One that could not be graded has no marks.
    if (work === undefined) return { ...outline, results: [], doubt: /^0+$/.test(seen) ? undefined : 'unrecorded' };
    const isAllowed =
      exam === undefined || work.runs.every(({ entries }) => entries.every(([, , { type }]) => !NOT_IN_EXAM.has(type)));
    expectField(isAllowed, `parts[${part}].work`, 'free of actions that a mock exam does not allow');
    const { desk, isExact } = replayTask(work, task, samples, options);
    return { ...outline, results: gradeTask(task, desk), doubt: doubtOf(work, { found, isExact }), place: { part } };
  });
  const weighed = createSitting({ exam, seed, tasks: answered }, 0).tasks;
  const score = (marksOf: (task: Evidence) => GoalMarks): Score => {
    if (exam === undefined) return totalOf(tasks.map((task) => ({ ...task, marks: marksOf(task) })));
    const results = tasks.map((task) => marksOf(task).map((mark) => ({ ...mark, found: '' })));
    return {
      points: scoreOf(
        exam,
        weighed.map((task, part) => ({ ...task, results: results[part] ?? [] })),
      ).percent,
      maxPoints: 100,
    };
  };
  return {
    title: exam === undefined ? (tasks[0]?.title ?? '') : `${exam} mock exam`,
    clusters: answered.map(({ task }) => task.cluster),
    tasks,
    earlier: answered.flatMap(({ earlier }) => earlier ?? []),
    notes: [],
    score,
    seenScore: score(claimedMarks),
  };
}
