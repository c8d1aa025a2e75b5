// Show me: makes the entry of an example, from an answer or from a task of a lesson. It has its own cluster and files,
// and no progress.
import { type Activity, sittingOf } from '../activity/activity.ts';
import { host } from '#host';
import { EXAMPLES_FILE } from '../../lab-cluster/features/manual/manual-types.ts';
import { stepIdOf } from '../../lab-cluster/features/paths/course-index.ts';
import type { LessonFolder } from '../../lab-cluster/index.ts';
import type { Example } from '../../webview/lesson/protocol.ts';
import { shippedPath } from '../host/places.ts';
import type { Catalog, CatalogEntry } from './catalog.ts';
import type { CourseServices } from './services.ts';

type Examples = Readonly<Record<string, { readonly title: string; readonly folder: LessonFolder }>>;

const BLANK = {
  kind: 'lesson',
  folder: '',
  number: 0,
  chapter: '',
  summary: '',
  minutes: 1,
  exams: [],
  taskTitles: [],
} as const;

/** A drill would show its cause, and a milestone would use the learner's own files. So neither is an example. */
export async function exampleEntry(
  { extension }: CourseServices,
  catalog: Catalog,
  example: Example,
): Promise<CatalogEntry | undefined> {
  const { subject } = example;
  const id = `examples/${subject}`;
  if (subject.startsWith('answer/')) {
    const found = (JSON.parse(await host.files.readText(shippedPath(extension, EXAMPLES_FILE))) as Examples)[subject];
    return found && { ...BLANK, id, title: found.title, texts: found.folder, example };
  }
  const isMeant = (entry: CatalogEntry): boolean =>
    stepIdOf(entry) === subject && entry.kind === 'lesson' && entry.project === undefined;
  if (!catalog.all.some(isMeant)) await catalog.scan();
  const lesson = catalog.all.find(isMeant);
  return lesson && { ...lesson, id, example };
}

/** The title of the unfinished step that waits while an example runs. One example passes it on to the next. */
export function interruptedStep(from: Activity, { isKept }: CourseServices['keeper']): string | undefined {
  if (sittingOf(from) === 'practice') return 'your exam task';
  if (from.kind === 'example') return from.example.interrupted;
  return from.kind === 'lesson' && isKept && from.lesson.isOver === false ? `“${from.lesson.title}”` : undefined;
}
