// Keeps the problems and assumptions for the screens that show them. They need the model of all objects, so they are
// computed only while a screen asks, and less often in a large cluster.
import { disclosureOf } from '../cluster/observe/secrecy.ts';
import { keepUnchanged, problemKey } from '../explain/view-model/verdict-rows.ts';
import type { Cluster, Micros, Verdicts } from '../index.ts';
import type { LabFeature } from './lab-feature.ts';
import type { Lab } from './lab.ts';

/**
 * The pause after a computation is this many times as long as the computation, so it takes at most a twentieth of the
 * time.
 */
const PAUSE_FACTOR = 19;
const MIN_LIVE_PAUSE_MS = 100;
const MAX_PAUSE_MS = 5_000;
/**
 * In a fast cluster, much virtual time passes between two writes of a client. So a problem also stays new for this much
 * real time.
 */
const SETTLE_MS = 1_000;

const NONE: Verdicts = { problems: [], assumptions: [] };

/** The last result for the present or for the past. */
interface Kept {
  verdicts: Verdicts;
  /** Changes when the result may change. */
  signature: string;
  nextMs: number;
}

export class VerdictFeed implements LabFeature {
  readonly #lab: Lab;
  #isFollowed = false;
  #sent: Verdicts | undefined;
  #live = nothingKept();
  #past = nothingKept();
  /** When each present problem was first seen, in real time. */
  #seenMs: ReadonlyMap<string, number> = new Map();
  /** The user's newest action when each present problem was first seen. */
  #seenAfter: ReadonlyMap<string, number> = new Map();
  #cancelLater: (() => void) | undefined;

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  /** Starts or stops `verdicts` events. The first one follows at once. */
  follow(on: boolean): void {
    this.#isFollowed = on;
    this.#sent = undefined;
  }

  onCluster(): void {
    this.onEnd();
    this.#live = nothingKept();
    this.#past = nothingKept();
    this.#seenMs = new Map();
    this.#seenAfter = new Map();
  }

  onEnd(): void {
    this.#cancelLater?.();
    this.#cancelLater = undefined;
  }

  afterChange(cluster: Cluster): void {
    if (!this.#isFollowed) return;
    const verdicts = this.at(cluster, undefined);
    if (verdicts === this.#sent) return;
    this.#sent = verdicts;
    this.#lab.post({ event: 'verdicts', verdicts });
  }

  /** The same value until a row changes. Undefined means now. */
  at(cluster: Cluster, timeUs: Micros | undefined): Verdicts {
    if (this.#lab.isBooting || this.#lab.isPreparing) return NONE;
    return timeUs === undefined ? this.#ofPresent(cluster) : this.#ofPast(cluster, timeUs);
  }

  /** There's no pause here, because the last result is of another moment. A drag waits for each picture anyway. */
  #ofPast(cluster: Cluster, timeUs: Micros): Verdicts {
    const kept = this.#past;
    const signature = `${timeUs} ${disclosureOf(cluster).name}`;
    if (signature !== kept.signature) kept.verdicts = keepUnchanged(kept.verdicts, cluster.verdicts(timeUs));
    kept.signature = signature;
    return kept.verdicts;
  }

  /** If it's too early to compute them, it returns the last ones, and the lab asks again later. */
  #ofPresent(cluster: Cluster): Verdicts {
    const { platform } = this.#lab;
    const kept = this.#live;
    const isSettling = (): boolean => kept.verdicts.problems.some(({ isNew }) => isNew);
    const signature = (): string => {
      const { revision, lifeCount, parts, nowUs } = cluster;
      const { name } = disclosureOf(cluster);
      return [revision, lifeCount, parts.application.callsVersion, name, isSettling() && nowUs].join();
    };
    if (signature() === kept.signature) return kept.verdicts;
    const startMs = platform.nowMs();
    // A paused cluster loses no speed by this, and its picture must not lack a problem for seconds.
    if (startMs >= kept.nextMs || this.#lab.pace.paused) {
      kept.verdicts = keepUnchanged(kept.verdicts, this.#now(cluster, startMs));
      kept.signature = signature();
      const endMs = platform.nowMs();
      kept.nextMs = endMs + Math.min(MAX_PAUSE_MS, Math.max(MIN_LIVE_PAUSE_MS, (endMs - startMs) * PAUSE_FACTOR));
      if (!isSettling()) return kept.verdicts;
    }
    this.#cancelLater ??= platform.after(kept.nextMs - startMs, () => {
      this.#cancelLater = undefined;
      // An idle cluster moves its clock only when it is asked for.
      this.#lab.current();
      this.#lab.afterChange();
    });
    return kept.verdicts;
  }

  /** The card shows the first problem, which should be the one that the user has just caused. */
  #newestFirst(found: Verdicts, action: number): Verdicts {
    const ranked = found.problems.map((row) => ({ row, after: this.#seenAfter.get(problemKey(row)) ?? action }));
    this.#seenAfter = new Map(ranked.map(({ row, after }) => [problemKey(row), after]));
    return { ...found, problems: ranked.sort((a, b) => b.after - a.after).map(({ row }) => row) };
  }

  #now(cluster: Cluster, nowMs: number): Verdicts {
    const settled = new Set(this.#live.verdicts.problems.filter(({ isNew }) => !isNew).map(problemKey));
    const found = this.#newestFirst(cluster.verdicts(undefined, settled), cluster.newestEpisode);
    const seenMs = new Map(found.problems.map(problemKey).map((key) => [key, this.#seenMs.get(key) ?? nowMs]));
    this.#seenMs = seenMs;
    const { speed, paused } = this.#lab.pace;
    if (paused || (speed !== 'max' && speed <= 1)) return found;
    const isEarly = (key: string): boolean => !settled.has(key) && nowMs - (seenMs.get(key) ?? 0) < SETTLE_MS;
    return {
      ...found,
      problems: found.problems.map((row) => (isEarly(problemKey(row)) ? { ...row, isNew: true } : row)),
    };
  }
}

function nothingKept(): Kept {
  return { verdicts: NONE, signature: '', nextMs: Number.NEGATIVE_INFINITY };
}
