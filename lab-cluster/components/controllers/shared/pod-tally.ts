// Counts the pods of each controller when they change, so that a pass over 1,000 pods does not have to count them.
import { controllerOf, keyOf } from '../../../api/shared/object/object.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { isPodReady, isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { Labels } from '../../../api/shared/selectors/selector.ts';
import type { InformerHandlers } from '../../client/informer-types.ts';

/** The number of active pods with exactly these labels. */
export interface LabelSet {
  readonly labels: Labels;
  readonly count: number;
}

export interface PodTally extends Required<InformerHandlers<Pod>> {
  /** The number of the controller's pods that are neither finished nor being deleted. */
  active(owner: string): number;
  /** The number of those pods that are ready. */
  ready(owner: string): number;
  /** The number of those pods for each set of labels. Usually there is only one set. */
  labelSets(owner: string): Iterable<LabelSet>;
  /** The same for its pods that are being deleted and have not finished. */
  terminatingSets(owner: string): Iterable<LabelSet>;
}

interface Tally {
  active: number;
  ready: number;
  readonly sets: Map<string, { readonly labels: Labels; count: number }>;
}

/** The contribution of one pod to its controller's counts. */
interface Share {
  readonly owner: string;
  readonly ready: boolean;
  readonly labels: Labels;
  readonly set: string;
}

const noLabels: Labels = {};
/** Terminating pods have a tally of their own, under the owner's uid with this suffix. */
const TERMINATING = '/terminating';

/** Counts only pods that an object of the kind controls. */
export function createPodTally(ownerKind: string): PodTally {
  const tallies = new Map<string, Tally>();
  const shares = new Map<string, Share>();

  function count(key: string, share: Share | undefined): void {
    const previous = shares.get(key);
    if (share === previous) return;
    if (previous !== undefined) subtract(tallies, previous);
    if (share === undefined) {
      shares.delete(key);
      return;
    }
    shares.set(key, share);
    add(tallies, share);
  }

  const see = (pod: Pod): void => {
    const key = keyOf(pod);
    count(key, controllerOf(pod)?.kind === ownerKind ? shareOf(pod, shares.get(key)) : undefined);
  };
  return {
    add: see,
    update: see,
    delete: (pod) => count(keyOf(pod), undefined),
    active: (owner) => tallies.get(owner)?.active ?? 0,
    ready: (owner) => tallies.get(owner)?.ready ?? 0,
    labelSets: (owner) => tallies.get(owner)?.sets.values() ?? [],
    terminatingSets: (owner) => tallies.get(owner + TERMINATING)?.sets.values() ?? [],
  };
}

function shareOf(pod: Pod, previous: Share | undefined): Share | undefined {
  const uid = controllerOf(pod)?.uid;
  if (uid === undefined || isPodTerminal(pod)) return undefined;
  const owner = pod.metadata.deletionTimestamp === undefined ? uid : uid + TERMINATING;
  const labels = pod.metadata.labels ?? noLabels;
  const ready = isPodReady(pod);
  if (previous?.labels !== labels) return { owner, ready, labels, set: textOf(labels) };
  return previous.owner === owner && previous.ready === ready ? previous : { owner, ready, labels, set: previous.set };
}

/** The pods of a workload share their labels. */
const texts = new WeakMap<Labels, string>();

function textOf(labels: Labels): string {
  let text = texts.get(labels);
  if (text === undefined)
    texts.set(
      labels,
      (text = Object.entries(labels)
        .map(([key, value]) => `${key}=${value}`)
        .sort()
        .join(',')),
    );
  return text;
}

function add(tallies: Map<string, Tally>, share: Share): void {
  let tally = tallies.get(share.owner);
  if (tally === undefined) {
    tally = { active: 0, ready: 0, sets: new Map() };
    tallies.set(share.owner, tally);
  }
  tally.active += 1;
  if (share.ready) tally.ready += 1;
  const set = tally.sets.get(share.set);
  if (set === undefined) tally.sets.set(share.set, { labels: share.labels, count: 1 });
  else set.count += 1;
}

function subtract(tallies: Map<string, Tally>, share: Share): void {
  const tally = tallies.get(share.owner);
  const set = tally?.sets.get(share.set);
  if (tally === undefined || set === undefined) return;
  tally.active -= 1;
  if (share.ready) tally.ready -= 1;
  set.count -= 1;
  if (set.count === 0) tally.sets.delete(share.set);
  if (tally.active === 0) tallies.delete(share.owner);
}
