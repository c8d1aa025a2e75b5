// The point of a pod that has been deleted: how its containers stop, and whether the traffic stops first.
import { counted } from '../../../../base/text/phrases.ts';
import type { PodDeletion } from '../../../../pictures/inside/pod-history-types.ts';
import { periodText } from '../../../../pictures/inside/amounts.ts';
import { requestsOf } from '../network.ts';
import { covers } from '../periods.ts';
import { recordsOf } from '../pod-facts.ts';
import { type Draft, type Situation, skipAction, wholeSeconds } from './situation.ts';
import { replacementOf } from './replacement.ts';

export function stoppingPoint(situation: Situation): Draft | undefined {
  const { box, focus } = situation;
  const { deletion, routed, containers, nowUs } = box.history;
  if (deletion === undefined || box.atUs < deletion.atUs || box.verdict === 'broken') return undefined;
  const { name, stopping } = focus;
  const run = containers.find((each) => each.name === name)?.runs.find((each) => covers(each, deletion.atUs));
  const phases = run?.phases.filter(({ fromUs }) => fromUs <= box.atUs) ?? [];
  const wasKilled = run?.exit?.by === 'grace' && stopping === undefined && !covers(run, box.atUs);
  if (stopping?.step === 'SIGTERM ignored' || wasKilled) {
    const strong =
      phases.at(-1)?.phase === 'SIGTERM ignored'
        ? `${wasKilled ? 'ignored' : 'ignores'} SIGTERM`
        : 'did not stop in time';
    const after = wholeSeconds((stopping?.dueUs ?? run?.untilUs ?? 0) - deletion.atUs);
    return {
      topic: 'sigkill',
      badge: 'kubelet',
      sentence: [`${name} `, { strong }, `, so it ${wasKilled ? 'was' : 'will be'} killed after ${after}.`],
      note:
        box.life === 'deleted'
          ? 'SIGKILL follows when the grace period is over.'
          : 'That is why the pod stays Terminating for so long.',
      cardActions: [skipAction(stopping?.dueUs)],
    };
  }
  const wasRouted = routed.some((period) => covers(period, deletion.atUs));
  const { closedUs = Infinity, rulesUs = nowUs } = deletion;
  const hook = phases.find(({ phase }) => phase === 'preStop');
  if (wasRouted && closedUs <= box.atUs && closedUs < rulesUs) return racePoint(situation, deletion, closedUs);
  const call = recordsOf(situation.facts, 'hook', name).findLast(
    (each) => each.hook === 'preStop' && each.atUs >= deletion.atUs,
  );
  if (call?.result === 'failed' && call.atUs + call.tookUs <= box.atUs) {
    const sentence = [`The preStop hook of ${name} `, { strong: 'failed' }, '.'];
    return {
      topic: 'preStop',
      tone: 'waiting',
      badge: 'kubelet',
      sentence,
      note: 'The kubelet stops the container anyway.',
      cardActions: [],
    };
  }
  if (hook !== undefined) {
    const endUs = hook.untilUs ?? stopping?.dueUs;
    const isFirst = deletion.rulesUs !== undefined && rulesUs <= closedUs;
    const traffic = wasRouted ? `${trafficBetween(situation, deletion.atUs, rulesUs).text} ` : '';
    return {
      topic: 'preStop',
      tone: 'plain',
      badge: 'kubelet',
      sentence: [
        { strong: 'preStop delays SIGTERM' },
        `${endUs === undefined ? '' : ` by ${periodText(endUs - hook.fromUs)}`}${isFirst ? ', so the traffic stops first' : ''}.`,
      ],
      note: `${traffic}The grace period keeps running.`,
      cardActions: [skipAction(stopping?.step === 'preStop' ? stopping.dueUs : undefined)],
    };
  }
  const told = deletedWords(situation, deletion);
  if (box.life === 'deleted')
    return { ...told, topic: 'stopping', tone: 'plain', note: 'The timeline still has its life.' };
  const note =
    run === undefined
      ? 'It has no process to stop.'
      : `Its containers get SIGTERM, and have ${deletion.graceS} s to stop.`;
  return { ...told, topic: 'stopping', badge: 'kubelet', note };
}

function deletedWords({ facts, box }: Situation, { atUs }: PodDeletion): Pick<Draft, 'sentence' | 'cardActions'> {
  const { sentence = [], cardAction } = replacementOf(facts, atUs) ?? {};
  return {
    sentence: [
      'This pod ',
      { strong: box.life === 'deleted' ? 'has been deleted' : 'is terminating' },
      '.',
      ...sentence,
    ],
    cardActions: [cardAction],
  };
}

function racePoint(situation: Situation, deletion: PodDeletion, closedUs: number): Draft {
  const { box, focus } = situation;
  const { rulesUs = box.history.nowUs } = deletion;
  const { failed, text } = trafficBetween(situation, closedUs, rulesUs);
  const gap = periodText(rulesUs - closedUs);
  const traffic = deletion.rulesUs === undefined ? `Routing goes on ${gap} later.` : `Routing ended ${gap} later.`;
  const closed = `${focus.isAssumed ? 'is assumed to close' : 'closed'} its port`;
  const told = deletedWords(situation, deletion);
  const { cardActions } = told;
  // Without a failed request, the gap is only a risk.
  if (failed === 0) {
    const when = deletion.rulesUs === undefined ? 'while routing goes on' : `${gap} before routing ended`;
    const note = `It ${closed} ${when}. ${text}`;
    return { topic: 'race', tone: focus.isAssumed ? 'assumed' : 'plain', sentence: told.sentence, note, cardActions };
  }
  const sentence = [`${focus.name} `, { strong: `${closed} too early` }, `. ${text}`];
  return {
    topic: 'race',
    tone: focus.isAssumed ? 'assumed' : 'bad',
    badge: 'proxy',
    sentence,
    note: `${traffic} Real gaps vary.`,
    cardActions,
  };
}

function trafficBetween(
  { facts }: Situation,
  fromUs: number,
  untilUs: number,
): { readonly failed: number; readonly text: string } {
  const requests = requestsOf(facts, fromUs, untilUs);
  const failed = requests.reduce((sum, { result, count }) => sum + (result === 'answered' ? 0 : count), 0);
  if (requests.length === 0) return { failed, text: 'Not tested: no request came.' };
  return { failed, text: failed === 0 ? 'No request failed.' : `${counted(failed, 'request')} failed.` };
}
