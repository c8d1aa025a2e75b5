// A request that the user has just sent. The view stays live, and shows its path at the deciding step.
import type { PacketWalk } from '../../lab-cluster/index.ts';
import { packetColumns } from '../explanation/packet-part.ts';
import { type Offer, plainCaption } from '../store/caption.ts';
import { withoutDefault } from '../store/facts.ts';
import { podsOn } from '../store/picture.ts';
import { live, type ViewData } from '../store/view-data.ts';
import { defineScene } from './subject-kind.ts';
import { decidingStep } from '../store/steps.ts';
import { step } from './step.ts';

export interface PacketSubject {
  readonly kind: 'packet';
  readonly walk: PacketWalk;
}

export const packet = defineScene<PacketSubject>({
  kind: 'packet',
  picture: ({ walk }) => ({ at: live, step: 0, walk }),
  key: ({ walk }) => `packet ${walk.title}`,
  question: () => undefined,
  caption({ walk }, view) {
    const deciding = walk.flow && decidingStep(walk.flow);
    if (deciding === undefined) return { ...plainCaption, icon: 'globe', text: withoutDefault(walk.verdict) };
    return step.caption({ kind: 'step', number: deciding.number, timeUs: deciding.atUs, walk }, view, undefined);
  },
  explanation: ({ walk }, _view, { actions }) => packetColumns(walk, walk.flow && decidingStep(walk.flow), actions),
});

/**
 * Another request from outside would fail in the same way. Only a pod can resolve the name of a Service without an
 * address.
 */
export function insideOffer({ end, sent }: PacketWalk, { picture }: ViewData): Offer | undefined {
  if (end?.type !== 'internal') return undefined;
  const node = picture.nodes.findLast(({ ready, isBroken }) => ready === 'True' && isBroken !== true);
  if (node !== undefined && (end.address ?? 'None') !== 'None')
    return { label: `Send from ${node.name}`, do: 'sendRequest', order: { ...sent, fromNode: node.name } };
  const pod = picture.nodes
    .flatMap(({ name }) => podsOn(picture, name))
    .find(({ ready, namespace }) => ready && end.service.startsWith(`${namespace}/`));
  return (
    pod && { label: 'Send from a pod', do: 'sendRequest', order: { ...sent, fromPod: `${pod.namespace}/${pod.name}` } }
  );
}
