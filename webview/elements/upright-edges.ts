// The lines of the upright picture: vertical ones between the API server and its clients, and the line to etcd.
import { svg, type SVGTemplateResult } from 'lit';
import { middleOf } from '../layout/upright.ts';
import type { Lit } from '../store/touched-places.ts';
import { placeOf } from '../store/places.ts';
import { withWholeKind } from '../store/format.ts';
import { addStyles } from '../theme/styles.ts';
import type { UprightModel } from '../views/upright-model.ts';
import type { Line, MessageLines } from './message-layer.ts';
import { toneOf } from './upright-control.ts';

interface Edge {
  /** Places whose messages move along the edge. */
  readonly places: readonly string[];
  readonly x: number;
  readonly clientY: number;
  readonly barY: number;
  /** `one`: requests and watch share a line, which leads down and then to the node. */
  readonly strands: 'r' | 'rw' | 'one';
  /** Where a shared line ends. */
  readonly nodeX: number;
  readonly lit: Lit | undefined;
  readonly broken: boolean;
}

function edgesOf(model: UprightModel): readonly Edge[] {
  const { geometry, clients, nodes } = model;
  const { bar } = geometry;
  const above = clients.flatMap((client, index): readonly Edge[] => {
    const box = geometry.clients[index];
    const broken = !client.up || !model.apiServer.up;
    return box === undefined
      ? []
      : [
          {
            places: [client.key],
            x: middleOf(box),
            clientY: box.y + box.h + 1,
            barY: bar.y,
            strands: client.strands,
            nodeX: middleOf(box),
            lit: client.lit,
            broken,
          },
        ];
  });
  const below = geometry.nodes.map((box, index): Edge => {
    const node = nodes[index];
    const name = node?.row.name ?? '';
    const broken = !model.apiServer.up || (node !== undefined && (node.row.ready === 'Unknown' || !model.isUp(`kubelet/${name}`)));
    const lit = node?.agent?.title === 'runtime' ? undefined : node?.agent?.lit;
    const places = [`kubelet/${name}`, `kube-proxy/${name}`];
    return {
      places,
      x: box.portX,
      clientY: box.portY,
      barY: bar.y + bar.h,
      strands: geometry.stacked ? 'one' : 'rw',
      nodeX: box.x,
      lit,
      broken,
    };
  });
  // Stacked nodes share a line, so highlighted edges are drawn last.
  return [...above, ...below.sort((a, b) => Number(a.lit !== undefined) - Number(b.lit !== undefined))];
}

function strandX({ x, strands }: Edge): { readonly request: number; readonly watch: number } {
  return strands === 'rw' ? { request: x - 4, watch: x + 4 } : { request: x, watch: x };
}

export function uprightLines(model: UprightModel): MessageLines {
  const edges = edgesOf(model);
  const { bar, etcd } = model.geometry;
  const line = (place: string, strand: 'request' | 'watch'): Line | undefined => {
    const edge = edges.find((candidate) => candidate.places.includes(place));
    if (edge === undefined || edge.broken || (strand === 'watch' && edge.strands === 'r')) {
      return undefined;
    }
    const x = strandX(edge)[strand];
    return strand === 'request'
      ? { fromX: x, fromY: edge.clientY, toX: x, toY: edge.barY }
      : { fromX: x, fromY: edge.barY, toX: x, toY: edge.clientY };
  };
  const y = etcd.y + etcd.h / 2;
  return {
    request: (place) => line(place, 'request'),
    watch: (place) => line(place, 'watch'),
    commit: { fromX: bar.x + bar.w, fromY: y, toX: etcd.x, toY: y },
  };
}

export function uprightEdges(model: UprightModel): SVGTemplateResult {
  const edges = edgesOf(model).map((edge) => {
    const lines = edge.strands === 'one' ? sharedEdge(edge, model) : edge.broken ? brokenEdge(edge) : wholeEdge(edge, model);
    return svg`<g data-edge=${edge.places[0] ?? ''}>${lines}</g>`;
  });
  return svg`${edges}${etcdLine(model)}`;
}

function wholeEdge(edge: Edge, model: UprightModel): SVGTemplateResult {
  const { x, clientY, barY, lit } = edge;
  const down = Math.sign(barY - clientY);
  const strand = strandX(edge);
  const tone = lit === undefined ? '' : lit.current ? 'current' : 'lit';
  const size = lit?.current === true ? 4 : 3;
  const request = lit?.request === true ? tone : '';
  const watch = lit?.watch === true ? tone : '';
  return svg`<rect class="hit" x=${x - 12} y=${Math.min(clientY, barY)} width="24" height=${Math.abs(barY - clientY)}>
      <title>${lastMessage(edge, model)}</title>
    </rect>
    <path class="strand ${request}" d="M${strand.request} ${clientY}V${barY - (request === '' ? 0 : down * 4)}"/>
    ${request === '' ? svg`` : svg`<path class="mark ${tone}" d=${head(strand.request, barY - down * 2, down, size)}/>`}
    ${edge.strands === 'r' ? svg`` : svg`<path class="strand dots ${watch}" d="M${strand.watch} ${clientY}V${barY}"/>`}
    ${watch === '' ? svg`` : svg`<path class="mark ${tone}" d=${diamond(strand.watch, clientY + down * 5, size)}/>`}
    <rect class="port ${tone}" x=${x - 7} y=${barY - 2} width="14" height="4" rx="1"/>`;
}

/** Leads down the common line, then to the node. A broken edge has a cross before the node. */
function sharedEdge(edge: Edge, model: UprightModel): SVGTemplateResult {
  const { x, clientY, barY, nodeX, lit, broken } = edge;
  if (broken) {
    const middle = (x + nodeX) / 2 + 0.5;
    return svg`<path class="cut" d="M${middle - 3} ${clientY - 3}l6 6m0-6l-6 6"/>`;
  }
  const tone = toneOf(lit);
  return svg`<rect class="hit" x=${x - 10} y=${clientY - 12} width=${nodeX - x + 10} height="24">
      <title>${lastMessage(edge, model)}</title>
    </rect>
    <path class="strand ${tone}" d="M${x} ${barY}V${clientY}H${nodeX}"/>
    <rect class="port ${tone}" x=${x - 4} y=${barY - 2} width="8" height="4" rx="1"/>`;
}

/** Has a cross in the middle and an empty port. */
function brokenEdge({ x, clientY, barY }: Edge): SVGTemplateResult {
  const top = Math.min(clientY, barY);
  const bottom = Math.max(clientY, barY);
  const middle = (top + bottom) / 2;
  return svg`<path class="strand" d="M${x} ${top}V${middle - 6}M${x} ${middle + 6}V${bottom}"/>
    <path class="cut" d="M${x - 4} ${middle - 4}l8 8m0-8l-8 8"/><rect class="port open" x=${x - 6.5} y=${barY - 1.5} width="13"
      height="3" rx="1"/>`;
}

function etcdLine({ geometry, etcd, apiServer, current }: UprightModel): SVGTemplateResult {
  const from = geometry.bar.x + geometry.bar.w;
  const y = geometry.etcd.y + geometry.etcd.h / 2;
  const tone = etcd.verdict !== '' || !apiServer.up ? 'lost' : etcd.lit?.current === true ? 'current' : current === undefined ? '' : 'lit';
  return svg`<path class="strand ${tone}" d="M${from} ${y - 2}H${geometry.etcd.x}M${from} ${y + 2}H${geometry.etcd.x}"/>`;
}

function lastMessage(edge: Edge, model: UprightModel): string {
  const place = edge.places.find((each) => model.lastAt(each) !== undefined) ?? edge.places[0] ?? '';
  const step = model.lastAt(place);
  const { title } = placeOf(place);
  return step === undefined ? `${title}: no message in the shown request` : `${title}: ${withWholeKind(step.action)}`;
}

/** An arrow head with its tip at this point. `down` is 1 or -1. */
export function head(x: number, y: number, down: number, size: number): string {
  return `M${x} ${y}l${-size} ${-down * size * 1.5}h${2 * size}z`;
}

function diamond(x: number, y: number, size: number): string {
  return `M${x - size} ${y}l${size} ${-size} ${size} ${size} ${-size} ${size}z`;
}

addStyles(`
.upright .strand.dots.lit,.upright .strand.dots.current{stroke-dasharray:1.5 3.5}
`);
