// Applies the entries of a work to the reader's own clusters: at their recorded events, or else at their times.
// A replay by time translates resourceVersions, generated names, container ids, and the addresses of pods and Services.
// It doesn't translate tokens, node ports, the node on which a pod lands, or names that the learner typed inside `ssh`
// or `kubectl exec -it`.
import type { Cluster, ClusterOptions, Input, LoggedInput } from '../../cluster/cluster-types.ts';
import { createCluster } from '../../cluster/create-cluster.ts';
import { ANSWER_US, awaitsAnswer, withOwnVersions } from '../../cluster/time/own-versions.ts';
import { replaySteps } from '../../cluster/time/replay.ts';
import { inputIn } from '../../cluster/time/session-format.ts';
import { parseTaggedJson, taggedJson } from '../../cluster/time/session-json.ts';
import { expectField, isNote } from './read-work.ts';
import { counterpartOf, withCounterparts } from './record/aliases.ts';
import { ReplayBudget, REPLAY_LIMITS, TooMuchWork } from './replay-budget.ts';
import { type Alias, type Checkpoint, durationMsOf, type Note, type Run, type Work } from './work.ts';

export interface ReplayOptions {
  /** Stops after the command with this index. */
  readonly command?: number | undefined;
  /** Stops at the end of the run with this index. */
  readonly run?: number | undefined;
  /** Reads a real clock, for the time limit. */
  readonly nowMs?: (() => number) | undefined;
}

/** The cluster of a run, and what follows it. */
export interface Stage {
  readonly cluster: Cluster;
  readonly options: ClusterOptions;
  /** Called after each event and input. */
  readonly observe: () => void;
  readonly onNote?: (note: Note) => void;
}

interface PlayedRun {
  readonly options: ClusterOptions;
  readonly log: readonly LoggedInput[];
  /**
   * Before each entry, and at the end: the recorded place, how much later this history is, and the length of its log.
   */
  readonly steps: {
    readonly eventCount: number;
    readonly atUs: number;
    readonly delayUs: number;
    readonly inputs: number;
  }[];
}

/** By times, an input waits this long for a generated object that it names. */
const OBJECT_US = 10_000_000;
const HOUR_MS = 3_600_000;

/**
 * Calls `replay` with an exact player. If the history differs from the recorded one, it calls it again with one that
 * goes by times.
 */
export function withPlayer<Result>(work: Work, options: ReplayOptions, replay: (player: Player) => Result): Result {
  const hours = durationMsOf(work) / HOUR_MS;
  if (hours > REPLAY_LIMITS.days * 24) throw new TooMuchWork(`lasts more than ${REPLAY_LIMITS.days} simulated days`);
  const budget = new ReplayBudget(options.nowMs);
  const isLong = hours > REPLAY_LIMITS.exactHours;
  try {
    if (!isLong) return replay(new Player('exact', budget, options));
  } catch (error) {
    // The inputs of another release may fail at their recorded events, and still run at their times.
    if (error instanceof TooMuchWork) throw error;
  }
  return replay(new Player(isLong ? 'shortened' : 'timed', budget, options));
}

export class Player {
  readonly isExact: boolean;
  readonly budget: ReplayBudget;
  /** The replay has reached the command or run at which it must stop. */
  isOver = false;
  readonly #maxPauseUs: number;
  readonly #until: ReplayOptions;
  readonly #played: PlayedRun[] = [];
  readonly #counterparts = new Map<string, string>();
  readonly #endedSessions = new Set<number>();
  #commands = 0;
  #delayUs = 0;

  constructor(mode: 'exact' | 'timed' | 'shortened', budget: ReplayBudget, until: ReplayOptions) {
    this.isExact = mode === 'exact';
    this.#maxPauseUs = mode === 'shortened' ? REPLAY_LIMITS.pauseMinutes * 60_000_000 : Number.POSITIVE_INFINITY;
    this.budget = budget;
    this.#until = until;
  }

  play({ from, entries, to }: Run, stage: Stage): void {
    const { cluster, options } = stage;
    const steps: PlayedRun['steps'] = [];
    const reach = (eventCount: number, atUs: number): void => {
      this.#reach(stage, eventCount, atUs);
      steps.push({ eventCount, atUs, delayUs: this.#delayUs, inputs: cluster.inputs.length });
    };
    this.#played.push({ options, log: cluster.inputs, steps });
    this.#compare(cluster, from);
    this.#delayUs = cluster.nowUs - from[1];
    this.#counterparts.clear();
    this.#endedSessions.clear();
    for (const [index, [eventCount, atUs, recorded]] of entries.entries()) {
      reach(eventCount, atUs);
      this.budget.spend(cluster);
      const what = recorded.type === 'alias' ? recorded : this.translated(recorded);
      if (isNote(what)) this.#take(what, stage);
      else this.#apply(inputIn([eventCount, atUs, what], index).input, stage);
      if (this.isOver) return;
    }
    reach(to[0], to[1]);
    this.#compare(cluster, to);
    this.isOver = this.#played.length - 1 === this.#until.run;
  }

  /** With the generated names and addresses of this history. */
  translated<Value>(value: Value): Value {
    return this.#counterparts.size === 0
      ? value
      : (parseTaggedJson(withCounterparts(taggedJson(value), this.#counterparts)) as Value);
  }

  /** Runs until what the learner saw here has happened. An exact replay cannot wait, and fails. */
  waitFor(stage: Stage, isDone: () => boolean, limitUs: number): void {
    if (this.isExact && !isDone()) throw new Error('the replay differs');
    this.#runTo(stage, stage.cluster.nowUs + limitUs, isDone);
  }

  /** The instant of this history that stands for a recorded one of the latest runs. */
  ownTime(atUs: number): number {
    const { steps = [] } = this.#played.findLast((run) => (run.steps[0]?.atUs ?? 0) <= atUs) ?? {};
    return atUs + (steps.find((step) => step.atUs >= atUs)?.delayUs ?? 0);
  }

  /**
   * A new cluster with the history of an earlier run, up to a place. `inputs`: how many the learner's cluster had
   * there.
   */
  rewind(run: number, inputs: number, [eventCount, atUs]: Checkpoint): Pick<Stage, 'cluster' | 'options'> {
    const played = this.#played[run];
    expectField(played !== undefined, 'the run of a rewind', 'an earlier run');
    const { options, log, steps } = played;
    const cluster = createCluster(options);
    const next = steps.find((step) => step.eventCount >= eventCount && step.atUs >= atUs);
    const replaying = this.isExact
      ? replaySteps(cluster, log.slice(0, inputs), { eventCount, atUs })
      : replaySteps(cluster, log.slice(0, next?.inputs), { timeUs: atUs + (next?.delayUs ?? 0) });
    while (replaying.next().done !== true) this.budget.spend(cluster);
    return { cluster, options };
  }

  #compare({ eventCount, traceHash }: Cluster, recorded: Checkpoint): void {
    if (this.isExact && (eventCount !== recorded[0] || traceHash !== recorded[2]))
      throw new Error('the replay differs');
  }

  #reach(stage: Stage, eventCount: number, atUs: number): void {
    const { cluster } = stage;
    if (!this.isExact)
      this.#delayUs = Math.min(Math.max(this.#delayUs, cluster.nowUs - atUs), cluster.nowUs + this.#maxPauseUs - atUs);
    const untilUs = atUs + this.#delayUs;
    this.#runTo(stage, untilUs, () => this.isExact && cluster.eventCount >= eventCount);
    if (cluster.nowUs < untilUs && (cluster.nextUs() ?? Number.POSITIVE_INFINITY) > untilUs) cluster.runUntil(untilUs);
  }

  #runTo({ cluster, observe }: Stage, untilUs: number, isDone: () => boolean): void {
    while (!isDone() && (cluster.nextUs() ?? Number.POSITIVE_INFINITY) <= untilUs) {
      cluster.step();
      observe();
      this.budget.spend(cluster);
    }
  }

  #take(note: Note, stage: Stage): void {
    if (note.type === 'command') this.isOver = this.#commands++ === this.#until.command;
    else if (note.type !== 'alias') stage.onNote?.(note);
    else if (!this.isExact) this.#resolve(note, stage);
  }

  #resolve(alias: Alias, stage: Stage): void {
    const find = (): string | undefined => counterpartOf(alias, stage.cluster);
    this.waitFor(stage, () => find() !== undefined, OBJECT_US);
    this.#counterparts.set(alias.text, find() ?? alias.text);
  }

  #apply(input: Input, stage: Stage): void {
    const { cluster } = stage;
    // A lesson calls no server of the computer, so the cluster gives itself the same refusal.
    if (input.type === 'reply') return;
    // No command repairs the hidden faults of a drill or an exam task by their numbers.
    if (input.type === 'repair' && cluster.faults.includesHidden(input.id)) return;
    if (!this.isExact && input.type === 'disconnect')
      this.waitFor(stage, () => this.#endedSessions.has(input.session), ANSWER_US);
    let isAnswered = this.isExact || !awaitsAnswer(input);
    cluster.apply(this.isExact ? input : withOwnVersions(cluster, input), (output) => {
      isAnswered = true;
      if (output.type === 'end' && 'session' in input) this.#endedSessions.add(input.session);
    });
    stage.observe();
    this.waitFor(stage, () => isAnswered, ANSWER_US);
  }
}
