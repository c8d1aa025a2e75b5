// Rebuilds an unfinished lesson from its recorded work, so that the learner can continue it on another computer.
import type { Lesson, LessonFolder } from '../course/lesson.ts';
import { answeredLesson } from './answered-revision.ts';
import type { LessonCluster } from './lesson-clusters.ts';
import { outlinesOf } from './marks/points.ts';
import { readWork } from './read-work.ts';
import type { LessonRecording } from './record/lesson-recorder.ts';
import { recordingOf } from './record/work-recorder.ts';
import { replayLesson } from './replay-lesson.ts';

export interface ContinuedWork extends LessonCluster {
  /** The learner's later work is appended to it, so one replay grades the work of both computers. */
  readonly recording: LessonRecording;
  /** The earlier edition of the lesson, if the work answers one. */
  readonly edition: Lesson | undefined;
}

/** `nowMs` reads a real clock. Throws an error if the work is damaged, or exceeds a limit. */
export function continueWork(text: string, folder: LessonFolder, nowMs: () => number): ContinuedWork {
  const work = readWork(text);
  const { copy: lesson, found } = answeredLesson(folder, work);
  const { progress, options, tasks: marks, startRevision } = replayLesson(work, lesson, { nowMs });
  const { release, revision, setup, spansUpdate } = work;
  const recording = {
    marker: { release, revision, setup, spansUpdate, tasks: outlinesOf(lesson) },
    recording: recordingOf(work, startRevision),
    before: marks.filter(({ isSkipped }) => isSkipped),
    marks,
  };
  return { progress, options, recording, edition: found === 'earlier' ? lesson : undefined };
}
