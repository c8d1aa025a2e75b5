// Gives the record of a learner's work, and opens one as a cluster.
import { loadReplays } from '../../features/hand-in/load-replays.ts';
import type { LessonWork } from '../../features/hand-in/record/lesson-recorder.ts';
import type { WorkSource } from '../../features/hand-in/work.ts';
import { ExamFeed } from '../exam-feed.ts';
import { LessonFeed } from '../lesson-feed.ts';
import { TerminalFeed } from '../terminal-feed.ts';
import { check, isMap, isText, optional, text, whole } from './checks.ts';
import { isolateLab } from './isolate.ts';
import { files } from './lesson-checks.ts';
import { defineMethod } from './method.ts';

export const source = check<WorkSource>('the folder of a lesson, or an exam task with the samples', (value) => {
  if (!isMap(value)) return false;
  return 'folder' in value
    ? files.holds(value['folder'])
    : isText(value['name']) && isText(value['file']) && files.holds(value['samples']);
});

export const lessonWork = defineMethod({
  name: 'lessonWork',
  params: {},
  run(lab): LessonWork | { readonly problem: string } {
    const { progress, recorder } = lab.feature(LessonFeed);
    progress.testAgain();
    return recorder?.work ?? { problem: 'An earlier version of Kubelab started this attempt, and did not record it.' };
  },
});

export const lessonDisk = defineMethod({
  name: 'lessonDisk',
  params: {},
  run: (lab) => lab.feature(TerminalFeed).lessonDisk ?? null,
});

/** Replaces the running cluster. The lab is isolated afterwards, because the work may be a stranger's. */
export const openWork = defineMethod({
  name: 'openWork',
  params: { work: text, source, command: optional(whole), run: optional(whole) },
  async run(lab, { work, source: own, ...until }) {
    const { cluster, options, desk, isExact, commands } = loadReplays().forkWork(work, own, {
      ...until,
      nowMs: () => lab.platform.nowMs(),
    });
    await isolateLab(lab);
    lab.feature(LessonFeed).set(undefined);
    lab.replaceCluster(cluster, options);
    if (desk !== undefined) lab.feature(ExamFeed).visit(desk);
    lab.afterChange();
    return { isExact, commands };
  },
});

const sources = check<readonly WorkSource[]>(
  'a list of sources',
  (value) => Array.isArray(value) && value.every((each) => source.holds(each)),
);

/** It uses clusters of its own, and blocks the worker meanwhile. */
export const gradeHandIn = defineMethod({
  name: 'gradeHandIn',
  params: { text, sources },
  run(lab, order) {
    try {
      return loadReplays().gradeHandIn(order.text, order.sources, { nowMs: () => lab.platform.nowMs() });
    } catch (error) {
      // A damaged input can cause any error, so none is reported as a bug.
      throw new Error((error as Error).message);
    }
  },
});

export const exampleWork = defineMethod({
  name: 'exampleWork',
  params: { folder: files, learner: whole },
  run: (_, { folder, learner }) => loadReplays().exampleWork(folder, learner),
});
