// Starts a mock exam or a single exam task, or continues a saved one. The worker sends `exam` events with what its
// owner must save.
import type { ExamOrder } from '../../features/exam/exam-run.ts';
import { isSitting, MAX_SEED, type Sitting } from '../../features/exam/sitting.ts';
import { ExamFeed } from '../exam-feed.ts';
import { check, isMap, isText, optional, wholeFrom } from './checks.ts';
import { files } from './lesson-checks.ts';
import { defineMethod } from './method.ts';

const MAX_TASKS = 50;
const seed = wholeFrom(0, MAX_SEED, 'a seed');

function isOrder(value: unknown): boolean {
  if (!isMap(value) || 'format' in value || !seed.holds(value['seed']) || !Array.isArray(value['tasks'])) return false;
  const { exam, tasks } = value;
  const isTask = (task: unknown): boolean => isMap(task) && isText(task['name']) && isText(task['file']);
  const isCounted = exam === undefined ? tasks.length === 1 : tasks.length > 0 && tasks.length <= MAX_TASKS;
  return (exam === undefined || exam === 'CKA' || exam === 'CKAD') && isCounted && tasks.every(isTask);
}

export const startExam = defineMethod({
  name: 'startExam',
  params: {
    from: check<ExamOrder | Sitting>(
      'an exam with its seed and tasks, or a saved sitting',
      (value) => isOrder(value) || isSitting(value),
    ),
    /** The saved texts of the sitting's tasks, by their indexes. */
    desks: optional(files),
    /** The sample manifests that tasks install, by their paths. */
    samples: optional(files),
  },
  run(lab, { from, desks = {}, samples = {} }) {
    lab.feature(ExamFeed).start(from, { desks, samples });
    return lab.state();
  },
});
