// Finds the nodes and the pod on the way of a packet, and the numbers of its steps.
import type { PacketWalk } from '../../lab-cluster/index.ts';
import type { PacketPlaces } from '../layout/upright-packet.ts';
import { isFromOutside } from '../store/packet-sender.ts';
import { type Picture, podsOn } from '../store/picture.ts';
import { podObject } from '../store/pods.ts';
import type { RequestStep } from '../store/request-steps.ts';
import type { NodeColumn } from './upright-nodes.ts';

/** Numbers of the packet's steps in the trace, or 0. */
export interface PacketNumbers {
  readonly client: number;
  readonly balancer: number;
  readonly rules: number;
  readonly pod: number;
  /** Number of the current step, or 0. */
  readonly current: number;
}

/** The nodes on the way of a packet, the first one first. */
export function touchedNodes(walk: PacketWalk): { readonly entry: string | undefined; readonly nodes: readonly string[] } {
  const nodes = walk.hops.filter((hop) => hop.direction === 'out' && hop.node !== '').map((hop) => hop.node);
  return { entry: nodes[0], nodes: [...new Set(nodes)] };
}

export function answeringPod(walk: PacketWalk, picture: Picture): string {
  const last = walk.hops.findLast((hop) => hop.direction === 'out' && hop.node !== '');
  if (last === undefined) {
    return '';
  }
  const pod = podsOn(picture, last.node).find(
    ({ name, ip }) => name === last.place || (ip !== '' && (last.destination === ip || last.destination.startsWith(`${ip}:`))),
  );
  return pod === undefined ? '' : podObject(pod);
}

export function packetPlaces(walk: PacketWalk, nodes: readonly NodeColumn[], answering: string): PacketPlaces {
  const { entry } = touchedNodes(walk);
  const target = nodes.findIndex((node) => node.pods.some((pod) => pod.object === answering));
  return {
    fromOutside: isFromOutside(walk),
    entry: nodes.findIndex((node) => node.row.name === entry),
    target,
    pod: nodes[target]?.pods.findIndex((pod) => pod.object === answering) ?? -1,
    arrived: walk.outcome === 'answered',
  };
}

/** Until the trace of the packet has arrived, its places are numbered in order. */
export function packetNumbers(walk: PacketWalk, steps: readonly RequestStep[], current: number): PacketNumbers {
  const { entry } = touchedNodes(walk);
  const pod = walk.hops.findLast((hop) => hop.direction === 'out' && hop.node !== '')?.place ?? '';
  const outside = walk.hops.some(({ place }) => place === 'router') ? 'Router' : 'Load balancer';
  const actors = ['Internet client', outside, `${entry} network`, pod];
  const isRecorded = steps.some(({ component }) => component === actors[0] || component === actors[2]);
  const first = isFromOutside(walk) ? 1 : -1;
  const [client = 0, balancer = 0, rules = 0, end = 0] = actors.map((actor, index) =>
    isRecorded ? (steps.find(({ component }) => component === actor)?.number ?? 0) : Math.max(0, first + index),
  );
  return { client, balancer, rules, pod: end, current: isRecorded ? current : 0 };
}
