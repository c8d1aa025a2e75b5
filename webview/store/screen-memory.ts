// What the page needs to show the same screen again after its tab was hidden. It can hold the texts of Secrets and the
// answers to requests, so it stays in the extension's memory, and never reaches the disk.
import type { LabState } from '../../lab-cluster/host/protocol.ts';
import { type Basis, basisOf, isOutdated } from './basis.ts';
import type { Level } from './levels.ts';
import { followingDraft } from './reduce-draft.ts';
import { withoutWhatIfs } from './reduce-levels.ts';
import { clusterNow, withScene, withSubject } from './reduce-subject.ts';
import { pictureOf, sceneOf } from './subject.ts';
import type { ViewState } from './view-state.ts';

type Remembered =
  | 'subject'
  | 'levels'
  | 'flow'
  | 'lastTrial'
  | 'filmPlace'
  | 'isExplained'
  | 'unfolded'
  | 'showsEveryMessage'
  | 'showsAllParts';

export interface ScreenMemory extends Pick<ViewState, Remembered> {
  readonly basis: Basis;
  /** The task of the lesson, or empty. */
  readonly task: string;
}

/** Call this when the page has the state of the extension, and nothing from the cluster yet. */
export function withMemory(state: ViewState, memory: ScreenMemory, lab: LabState | null): ViewState {
  const { basis, task, subject, levels, ...others } = memory;
  const own = state.levels.find(isOfExtension);
  // A lesson or a film has taken over while the page was hidden.
  if (task !== taskOf(state) || own?.kind !== levels.find(isOfExtension)?.kind) return state;
  if (basis.timeline !== basisOf(lab).timeline) return state;
  const resumed = levels.map((level) => (own !== undefined && isOfExtension(level) ? own : resumable(level)));
  const whole = withSubject({ ...state, ...others, levels: resumed }, subject);
  const recalled = followingDraft(state, whole, undefined);
  return isOutdated(basis, lab) ? overtaken(recalled) : recalled;
}

export function memoryOf(state: ViewState): ScreenMemory {
  const { subject, levels, lastTrial, filmPlace, isExplained, unfolded, showsEveryMessage, showsAllParts } = state;
  const { step, walk } = pictureOf(state);
  const isReplay = step > 0 && walk === undefined;
  return {
    basis: basisOf(state.lab),
    task: taskOf(state),
    subject,
    levels,
    flow: isReplay ? state.flow : undefined,
    lastTrial,
    filmPlace,
    isExplained,
    unfolded,
    showsEveryMessage,
    showsAllParts,
  };
}

function taskOf({ lesson }: ViewState): string {
  return lesson?.title ?? '';
}

/** The extension says whether it's open, and what it shows. */
function isOfExtension(level: Level): boolean {
  return level.kind === 'film' && level.traffic === undefined;
}

/** The run of a What if ends with its page, so the next page starts it again. */
function resumable(level: Level): Level {
  if (level.kind !== 'trial' && level.kind !== 'whatIf') return level;
  const wasInterrupted = level.state !== undefined && level.file === undefined;
  return wasInterrupted ? { ...level, state: { stage: 'running', share: 0 } } : level;
}

/** The user has done something newer while the page was hidden. What a visible page would have closed, closes now. */
function overtaken(state: ViewState): ViewState {
  const { levels, result } = state;
  const kept = result?.isOvertaken === true ? levels.filter(({ kind }) => kind !== 'result') : levels;
  const next = withoutWhatIfs({ ...state, levels: kept });
  return sceneOf(next.subject).kind === 'packet' ? withScene(next, clusterNow) : next;
}
