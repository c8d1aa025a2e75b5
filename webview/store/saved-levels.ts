// Saves where the user is in the stack of levels. What a level shows is computed again after a reload of the window.
import { isBoxAddress } from '../../lab-cluster/pictures/inside/box-address.ts';
import type { BoxAddress, BoxLink } from '../../lab-cluster/pictures/inside/box-types.ts';
import type { TrialQuestion, TriedFile } from '../protocol.ts';
import { type Level, type LevelOf, open } from './levels.ts';
import { loadStart } from './saved-past.ts';

export type SavedLevel =
  | { readonly kind: 'result' | 'known' | 'requests' | 'legend' }
  | { readonly kind: 'box'; readonly address: BoxAddress; readonly via?: BoxLink | undefined }
  | Pick<LevelOf<'trial'>, 'kind' | 'question' | 'basis' | 'task' | 'start'>;

export function savedLevels(levels: readonly Level[]): readonly SavedLevel[] {
  return levels.flatMap((level) => savedLevel(level) ?? []);
}

/** The extension opens the film of a check again, and a lesson its box. `saved-past.ts` has the rest. */
function savedLevel(level: Level): SavedLevel | undefined {
  switch (level.kind) {
    case 'result':
    case 'known':
    case 'requests':
    case 'legend':
      return { kind: level.kind };
    case 'box':
      return level.isOfLesson === true ? undefined : { kind: 'box', address: level.address, via: level.via };
    case 'trial': {
      const question = withoutTexts(level.question);
      return question && { kind: 'trial', question, basis: level.basis, task: level.task, start: level.start };
    }
    default:
      return undefined;
  }
}

/** Undefined if a file couldn't be read again. */
function withoutTexts(question: TrialQuestion): TrialQuestion | undefined {
  if ('broken' in question) return question;
  const files = question.files.map(({ name, uri }) => ({ name, uri }));
  return files.every(({ uri }) => uri !== undefined) ? { files, namespace: question.namespace } : undefined;
}

/** Leaves out every level that it doesn't know, or that has a value of a wrong type. */
export function loadLevels(saved: unknown): readonly Level[] {
  const all: readonly (SavedLevel | null)[] = Array.isArray(saved) ? saved : [];
  return all.flatMap((level) => (level && loadLevel(level)) ?? []).reduce(open, []);
}

function loadLevel(saved: SavedLevel): Level | undefined {
  switch (saved.kind) {
    case 'result':
    case 'known':
    case 'requests':
    case 'legend':
      return { kind: saved.kind };
    case 'box': {
      const via = isBoxAddress(saved.via?.address) ? saved.via : undefined;
      return isBoxAddress(saved.address) ? { kind: 'box', address: saved.address, via, isRestored: true } : undefined;
    }
    case 'trial': {
      const { question, basis, task } = saved;
      const isWhole = isQuestion(question) && typeof basis?.newest === 'number';
      return isWhole ? { kind: 'trial', question, basis, task, start: loadStart(saved.start) } : undefined;
    }
    default:
      return undefined;
  }
}

function isQuestion(question: TrialQuestion | undefined): boolean {
  if (typeof question !== 'object' || question === null) return false;
  if ('broken' in question) return typeof question.broken === 'string';
  return Array.isArray(question.files) && question.files.every(isFile);
}

function isFile(file: TriedFile | null): boolean {
  return typeof file?.name === 'string' && typeof (file.text ?? file.uri) === 'string';
}
