// Decides which unfinished lessons of a progress file continue on this computer, and what they continue with.
import { host } from '#host';
import { listed } from '../../../lab-cluster/base/text/phrases.ts';
import { readWork } from '../../../lab-cluster/features/hand-in/read-work.ts';
import { nameOf, stepIdOf } from '../../../lab-cluster/features/paths/course-index.ts';
import type { LabMethods } from '../../../lab-cluster/host/protocol.ts';
import { attemptIdOf } from '../../exams/sitting-attempt.ts';
import { countActions } from '../../hand-in/collect-unfinished.ts';
import {
  type ContinuableWork,
  type KeptWork,
  type PendingImport,
  unfinishedAt,
  type Works,
} from '../../hand-in/kept-work.ts';
import type { WorkStore } from '../../hand-in/work-store.ts';
import type { CatalogEntry } from '../catalog.ts';
import type { NotedLesson } from '../noted-lesson.ts';
import type { ProgressStore } from '../progress-store.ts';
import { knownSteps } from './collect-progress.ts';
import type { TransferParts } from './transfer-parts.ts';

/**
 * Makes each lesson continue from its imported work, unless the learner has got further here. Returns the number of
 * such lessons. Call it after the progress has been joined. `own`: the work that this computer had before.
 */
export async function keepImportedLessons(parts: TransferParts, imported: Works, own: Works): Promise<number> {
  const { catalog, progress, handIns, services } = parts;
  let count = 0;
  for (const [step, id] of knownSteps(catalog, progress)) {
    const [work, local] = [imported, own].map((works) => unfinishedAt(works.get(step) ?? [], progress.of(id).task));
    if (work === undefined) continue;
    const isOlder = local !== undefined && work.unfinished.savedMs <= local.unfinished.savedMs;
    const question = questionAbout(`Continue “${catalog.find(id)?.title ?? nameOf(step)}” as it is in this file?`);
    if (isOlder && (local.attempt === work.attempt || !(await services.confirm(question)))) continue;
    await handIns.works.keepImported(step, { ...work, replaces: hashOf(otherWork(own.get(step) ?? [], work)) });
    count += 1;
  }
  return count;
}

/**
 * The imported work from which a lesson continues. Undefined if there is none, or the learner has got further here
 * since the import.
 */
export async function importedWork(
  works: WorkStore,
  progress: ProgressStore,
  entry: CatalogEntry,
): Promise<PendingImport | undefined> {
  const work = await works.imported(stepIdOf(entry));
  if (work === undefined) return undefined;
  // The lesson may have been running during the import, and has then noted its own task again.
  const { task, isFinished } = progress.of(entry.id);
  return work.unfinished.task === task || (work.unfinished.task > task && !isFinished) ? work : undefined;
}

/**
 * Asks if the learner has worked on the same task here since the import. If they keep that work, the import no longer
 * waits.
 */
export async function mayContinueImported(
  { services, handIns }: Pick<TransferParts, 'services' | 'handIns'>,
  entry: CatalogEntry,
  imported: PendingImport,
): Promise<boolean> {
  const step = stepIdOf(entry);
  const { works } = await handIns.allWork([step]);
  const local = hashOf(otherWork(works.get(step) ?? [], imported));
  if (local === undefined || local === imported.replaces) return true;
  if (await services.confirm(questionAbout(`Continue “${entry.title}” with the work that you imported?`))) return true;
  await handIns.works.forgetImported(step);
  return false;
}

/** A recording that was cut short would rebuild an earlier cluster than the one that the learner left. */
export function importParams(work: ContinuableWork | undefined): Pick<LabMethods['startLesson']['params'], 'imported'> {
  return work === undefined || work.cut !== undefined
    ? {}
    : { imported: { work: work.text, disk: work.unfinished.disk } };
}

/** The attempt gets a new id, because the learner may also continue it on the first computer. */
export function importedNotes(id: string, { unfinished: { notes, drill } }: ContinuableWork): NotedLesson {
  return { id, drill, attempt: { ...notes, id: attemptIdOf({ startedMs: Date.now(), seed: 1 }) } };
}

/** Says what the lesson lacks on this computer. Empty if it has everything. `replayProblem` is a sentence. */
export function importNotice({ cut, unfinished }: ContinuableWork, replayProblem: string | undefined): string {
  const problem = cut === undefined ? replayProblem : `Its recording ends early, because ${cut}.`;
  const leftOut = unfinished.folder?.leftOut ?? [];
  const sentences: string[] = [];
  if (problem !== undefined)
    sentences.push(
      'Kubelab couldn’t rebuild the cluster from your other computer, so it has prepared a new one for this task.',
      problem,
    );
  if (leftOut.length > 0)
    sentences.push(
      `Copy ${listed(leftOut)} from your other computer if you need to, because a progress file leaves out hidden, binary and very large files.`,
    );
  const { leftOutOfDisk = [] } = unfinished;
  if (leftOutOfDisk.length > 0)
    sentences.push(
      `You’ll need to create ${listed(leftOutOfDisk)} again, because a progress file leaves out copies of hidden files.`,
    );
  return sentences.join(' ');
}

/** The latest other attempt that the learner has left at the task of the imported one. */
function otherWork(works: readonly KeptWork[], { attempt, unfinished }: ContinuableWork): ContinuableWork | undefined {
  const others = works.filter((work) => work.attempt !== attempt);
  return unfinishedAt(others, unfinished.task);
}

/**
 * It changes when the learner does something or edits a file. `savedMs` can't tell that, because a running lesson
 * always has the present time.
 */
function hashOf(work: ContinuableWork | undefined): string | undefined {
  if (work === undefined) return undefined;
  try {
    // A recording that was cut short no longer shows what the learner does.
    const activity = work.cut === undefined ? countActions(readWork(work.text)) : work.unfinished.savedMs;
    return host.sha256(JSON.stringify([work.attempt, activity, work.unfinished.folder]));
  } catch {
    // A damaged recording can't be continued, so nothing is lost with it.
    return undefined;
  }
}

function questionAbout(message: string) {
  return {
    message,
    detail:
      'You’ve worked on the same task more recently on this computer. The imported work would replace the lesson’s cluster and files. Kubelab keeps a copy of each file that you’ve edited, and you keep your marks either way.',
    action: 'Use Imported Work',
  };
}
