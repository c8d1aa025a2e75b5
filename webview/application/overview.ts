// Draws the Application picture beside a report: the user's own objects, whole and without notes, because the card has
// the words.
import type { Card, Diagram } from '../../lab-cluster/pictures/diagram-types.ts';
import { boundsOf } from '../../lab-cluster/pictures/layout/boxes.ts';
import { layOut } from '../../lab-cluster/pictures/layout/lay-out.ts';
import type { Layout, LayoutWish, Measure } from '../../lab-cluster/pictures/layout-types.ts';
import { paint } from '../../lab-cluster/pictures/paint/paint.ts';
import { routeMarks } from '../../lab-cluster/pictures/paint/route-marks.ts';
import type { Part, Scene } from '../../lab-cluster/pictures/paint/scene.ts';
import type { KnownPage } from '../protocol.ts';
import { cardOf } from '../store/application.ts';
import { firstChoices } from '../store/drawing-choices.ts';
import { memo } from '../store/memo.ts';
import type { Drawing } from './drawing.ts';
import { hiddenOf } from './hidden.ts';

type Room = Pick<LayoutWish, 'width' | 'height' | 'measure'>;

const MARGIN = 8;
const LOW_BELOW = 300;
/** Letters of 12 px then have 9 px. A still larger application pans. */
const MIN_SCALE = 0.75;
const SHOWN_ROLES: ReadonlySet<Part['role']> = new Set(['decoration', 'frame', 'line', 'card', 'cross']);

export class Overview {
  #last: { readonly key: string; readonly measure: Measure; readonly layout: Layout } | undefined;
  readonly #drawn = memo(
    (diagram: Diagram, width: number, height: number, measure: Measure, known: KnownPage | undefined) => {
      const own = ownParts(diagram, height < LOW_BELOW);
      return drawingOf(own, this.#layoutOf(own, { width, height, measure }), { width, height, measure }, known);
    },
  );

  draw(diagram: Diagram, { width, height, measure }: Room, known: KnownPage | undefined): Drawing {
    return this.#drawn(diagram, width, height, measure, known);
  }

  /** The cards stay in place while only their states change. */
  #layoutOf(diagram: Diagram, room: Room): Layout {
    const key = JSON.stringify([room.width, room.height, diagram.cards.map((card) => card.key)]);
    const before = this.#last?.key === key && this.#last.measure === room.measure ? this.#last.layout : undefined;
    const layout = layOut(
      diagram,
      { ...room, width: room.width - MARGIN, height: room.height - MARGIN, level: 'fit', folded: [] },
      before,
    );
    this.#last = { key, measure: room.measure, layout };
    return layout;
  }
}

/**
 * Without the namespaces of the cluster and its add-ons. A low picture also leaves out the configuration and storage
 * that are in order.
 */
function ownParts(diagram: Diagram, isLow: boolean): Diagram {
  const system = new Set(diagram.namespaces.filter(({ isSystem }) => isSystem).map(({ name }) => name));
  const troubled = new Set([
    ...diagram.problems.flatMap(({ card, object }) => [card, object]),
    ...diagram.lines.filter(({ isBroken }) => isBroken).map(({ to }) => to),
  ]);
  const isDetail = ({ role, key }: Card): boolean => isLow && role === 'data' && !troubled.has(key);
  const cards = diagram.cards.filter((card) => !system.has(card.namespace) && !isDetail(card));
  const keys = new Set(cards.map(({ key }) => key));
  // Visitors reach an Ingress through its controller, which is left out.
  const entered = new Set(
    diagram.lines.filter(({ from, to }) => from === 'outside' && !keys.has(to)).map(({ to }) => to),
  );
  const lines = diagram.lines.map((line) => (entered.has(line.from) ? { ...line, from: 'outside' } : line));
  return {
    ...diagram,
    cards,
    lines: lines.filter(({ from, to }) => keys.has(from) && keys.has(to)),
    problems: diagram.problems.filter(({ namespace }) => !system.has(namespace)),
    namespaces: diagram.namespaces.filter(({ isSystem }) => !isSystem),
  };
}

function drawingOf(
  diagram: Diagram,
  layout: Layout,
  { width, height, measure }: Room,
  known: KnownPage | undefined,
): Drawing {
  const scene: Scene = { diagram, layout, measure };
  const painted = paint(scene).filter(({ role }) => SHOWN_ROLES.has(role));
  const used = boundsOf(painted.filter(({ role }) => role !== 'decoration').map(({ box }) => box));
  const view = { width: used.x + used.width + MARGIN, height: used.y + used.height + MARGIN };
  const scale = Math.max(MIN_SCALE, Math.min(layout.scale, width / view.width, height / view.height));
  const way = known?.route.hops.map(({ object }) => cardOf(diagram, object)?.key);
  return {
    scene,
    parts: way === undefined ? painted : [...painted, ...routeMarks(scene, way)],
    view,
    scale,
    isEmpty: layout.cards.every(({ key }) => key === 'outside'),
    hidden: hiddenOf(diagram, layout, firstChoices, []),
    troubles: [],
    subject: { key: '', boxes: [] },
  };
}
