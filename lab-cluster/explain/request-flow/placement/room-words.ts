// Tells a scheduling decision by its amounts: what the pod requests, and what the nodes had free.
import {
  freeIn,
  type NodeRoom,
  requestedResources,
  requestsText,
  requestText,
  roomText,
  type SchedulingSubject,
  withResource,
} from '../../../pictures/architecture/subjects/scheduling-record.ts';
import type { EvidenceCell } from '../../../pictures/flow-types.ts';
import { RESOURCE_NAMES, type Resource } from '../../../pictures/inside/amounts.ts';
import { cell, code } from '../wording.ts';

const MAX_CELLS = 4;

/** The nodes that the scheduler has checked, without those that refuse nearly every pod. */
function candidatesOf({ nodes }: SchedulingSubject): readonly NodeRoom[] {
  return nodes.filter(({ fit }) => fit.type !== 'unchecked' && !(fit.type === 'refused' && fit.isUsual));
}

/** Whether all nodes but the chosen one lacked CPU or memory. */
export function isOnlyNodeWithRoom(subject: SchedulingSubject): boolean {
  const others = candidatesOf(subject).filter(({ fit }) => fit.type !== 'chosen');
  const isComplete = subject.nodes.every(({ fit }) => fit.type !== 'unchecked');
  return isComplete && others.length > 0 && others.every(({ fit }) => fit.type === 'lacks');
}

/** `node`, or `worker node` in a cluster whose control plane takes no pods. */
export function nodeNoun(subject: SchedulingSubject): string {
  return candidatesOf(subject).length < subject.nodes.length ? 'worker node' : 'node';
}

/** `none has 3 CPUs free`. Undefined unless room is the only obstacle. */
export function shortageText(subject: SchedulingSubject): string | undefined {
  if (!isOnlyNodeWithRoom(subject)) return undefined;
  const scarce = scarceEverywhere(subject);
  const wanted =
    scarce.length > 0 ? requestsText(subject, scarce) : `both ${requestsText(subject, requestedResources(subject))}`;
  return `${nodeNoun(subject) === 'node' ? 'none' : 'no worker'} has ${wanted} free`;
}

function scarceEverywhere(subject: SchedulingSubject): readonly Resource[] {
  const candidates = candidatesOf(subject);
  const isScarce = (resource: Resource): boolean =>
    candidates.every(({ fit }) => fit.type === 'lacks' && fit.resources.includes(resource));
  return candidates.length === 0 ? [] : requestedResources(subject).filter(isScarce);
}

/** The two most telling cells come first, because a card shows only those. */
export function roomCells(subject: SchedulingSubject): readonly EvidenceCell[] {
  const [scarce] = scarceEverywhere(subject);
  if (scarce) return [requestCell(subject, [scarce]), mostRoomCell(subject, scarce)];
  const resources = requestedResources(subject);
  const candidates = candidatesOf(subject);
  const refusals = examplesOf(candidates.length > 0 ? candidates : subject.nodes).flatMap(
    (node) => refusalCell(subject, node) ?? [],
  );
  const chosen = subject.nodes.filter(({ fit }) => fit.type === 'chosen');
  const choice = chosen.map((node) =>
    cell(node.name, resources.length > 0 ? `had ${freeText(node, resources)} free` : 'fits', 'passed'),
  );
  const request = resources.length > 0 ? [requestCell(subject, resources)] : [];
  const cells =
    refusals.length > 0 ? [...refusals.slice(0, MAX_CELLS - 1), ...choice, ...request] : [...request, ...choice];
  return cells.slice(0, MAX_CELLS);
}

/** The first node for each kind of refusal. Refusals that the bars do not show come first. */
function examplesOf(nodes: readonly NodeRoom[]): readonly NodeRoom[] {
  const examples = new Set(new Map(nodes.toReversed().map((node) => [JSON.stringify(node.fit), node])).values());
  const rank = ({ fit }: NodeRoom): number => (fit.type === 'refused' ? 0 : 1);
  return nodes.filter((node) => examples.has(node)).sort((one, other) => rank(one) - rank(other));
}

function requestCell({ requests }: SchedulingSubject, resources: readonly Resource[]): EvidenceCell {
  return cell(
    'It requests',
    code(resources.map((resource) => `${resource}: ${requestText(resource, requests[resource])}`).join(', ')),
  );
}

function mostRoomCell(subject: SchedulingSubject, resource: Resource): EvidenceCell {
  const best = candidatesOf(subject).reduce((most, node) =>
    freeIn(node[resource]) > freeIn(most[resource]) ? node : most,
  );
  return cell('Most room', `${freeText(best, [resource])}, on ${best.name}`, 'failed');
}

function refusalCell({ requests }: SchedulingSubject, node: NodeRoom): EvidenceCell | undefined {
  const { name, fit } = node;
  if (fit.type === 'refused') return cell(name, fit.wordings[0] ?? '', 'failed');
  if (fit.type !== 'lacks') return undefined;
  const wanted = fit.resources.map((resource) => requestText(resource, requests[resource])).join(' and ');
  return cell(name, `has ${freeText(node, fit.resources)} free; the pod requests ${wanted}`, 'failed');
}

function freeText(node: NodeRoom, resources: readonly Resource[]): string {
  const textOf = (resource: Resource): string => {
    const free = freeIn(node[resource]);
    return free === 0
      ? `no ${resource === 'cpu' ? RESOURCE_NAMES.cpu : resource}`
      : withResource(resource, roomText(resource, free));
  };
  return resources.map(textOf).join(' and ');
}
