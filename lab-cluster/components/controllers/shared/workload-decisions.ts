// What the decisions of all workload controllers share. A pass has a list of acts, and its words join those of the
// acts.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { LabelSelector } from '../../../api/shared/selectors/label-selector.ts';
import type { DecisionOutcome, Words } from '../../../base/sim/decision.ts';
import { counted } from '../../../base/text/phrases.ts';
import { listed } from './trace-texts.ts';
import { type NamedObject, namedObject } from '../../client/pass-decisions.ts';

export const MAX_NAMED = 3;
export const WAIT_FOR_INFORMER = 'wait until the informer shows the pods that it created or deleted';
export const KEEP_PODS = 'keep its pods as they are';
const NO_ACTS: readonly never[] = [];

/** Pods that a pass created or deleted. */
export interface PodBatch {
  readonly tried: number;
  readonly count: number;
  readonly first: readonly NamedObject[];
}

export function batchOf(tried: number, written: readonly KubeObject[]): PodBatch {
  return { tried, count: written.length, first: written.slice(0, MAX_NAMED).map(namedObject) };
}

export function batchWords(verb: 'create' | 'delete', { tried, count, first }: PodBatch, because: string): Words {
  const decided = `${verb} ${counted(tried, 'pod')}`;
  if (count === 0) return { decided };
  const names = first.map(({ name }) => name);
  return { did: `${verb}d ${counted(count, 'pod')}`, because, decided, wrote: `${verb}d ${listedFirst(names, count)}` };
}

export function batchOutcome({ count }: PodBatch): DecisionOutcome {
  return count > 0 ? 'acted' : 'failed';
}

export function missingText(count: number): string {
  return `${count} ${count === 1 ? 'was' : 'were'} missing`;
}

/** Lists `count` things, of which only the first are known. */
export function listedFirst(first: readonly string[], count: number): string {
  return listed(count > first.length ? [...first.slice(0, -1), `${count - first.length + 1} more`] : first);
}

export interface OwnerChange {
  readonly type: 'adopt' | 'release';
  readonly kind: string;
  readonly object: NamedObject;
  readonly selector: LabelSelector;
}

export function ownerWords({ type, object }: OwnerChange): Words {
  return type === 'adopt'
    ? { did: `adopted ${object.name}`, because: 'its labels match' }
    : { did: `released ${object.name}`, because: 'its labels no longer match' };
}

/** The trace shares equal facts, so all empty lists are one. A copy has no spare capacity. */
export function recorded<Act>(acts: readonly Act[]): readonly Act[] {
  return acts.length === 0 ? NO_ACTS : acts.slice();
}

export function passOutcome(outcomes: readonly DecisionOutcome[]): DecisionOutcome {
  return (['failed', 'acted', 'waits'] as const).find((outcome) => outcomes.includes(outcome)) ?? 'unchanged';
}

/** `otherwise` is the decision of a pass whose acts have none. */
export function passWords(acts: readonly Words[], saw: string, otherwise: string): Words {
  const activities = acts.filter(({ did }) => did !== undefined);
  const [only] = activities;
  return {
    ...(activities.length > 1
      ? {
          did: listed(
            activities.map(({ did = '', because }) => (because === undefined ? did : `${did}, because ${because}`)),
          ),
        }
      : { did: only?.did, because: only?.because }),
    saw,
    decided: listed(acts.flatMap(({ decided }) => decided ?? [])) || otherwise,
    wrote: acts.flatMap(({ wrote }) => wrote ?? []).join('; '),
  };
}
