// The states that an object can have, each with one word, one colour and one mark. Every picture, the tree and the
// CodeLenses use this table.

export type ObjectState = 'ready' | 'starting' | 'waiting' | 'failing' | 'stopping' | 'done' | 'assumed';

/** An assumed object has one of these states too. */
export type LiveState = Exclude<ObjectState, 'assumed'>;

/** `idle` is over, absent or not yet there, and is dashed. `assumed` is not simulated. Both are grey. */
export type StateTone = 'good' | 'starting' | 'warn' | 'bad' | 'idle' | 'assumed';

interface StateRow {
  /** `shadesOf` gives its inks. */
  readonly tone: StateTone;
  readonly colour: 'green' | 'blue' | 'amber' | 'red' | 'grey';
  /** The mark in words, for screen readers. `paintStateMark` draws it. */
  readonly mark: string;
  readonly meaning: string;
}

/** The key is the word that users read. */
export const STATES: Readonly<Record<ObjectState, StateRow>> = {
  ready: { tone: 'good', colour: 'green', mark: 'a solid dot', meaning: 'It works. The fill shows its workload.' },
  starting: { tone: 'starting', colour: 'blue', mark: 'half full', meaning: 'It is on its way; nothing blocks it.' },
  waiting: { tone: 'warn', colour: 'amber', mark: 'an hourglass', meaning: 'It needs something else first.' },
  failing: { tone: 'bad', colour: 'red', mark: 'a cross', meaning: 'It tried, and something went wrong.' },
  stopping: { tone: 'idle', colour: 'grey', mark: 'a slash', meaning: 'It was told to stop.' },
  done: { tone: 'idle', colour: 'grey', mark: 'a tick', meaning: 'It finished its work.' },
  assumed: { tone: 'assumed', colour: 'grey', mark: '≈ on a corner', meaning: 'The simulation guessed its behaviour.' },
};

/** The wordings of a state, the longest first: `failing: CrashLoopBackOff`, then `failing`. */
export function stateWords(state: ObjectState, reason = ''): readonly string[] {
  return reason === '' || reason.toLowerCase() === state ? [state] : [`${state}: ${reason}`, state];
}

export interface PodFacts {
  readonly health: 'ready' | 'waiting' | 'broken' | 'ended';
  readonly terminating: boolean;
  /** It needs something else first, such as a node. */
  readonly isBlocked?: true | undefined;
  /** Its status reports a failure, whatever its `health` is. */
  readonly hasFailed?: true | undefined;
  /** Its last status is out of date: its machine is off, or its node is not ready. */
  readonly lost?: 'machine' | 'node' | undefined;
}

/** The one rule for the state of a pod. */
export function podState({ health, terminating, isBlocked, hasFailed, lost }: PodFacts): LiveState {
  if (terminating) return 'stopping';
  if (health === 'ended') return 'done';
  if (isBlocked || lost !== undefined) return 'waiting';
  if (health === 'ready') return 'ready';
  return health === 'broken' || hasFailed ? 'failing' : 'starting';
}

/** The state of a step that did not get through. A pod without a node has not failed: it waits. */
export function stepState({
  isFailed,
  subject,
}: {
  readonly isFailed?: true;
  readonly subject?: { readonly kind: string };
}) {
  if (!isFailed) return undefined;
  return subject?.kind === 'scheduling' ? 'waiting' : 'failing';
}
