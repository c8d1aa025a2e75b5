// Follows one object through a loop, and chooses the pass that the stations show.
import type { SpanRecord } from '../../../base/sim/span-ring.ts';
import type { LoopTopic } from '../../../pictures/inside/loop/loop-types.ts';
import type { QueueWait, Turn } from '../../../components/client/queue-records.ts';
import { nameOf } from '../../request-flow/wording.ts';
import { MAX_LEAD_US } from '../machine-source.ts';
import type { LoopRun } from './choose-run.ts';
import type { LoopSource } from './loop-source.ts';
import { decisionOf, eventsOf, type Pass, passOf, storedUsOf } from './pass.ts';
import { BURST_GAP_US, burstAround, hasLeft, isFailure, isQueued, mostRelevant, waitAt } from './turns.ts';
import { outcomeOf } from '../../../base/sim/decision.ts';

export interface Story {
  readonly source: LoopSource;
  readonly run: LoopRun;
  readonly topic: LoopTopic;
  readonly object: string | undefined;
  readonly name: string;
  readonly wait: QueueWait | undefined;
  /** The latest passes, oldest first. */
  readonly recent: readonly Pass[];
  readonly shown: Pass | undefined;
  /** The change that the shown pass or the queued key goes back to. */
  readonly event: SpanRecord | undefined;
  /** The turns that the lanes show. They go on after the moment. */
  readonly burst: readonly Turn[];
  /** The burst answers a change that is still on its way at the moment. */
  readonly isAhead: boolean;
}

/** Without them, the story chooses. */
export interface StoryWish {
  readonly follows: string | undefined;
  readonly pass: number | undefined;
}

const MAX_RECENT = 16;
const SAME_WORK_US = 5_000_000;
/** A pass takes milliseconds. So a conflict or a merge stays in the picture for a while, unless later work follows. */
const SHOWN_US = 30_000_000;
const MIN_MERGED = 3;

export function storyOf(source: LoopSource, run: LoopRun, { follows, pass }: StoryWish): Story {
  const { atUs } = source;
  const chosen = mostRelevant(
    follows === undefined ? run.turns : run.turns.filter(({ object }) => object === follows),
    atUs,
  );
  const turns = run.turns.filter(({ key, object }) => key === chosen?.key && object === chosen.object);
  const taken = turns.filter((turn) => turn.pass > 0 && hasLeft(turn, atUs));
  const recent = taken
    .slice(-MAX_RECENT)
    .filter(({ leftUs = 0 }) => leftUs > (taken.at(-1)?.leftUs ?? 0) - SAME_WORK_US)
    .flatMap((turn) => passOf(source, turn) ?? []);
  const last = recent.at(-1);
  const [wait] = turns.flatMap((turn) => waitAt(turn, atUs) ?? []);
  const queued = turns.find((turn) => isQueued(turn, atUs));
  const [wished] = taken.filter((turn) => turn.pass === pass).flatMap((turn) => passOf(source, turn) ?? []);
  const choose = (): readonly [LoopTopic, Pass | undefined] => {
    if (run.standing !== 'working') return ['down', last];
    if (wished !== undefined && (wished.failed === undefined || wished.conflict !== undefined)) return ['rest', wished];
    if (last?.isOver === false) return ['busy', last];
    if (isFailure(wait)) return [last?.conflict && wait.failures === 1 ? 'conflict' : wait.reason, last];
    if (queued) return last?.conflict && isFailure(queued.wait) ? ['conflict', last] : ['queued', undefined];
    if (last === undefined) return [taken.length > 0 ? 'rest' : 'unused', undefined];
    const ageUs = atUs - last.span.endUs;
    const candidates = ageUs > SHOWN_US || last.span.kind === 'decide' ? [] : ageUs < BURST_GAP_US ? [last] : recent;
    const news = notable(turns, candidates);
    if (last.span.kind === 'decide') return ['rest', last];
    // The conflicts and merges after a change only come from its echoes.
    const change = recent.findLast(hasChanged);
    if (change !== undefined) return news?.[1] === change && news[0] === 'merged' ? news : ['rest', change];
    return news ?? ['rest', (isUnfinished(last) ? undefined : lastChange(source, taken)) ?? last];
  };
  const [topic, picked] = choose();
  const shown = topic === 'rest' && picked !== undefined && hasChanged(picked) ? withoutConflict(picked) : picked;
  const middle = shown?.turn ?? queued;
  const burst = middle ? burstAround(turns, middle) : [];
  // A retry has no news of its own, apart from the echo of the status that it wrote.
  const isRetried = middle !== undefined && (isFailure(wait) || eventsOf(source, middle).length === 0);
  const untilShown = burst.slice(0, burst.findIndex((turn) => turn === middle) + 1);
  const firstFailure = untilShown.findLast((turn) => hasLeft(turn, atUs) && !isFailure(turn.wait));
  const origin = (isRetried ? firstFailure : undefined) ?? middle;
  // The handle can be dragged to the very start of a burst's lanes, which must not replace them.
  const next = turns.find(({ queuedUs = 0 }) => queuedUs > atUs);
  const ahead = next && !burst.includes(next) ? burstAround(turns, next) : [];
  const [news] = next && ahead.length > 0 ? eventsOf(source, next, source.nowUs) : [];
  const isAhead = news !== undefined && storedUsOf(source, news) - MAX_LEAD_US <= atUs;
  const object = follows ?? chosen?.object;
  return {
    source,
    run,
    topic,
    object,
    name: nameOf(object ?? chosen?.key ?? ''),
    wait,
    recent,
    shown,
    event: origin && eventsOf(source, origin).at(-1),
    burst: isAhead ? ahead : burst,
    isAhead,
  };
}

export function isUnfinished({ decision }: Pass): boolean {
  return outcomeOf(decision) === 'waits' || outcomeOf(decision) === 'failed';
}

/** A pass may act, and then fail only at the write of its status. */
export function hasChanged({ decision, failed, writes }: Pass): boolean {
  return outcomeOf(decision) === 'acted' && (failed === undefined || failed !== writes[0]);
}

/** A routine conflict at the end of the pass would hide its change in the stations. The lanes still show it. */
function withoutConflict(pass: Pass): Pass {
  const { conflict, failed, writes } = pass;
  if (conflict === undefined || conflict.write !== failed) return pass;
  return { ...pass, conflict: undefined, failed: undefined, writes: writes.filter((write) => write !== failed) };
}

/** The passes after a change only confirm it, and teach nothing. */
function lastChange(source: LoopSource, taken: readonly Turn[]): Pass | undefined {
  for (const turn of taken.toReversed()) {
    const span = source.span(turn.pass);
    const pass = span !== undefined && outcomeOf(decisionOf(span)) === 'acted' ? passOf(source, turn) : undefined;
    if (pass !== undefined && hasChanged(pass)) return pass;
  }
  return undefined;
}

/** The first conflict or merge of the latest burst. Later ones often only follow from it. */
function notable(turns: readonly Turn[], passes: readonly Pass[]): readonly [LoopTopic, Pass] | undefined {
  const found = passes.filter(({ conflict, changes }) => conflict !== undefined || changes >= MIN_MERGED);
  const latest = passes.at(-1);
  if (latest === undefined) return undefined;
  const burst = burstAround(turns, latest.turn);
  const first = found.find(({ turn }) => burst.includes(turn));
  return first && [first.changes >= MIN_MERGED ? 'merged' : 'conflict', first];
}
