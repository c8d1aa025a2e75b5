// Returns the diagram of the Application picture after a task of the running lesson. The solutions run in a cluster of
// their own.
import { startHeadless } from '../../features/course/lesson-run.ts';
import { loadMilestones } from '../../features/course/milestone/load-milestones.ts';
import { LessonFeed } from '../lesson-feed.ts';
import { wholeFrom } from './checks.ts';
import { defineMethod } from './method.ts';

export const goalDiagram = defineMethod({
  name: 'goalDiagram',
  params: { task: wholeFrom(0, 50, 'the index of a task') },
  async run(lab, { task }) {
    const { lesson } = lab.feature(LessonFeed).progress;
    if (lesson.project !== undefined) return loadMilestones().goalDiagram(lesson);
    const run = startHeadless(lesson);
    while (run.progress.current <= task) {
      await lab.letOthersRun();
      if (run.solve() !== undefined)
        throw new Error('The goal cannot be drawn, because the lesson’s solutions do not reach it.');
    }
    const { cluster } = run.progress;
    return cluster.diagrams.at(undefined, cluster.diagrams.basisAt(undefined, cluster.verdicts(undefined)));
  },
});
