// What the card says about a controller or the scheduler.
import { periodText } from '../../../pictures/inside/amounts.ts';
import { wordsOf } from '../../../base/sim/decision.ts';
import { upperFirst } from '../../../base/text/phrases.ts';
import type { Phrase } from '../../../pictures/flow-types.ts';
import type { Point, CardAction } from '../../../pictures/inside/box-types.ts';
import { podPlaced, podsPreempted } from '../../../components/scheduler/decisions.ts';
import { brief, kindOf, nameOf, say, strong } from '../../request-flow/wording.ts';
import { repairActions } from '../machine-source.ts';
import { SCHEDULER } from './choose-run.ts';
import { pauseAction, provokingActions, waitingActions } from './loop-actions.ts';
import type { Scheduling } from './loop-source.ts';
import { needsRoom } from './scheduler-stations.ts';
import { hasChanged, isUnfinished, type Story } from './story.ts';

type Saying = readonly [tone: Point['tone'], sentence: Phrase, note: string, cardActions: readonly CardAction[]];

const JUST_NOW_US = 1_000_000;

export function loopPoint(story: Story, scheduling: Scheduling | undefined): Point {
  const isScheduler = story.run.component === SCHEDULER;
  const [tone, sentence, note, cardActions] = sayingOf(story, isScheduler ? 'scheduler' : 'controller', scheduling);
  return { tone, badge: isScheduler ? 'scheduler' : 'controllers', sentence, note, cardActions };
}

function sayingOf(story: Story, who: string, scheduling: Scheduling | undefined): Saying {
  const { source, name, shown, topic } = story;
  if (topic !== 'down' && source.isApiDown)
    return [
      'bad',
      say`The API server is down, so the ${who} ${strong('hears of no changes')}.`,
      'It cannot write either.',
      [],
    ];
  switch (topic) {
    case 'down':
      return notWorking(story, who);
    case 'unused':
      return [
        'plain',
        say`The ${who} ${strong(who === 'scheduler' ? 'waits for a pod' : 'waits for a change')}.`,
        name === '' ? 'It has had nothing to do since it started.' : `It has no recent pass for ${name}.`,
        [pauseAction(story)],
      ];
    case 'queued':
      return ['plain', say`${name} ${strong('waits in the queue')}.`, 'The queue holds each name only once.', []];
    case 'busy':
      return [
        'plain',
        say`The controller ${strong('is working')} on ${name}.`,
        'Further changes wait for the next pass.',
        [],
      ];
    case 'back-off':
      return retrying(story, who);
    case 'unschedulable':
      return unschedulable(story, scheduling);
    case 'conflict':
      return [
        'waiting',
        say`Its copy of ${nameOf(shown?.conflict?.write.object ?? name)} was ${strong('stale')}, so its write got a ${strong('conflict')}.`,
        'This is routine. The next pass reads a newer copy.',
        provokingActions(story),
      ];
    case 'merged':
      return [
        'plain',
        say`${strong(`${shown?.changes} changes`)} became ${strong('one pass')} for ${name}.`,
        'The queue holds each name only once.',
        provokingActions(story),
      ];
    case 'rest':
      return resting(story, who);
  }
}

function notWorking({ source, run: { standing, process, machine, leader } }: Story, who: string): Saying {
  const cardActions = repairActions(source, process, machine);
  const takeover = leader && `The instance on ${leader} does the work.`;
  const lost = takeover ?? 'Its cache and queue are gone. It lists everything again when it starts.';
  switch (standing) {
    case 'off':
      return ['bad', say`The ${who} does not run, because ${strong(`${machine} is off`)}.`, lost, cardActions];
    case 'stopped':
      return ['bad', say`The ${who} ${strong('is not running')}.`, lost, cardActions];
    case 'paused':
      return [
        'waiting',
        say`The ${who} ${strong('is paused')}, so its copy grows stale.`,
        takeover ?? 'Changes wait, and arrive together when it resumes.',
        cardActions,
      ];
    case 'standby':
      return [
        'plain',
        say`This instance ${strong('stands by')}. The one on ${leader ?? ''} leads.`,
        'It can take over when the leader’s Lease runs out.',
        [],
      ];
    case 'unrecorded':
      return [
        'assumed',
        say`The records of this moment ${strong('are no longer kept')}.`,
        'Only the latest passes of each queue stay.',
        [],
      ];
    default:
      return [
        'waiting',
        say`The ${who} ${strong('is not working yet')}.`,
        'It must first be the leader, and fill its cache.',
        [],
      ];
  }
}

function retrying(story: Story, who: string): Saying {
  const { source, shown, name } = story;
  const { refusal, object = '' } = shown?.failed ?? {};
  const quota = refusal?.objection?.type === 'quotaExceeded' ? refusal.objection.by.name : undefined;
  const cause = refusal
    ? `${quota ? `The quota ${quota}` : 'The API server'} refused the ${kindOf(object, source.catalog)}.`
    : `The pass for ${name} failed.`;
  const fact = quota ? undefined : (refusal?.fact ?? refusal?.status.message ?? shown?.span.end.retryReason);
  const note = fact === undefined ? 'The wait doubles with each failure, up to a limit.' : upperFirst(brief(fact, 120));
  return ['waiting', say`${cause} The ${who} ${strong('keeps trying')}.`, note, waitingActions(story)];
}

function unschedulable(story: Story, scheduling: Scheduling | undefined): Saying {
  const preemption = podsPreempted.factsOf(story.shown?.decision);
  if (preemption)
    return [
      'waiting',
      say`The pod ${strong('preempts')} pods of lower priority on ${preemption.node}.`,
      'It is tried again when they have stopped.',
      [],
    ];
  const isFull = scheduling !== undefined && needsRoom(scheduling);
  const place = isFull ? undefined : story.source.why(story.object ?? '')?.place;
  const edit =
    place?.object.kind === 'Pod' && place.path.length > 0
      ? [{ label: 'Show the field', edit: { object: story.object ?? '', path: place.path } }]
      : [];
  return [
    'waiting',
    say`No node fits, so the pod ${strong('waits until the cluster changes')}.`,
    `${isFull ? 'A new node or freed room' : 'A change that may help'} wakes it. Otherwise: about 5 minutes.`,
    [...(isFull ? [{ label: 'Add a node', addNode: true as const }] : edit), ...waitingActions(story)],
  ];
}

function resting(story: Story, who: string): Saying {
  const { source, shown, recent, name, wait } = story;
  const cardActions = provokingActions(story);
  if (shown === undefined)
    return [
      'plain',
      say`The ${who} ${strong('waits for a change')}.`,
      'Its last pass is no longer in the trace.',
      cardActions,
    ];
  const placed = podPlaced.factsOf(shown.decision);
  const { decided, saw, did } = wordsOf(shown.decision);
  if (placed)
    return ['plain', say`The scheduler ${strong(`chose ${placed.node}`)} for ${name}.`, `${decided}.`, cardActions];
  if (who === 'scheduler')
    return ['plain', say`${name} ${strong('has left the queue')}.`, 'The scheduler did not place it.', cardActions];
  const next = wait
    ? `It looks again in ${periodText(wait.dueUs - source.atUs)}, or at the next change.`
    : 'It looks again at the next change.';
  if (isUnfinished(shown))
    return [
      'waiting',
      say`The controller ${strong('is not finished')} with ${name}.`,
      decided ? `Its decision: ${decided}.` : (saw ?? next),
      cardActions,
    ];
  if (!hasChanged(shown))
    return ['plain', say`The controller has ${strong('nothing left to do')} for ${name}.`, next, cardActions];
  const last = recent.at(-1) ?? shown;
  const ageUs = source.atUs - shown.span.endUs;
  const age = ageUs < JUST_NOW_US ? '' : `That was ${periodText(ageUs)} ago. `;
  const pending = wordsOf(last.decision).decided;
  const unfinished = pending ? `Its decision now: ${pending}.` : `It is not finished with ${name}.`;
  const since = isUnfinished(last) ? unfinished : next;
  return [
    isUnfinished(last) ? 'waiting' : 'plain',
    say`The controller ${strong(did ?? `updated ${name}`)}.`,
    age + since,
    cardActions,
  ];
}
