// What Kubelab remembers about a project's folder, and the format of that file. Pure.
import { isMap } from '../../../lab-cluster/clients/kubectl/values.ts';
import type { FolderCopy } from '../../../webview/lesson/protocol.ts';

/** How far the files are, in numbers of milestones. */
export interface Stage {
  /** The last one whose files were handed out. */
  readonly begun: number;
  readonly passed: number;
}

export interface ProjectNotes extends Stage {
  /** The fingerprint of the reference files that were written last. A folder that still has it holds no work. */
  readonly given: string;
  readonly copies: readonly (FolderCopy & Stage)[];
  /** The folder began with the first milestone's files, and hasn't got any of our solutions since. */
  readonly isOwnWork?: boolean;
}

export const NO_NOTES: ProjectNotes = { begun: 0, passed: 0, given: '', copies: [] };
const FORMAT = 1;

export function notesText(notes: ProjectNotes): string {
  return JSON.stringify({ format: FORMAT, ...notes });
}

/**
 * Damaged fields count as missing, and then every file counts as the learner's work. Throws an error for a later
 * format.
 */
export function readNotes(data: unknown): ProjectNotes {
  if (!isMap(data)) return NO_NOTES;
  const { format, given, copies, isOwnWork } = data;
  if (typeof format === 'number' && format > FORMAT)
    throw new Error(
      `Your project’s notes have format ${format}, and this version reads up to format ${FORMAT}. Update Kubelab to go on.`,
    );
  const { begun, passed } = isStage(data) ? data : NO_NOTES;
  const kept = Array.isArray(copies) ? copies.filter(isCopy) : [];
  return {
    begun,
    passed,
    given: typeof given === 'string' ? given : '',
    copies: kept,
    ...(isOwnWork === true && { isOwnWork }),
  };
}

export function isStage<Value>(value: Value): value is Value & Stage {
  return (
    isMap(value) &&
    [value['begun'], value['passed']].every((number) => Number.isSafeInteger(number) && Number(number) >= 0)
  );
}

function isCopy(value: unknown): value is FolderCopy & Stage {
  if (!isMap(value) || !isStage(value)) return false;
  return Number.isSafeInteger(value['id']) && typeof value['atMs'] === 'number' && typeof value['before'] === 'string';
}
