// The legend below a saved picture: only the signs that the picture has, in rows of a given width.
import type { Look, PodState } from '../diagram-types.ts';
import { ABSENT, paintShape } from '../legend/shapes.ts';
import { paintStateMark } from '../legend/state-marks.ts';
import { isCall } from '../line-key.ts';
import { muted } from './card-pieces.ts';
import { around } from './geometry.ts';
import { DOTS } from './lines.ts';
import { Pen } from './pen.ts';
import { paintTile } from '../legend/pod-tile.ts';
import type { Scene } from './scene.ts';

interface Entry {
  readonly text: string;
  readonly width: number;
  /** Paints the sign from `x`, around the middle `y`. */
  readonly paint: (pen: Pen, x: number, y: number) => void;
}

const ROW = 28;

const STATES: readonly PodState[] = ['failing', 'waiting', 'starting', 'stopping', 'done'];

export function fileLegend(
  scene: Scene,
  width: number,
): { readonly markup: string; readonly width: number; readonly height: number } {
  const pen = new Pen(scene.measure);
  let [x, y, widest] = [0, ROW / 2, 0];
  for (const entry of [...lineEntries(scene), ...podEntries(scene), ...markEntries(scene), ...readyEntries(scene)]) {
    const needed = entry.width + 6 + scene.measure(entry.text, 12, 'regular');
    if (x + needed > width && x > 0) [x, y] = [0, y + ROW];
    entry.paint(pen, x, y);
    pen.text(muted(entry.text), x + entry.width + 6, y);
    widest = Math.max(widest, x + needed);
    x += needed + 16;
  }
  return { markup: pen.markup, width: Math.ceil(widest), height: widest === 0 ? 0 : y + ROW / 2 };
}

function lineEntries({ diagram, layout }: Scene): readonly Entry[] {
  const shown = new Set([...layout.cards, ...layout.lines].map(({ key }) => key));
  const cards = diagram.cards.filter(({ key }) => shown.has(key));
  const calls = diagram.lines.filter((line) => shown.has(line.key) && isCall(line));
  const isPreview = diagram.source === 'files';
  const entries: Entry[] = [];
  const add = (isShown: boolean, text: string, width: number, paint: Entry['paint']): void => {
    if (isShown) entries.push({ text, width, paint });
  };
  add(
    cards.some(({ role }) => role === 'service'),
    'Service',
    22,
    (pen, x, y) => paintShape(pen, 'pill', { x, y: y - 7, width: 22, height: 14 }, { stroke: 'edge', width: 1.5 }),
  );
  add(
    calls.some(({ evidence }) => evidence === 'seen'),
    'observed call',
    26,
    (pen, x, y) => {
      pen.path(`M${x + 1} ${y}h24`, { stroke: 'edge', width: 1.5 });
      pen.rect(around({ x: x + 13, y }, 2.75), 3, { fill: 'edge' });
    },
  );
  add(
    calls.some(({ evidence }) => isPreview || evidence === 'named'),
    `call named in ${isPreview ? 'a file' : 'the config'}`,
    26,
    (pen, x, y) => pen.path(`M${x + 1} ${y}h24`, { stroke: 'edge', width: 1.8, dashes: DOTS }),
  );
  add(
    cards.some(({ assumed }) => assumed.length > 0),
    'assumed',
    18,
    (pen, x, y) => paintStateMark(pen, 'assumed', { x: x + 9, y }),
  );
  add(diagram.problems.length > 0, isPreview ? 'likely to fail' : 'failing', 16, (pen, x, y) =>
    paintStateMark(pen, 'failing', { x: x + 8, y }, 7.5),
  );
  return entries;
}

const TAGS = [
  ['policy', 'NetworkPolicy'],
  ['budget', 'disruption budget'],
  ['autoscaler', 'autoscaler'],
] as const;

function markEntries({ diagram, layout }: Scene): readonly Entry[] {
  const shown = new Set(layout.cards.map(({ key }) => key));
  const cards = diagram.cards.filter(({ key }) => shown.has(key));
  const tags = TAGS.filter(([role]) => cards.some((card) => card.tags.some((tag) => tag.role === role))).map(
    ([role, text]): Entry => ({
      text,
      width: 14,
      paint: (pen, x, y) => pen.icon(role, { x: x + 7, y }, 'muted', { size: 13, width: 1.5 }),
    }),
  );
  const missing: Entry = {
    text: 'does not exist',
    width: 26,
    paint: (pen, x, y) => pen.rect({ x: x + 1, y: y - 7, width: 24, height: 14 }, 5, ABSENT),
  };
  return cards.some(({ presence }) => presence === 'missing') ? [missing, ...tags] : tags;
}

/** Each sample has the look of a pod in that state. */
function podEntries({ diagram, layout }: Scene): readonly Entry[] {
  const shown = new Set(layout.cards.map(({ key }) => key));
  const pods = diagram.cards.flatMap(({ key, look, workload }) =>
    shown.has(key) ? (workload?.pods ?? []).map((pod) => ({ pod, look })) : [],
  );
  const sample = (text: string, state: PodState, isOld: boolean, look: Look | undefined): Entry => ({
    text,
    width: 22,
    paint: (pen, x, y) => paintTile(pen, { x, y: y - 11 }, { look, state, isOld }),
  });
  const old = pods.find(({ pod }) => pod.isOld && pod.state === 'ready');
  const states = STATES.flatMap((state) => {
    const found = pods.find(({ pod }) => pod.state === state);
    return found ? [sample(state === 'done' ? state : `${state} pod`, state, false, found.look)] : [];
  });
  return old ? [...states, sample('old version', 'ready', true, old.look)] : states;
}

function readyEntries({ diagram, layout }: Scene): readonly Entry[] {
  const shown = new Set(layout.cards.map(({ key }) => key));
  const look = diagram.cards.find(
    ({ key, workload }) => shown.has(key) && workload?.pods.some(({ state }) => state === 'ready'),
  )?.look;
  return look
    ? [
        {
          text: 'ready pod',
          width: 22,
          paint: (pen, x, y) => paintTile(pen, { x, y: y - 11 }, { look, state: 'ready' }),
        },
      ]
    : [];
}
