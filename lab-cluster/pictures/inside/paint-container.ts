// Paints a container on the user's computer: the image that it comes from, its program, its log and its network.
import { counted } from '../../base/text/phrases.ts';
import { type Area, areaAt, at } from '../architecture/area.ts';
import { paintArrow } from '../paint/marks.ts';
import type { ContainerBox, ShownContainer } from './container-types.ts';
import { Canvas, inFull, MUTED, NAME, STRONG, toned } from './kit/canvas.ts';
import { type NamedBox, paintBody, paintNamed, paintSign, stackedBands } from './kit/shapes.ts';
import type { Painted, Room } from './painted-types.ts';

const OUTSIDE_WIDTH = 122;
const GAP = 44;
const LINE_HEIGHT = 15;
const NO_LOG = { removed: 'Removed with the container.', past: 'Not recorded for this moment.' };

export function paintContainer({ container }: ContainerBox, room: Room): Painted {
  const canvas = new Canvas(room, { width: 540, height: 330 });
  const width = Math.min(canvas.width - 20, 640);
  const left = (canvas.width - width) / 2;
  const band = stackedBands(canvas.height, [8, 26, 32, 5, 58, 5, 32, 7, 8], [34, 36, 46, 8, 104, 8, 46, 10, 12]);
  const spanning = (from: number, to: number, x: number, across: number) =>
    areaAt(x, band(from).y, across, band(to).bottom - band(from).y);
  const computer = spanning(0, 8, left, width);
  const frame = spanning(1, 7, left + 10 + OUTSIDE_WIDTH + GAP, width - 20 - OUTSIDE_WIDTH - GAP);
  const inside = (index: number) => band(index, frame.x + 8, frame.width - 16);
  const outside = (index: number) => band(index, left + 10, OUTSIDE_WIDTH);
  const named = (id: string, box: Area, content: NamedBox) =>
    canvas.part({ id, box, label: `${inFull(content.name)}: ${inFull(content.detail?.words)}` }, () =>
      paintNamed(canvas, box, content),
    );
  const arrow = (index: number, words: string, ink: 'store' | 'traffic' | 'edge') => {
    const { right, midY } = outside(index);
    paintArrow(canvas.pen, [at(right, midY), at(frame.x + 8, midY)], { ink });
    canvas.text(words, right + GAP / 2, midY - 10, GAP - 2, { ...MUTED, anchor: 'middle', cut: 'all' });
  };
  const { ip, ports = [], state = { words: 'none yet', tone: 'idle' } } = container ?? {};
  const runs = ip !== undefined;
  canvas.pen.rect(computer, 14, { fill: 'frame', stroke: 'quiet' });
  canvas.text('Your computer', left + 12, computer.y + 18, OUTSIDE_WIDTH, NAME);
  paintBody(canvas, frame, state.tone === 'good' ? 'run' : state.tone, state.tone === 'good' ? 'acting' : 'plain', 12);
  paintHead(canvas, inside(1), `Container ${container?.name ?? ''}`.trim(), state);
  named('image', outside(2), {
    tone: 'store',
    icon: 'folder',
    name: 'Image',
    detail: { words: container?.image ?? 'program and files' },
  });
  arrow(2, 'starts', 'store');
  named('program', inside(2), {
    tone: state.tone === 'good' ? 'run' : 'idle',
    form: 'soft',
    icon: 'play',
    name: container === undefined || runs ? 'Program' : 'Program, ended',
    detail: { words: container?.command ?? 'runs isolated from the others' },
  });
  paintLog(canvas, inside(4), container?.log);
  const tone = runs ? 'traffic' : 'idle';
  const inner = ports.length === 0 ? 'no port is published' : `port ${ports.map((port) => port.inner).join(', ')}`;
  named('network', inside(6), {
    tone,
    icon: 'client',
    name: 'Its own network',
    detail: { words: runs ? `${ip} · ${inner}` : 'no address' },
  });
  if (ports.length > 0) {
    const words = `port ${ports.map(({ outer }) => outer).join(', ')}${runs ? '' : ' closed'}`;
    named('ports', outside(6), { tone, icon: 'plug', name: 'localhost', detail: { words } });
    if (runs) arrow(6, '-p', 'traffic');
  }
  return canvas.finish();
}

function paintHead(canvas: Canvas, box: Area, title: string, { words, tone }: ShownContainer['state']): void {
  canvas.part({ id: 'container', box, label: `${title}: ${words}` }, () => {
    const used = canvas.text(words, box.right - 4, box.midY, box.width / 2, { ...toned(tone), anchor: 'end' });
    paintSign(canvas, at(box.right - used - 14, box.midY), tone);
    canvas.pen.icon('runtime', at(box.x + 11, box.midY), 'run');
    canvas.text(title, box.x + 24, box.midY, box.width - used - 50, NAME);
  });
}

function paintLog(canvas: Canvas, box: Area, log: ShownContainer['log'] | undefined): void {
  const { lines, more } = typeof log === 'object' ? log : { lines: [], more: 0 };
  const instead = log === undefined ? 'what the program prints' : typeof log === 'string' ? NO_LOG[log] : 'empty';
  canvas.part({ id: 'log', box, label: `Log: ${lines.join(' ') || instead}` }, () => {
    paintBody(canvas, box, lines.length === 0 ? 'idle' : 'store');
    canvas.pen.icon('file', at(box.x + 13, box.y + 13), lines.length === 0 ? 'edge' : 'store', {
      size: 14,
      width: 1.4,
    });
    canvas.text('Log', box.x + 24, box.y + 13, 60, STRONG);
    if (lines.length === 0) return void canvas.text(instead, box.x + 8, box.y + 31, box.width - 16, MUTED);
    canvas.text(counted(lines.length + more, 'line'), box.right - 8, box.y + 13, 100, { ...MUTED, anchor: 'end' });
    const rows = lines.flatMap((line) => canvas.wrap(line, box.width - 16, 4, { face: 'mono' }));
    for (const [index, row] of rows.slice(0, Math.floor((box.height - 26) / LINE_HEIGHT)).entries())
      canvas.text(row, box.x + 8, box.y + 31 + index * LINE_HEIGHT, box.width - 16, { face: 'mono' });
  });
}
