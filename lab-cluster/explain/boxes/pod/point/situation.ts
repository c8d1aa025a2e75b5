// What the rules for the card of a pod look at, and the actions that they offer.
import type { CardAction } from '../../../../pictures/inside/box-types.ts';
import type { ContainerRun, PodPoint } from '../../../../pictures/inside/pod-history-types.ts';
import type { PodBox, PodContainer } from '../../../../pictures/inside/pod-types.ts';
import { covers } from '../periods.ts';
import { type PodFacts, recordsOf, SECOND_US } from '../pod-facts.ts';
import { type Advice, adviceSentence, harmful } from '../../../../base/text/repair-harm.ts';
import { deletionHarm } from '../../../view-model/deletion-harm.ts';

export interface Situation {
  readonly facts: PodFacts;
  readonly box: Omit<PodBox, 'point' | 'focus'>;
  readonly focus: PodContainer;
}

/** Without a tone, it has that of the verdict. */
export interface Draft
  extends Pick<PodPoint, 'topic' | 'sentence' | 'note'>,
    Partial<Pick<PodPoint, 'tone' | 'badge'>> {
  readonly cardActions: readonly (CardAction | false | undefined)[];
}

const MAX_NAME_IN_BUTTON = 8;

export function lastEndedRun({ box, focus }: Situation): ContainerRun | undefined {
  return box.history.containers
    .find(({ name }) => name === focus.name)
    ?.runs.findLast(({ untilUs = Infinity }) => untilUs <= box.atUs);
}

/** A long name would push the verb out of its button. */
export function nameInButton({ name }: PodContainer): string {
  return name.length > MAX_NAME_IN_BUTTON ? 'it' : name;
}

export function wholeSeconds(us: number): string {
  return `${Math.max(1, Math.round(us / SECOND_US))} s`;
}

/** The faults of programs do not apply to debug containers, components and operators. */
export function faultAction({ facts, box, focus }: Situation, fault: string, label: string): CardAction | undefined {
  const definition = recordsOf(facts, 'run', focus.name).at(-1)?.container.definition;
  const isTarget = focus.role !== 'ephemeral' && (definition?.component ?? definition?.operator) === undefined;
  if (!isTarget || focus.linux === undefined || focus.state !== 'running' || focus.stopping !== undefined)
    return undefined;
  const target = `${box.namespace}/${box.name}/${focus.name}`;
  return { label, effect: `kubelab fault apply ${fault} ${target}`, fault, target };
}

/** The fault that the container's own settings would answer. */
export function breakingAction(situation: Situation): CardAction | undefined {
  const { facts, focus } = situation;
  const { livenessProbe, readinessProbe } = facts.pod.spec.containers.find(({ name }) => name === focus.name) ?? {};
  if (focus.faults.length > 0) return repairAction(situation);
  if ([livenessProbe, readinessProbe].some((probe) => probe !== undefined && probe.tcpSocket === undefined))
    return faultAction(situation, 'fail-program', `Make ${nameInButton(focus)} fail`);
  return endingAction(situation);
}

/** Without a limit, a leak would take the whole node. */
export function endingAction(situation: Situation): CardAction | undefined {
  const { faults, memory } = situation.focus;
  if (faults.length > 0) return repairAction(situation);
  return memory.limit === undefined
    ? faultAction(situation, 'kill-program', 'Kill the process')
    : faultAction(situation, 'leak-memory', 'Leak memory');
}

export function hangingAction(situation: Situation): CardAction | undefined {
  const { focus } = situation;
  return focus.faults.length > 0
    ? undefined
    : faultAction(situation, 'hang-program', `Make ${nameInButton(focus)} hang`);
}

export function repairAction({ facts, focus }: Situation): CardAction | undefined {
  const active = facts.faults.findLast(
    (each) => each.container === focus.name && each.fault !== 'kill' && covers(each, facts.atUs),
  );
  return (
    active && { label: active.fault === 'leak' ? 'Stop the leak' : `Repair ${nameInButton(focus)}`, repair: active.id }
  );
}

/** It goes a little further, so that the status shows the result. */
export function skipAction(dueUs: number | undefined): CardAction | undefined {
  return dueUs === undefined ? undefined : { label: 'Skip ahead', skipToUs: dueUs + 2 * SECOND_US };
}

export function deleteAction(facts: Pick<PodFacts, 'pod' | 'owner'>): CardAction {
  const { namespace, name } = facts.pod.metadata;
  const path = `/api/v1/namespaces/${namespace}/pods/${name}`;
  return { label: 'Delete pod', effect: adviceSentence(deletionOf(facts)), requests: [{ method: 'DELETE', path }] };
}

function deletionOf({ pod, owner }: Pick<PodFacts, 'pod' | 'owner'>): Advice {
  const harm = deletionHarm(pod, owner);
  const outcome = owner.kind === 'Pod' ? 'Nothing replaces it' : `Its ${owner.kind} replaces it`;
  return harmful(harm, `Delete the pod${harm === 'deletes-data' ? ' with its temporary volumes' : ''}. ${outcome}`);
}

/** Opens the field that the judge blames. */
export function fieldAction({ facts: { why, owner }, box }: Situation): CardAction | undefined {
  const place = why?.verdict === 'broken' ? why.place : undefined;
  if (place?.object.uid !== owner.metadata.uid || place.path.length === 0) return undefined;
  return { label: 'Show the field', edit: { object: box.manifest, path: place.path } };
}
