// Finds the pods that a controller created when this one was deleted.
import type { Pod } from '../../../../api/core/pod/types.ts';
import { controllerOf, keyOf } from '../../../../api/shared/object/object.ts';
import type { Phrase } from '../../../../pictures/flow-types.ts';
import type { CardAction } from '../../../../pictures/inside/box-types.ts';
import { type PodFacts, SECOND_US } from '../pod-facts.ts';

interface Replacement {
  readonly sentence: Phrase;
  readonly cardAction?: CardAction;
}

/** Undefined if there is none so far, as after a scale-down. */
export function replacementOf(facts: PodFacts, deletedUs: number): Replacement | undefined {
  const owner = controllerOf(facts.pod);
  if (owner === undefined) return { sentence: [' It has no controller, so nothing replaces it.'] };
  // A ReplicaSet acts at once. Other controllers may wait until the pod is gone.
  const untilUs = (owner.kind === 'ReplicaSet' ? deletedUs : (facts.goneUs ?? facts.atUs)) + 2 * SECOND_US;
  const isNew = (pod: Pod): boolean => {
    const createdUs =
      facts.versionsOf(`pods/${keyOf(pod)}`).find(({ value }) => value?.metadata.uid === pod.metadata.uid)?.timeUs ?? 0;
    return createdUs >= deletedUs && createdUs <= untilUs;
  };
  const [first, ...others] = facts
    .list<Pod>('pods')
    .filter((pod) => controllerOf(pod)?.uid === owner.uid && isNew(pod));
  if (first === undefined) return undefined;
  if (others.length > 0)
    return { sentence: [` Its ${owner.kind} created `, { strong: `${others.length + 1} new pods` }, '.'] };
  const cardAction = { label: 'Open the new pod', open: { kind: 'pod', name: keyOf(first) } } as const;
  return { sentence: [' ', { strong: first.metadata.name }, ' replaces it.'], cardAction };
}
