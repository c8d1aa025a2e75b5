// Turns an act's virtual time into the seconds of the film, and reads its state at any of them. Waiting shrinks, but
// the order stays.
import type { FilmAct, FilmEvent, FilmPod, FilmRequest, Footage, NodeState, PodMoment } from './film-types.ts';

/** How long a dot travels. */
export const TRIP_SECONDS = 1.8;
const ACT_SECONDS = 12;
const SHORT_ACTS: Partial<Record<FilmEvent['type'], number>> = { start: 6, visit: 5, inspection: 3 };
/** The last state stays on screen for this long. */
const REST_SECONDS = 1;
/** However short or long the time between two changes was, it counts as lying within these limits. */
const GAP_US = { least: 400_000, most: 2_500_000 };

/** One change on screen. */
interface Beat {
  readonly second: number;
  readonly atUs: number;
  /** How many requests have ended with it. */
  readonly ended: number;
}

export interface ActTiming {
  readonly seconds: number;
  /** The first is the act's beginning. */
  readonly beats: readonly [Beat, ...Beat[]];
  /** When each request ends on screen. */
  readonly arrivals: readonly number[];
}

export interface ShownPod extends PodMoment {
  readonly pod: FilmPod;
  /** It's ready, and its node has power. */
  readonly isServing: boolean;
}

export function timingOf(act: FilmAct): ActTiming {
  const { fromUs, pods, nodes, requests, event, kept } = act;
  const seconds = SHORT_ACTS[event.type] ?? ACT_SECONDS;
  const changesUs = [
    ...[...pods, ...nodes].flatMap(({ states }) => states.map(({ atUs }) => atUs)),
    ...(event.type === 'drain' ? Object.values(event.held) : []),
    kept?.found?.atUs ?? fromUs,
  ];
  const changes = [
    ...[...new Set(changesUs)].filter((atUs) => atUs > fromUs).map((atUs) => ({ atUs, isRequest: false })),
    ...requests.map(({ endUs }) => ({ atUs: endUs, isRequest: true })),
  ].sort((a, b) => a.atUs - b.atUs);
  const gaps = changes.map(({ atUs }, index) =>
    Math.min(GAP_US.most, Math.max(GAP_US.least, atUs - (changes[index - 1]?.atUs ?? atUs))),
  );
  const first = requests.length === 0 ? REST_SECONDS : TRIP_SECONDS;
  const scale = (seconds - first - REST_SECONDS) / gaps.reduce((sum, gap) => sum + gap, 0);
  const beats: [Beat, ...Beat[]] = [{ second: 0, atUs: fromUs, ended: 0 }];
  const arrivals: number[] = [];
  let second = first;
  for (const [index, { atUs, isRequest }] of changes.entries()) {
    if (index > 0) second += (gaps[index] ?? 0) * scale;
    if (isRequest) arrivals.push(second);
    beats.push({ second, atUs, ended: arrivals.length });
  }
  return { seconds, beats, arrivals };
}

export function beatAt({ beats }: ActTiming, second: number): Beat {
  return beats.findLast((beat) => beat.second <= second) ?? beats[0];
}

/** The first second at which everything up to the instant has happened. */
function secondOf({ beats }: ActTiming, atUs: number): number {
  return beats.findLast((beat) => beat.atUs <= atUs)?.second ?? 0;
}

/**
 * The moment that tells an act best in a single picture: its failure, or else the last time that the most was going on.
 */
export function stillSecond(act: FilmAct, timing: ActTiming): number {
  if (act.verdict.type === 'failed') return secondOf(timing, act.verdict.atUs);
  const unrest = timing.beats.map(({ atUs }) => {
    const pods = podsAt(act, atUs).filter(({ pod, isServing }) => !isServing || isHeld(act, pod.name, atUs));
    const deadNodes = act.nodes.filter(({ name }) => nodeStateAt(act, name, atUs) === 'off');
    return pods.length + deadNodes.length * act.pods.length;
  });
  const most = Math.max(...unrest);
  return most === 0 || act.event.type === 'start'
    ? timing.seconds
    : (timing.beats[unrest.lastIndexOf(most)]?.second ?? 0);
}

export function nodeStateAt({ nodes }: Footage, name: string, atUs: number): NodeState {
  return nodes.find((node) => node.name === name)?.states.findLast((each) => each.atUs <= atUs)?.state ?? 'on';
}

export function podsAt(footage: Footage, atUs: number): readonly ShownPod[] {
  return footage.pods.flatMap((pod) => {
    const moment = pod.states.findLast((each) => each.atUs <= atUs);
    if (moment === undefined || moment.state === 'gone') return [];
    return [
      { ...moment, pod, isServing: moment.state === 'ready' && nodeStateAt(footage, moment.node, atUs) !== 'off' },
    ];
  });
}

/** A disruption budget has refused the pod's eviction by then. */
export function isHeld({ event }: FilmAct, pod: string, atUs: number): boolean {
  return event.type === 'drain' && (event.held[pod] ?? Infinity) <= atUs;
}

export function tallyOf(requests: readonly FilmRequest[]): { readonly served: number; readonly turnedAway: number } {
  const served = requests.filter(({ isServed }) => isServed).length;
  return { served, turnedAway: requests.length - served };
}
