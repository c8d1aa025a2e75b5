// Collects the content of a progress file. Like a hand-in, it leaves out the hidden files that nothing reads.
import { sourceText } from '../../../lab-cluster/base/text/file-text.ts';
import { isHidden, isNameList, unreadHiddenFiles } from '../../../lab-cluster/features/hand-in/privacy/read-files.ts';
import type { NeededPaths } from '../../../lab-cluster/features/hand-in/privacy/script-paths.ts';
import {
  hasUnreadHiddenFiles,
  hiddenFilesInImagesOf,
  sharedWorkText,
  USUAL_LESSON_FILES,
} from '../../../lab-cluster/features/hand-in/privacy/shared-work.ts';
import { readWork } from '../../../lab-cluster/features/hand-in/read-work.ts';
import { commandsOf } from '../../../lab-cluster/features/hand-in/work.ts';
import { stepIdOf } from '../../../lab-cluster/features/paths/course-index.ts';
import type { Attempt } from '../../../lab-cluster/features/paths/course-types.ts';
import type { Lesson } from '../../../lab-cluster/index.ts';
import type { HandIns } from '../../hand-in/hand-ins.ts';
import type { KeptWork, Works } from '../../hand-in/kept-work.ts';
import type { DetailedAttempt } from '../../home/attempt-store.ts';
import type { Catalog, CatalogEntry } from '../catalog.ts';
import type { ExportedProject } from '../milestones/exported-project.ts';
import { projectName } from '../milestones/project-folder.ts';
import { exportProjects } from '../milestones/project-transfer.ts';
import type { ProgressStore } from '../progress-store.ts';
import type { CourseServices } from '../services.ts';
import type { ProgressFile } from './progress-file.ts';

interface Sources {
  readonly services: CourseServices;
  readonly catalog: Catalog;
  readonly progress: ProgressStore;
  readonly handIns: HandIns;
}

/** What happens to the hidden files of a project that nothing reads. */
export type HiddenFiles = 'leave out' | 'include';

export interface CollectedProgress {
  readonly file: ProgressFile;
  /** The steps whose work could not be read in full. */
  readonly unreadableSteps: readonly string[];
  /** The steps whose work has lost hidden files that its lesson may need, because the lesson could not be loaded. */
  readonly uncheckedSteps: readonly string[];
}

interface SharedText {
  readonly text: string;
  readonly isUnchecked: boolean;
}

/**
 * The attempts that are intact and have no hidden file to remove. The next backup needn't parse their recordings again.
 */
const sharedAsTheyAre = new WeakSet<KeptWork>();

/** Everything but the projects. An attempt whose review cannot be read keeps its results. */
export async function collectProgress(sources: Sources): Promise<CollectedProgress> {
  const { catalog, progress, handIns } = sources;
  const { records, learner } = progress;
  const kept = await handIns.allWork([...knownSteps(catalog, progress).keys()]);
  const unreadable = new Set(kept.unreadable);
  const unchecked = new Set<string>();
  const works = new Map<string, KeptWork[]>();
  for (const [step, attempts] of kept.works)
    for (const work of attempts) {
      const { text, isUnchecked } = (await sharedTextOf(catalog, step, work)) ?? {};
      if (isUnchecked) unchecked.add(step);
      if (text === undefined) unreadable.add(step);
      else works.set(step, [...(works.get(step) ?? []), { ...work, text }]);
    }
  const attempts: DetailedAttempt[] = [];
  for (const attempt of progress.attempts.all)
    attempts.push(await withDetails(sources, attempt, kept.works).catch(() => ({ attempt, details: undefined })));
  const { path, hasClass = false } = learner;
  const file = { records, path, hasClass, attempts, works, solutions: handIns.solutions.all, projects: [] };
  return { file, unreadableSteps: [...unreadable], uncheckedSteps: [...unchecked] };
}

/** The paths of those that stay in the images of the collected work. */
export function hiddenFilesInSentImages({ works }: CollectedProgress['file']): readonly string[] {
  const paths = [...works.values()].flat().flatMap(({ text }) => hiddenFilesInImagesOf(text));
  return [...new Set(paths)];
}

/** The id of the lesson or drill, by its step. A teacher's lesson is in the catalog only while its folder is open. */
export function knownSteps(catalog: Catalog, { records }: ProgressStore): ReadonlyMap<string, string> {
  const recorded = [...records.keys()].flatMap((id) => [
    { id, kind: 'lesson' } as const,
    { id, kind: 'drill' } as const,
  ]);
  return new Map([...catalog.all, ...recorded].map((entry) => [stepIdOf(entry), entry.id]));
}

/** `works` tell which files the learner's commands have read. `unreadPaths` has the paths of the other hidden files. */
export async function collectProjects(
  { services, catalog }: Sources,
  works: Works,
  hiddenFiles: HiddenFiles,
): Promise<{ readonly projects: readonly ExportedProject[]; readonly unreadPaths: readonly string[] }> {
  const milestones = catalog.all.flatMap((entry) =>
    entry.project === undefined ? [] : { entry, ...projectName(entry.id, entry.project) },
  );
  const projects: ExportedProject[] = [];
  const unreadPaths: string[] = [];
  for (const project of await exportProjects(services.extension, milestones)) {
    const entries = milestones.filter(({ key }) => key === project.key).map(({ entry }) => entry);
    const unread = new Set(hiddenFiles === 'include' ? [] : await unreadFilesOf(project, { catalog, entries, works }));
    projects.push({ ...project, files: new Map([...project.files].filter(([path]) => !unread.has(path))) });
    for (const path of unread) unreadPaths.push(`${project.name}/${path}`);
  }
  return { projects, unreadPaths };
}

async function unreadFilesOf(
  { files }: ExportedProject,
  {
    catalog,
    entries,
    works,
  }: { readonly catalog: Catalog; readonly entries: readonly CatalogEntry[]; readonly works: Works },
): Promise<readonly string[]> {
  if ([...files.keys()].every((path) => !isHidden(path) || isNameList(path))) return [];
  const texts = Object.fromEntries([...files].map(([path, bytes]) => [path, sourceText(bytes)]));
  const attempts = entries.flatMap((entry) => works.get(stepIdOf(entry)) ?? []);
  const commands = attempts.flatMap(({ text }) => commandsOf(readWork(text))).map(({ line }) => line);
  return unreadHiddenFiles(texts, { lessons: await lessonsOf(catalog, entries), commands }).filter(
    (path) => !isNameList(path),
  );
}

/** The work of an exam task has only simulated files. Rejects if the details cannot be read. */
async function withDetails({ catalog, progress }: Sources, attempt: Attempt, works: Works): Promise<DetailedAttempt> {
  const details = await progress.attempts.details(attempt.id);
  const own = details?.work[0];
  if (details === undefined || own === undefined || details.sitting !== undefined) return { attempt, details };
  const step = attempt.results[0]?.step ?? '';
  const kept = works.get(step) ?? [];
  const { lessonFiles } = kept.find((work) => work.attempt === attempt.id) ?? kept.at(-1) ?? {};
  const { text } = (await shared(catalog, step, own, lessonFiles)) ?? {};
  return { attempt, details: { ...details, work: text === undefined ? {} : { 0: text } } };
}

async function sharedTextOf(catalog: Catalog, step: string, work: KeptWork): Promise<SharedText | undefined> {
  if (sharedAsTheyAre.has(work)) return { text: work.text, isUnchecked: false };
  const result = await shared(catalog, step, work.text, work.lessonFiles);
  if (result?.text === work.text && !hasUnreadHiddenFiles(work.text)) sharedAsTheyAre.add(work);
  return result;
}

/** Undefined if the text is damaged. Most work has no hidden file, so its lesson isn't loaded. */
async function shared(
  catalog: Catalog,
  step: string,
  text: string,
  lessonFiles: NeededPaths | undefined,
): Promise<SharedText | undefined> {
  try {
    // One damaged text would make the whole file unreadable.
    readWork(text);
    if (!hasUnreadHiddenFiles(text)) return { text, isUnchecked: false };
    const entries = catalog.all.filter((entry) => stepIdOf(entry) === step);
    const lessons = await lessonsOf(catalog, entries);
    const result = sharedWorkText(text, lessons, lessons.length > 0 ? undefined : (lessonFiles ?? USUAL_LESSON_FILES));
    return {
      text: result.text,
      isUnchecked: lessons.length === 0 && lessonFiles === undefined && result.removed.length > 0,
    };
  } catch {
    return undefined;
  }
}

async function lessonsOf(catalog: Catalog, entries: readonly CatalogEntry[]): Promise<readonly Lesson[]> {
  const loaded = await Promise.all(entries.map(({ folder }) => catalog.load(folder)));
  return loaded.flatMap((each) => ('lesson' in each ? each.lesson : []));
}
