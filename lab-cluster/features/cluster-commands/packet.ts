// `kubelab packet`: sends a request through a cluster, and prints its path.
import type { CompleteWalk } from '../../cluster/observe/observe-request.ts';
import type { PacketHop, PacketOrder } from '../../components/network/packet-walk-types.ts';
import { flowLines } from '../../pictures/flow-lines.ts';
import type { Flow } from '../../pictures/flow-types.ts';
import type { PacketArguments } from './arguments.ts';
import { withPathPicture } from './flow-picture.ts';
import { type Asking, call, type Printed } from './questions.ts';
import { printedFlow } from './secrecy.ts';
import { customResourceOf, keyOf, mustExist, type Target, targetOf } from './targets.ts';

export function* packet(args: PacketArguments, namespace: string, columns: number | undefined): Asking<Printed> {
  const { object, port, host, path, count, picture } = args;
  const to = object.includes('://') ? undefined : targetOf(object, namespace, yield* customResourceOf(object));
  const from = args.from === undefined ? undefined : targetOf(args.from, namespace);
  const asked = { ...(port && { port }), ...(host && { host }), ...(path && { path }), ...(count && { count }) };
  const order: PacketOrder = { ...(to ? receiver(to) : { url: object }), ...(from && sender(from)), ...asked };
  for (const target of [to, from]) if (target !== undefined) yield* mustExist(target);
  const walk = yield* call('packet', order);
  const flow = printedFlow(walk, args);
  const steps = flow === undefined ? [] : ['', ...stepLines(flow, columns)];
  const lines = [headline(walk, order), ...steps, ...walkLines(walk)];
  return withPathPicture({ lines, exitCode: isGood(walk, order) ? 0 : 1 }, flow, picture);
}

function headline({ title, verdict, flow }: CompleteWalk, { count }: PacketOrder): string {
  const { calls, repeats } = flow?.path ?? {};
  const assumed = calls?.[0].answer.kind === 'assumed' ? ' The answer is only assumed.' : '';
  const isMixed = count !== undefined && repeats !== undefined && repeats.alike < repeats.count;
  const mixed = isMixed ? ` ${repeats.alike} of the last ${repeats.count} requests ended this way.` : '';
  return `${title}: ${verdict}${assumed}${mixed}`;
}

/**
 * Many sound servers have no page at `/`. So a status from 400 to 499 fails only if the user chose the path, or an
 * object is at fault.
 */
function isGood({ outcome, reply, flow }: CompleteWalk, { entrance, url, path, host }: PacketOrder): boolean {
  if (outcome !== 'answered') return false;
  const isGuess = (entrance ?? url ?? path ?? host) === undefined;
  if (isGuess && reply?.status?.startsWith('4') === true) return flow?.path?.failure?.cause.blames !== 'application';
  return flow?.steps.at(-1)?.isFailed !== true;
}

function receiver(target: Target): PacketOrder {
  const { kind, plural, group } = target.resource;
  const key = keyOf(target);
  if (kind === 'Service') return { service: key };
  if (kind === 'Pod') return { toPod: key };
  if (kind === 'Ingress') return { entrance: `${plural}/${key}` };
  if (kind === 'HTTPRoute') return { entrance: `${plural}.${group}/${key}` };
  throw new Error(`packets go to a Service, a Pod, an Ingress, an HTTPRoute or a URL, not to the kind ${kind}`);
}

function sender(target: Target): PacketOrder {
  const { kind } = target.resource;
  if (kind !== 'Pod' && kind !== 'Node') throw new Error(`--from takes a Pod or a Node, not the kind ${kind}`);
  return kind === 'Pod' ? { fromPod: keyOf(target) } : { fromNode: keyOf(target) };
}

/** The hops below have the details of the first connection, so its stations show only their sentences. */
function stepLines(flow: Flow, columns: number | undefined): readonly string[] {
  const steps = flow.steps.map((step) =>
    step.isVerdict || step.place?.station === undefined ? step : { ...step, evidence: { cells: [] }, note: '' },
  );
  return flowLines({ ...flow, steps }, { columns, hasDetails: true }).map((line) =>
    line.map(({ text }) => text).join(''),
  );
}

function walkLines({ hops, namedBy }: CompleteWalk): readonly string[] {
  if (hops.length === 0) return [];
  const placeWidth = Math.max(...hops.map(({ place }) => place.length));
  const addressWidth = Math.max(...namedBy.map(({ address }) => address.length));
  const addresses = namedBy.map(
    ({ address, what, by }) => `  ${address.padEnd(addressWidth)}  ${what}, assigned by ${by}`,
  );
  return ['', 'The first packet:', ...hops.flatMap((hop) => hopLines(hop, placeWidth)), '', 'Addresses:', ...addresses];
}

function hopLines(
  { direction, place, title, text, source, destination, rule }: PacketHop,
  width: number,
): readonly string[] {
  const line = `${direction === 'out' ? '→' : '←'} ${place.padEnd(width)}  ${title}: ${text}  [${source} → ${destination}]`;
  return rule === '' ? [line] : [line, `  ${' '.repeat(width)}    ${rule}`];
}
