// What the page needs to show the same screen again after its tab was hidden. It can hold the texts of Secrets and the
// answers to requests, so it stays in the extension's memory, and never reaches the disk.
import type { LabState } from '../../lab-cluster/host/protocol.ts';
import { type Basis, basisOf, isOutdated } from './basis.ts';
import type { HostLink } from './host-link.ts';
import type { Level } from './levels.ts';
import { withoutWhatIfs } from './reduce-levels.ts';
import { clusterNow, withScene, withSubject } from './reduce-subject.ts';
import { pictureOf, sceneOf } from './subject.ts';
import type { ViewState } from './view-state.ts';
import type { ViewStore } from './view-store.ts';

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

type Field = keyof ScreenMemory;

/** Gives the extension each field of the memory when it has changed. */
export function rememberChanges(store: ViewStore, { extension }: HostLink): void {
  let sent: ScreenMemory | undefined;
  store.subscribe(() => {
    // The memory of the previous page arrives before the first state of the lab.
    if (store.state.lab === undefined) return;
    const [before, memory] = [sent, memoryOf(store.state)];
    sent = memory;
    for (const field of Object.keys(memory) as Field[]) {
      if (before === undefined || !isSame(field, before, memory)) extension.remember({ field, value: memory[field] });
    }
  });
}

/** Call this when the page has the state of the extension, and nothing from the cluster yet. */
export function withMemory(state: ViewState, memory: ScreenMemory, lab: LabState | null): ViewState {
  const { basis, task, subject, levels, ...others } = memory;
  const own = state.levels.find(isOfExtension);
  // A lesson, a preview or a film has taken over while the page was hidden.
  if (task !== taskOf(state) || own?.kind !== levels.find(isOfExtension)?.kind) return state;
  if (basis.timeline !== basisOf(lab).timeline) return state;
  const resumed = levels.map((level) => (own !== undefined && isOfExtension(level) ? own : resumable(level)));
  const recalled = withSubject({ ...state, ...others, levels: resumed }, subject);
  return isOutdated(basis, lab) ? overtaken(recalled) : recalled;
}

function memoryOf(state: ViewState): ScreenMemory {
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
  return lesson === undefined ? '' : JSON.stringify([lesson.title, lesson.hidesCauses]);
}

function isSame(field: Field, a: ScreenMemory, b: ScreenMemory): boolean {
  if (a[field] === b[field]) return true;
  if (field === 'basis') return haveSameValues(a.basis, b.basis);
  if (field !== 'levels' || a.levels.length !== b.levels.length) return false;
  const others = b.levels.map(withoutLiveData);
  return a.levels.map(withoutLiveData).every((level, depth) => haveSameValues(level, others[depth] ?? {}));
}

/** An open box changes several times a second, and a new page asks for it again anyway. */
function withoutLiveData(level: Level): object {
  return level.kind === 'box' ? { ...level, box: level.box?.title } : level;
}

function haveSameValues(a: object, b: object): boolean {
  const [first, second] = [new Map(Object.entries(a)), new Map(Object.entries(b))];
  return [...first.keys(), ...second.keys()].every((key) => first.get(key) === second.get(key));
}

/** The extension says whether these are open, and what they show. */
function isOfExtension(level: Level): boolean {
  return level.kind === 'preview' || (level.kind === 'film' && level.traffic === undefined);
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
