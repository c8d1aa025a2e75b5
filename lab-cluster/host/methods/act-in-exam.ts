// Does what a candidate asks for in a mock exam. The answer to `end` comes when all tasks are graded.
import { ExamFeed } from '../exam-feed.ts';
import { check, optional, wholeFrom } from './checks.ts';
import { defineMethod } from './method.ts';

const ACTIONS = ['show', 'flag', 'unflag', 'check', 'end'] as const;

export const actInExam = defineMethod({
  name: 'actInExam',
  params: {
    action: check<(typeof ACTIONS)[number]>(`one of ${ACTIONS.join(', ')}`, (value) =>
      ACTIONS.some((action) => action === value),
    ),
    task: optional(wholeFrom(0, 50, 'the index of a task')),
  },
  async run(lab, { action, task = 0 }) {
    const feed = lab.feature(ExamFeed);
    if (action === 'show') feed.show(task);
    else if (action === 'check') feed.check();
    else if (action === 'end') await feed.end();
    else feed.flag(task, { isFlagged: action === 'flag' });
    return null;
  },
});
