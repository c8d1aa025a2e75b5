// Lists the rows of the picture in the order in which the request passes them, and the blocks before the first row.
import { counted } from '../../../base/text/phrases.ts';
import { MUTED, STRONG, toned } from '../../inside/kit/canvas.ts';
import { listsBy } from '../../layout/lists.ts';
import { chosenPod, type Connection, connectionsOf, isFromOutside, reaches, senderNode } from '../connections.ts';
import type { Candidate, Station } from '../request-types.ts';
import { blamesTargetPort, crossedRow, withCross } from './cross.ts';
import { laneOf, OUTSIDE } from './lanes.ts';
import { cellBlocks, hostBlock, senderBlock } from './pod-blocks.ts';
import type { Block, Framing, Lane, Row } from './row-types.ts';
import {
  crossingBlock,
  entryBlock,
  gateBlock,
  recordBlock,
  routeBlock,
  serviceBlock,
  type Spot,
} from './station-blocks.ts';

const MAX_CHIPS = 2;
const NO_ENTRY: Block = {
  id: 'entry 0',
  label: 'The client is outside the cluster.',
  tone: 'idle',
  form: 'plain',
  lines: [{ words: 'Outside the cluster', look: STRONG }],
};

/** Between the client and the nodes: the entry from outside, or the chips of earlier connections. */
export function leadBlocks(framing: Framing): readonly Block[] {
  const {
    path,
    place,
    earlier,
    shown: [call],
  } = framing;
  if (earlier.length > 0) return earlierChips(earlier);
  if (call === undefined || !isFromOutside(path, call)) return [];
  const block = call.entry && entryBlock({ ...framing, call, isOpen: place.call === call.number }, call.entry);
  if (path.failure && crossedRow(path, call) === 'entry')
    return [withCross(block ?? NO_ENTRY, path.failure.cause, { hasDetail: true })];
  return block ? [block] : [];
}

export function earlierChips(earlier: readonly Connection[]): readonly Block[] {
  return earlier.slice(-MAX_CHIPS).map(({ name, number }, index): Block => {
    const words = index === 0 && earlier.length > MAX_CHIPS ? `+${earlier.length - 1} earlier` : name;
    const lines = [{ words, look: { ...toned('traffic'), cut: 'name' } } as const];
    return {
      id: `chip ${number}`,
      label: `Open the connection to ${name}`,
      tone: 'traffic',
      form: 'outline',
      lines,
      leadsTo: { call: number },
    };
  });
}

export function rowsOf(framing: Framing, lanes: readonly Lane[]): readonly Row[] {
  const list = new RowList(framing, lanes);
  list.addSender();
  for (const call of framing.shown) list.addConnection(call);
  list.addHiddenCross();
  return list.rows;
}

class RowList {
  readonly rows: Row[] = [];
  readonly #framing: Framing;
  readonly #lanes: readonly Lane[];

  constructor(framing: Framing, lanes: readonly Lane[]) {
    this.#framing = framing;
    this.#lanes = lanes;
  }

  addSender(): void {
    const {
      path,
      earlier,
      shown: [call],
      density,
    } = this.#framing;
    const { pod, node } = path.client;
    const parent = earlier.at(-1);
    if (parent !== undefined)
      return this.#addReceivers({ ...parent, pods: parent.pods.filter(({ role }) => role === 'chosen') });
    if (call === undefined) return;
    if (pod !== undefined)
      return this.#add(call, 'sender', senderBlock(pod, density === 'full' ? pod.address : undefined), pod.node);
    const lines = [{ words: 'the node itself', look: STRONG, maxLines: 2 }];
    if (node !== undefined)
      this.#add(
        call,
        'sender',
        { id: 'sender', label: `Node ${node} is the sender.`, tone: 'human', form: 'plain', lines },
        node,
      );
  }

  addConnection(call: Connection): void {
    const { path } = this.#framing;
    const { lookup, entry, service, crossing } = call;
    const from = senderNode(path, call);
    // The rules of a Service run before the sender's policy, unless they run on another node.
    const leavesFirst = service?.node !== undefined && service.node !== from;
    const hasEnd = crossedRow(path, call) === 'end';
    const endsEarly = hasEnd && !reaches(path, call, 'service');
    this.#addBranch(call);
    if (endsEarly) this.#add(call, 'end', endBlock(call));
    // A headless Service only tells the addresses, and the packet goes straight to a pod.
    if (lookup?.record && !(lookup.record.kind === 'headless' && chosenPod(call)))
      this.#add(call, 'lookup', recordBlock(this.#spot(call, 'lookup'), lookup, lookup.record));
    if (leavesFirst) this.#addGate(call, 'egress', from);
    if (entry && !isFromOutside(path, call)) this.#add(call, 'entry', entryBlock(this.#spot(call, 'entry'), entry));
    if (service) this.#add(call, 'service', serviceBlock(this.#spot(call, 'service'), service), service.node);
    if (!leavesFirst) this.#addGate(call, 'egress', from);
    if (crossing && this.#isSubject(call, 'crossing'))
      this.#add(call, 'crossing', crossingBlock(this.#spot(call, 'crossing'), crossing));
    this.#addGate(call, 'ingress', chosenPod(call)?.node);
    const isBare = (service ?? call.host ?? call.pods[0] ?? lookup?.record ?? call.route) === undefined;
    if ((isBare || hasEnd) && !endsEarly) this.#add(call, 'end', endBlock(call));
    this.#addReceivers(call);
  }

  /** The cross stays in sight while another connection is open. */
  addHiddenCross(): void {
    const { path } = this.#framing;
    const call = connectionsOf(path)[path.failure?.call ?? -1];
    const blocks = [...leadBlocks(this.#framing), ...this.rows.flatMap(({ cells }) => cells.flat())];
    if (path.failure === undefined || call === undefined || blocks.some(({ top }) => top?.isCross)) return;
    const { cause, station } = path.failure;
    const tone = 'bad';
    const heading = [{ words: `${call.name}: ${cause.label}`, look: toned(tone), maxLines: 4 }];
    const label = `Open the connection to ${call.name}, which failed: ${cause.label}`;
    const leadsTo = { call: call.number, station };
    this.#add(call, 'elsewhere', {
      id: 'elsewhere',
      label,
      tone,
      form: 'outline',
      sign: { icon: 'cross' },
      heading,
      lines: [],
      leadsTo,
    });
  }

  /** Leads to the sender's other calls, and says if this one is only assumed. */
  #addBranch(call: Connection): void {
    const others = connectionsOf(this.#framing.path).filter(
      ({ parent, number }) => parent === call.parent && number !== call.number,
    );
    const next = others.find(({ number }) => number > call.number) ?? others[0];
    const assumption = call.assumedFrom && `≈ named in ${call.assumedFrom}`;
    const lines = [
      ...(assumption ? [{ words: assumption, look: MUTED, maxLines: 3 }] : []),
      ...(next ? [{ words: `+${counted(others.length, 'call')}`, look: { ...STRONG, ink: 'link' } } as const] : []),
    ];
    if (lines.length === 0) return;
    const label = next
      ? `${counted(others.length, 'other call')}. Open the one to ${next.name}`
      : `This call is assumed from ${call.assumedFrom}.`;
    const leadsTo = { call: (next ?? call).number };
    this.#add(call, 'branch', {
      id: `branch ${call.number}`,
      label,
      tone: assumption ? 'assumed' : 'lit',
      form: 'outline',
      lines,
      leadsTo,
    });
  }

  #addGate(call: Connection, side: 'egress' | 'ingress', node: string | undefined): void {
    const [gate, spot] = [call[side], this.#spot(call, side)];
    if (gate === undefined || !reaches(spot.path, call, side)) return;
    if (spot.isOpen || gate.result === 'dropped') this.#add(call, side, gateBlock(spot, gate, side), node);
  }

  #addReceivers(call: Connection): void {
    const { path, place, shown, density } = this.#framing;
    const { host, pods, route } = call;
    const chosen = chosenPod(call);
    const isPassed = chosen !== undefined && (!reaches(path, call, 'port') || this.#isSubject(call, 'crossing'));
    const isFolded = this.#isSubject(call, 'route') && crossedRow(path, call) !== 'server';
    const spot = {
      ...this.#framing,
      call,
      isOpen: place.call === call.number && !isFolded && !(density === 'least' && isPassed),
    };
    if (host !== undefined && chosen === undefined)
      this.#add(call, 'server', hostBlock(spot, host.name), host.node ?? OUTSIDE);
    else if (pods.length > 0) {
      const cells = this.#cellsOf(spot, pods);

      this.#push({ call, kind: 'server', lane: laneOf(this.#lanes, chosen?.node), cells, overhangs: false });
    }
    if (route === undefined) return;
    const leadsToOpen = shown.some(({ parent, number }) => parent === call.number && number === place.call);
    const isOpen = this.#isSubject(call, 'route') || (leadsToOpen && density !== 'least');
    this.#add(call, 'route', routeBlock({ ...spot, isOpen }, route));
    if (!isOpen || density === 'least' || !route.pods?.length) return;
    this.#push({
      call,
      kind: 'excluded',
      lane: undefined,
      cells: this.#cellsOf({ ...spot, isOpen: true }, route.pods),
      overhangs: false,
    });
  }

  #cellsOf(spot: Spot, pods: readonly Candidate[]): Row['cells'] {
    const byLane = listsBy(pods, ({ node }) => laneOf(this.#lanes, node));
    return this.#lanes.map((_, lane) => cellBlocks(spot, byLane.get(lane) ?? []));
  }

  #isSubject(call: Connection, station: Station): boolean {
    const { path, place } = this.#framing;
    return place.call === call.number && (place.station === station || crossedRow(path, call) === station);
  }

  #spot(call: Connection, station: Station): Spot {
    const { place, density } = this.#framing;
    const decides = this.#isSubject(call, station) || (station === 'service' && call.port?.isOpen === false);
    // The way to a proxy is routine while its route is the subject.
    const isRoutine = density === 'least' || this.#isSubject(call, 'route');
    return { ...this.#framing, call, isOpen: place.call === call.number && (decides || !isRoutine) };
  }

  /** Without a node, the block stands where the request is. */
  #add(call: Connection, kind: Row['kind'], block: Block, node?: string): void {
    const first = laneOf(this.#lanes, call.entry?.node ?? chosenPod(call)?.node) ?? 0;
    // A folded Service with a long name takes room from its band.
    const isPill =
      kind === 'service' &&
      !this.#framing.isWide &&
      block.top === undefined &&
      crossedRow(this.#framing.path, call) !== kind;
    const lane = laneOf(this.#lanes, node) ?? this.rows.at(-1)?.lane ?? first;
    this.#push({
      call,
      kind,
      lane,
      cells: this.#lanes.map((_, index) => (index === lane ? [block] : [])),
      overhangs: node === undefined || (isPill && block.lines.length === 1),
    });
  }

  #push(row: Omit<Row, 'isOpen' | 'isReached'>): void {
    const { path, place } = this.#framing;
    const { call, kind } = row;
    const isOpen = place.call === call.number;
    const cause = crossedRow(path, call) === kind ? path.failure?.cause : undefined;
    // A gate says itself what it admits.
    const isPlain =
      kind === 'egress' ||
      kind === 'ingress' ||
      (kind === 'server' && call.port?.isOpen === false && blamesTargetPort(path, call));
    const hasDetail = isOpen && !isPlain;
    const marked = (block: Block, index: number): Block =>
      cause && index === 0 ? withCross(block, cause, { hasDetail }) : block;
    const cells = row.cells.map((blocks, lane) => (lane === row.lane ? blocks.map(marked) : blocks));
    this.rows.push({
      ...row,
      cells,
      isOpen,
      isReached: (cause !== undefined && kind !== 'route') || this.#isReached(call, kind),
    });
  }

  #isReached(call: Connection, kind: Row['kind']): boolean {
    if (kind === 'sender' || kind === 'branch') return true;
    if (kind === 'excluded' || kind === 'elsewhere') return false;
    if (kind === 'route' && (chosenPod(call) ?? call.host) === undefined) return false;
    const isBehindGate = this.rows.some((row) => row.call.number === call.number && row.kind === 'egress');
    if (isBehindGate && call.egress?.result === 'dropped') return false;
    return reaches(this.#framing.path, call, kind === 'server' || kind === 'end' ? 'port' : kind);
  }
}

function endBlock({ number, name, lookup, packet }: Connection): Block {
  const words = packet?.before.to ?? (lookup ? lookup.asked : name);
  return {
    id: `end ${number}`,
    label: `${words}.`,
    tone: 'idle',
    form: 'plain',
    lines: [{ words, look: STRONG, maxLines: 2 }],
    leadsTo: { call: number },
  };
}
