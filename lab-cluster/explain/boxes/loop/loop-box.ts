// Reads the inside of a controller or of the scheduler. All of them have the same stations, because they share the
// informer and the queue's records.
import type { BoxAddress, BoxLink } from '../../../pictures/inside/box-types.ts';
import type { LoopBox } from '../../../pictures/inside/loop/loop-types.ts';
import { distinct, nameOf } from '../../request-flow/wording.ts';
import { actorTitle } from '../../view-model/titles.ts';
import { periodText } from '../../../pictures/inside/amounts.ts';
import { chooseRun, programOf, SCHEDULER } from './choose-run.ts';
import { controllerStations } from './controller-stations.ts';
import { loopLanes } from './loop-lanes.ts';
import { loopPoint } from './loop-point.ts';
import type { LoopSource } from './loop-source.ts';
import { schedulerStations } from './scheduler-stations.ts';
import { type Story, type StoryWish, storyOf } from './story.ts';
import { isFailure, isQueued, waitAt } from './turns.ts';

export function readLoop(source: LoopSource, address: BoxAddress, wish: StoryWish): LoopBox | undefined {
  const run = chooseRun(source, address);
  if (run === undefined) return undefined;
  const { atUs, isApiDown } = source;
  const story = storyOf(source, run, wish);
  const isScheduler = run.component === SCHEDULER;
  const scheduling = story.shown && source.scheduling(story.shown.span);
  const queued = run.turns.filter((turn) => isQueued(turn, atUs));
  const first = queued.find(({ object }) => object === story.object) ?? queued[0];
  return {
    kind: isScheduler ? 'scheduler' : 'controller',
    // The name of a controller means its leading instance.
    address: isScheduler || run.leader !== undefined ? address : { ...address, name: run.component },
    atUs,
    title: shortTitle(run.component),
    name: [actorTitle(run.component), shortTitle(run.component)],
    choices: isScheduler ? undefined : choicesOf(source),
    subject:
      story.object !== undefined && story.topic !== 'down' && source.object(story.object)
        ? { object: story.object }
        : { component: run.process },
    point: loopPoint(story, scheduling),
    standing: run.standing,
    isApiDown,
    topic: story.topic,
    follows: story.object,
    caption: captionOf(story),
    lit: litPlace(story),
    ...(isScheduler ? schedulerStations(story, scheduling) : controllerStations(story)),
    queue: {
      job: isScheduler ? 'highest priority first' : 'names to look at',
      length: queued.length,
      first: first && nameOf(first.object ?? first.key),
      changes: story.shown?.changes ?? 0,
    },
    waiting: waitingPlace(story),
    lanes: loopLanes(story),
  };
}

function shortTitle(component: string): string {
  return actorTitle(component).replace(/ controller$/, '');
}

/** In the order of the registry, which begins with the workloads. Those of other processes follow. */
function choicesOf(source: LoopSource): readonly BoxLink[] {
  const managed = source.queues.filter(({ process }) => programOf(process) === 'kube-controller-manager');
  const others = source.queues.filter(
    ({ process }) => programOf(process) !== SCHEDULER && source.machineOf(process) !== undefined,
  );
  return distinct([...managed, ...others].map(({ component }) => component)).map((name) => ({
    label: shortTitle(name),
    address: { kind: 'controller', name },
  }));
}

function captionOf({ source, topic, shown, recent }: Story): LoopBox['caption'] {
  if (shown?.isOver !== true) return undefined;
  const ago = `${periodText(source.atUs - shown.span.endUs)} ago`;
  const earlier = topic === 'rest' ? 'last change' : 'earlier pass';
  return [`${shown.turn === recent.at(-1)?.turn ? 'last pass' : earlier}, ${ago}`, ago];
}

function litPlace({ topic, shown }: Story): LoopBox['lit'] {
  if (topic === 'back-off' || topic === 'unschedulable') return { place: 'waiting', tone: 'warn' };
  if (topic === 'conflict') return { place: 'cache', tone: 'warn' };
  if (topic === 'queued' || topic === 'merged') return { place: 'queue', tone: 'decide' };
  return topic === 'busy' ? { place: shown?.writes.length ? 'write' : 'compare', tone: 'decide' } : undefined;
}

const WAITING_PLACES = {
  'back-off': { title: 'Back-off', job: 'waits after a failure' },
  timer: { title: 'Timer', job: 'looks again later' },
  unschedulable: { title: 'Unschedulable', job: 'set aside for now' },
};

function waitingPlace({ source: { atUs }, run, object }: Story): LoopBox['waiting'] {
  const all = run.turns.flatMap((turn) => {
    const wait = waitAt(turn, atUs);
    return wait ? { turn, wait } : [];
  });
  const own = all.find(({ turn }) => turn.object === object);
  const first = own ?? all.find(({ wait }) => isFailure(wait));
  if (first === undefined)
    return {
      ...WAITING_PLACES[run.component === SCHEDULER ? 'unschedulable' : 'back-off'],
      first,
      count: 0,
      next: undefined,
    };
  const { reason, dueUs } = first.wait;
  const alike = all.filter(({ wait }) => wait.reason === reason);
  const next = alike[(own ? alike.indexOf(own) + 1 : 0) % alike.length];
  const left = `in ${periodText(dueUs - atUs)}`;
  const until =
    reason === 'unschedulable'
      ? 'waits for a change'
      : dueUs < atUs
        ? 'overdue'
        : [`next ${reason === 'timer' ? 'pass' : 'try'} ${left}`, left];
  return {
    ...WAITING_PLACES[reason],
    first: { name: nameOf(first.turn.object ?? first.turn.key), until, isFailure: reason !== 'timer' },
    count: alike.length,
    next: next === own ? undefined : next?.turn.object,
  };
}
