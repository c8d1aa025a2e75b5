// A packet that the user sent to a Service or a pod. It travels through the live cluster, and its trace arrives after the packet.
import type { PacketWalk } from '../../lab-cluster/index.ts';
import { assumedPart } from '../explanation/assumed-part.ts';
import { commandPart } from '../explanation/inspector-parts.ts';
import { chainPart } from '../explanation/inspector-tables.ts';
import { addressesPart, legsPart, packetPath, silentServerPart } from '../explanation/packet-part.ts';
import { type Offer, plainAnswer } from '../store/answer.ts';
import { withoutDefault } from '../store/facts.ts';
import { podsOn } from '../store/picture.ts';
import { shownTab } from '../store/tabs.ts';
import { asAssumed } from '../store/verdicts.ts';
import { live, type ViewData } from '../store/view-data.ts';
import { nameOf, plural } from '../store/format.ts';
import { defineScene } from './subject-kind.ts';

export interface PacketSubject {
  readonly kind: 'packet';
  readonly walk: PacketWalk;
}

export const packet = defineScene<PacketSubject>({
  kind: 'packet',
  canClose: true,
  picture: ({ walk }) => ({ at: live, step: 0, walk }),
  key: ({ walk }) => `packet ${walk.title}`,
  question: () => undefined,
  answer({ walk }, view) {
    const { localPorts } = view;
    // The Architecture picture draws the way to the first pod, which says too little if that pod is a proxy.
    const summary = shownTab(view) === 'application' || walk.followed?.isProxied === true ? walk.followed?.summary : undefined;
    const { chain, hops, outcome, verdict, sent, reply, assumed } = walk;
    const page = localPorts.find(({ service }) => service === serviceOf(walk));
    const text = withoutDefault(verdict);
    const behind = reply?.behind === undefined ? '' : ` Behind it: ${withoutDefault(reply.behind)}`;
    const plain = {
      ...plainAnswer,
      icon: 'globe',
      tone: outcome === 'answered' && reply?.result !== 'failed' ? '' : 'bad',
      text: `${summary ?? chosenPodText(walk) ?? text}${behind}`,
      factTitles: ['Sent to', 'Rule', 'Result'],
      saw: hops.find(({ place }) => place !== 'coredns')?.destination ?? '',
      decided: chain === undefined ? '' : choiceText(chain.rows.length),
      wrote: outcome === 'answered' ? '' : 'The client got no answer.',
      page: page && { object: `services/${page.service}`, address: page.local },
    } as const;
    const answer = assumed === undefined ? plain : asAssumed(plain);
    return sent === undefined ? answer : { ...answer, offer: insideOffer(walk, view) ?? { label: 'Send again', packet: sent } };
  },
  explanation({ walk }, view, { actions }) {
    const command = walk.chain === undefined ? '' : `iptables -t nat -L ${walk.chain.chain}`;
    return [
      [
        assumedPart(walk.assumed?.texts, walk.assumed?.next),
        ...(shownTab(view) === 'application' ? [legsPart(walk)] : []),
        packetPath(walk),
      ],
      [chainPart(walk.chain), silentServerPart(), addressesPart(walk), commandPart(command, actions.copy)],
    ];
  },
});

/** Another request from outside would fail in the same way. Only a pod can resolve the name of a Service without an address. */
function insideOffer({ end, sent }: PacketWalk, { picture }: ViewData): Offer | undefined {
  if (end?.type !== 'internal') return undefined;
  const node = picture.nodes.findLast(({ ready, isBroken }) => ready === 'True' && isBroken !== true);
  if (node !== undefined && (end.address ?? 'None') !== 'None')
    return { label: `Send from ${node.name}`, packet: { ...sent, fromNode: node.name } };
  const pod = picture.nodes
    .flatMap(({ name }) => podsOn(picture, name))
    .find(({ ready, namespace }) => ready && end.service.startsWith(`${namespace}/`));
  return pod && { label: 'Send from a pod', packet: { ...sent, fromPod: `${pod.namespace}/${pod.name}` } };
}

function choiceText(pods: number): string {
  if (pods === 0) return 'The Service has no ready pod to pick.';
  return pods === 1 ? 'Pick the only ready pod of the Service.' : `Pick one of the ${plural(pods, 'ready pod')} of the Service at random.`;
}

/** `namespace/name`, or empty. */
function serviceOf({ sent, chain }: PacketWalk): string {
  return sent?.service ?? chain?.service ?? '';
}

/** Names the pod that the rules of the Service chose, and what the client got from it. */
function chosenPodText({ chain, hops, outcome, reply }: PacketWalk): string | undefined {
  const pod = hops.findLast(({ direction, place }) => direction === 'out' && place.includes('/'));
  if (outcome !== 'answered' || pod === undefined || chain === undefined) {
    return undefined;
  }
  const name = nameOf(pod.place);
  return `The rules of **Service ${nameOf(chain.service)}** chose **${name}**, which runs on ${pod.node} and ${reply?.text ?? 'answered'}.`;
}
