// The first step of an action that does not go through the API server, such as a fault.
import { listed } from '../../base/text/phrases.ts';
import { episodeTitle } from '../view-model/episode.ts';
import type { SpanRow } from '../view-model/picture-types.ts';
import { activity } from '../view-model/step-actions.ts';
import { actorName, actorOf } from './actors.ts';
import type { StepDraft } from './step-rule.ts';
import { messageOf } from './messages.ts';
import type { SpanTree } from './span-tree.ts';
import { commandOf } from './ssh-session.ts';
import { brief, cell, code, distinct, say, strong } from './wording.ts';
import type { PartKind } from '../../pictures/flow-types.ts';
import { OUTAGE_EFFECTS } from '../../pictures/outage-effects.ts';

/** Each also holds where another instance takes over. */
const OUTAGES: Readonly<Partial<Record<PartKind, string>>> = {
  api: `While no API server works, ${OUTAGE_EFFECTS.api}`,
  etcd: `Without a majority of etcd’s members, ${OUTAGE_EFFECTS.etcd}`,
  scheduler: `While no scheduler works, ${OUTAGE_EFFECTS.scheduler}`,
  controllers: `While no controller manager works, ${OUTAGE_EFFECTS.controllers}`,
  cloud: `Without it, new ${OUTAGE_EFFECTS.cloud}`,
  kubelet: `Without it, ${OUTAGE_EFFECTS.kubelet}`,
  runtime: `Without it, ${OUTAGE_EFFECTS.runtime}`,
  proxy: `Without it, ${OUTAGE_EFFECTS.proxy}`,
};

export function inputStep(tree: SpanTree, input: SpanRow): StepDraft {
  const { catalog } = tree.source;
  const lives = tree.children(input, 'life').filter(({ startUs }) => startUs === input.startUs);
  const title = episodeTitle(input, catalog);
  const did = activity(input, catalog)
    .replace(' Node ', ' ')
    .replace(
      / (?:Scheduler|Controller manager|Cloud controller manager|Runtime|kubelet)\b/,
      (name) => ` the${name.toLowerCase()}`,
    )
    .replace(' API server', ' the API server');
  const started = lives.filter(({ verb }) => verb.endsWith('start'));
  const ended = lives.filter(({ verb }) => /^(?:kill|exit|end|stop)$/.test(verb));
  const names = (heading: string, spans: readonly SpanRow[]) =>
    spans.length === 0 ? [] : [cell(heading, listed(distinct(spans.map((span) => actorName(actorOf(tree, span)))), 5))];
  // A stopped process does not act. Pods and the network agent have no box of their own.
  const acting = lives
    .filter((span) => !ended.includes(span))
    .map((span) => actorOf(tree, span))
    .filter(({ part, name }) => part !== 'pod' && (part !== 'proxy' || name === undefined));
  const step: StepDraft = {
    span: input.id,
    spans: [input.id, ...lives.map(({ id }) => id)],
    atUs: input.startUs,
    actors: [{ part: 'you' }, ...acting],
    name: 'You',
    sentence: say`${strong('You')} ${brief(did || `asked to ${title}`, 80)}.`,
    evidence: { cells: [cell('Action', brief(title)), ...names('Stopped', ended), ...names('Started', started)] },
    note: ended.length > started.length ? 'The other components are not notified. They have to detect it.' : undefined,
    messages: [messageOf(tree, input, brief(title), input.verb)],
    objects: input.object.startsWith('nodes/') ? [input.object] : [],
  };
  const session = tree.children(input, 'runtime').find(({ component }) => component === 'sshd');
  if (session) return { ...step, ...login(tree, session) };
  const outage =
    started.length === 0 ? outageOf(tree, [...ended, ...lives.filter(({ verb }) => verb === 'pause')]) : undefined;
  return outage ? { ...step, summary: say`${step.sentence} ${outage}. Running containers keep running.` } : step;
}

/**
 * Undefined unless the processes belong to one component. An actor with a name of its own only shares the box of a
 * component.
 */
function outageOf(tree: SpanTree, stopped: readonly SpanRow[]): string | undefined {
  const actors = stopped.map((span) => actorOf(tree, span));
  const outages = distinct(
    actors.map(({ part, name }) => (name === undefined || part === 'etcd' ? OUTAGES[part] : undefined)),
  );
  return outages.length === 1 ? outages[0] : undefined;
}

function login(tree: SpanTree, session: SpanRow): Pick<StepDraft, 'sentence' | 'evidence' | 'isFailed'> {
  const command = commandOf(tree, session);
  const isFailed = command !== undefined && session.code !== 0;
  const cells = command
    ? [cell('Command', code(brief(command))), cell('Exit code', String(session.code), isFailed ? 'failed' : undefined)]
    : [cell('Machine', session.host)];
  return {
    sentence: say`${strong('You')} ${command ? 'ran a command on' : 'logged in to'} ${session.host}${isFailed ? ', and it failed' : ''}.`,
    evidence: { cells },
    ...(isFailed && { isFailed }),
  };
}
