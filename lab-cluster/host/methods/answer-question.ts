// Answers the question of the current task, and lets the cluster show the outcome. `files` are the learner's, for the
// question's script.
import { LessonFeed } from '../lesson-feed.ts';
import { LessonRun } from '../../features/course/lesson-run.ts';
import { optional, wholeFrom } from './checks.ts';
import { files } from './lesson-checks.ts';
import { defineMethod } from './method.ts';

export const answerQuestion = defineMethod({
  name: 'answerQuestion',
  params: { choice: wholeFrom(0, 999, 'the index of a choice'), files: optional(files) },
  run(lab, { choice, files: own }) {
    const { progress, recorder } = lab.feature(LessonFeed);
    if (!progress.hasOpenQuestion) throw new Error('the current task has no open question');
    if (progress.task?.question?.choices[choice] === undefined) throw new Error(`the question has no choice ${choice}`);
    const given = own ?? progress.lesson.files;
    const answer = (): void => new LessonRun(progress, given).answer(choice);
    lab.runDirectly(() => (recorder === undefined ? answer() : recorder.noteChoice(choice, given, answer)));
    return lab.state();
  },
});
