// Finds the revision of a lesson or exam task that a work answers, among those in the reader's own copy.
import { RELEASE } from '../../base/release.ts';
import { isNewer } from '../../components/node/packages/catalogue.ts';
import type { Lesson, LessonFolder } from '../course/lesson.ts';
import { earlierEditions, readLesson } from '../course/read-lesson.ts';
import { earlierTexts } from '../course/revisions/earlier-texts.ts';
import { taskOf } from '../exam/exam-run.ts';
import type { SatTask } from '../exam/sitting.ts';
import type { Work } from './work.ts';

export interface Answered<Copy> {
  /** The present revision if the answered one is missing. */
  readonly copy: Copy;
  readonly found: 'present' | 'earlier' | 'missing';
  /** That of an earlier one. */
  readonly name?: string;
}

type Origin = Pick<Work, 'release' | 'revision'>;
type Named<Copy> = readonly { readonly name: string; readonly copy: Copy }[];
type TaskFile = Pick<SatTask, 'name' | 'file' | 'kubernetes'>;

export function answeredLesson(folder: LessonFolder, origin: Origin): Answered<Lesson> {
  const { lesson, earlier } = revisionsIn(folder);
  return choose(lesson, earlier, origin, ({ revision }) => revision);
}

export function answeredTask<Source extends TaskFile>(source: Source, origin: Origin): Answered<Source> {
  const earlier = earlierTexts(source.file).map(({ name, text }) => ({ name, copy: { ...source, file: text } }));
  return choose(source, earlier, origin, (copy) => taskOf(copy, 0).revision);
}

/** The present revision. */
export function lessonOf(folder: LessonFolder): Lesson {
  return revisionsIn(folder).lesson;
}

function choose<Copy>(
  present: Copy,
  earlier: Named<Copy>,
  { release, revision }: Origin,
  revisionOf: (copy: Copy) => string,
): Answered<Copy> {
  const released = earlier.filter(({ name }) => isPastRelease(name) && !isNewer(release, name));
  // The text of the work's release comes first, because it may have the same goals and another start.
  const ofRelease = released.sort((a, b) => (isNewer(a.name, b.name) ? 1 : -1)).slice(0, 1);
  const match = [...ofRelease, { copy: present }, ...earlier].find(
    ({ copy }) => revision === undefined || revisionOf(copy) === revision,
  );
  if (match === undefined) return { copy: present, found: 'missing' };
  return { ...match, found: match.copy === present ? 'present' : 'earlier' };
}

/** Such a name says which release was the last to have that revision. */
function isPastRelease(name: string): boolean {
  return /^\d+\.\d+\.\d+$/.test(name) && isNewer(RELEASE, name);
}

let last: { readonly key: string; readonly lesson: Lesson; readonly earlier: Named<Lesson> } | undefined;

/** The hand-ins of a class get the same objects, so that their solutions run only once. */
function revisionsIn(folder: LessonFolder): NonNullable<typeof last> {
  const key = JSON.stringify(folder);
  if (last?.key === key) return last;
  const read = readLesson(folder);
  if ('problems' in read) throw new Error(`your copy of the lesson has a problem: ${read.problems[0]}`);
  last = {
    key,
    lesson: read.lesson,
    earlier: earlierEditions(folder).map(({ name, lesson }) => ({ name, copy: lesson })),
  };
  return last;
}
