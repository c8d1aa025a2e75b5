// Grades one hand-in by replaying it in the teacher's own copy of its lesson, drill or exam tasks.
import { releaseTitle } from '../../api/shared/releases/choice.ts';
import { releaseToInstall } from '../../cluster/saved/saved-release.ts';
import { optionsOf } from '../course/lesson-run.ts';
import type { Grade } from './class/class-types.ts';
import { readHandIn } from './hand-in-file.ts';
import { replayedMarks, taskGradeOf, verifiedMarks } from './marks/evidence.ts';
import { examEvidence } from './marks/exam-evidence.ts';
import { gradeNotes } from './marks/grade-notes.ts';
import { lessonEvidence } from './marks/lesson-evidence.ts';
import type { ReplayOptions } from './player.ts';
import type { WorkSource } from './work.ts';

/** `sources`: one for each part. Throws an error if the hand-in cannot be graded. */
export function gradeHandIn(
  text: string,
  sources: readonly WorkSource[],
  options: Pick<ReplayOptions, 'nowMs'> = {},
): Grade {
  const [handIn, [first]] = [readHandIn(text), sources];
  const { title, clusters, tasks, earlier, notes, score, seenScore } =
    first && 'folder' in first ? lessonEvidence(handIn, first.folder, options) : examEvidence(handIn, sources, options);
  const verified = score(verifiedMarks);
  const claim = tasks.some(({ doubt }) => doubt !== undefined) ? (handIn.score ?? seenScore) : verified;
  const isVerified = claim.points === verified.points && claim.maxPoints === verified.maxPoints;
  return {
    title,
    kubernetes: [
      ...new Set(clusters.map((cluster) => releaseTitle(releaseToInstall(optionsOf({ cluster, images: {} }))))),
    ],
    tasks: tasks.filter(({ goals }) => goals.length > 0).map(taskGradeOf),
    ...verified,
    ...(!isVerified && { claim }),
    isExact: tasks.every(({ doubt = 'updated' }) => doubt === 'updated'),
    notes: [...notes, ...gradeNotes(handIn, { tasks, replayed: score(replayedMarks), isVerified, earlier })],
  };
}
