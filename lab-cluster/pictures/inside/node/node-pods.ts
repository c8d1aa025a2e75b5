// Paints the pods of a node: the followed one, as many others as fit, and their links to the bridge.
import { counted } from '../../../base/text/phrases.ts';
import { type Area, areaAt, at, walk } from '../../architecture/area.ts';
import { STATES, stateWords } from '../../legend/states.ts';
import { paintArrow } from '../../paint/marks.ts';
import { paintTile, tileGradients } from '../../legend/pod-tile.ts';
import { withShortNames } from '../../legend/short-names.ts';
import { type Canvas, MUTED, STRONG, toned } from '../kit/canvas.ts';
import { paintChip } from '../kit/shapes.ts';
import type { NodeLayout } from './node-layout.ts';
import type { NodeBox, NodePod } from './node-types.ts';

const MIN_POD_WIDTH = 96;
const FOLD_WIDTH = 38;
const GAP = 6;
const GRADIENTS = 'kn';

export function paintPods(canvas: Canvas, node: NodeBox, { pods: row, plugin, bridge, kernel }: NodeLayout): void {
  const [followed, ...others] = node.pods;
  if (followed === undefined)
    return void canvas.text('no pods', row.midX, row.midY, row.width, { ...MUTED, anchor: 'middle' });
  canvas.pen.raw(tileGradients([...new Set(node.pods.flatMap(({ look }) => look?.colour ?? []))], GRADIENTS));
  const main = areaAt(plugin.right - 48, row.y, row.right - plugin.right + 48, row.height);
  const fitting = (width: number): number => Math.min(others.length, Math.floor(width / (MIN_POD_WIDTH + GAP)));
  const isFolded = node.podCount - 1 > fitting(main.x - row.x);
  const left = row.x + (isFolded ? FOLD_WIDTH + GAP : 0);
  const count = fitting(main.x - left);
  const pitch = Math.min(170, (main.x - left) / Math.max(1, count));
  const following = ({ key }: NodePod) => ({ ...node.address, follows: `pods/${key}` });
  const link = { ink: 'trafficLine', width: 1.4, head: 0 } as const;
  if (followed.isOnBridge)
    paintArrow(canvas.pen, walk(Math.max(bridge.x + 60, main.x + 24), main.bottom, { y: bridge.y }), link);
  canvas.part(
    {
      id: `pod/${followed.key}`,
      label: `${labelOf(followed)}. Open it`,
      box: main,
      opens: { kind: 'pod', name: followed.key },
    },
    () => paintPod(canvas, main, followed, true),
  );
  for (const [index, pod] of others.slice(0, count).entries()) {
    const box = areaAt(main.x - (index + 1) * pitch, row.y, pitch - GAP, row.height);
    if (pod.isOnBridge)
      paintArrow(
        canvas.pen,
        walk(box.midX, box.bottom, { y: (row.bottom + kernel.y) / 2 }, { x: bridge.x + 36 }, { y: bridge.y }),
        link,
      );
    canvas.part({ id: `pod/${pod.key}`, label: `${labelOf(pod)}. Follow it`, box, opens: following(pod) }, () =>
      paintPod(canvas, box, pod, false),
    );
  }
  const next = others[count];
  if (next === undefined) return;
  const hidden = node.podCount - 1 - count;
  const box = areaAt(row.x, row.midY - 12, FOLD_WIDTH, 24);
  canvas.part(
    { id: 'more-pods', label: `${counted(hidden, 'more pod')}. Follow the next`, box, opens: following(next) },
    () => paintChip(canvas, box, `+${hidden}`, 'run'),
  );
}

/** The longest first. */
function statusWords({ state, status, isLost }: NodePod): readonly string[] {
  if (isLost) return [`${state}: its node is off`, 'node is off'];
  if (state !== 'failing' && state !== 'waiting') return [state];
  return stateWords(state, status === 'Running' ? '' : status);
}

function labelOf(pod: NodePod): string {
  return [
    `Pod ${pod.name}: ${statusWords(pod)[0]}`,
    pod.isAssumed && 'assumed',
    `requests ${pod.cpu ?? 'no'} CPU`,
    pod.ip,
  ]
    .filter(Boolean)
    .join(', ');
}

function paintPod(canvas: Canvas, box: Area, pod: NodePod, isFollowed: boolean): void {
  const { pen } = canvas;
  const { look, state, isLost, isAssumed, cpu, ip } = pod;
  const hue = isLost ? 0 : (look?.colour ?? 0);
  pen.rect(
    box,
    9,
    isFollowed ? { fill: `face${hue}`, stroke: `line${hue}`, width: 1.6 } : { fill: 'paper', stroke: 'faintLine' },
  );
  paintTile(pen, at(box.x + 5, box.midY - 11), { look, state, isAssumed }, GRADIENTS);
  const hasLens = isFollowed && !canvas.room.isSaved;
  const width = box.width - (hasLens ? 65 : 37);
  const short = withShortNames(pod.name);
  const names = isFollowed ? [`Pod ${pod.name}`, `Pod ${short}`, pod.name] : pod.name;
  canvas.text(names, box.x + 34, box.midY - 6.5, width, { ...STRONG, cut: 'name' });
  const requested = cpu ? [`${cpu} CPU`] : ['no CPU request', '0 CPU'];
  const facts = state === 'ready' ? requested : statusWords(pod);
  const withIp = isFollowed && ip !== '' ? facts.slice(0, 1).map((fact) => `${fact} · ${ip}`) : [];
  canvas.text(
    [...withIp, ...facts],
    box.x + 34,
    box.midY + 6.5,
    width,
    state === 'ready' ? MUTED : toned(STATES[state].tone),
  );
  if (!hasLens) return;
  pen.disc(at(box.right - 17, box.midY), 9.5, { fill: 'paper', stroke: 'lit' });
  pen.icon('open', at(box.right - 17, box.midY), 'lit', { size: 12, width: 1.7 });
}
