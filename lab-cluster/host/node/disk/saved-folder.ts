// Opens the folder in which the editor keeps a cluster. It sets a damaged file aside, and leaves that of a newer
// release as it is.
import { existsSync, renameSync } from 'node:fs';
import path from 'node:path';
import type { KeepRequest, SavedFile, OpenSaved } from '../../saved-folder-types.ts';
import type { NotedState } from '../../saved-notes.ts';
import { copyPrivate, STATE_FILE } from './data-directory.ts';
import { DirectoryHeld, holdDirectory, isHeld } from './directory-lock.ts';
import { savedIn, readIndex, removeOwnFiles } from './past-files.ts';
import { PastFolder, type PastFolderOptions } from '../../past/past-folder.ts';
import { pastOnDisk } from './past-on-disk.ts';
import { NewerFile, readIntactPart } from './read-state-file.ts';
import { damagedName } from './saved-warnings.ts';
import { StateFile } from './state-file.ts';

/** The cluster before the last reset. */
const EARLIER_FILE = 'state.before-reset.jsonl';
const PAST_FOLDER = 'past';
/** Interval for changes that no answer waits for, such as heartbeats. */
const SAVE_EVERY_MS = 10_000;

type Opened = Awaited<ReturnType<OpenSaved>>;

export function openSavedFolder(request: KeepRequest, report: (message: string) => void): Opened {
  let release = (): void => {};
  try {
    release = holdDirectory(request.dir, request.holder);
    const file = path.join(request.dir, STATE_FILE);
    const { kept, damagedFile } = existsSync(file) ? readSaved(file, request) : {};
    const { past, ...problem } = openPast(request, damagedFile === undefined ? file : undefined, {
      continued: kept,
      report,
    });
    return {
      result: {
        outcome: 'kept',
        ...(kept && { options: kept.options }),
        ...(damagedFile !== undefined && { damagedFile }),
        ...problem,
      },
      ...(past && { past }),
      file: createSavedFile(file, request, report, release),
      ...(kept && { kept }),
    };
  } catch (error) {
    release();
    const outcome = error instanceof DirectoryHeld ? 'held' : error instanceof NewerFile ? 'newer' : 'failed';
    return { result: { outcome, problem: error instanceof Error ? error.message : String(error) } };
  }
}

function readSaved(
  file: string,
  { afresh = false }: KeepRequest,
): { readonly kept?: NotedState; readonly damagedFile?: string } {
  const { saved, isWhole } = readIntactPart(file);
  const kept = saved && savedIn(file, saved);
  const continued = kept !== undefined && !afresh;
  if (isWhole) {
    if (afresh) renameSync(file, path.join(path.dirname(file), EARLIER_FILE));
    return continued ? { kept } : {};
  }
  const damagedFile = damagedName(file);
  // The file stays until the first save replaces it, so that a crash before that loses nothing.
  if (continued) copyPrivate(file, damagedFile);
  else renameSync(file, damagedFile);
  return { damagedFile, ...(continued && { kept }) };
}

/** The cluster starts also if its past cannot be read. */
function openPast(
  { dir: parent, holder, afresh = false }: KeepRequest,
  continuedFile: string | undefined,
  options: Omit<PastFolderOptions, 'index'>,
): { readonly past?: PastFolder; readonly pastProblem?: string } {
  const dir = path.join(parent, PAST_FOLDER);
  const store = pastOnDisk(dir, continuedFile, () => isHeld(parent, holder));
  try {
    const index = readIndex(dir);
    if (index === 'damaged') {
      const aside = damagedName(dir);
      renameSync(dir, aside);
      const pastProblem = `The list of bookmarks is damaged. It is kept in ${aside}, with their stored states.`;
      return { past: new PastFolder(store, { ...options, index: undefined }), pastProblem };
    }
    if (afresh && index !== undefined) removeOwnFiles(dir);
    return { past: new PastFolder(store, { ...options, index: afresh ? undefined : index }) };
  } catch (error) {
    return {
      pastProblem: `Bookmarks and the past end with this window: ${error instanceof Error ? error.message : String(error)}.`,
    };
  }
}

function createSavedFile(
  file: string,
  { dir, holder }: KeepRequest,
  report: (message: string) => void,
  release: () => void,
): SavedFile {
  const head = { seed: 1, nodes: 3 };
  const state = new StateFile(file, { ...head, isHeld: () => isHeld(dir, holder), report, saveEveryMs: SAVE_EVERY_MS });
  let closing: Promise<void> | undefined;
  return {
    get problem() {
      return state.problem;
    },
    afterSave: (act) => state.afterSave(act),
    follow: (source, { seed = head.seed, workers = head.nodes, ...options }) =>
      state.follow(source, { ...options, seed, nodes: workers }),
    touch: () => state.touch(),
    close: () => (closing ??= state.close().finally(release)),
  };
}
