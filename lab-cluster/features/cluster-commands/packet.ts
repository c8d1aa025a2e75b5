// `kubelab packet`: sends a packet through a cluster, and prints its path.
import type { PacketHop, PacketOrder, PacketWalk } from '../../components/network/packet-walk-types.ts';
import type { PacketArguments } from './arguments.ts';
import { type Asking, call, type Printed } from './questions.ts';
import { keyOf, mustExist, type Target, targetOf } from './targets.ts';

/** The exit code is 0 if a server answered. */
export function* packet(args: PacketArguments, namespace: string): Asking<Printed> {
  const to = targetOf(args.object, namespace);
  const from = args.from === undefined ? undefined : targetOf(args.from, namespace);
  const order = { ...receiver(to), ...(from && sender(from)), ...(args.port === undefined ? {} : { port: args.port }) };
  yield* mustExist(to);
  if (from !== undefined) yield* mustExist(from);
  const walk = yield* call('packet', order);
  return { lines: walkLines(walk), exitCode: walk.outcome === 'answered' && walk.reply?.result !== 'failed' ? 0 : 1 };
}

function receiver(target: Target): PacketOrder {
  const { kind } = target.resource;
  if (kind !== 'Service' && kind !== 'Pod') throw new Error(`packets go to a Service or a Pod, not to the kind ${kind}`);
  return kind === 'Service' ? { service: keyOf(target) } : { toPod: keyOf(target) };
}

function sender(target: Target): PacketOrder {
  const { kind } = target.resource;
  if (kind !== 'Pod' && kind !== 'Node') throw new Error(`--from takes a Pod or a Node, not the kind ${kind}`);
  return kind === 'Pod' ? { fromPod: keyOf(target) } : { fromNode: keyOf(target) };
}

function walkLines({ title, verdict, hops, namedBy }: PacketWalk): readonly string[] {
  const head = `${title}: ${verdict}`;
  if (hops.length === 0) return [head];
  const placeWidth = Math.max(...hops.map(({ place }) => place.length));
  const addressWidth = Math.max(...namedBy.map(({ address }) => address.length));
  const addresses = namedBy.map(({ address, what, by }) => `  ${address.padEnd(addressWidth)}  ${what}, assigned by ${by}`);
  return [head, '', ...hops.flatMap((hop) => hopLines(hop, placeWidth)), '', 'Addresses:', ...addresses];
}

function hopLines({ direction, place, title, text, source, destination, rule }: PacketHop, width: number): readonly string[] {
  const line = `${direction === 'out' ? '→' : '←'} ${place.padEnd(width)}  ${title}: ${text}  [${source} → ${destination}]`;
  return rule === '' ? [line] : [line, `  ${' '.repeat(width)}    ${rule}`];
}
