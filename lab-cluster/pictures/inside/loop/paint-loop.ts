// Paints the inside of a controller or of the scheduler: five stations in a ring, a waiting place, and the API server
// above.
import { type Area, areaAt, at, walk } from '../../architecture/area.ts';
import { paintHexagon } from '../../legend/shapes.ts';
import type { Icon } from '../../paint/icons.ts';
import { paintArrow, paintNumber } from '../../paint/marks.ts';
import { Canvas, inFull, MUTED, NAME, toned } from '../kit/canvas.ts';
import { paintBody, stackedBands } from '../kit/shapes.ts';
import { shadesOf } from '../../legend/tones.ts';
import type { Said, Tone, Words } from '../lane-types.ts';
import type { Painted, Room } from '../painted-types.ts';
import type { LoopBox, LoopPlace, LoopStanding } from './loop-types.ts';
import { paintQueue, paintRows, paintTally, paintWaiting, queueWords, rowsText } from './station-bodies.ts';

type Layout = Readonly<Record<LoopPlace | 'api' | 'wires' | 'title' | 'foot', Area>>;

const MIN_HEIGHT = 190;
const GAP = 19;
const TITLES = { watch: 'Watch', cache: 'Cache', queue: 'Queue', compare: 'Compare', write: 'Write' };
const PLACES = ['watch', 'cache', 'queue', 'compare', 'write', 'waiting'] as const;
const STANDINGS: Readonly<Record<LoopStanding, Said | undefined>> = {
  working: undefined,
  starting: { words: 'not working yet', tone: 'warn' },
  standby: { words: 'stands by', tone: 'idle' },
  paused: { words: 'paused', tone: 'warn' },
  stopped: { words: 'not running', tone: 'bad' },
  off: { words: 'its machine is off', tone: 'bad' },
  unrecorded: { words: 'no records of this moment', tone: 'idle' },
};

export function paintLoop(loop: LoopBox, room: Room): Painted {
  const canvas = new Canvas(room, { width: 560, height: 410 });
  const height = Math.max(MIN_HEIGHT, canvas.height);
  const layout = layoutOf(canvas.width, height);
  const { api, title, foot } = layout;
  const standing = STANDINGS[loop.standing];
  const { line, dashes } = shadesOf(standing?.tone ?? 'decide');
  canvas.pen.rect({ ...title, height: foot.bottom - title.y }, 12, {
    fill: standing ? 'frame' : 'decideCalm',
    stroke: line,
    width: 1.5,
    dashes,
  });
  const down: Said | undefined = loop.isApiDown ? { words: 'down', tone: 'bad' } : undefined;
  const exchange =
    loop.request === undefined
      ? ''
      : `. Request: ${inFull(loop.request)}${loop.reply ? `. Answer: ${inFull(loop.reply.words)}` : ''}`;
  canvas.part({ id: 'api', label: `API server${down ? ': down' : ''}${exchange}`, box: api }, () => {
    canvas.pen.rect(api, 9, down ? { fill: 'badFace', stroke: 'bad' } : { fill: 'hub', stroke: 'storeLine' });
    paintTitle(canvas, api, { icon: 'api', tone: 'store', name: 'API server', state: down });
  });
  const label = [loop.name, standing?.words, loop.follows && `following ${loop.follows}`, loop.caption]
    .map(inFull)
    .filter(Boolean)
    .join(', ');
  canvas.part({ id: 'process', label, box: title }, () => {
    paintTitle(canvas, title, {
      icon: loop.kind === 'scheduler' ? 'scheduler' : 'controllers',
      tone: 'decide',
      name: loop.name,
      state: standing,
    });
  });
  for (const place of PLACES) paintStation(canvas, loop, place, layout);
  paintWires(canvas, loop, layout);
  return canvas.finish({ height });
}

function layoutOf(room: number, height: number): Layout {
  const band =
    height < 240
      ? stackedBands(height + 12, [18, 15, 18, 52, 14, 65, 4], [21, 18, 23, 59, 16, 72, 18])
      : stackedBands(height, [21, 18, 23, 59, 16, 72, 18], [36, 40, 38, 104, 34, 114, 32]);
  // A low picture gives up its margins.
  const lift = height < 240 ? 6 : 0;
  const row = (index: number, left: number, wide: number): Area =>
    areaAt(left, band(index).y - lift, wide, band(index).height);
  const width = Math.min(room - 16, 720);
  const x = (room - width) / 2;
  const column = (width - 20 - 2 * GAP) / 3;
  const cell = (index: number, place: number): Area => row(index, x + 10 + place * (column + GAP), column);
  const whole = (index: number): Area => row(index, x, width);
  return {
    api: whole(0),
    wires: whole(1),
    title: whole(2),
    watch: cell(3, 0),
    waiting: cell(3, 1),
    write: cell(3, 2),
    cache: cell(5, 0),
    queue: cell(5, 1),
    compare: cell(5, 2),
    foot: whole(6),
  };
}

function paintTitle(
  canvas: Canvas,
  box: Area,
  { icon, tone, name, state }: { icon: Icon; tone: Tone; name: Words; state: Said | undefined },
): void {
  const stateWidth = state ? canvas.widthOf(state.words, toned(state.tone)) + 8 : 0;
  const text = canvas.fit(name, box.width * 0.56 - 26 - stateWidth, NAME);
  const width = canvas.widthOf(text, NAME);
  const x = box.midX - (width + stateWidth) / 2 + 8;
  paintHexagon(canvas.pen, icon, at(x - 15, box.midY), shadesOf(state?.tone ?? tone).line, {
    size: Math.min(21, box.height - 5),
  });
  canvas.text(text, x, box.midY, width, NAME);
  canvas.text(state?.words, x + width + 8, box.midY, stateWidth, toned(state?.tone));
}

/** A paused process keeps its memory. */
function hasContent({ standing }: LoopBox): boolean {
  return standing === 'working' || standing === 'paused';
}

function contentText(loop: LoopBox, place: LoopPlace): string {
  const { waiting, compare, queue } = loop;
  if (place === 'queue') return `${inFull(queueWords(loop))}${queue.first ? `: ${queue.first}` : ''}`;
  if (place === 'waiting')
    return waiting.first
      ? `${waiting.first.name}, ${inFull(waiting.first.until)}${waiting.count > 1 ? `, and ${waiting.count - 1} more` : ''}`
      : 'nothing waits';
  const tally = place === 'compare' && compare.tally ? `want ${compare.tally.want}, have ${compare.tally.have}, ` : '';
  return tally + rowsText(loop[place].rows);
}

function paintStation(canvas: Canvas, loop: LoopBox, place: LoopPlace, layout: Layout): void {
  const box = layout[place];
  const isTall = layout.watch.height > 86;
  const { job } = loop[place];
  const title = place === 'waiting' ? loop.waiting.title : TITLES[place];
  const content = hasContent(loop) ? contentText(loop, place) : '';
  const isLit = loop.lit?.place === place;
  const isEmpty = loop.standing !== 'working' || (place === 'waiting' && loop.waiting.first === undefined);
  const tone = isLit
    ? loop.lit.tone
    : isEmpty
      ? 'idle'
      : place === 'waiting' && loop.waiting.first?.isFailure
        ? 'warn'
        : 'decide';
  const follows = place === 'waiting' ? loop.waiting.next : undefined;
  const label = `${title} (${inFull(job)})${content && `: ${content}`}${follows ? `. Follow ${follows}` : ''}`;
  canvas.part(
    { id: place, label, box, opens: follows === undefined ? undefined : { ...loop.address, follows } },
    () => {
      paintBody(canvas, box, tone, isLit ? 'acting' : 'plain', 9);
      const centre = at(box.x + 17, box.y + (isTall ? 17 : layout.watch.height > 57 ? 14 : 11.5));
      const { line, solid } = shadesOf(tone);
      if (place === 'waiting') canvas.pen.icon('cronJob', centre, line, { size: 17, width: 1.4 });
      else
        paintNumber(canvas.pen, PLACES.indexOf(place) + 1, centre, {
          ink: solid,
          state: isEmpty ? 'next' : 'now',
          radius: 8,
        });
      canvas.text(title, box.x + 31, centre.y, box.width - 35, NAME);
      if (isTall || content === '') canvas.text(job, box.x + 9, centre.y + 18, box.width - 13, MUTED);
      if (content === '') return;
      const top = centre.y + (isTall ? 27 : 9.5);
      const body = areaAt(box.x + 9, top, box.width - 18, box.bottom - top - (isTall ? 4 : 2));
      if (place === 'queue') paintQueue(canvas, body, loop);
      else if (place === 'waiting') paintWaiting(canvas, body, loop.waiting);
      else if (place === 'compare' && loop.compare.tally) paintTally(canvas, body, loop.compare.tally);
      else paintRows(canvas, body, loop[place].rows);
    },
  );
}

function paintWires(
  canvas: Canvas,
  loop: LoopBox,
  { api, wires, watch, cache, queue, compare, write, waiting, foot }: Layout,
): void {
  const { pen } = canvas;
  const isWorking = loop.standing === 'working';
  const ink = isWorking ? 'decide' : 'quiet';
  const [down, up] = [watch.x + 34, write.x + 42];
  const hears = isWorking && !loop.isApiDown;
  paintArrow(pen, walk(down, api.bottom, { y: watch.y }), { ink: hears ? 'store' : 'quiet', line: 'dashed' });
  if (hears) canvas.text('changes', down + 9, wires.midY, 60, MUTED);
  paintArrow(pen, walk(down, watch.bottom, { y: cache.y }), { ink });
  paintArrow(pen, walk(cache.right, cache.midY, { x: queue.x }), { ink });
  paintArrow(pen, walk(queue.right, cache.midY, { x: compare.x }), { ink });
  paintArrow(pen, walk(up, compare.y, { y: write.bottom }), { ink });
  paintArrow(pen, walk(up, write.y, { y: api.bottom }), { ink: loop.request === undefined ? 'quiet' : ink });
  canvas.text(loop.request, up - 8, wires.midY, up - down - 85, { ...MUTED, anchor: 'end' });
  if (loop.reply) {
    paintArrow(pen, walk(up + 16, api.bottom, { y: write.y }), { ink: shadesOf(loop.reply.tone ?? 'store').line });
    canvas.text(loop.reply.words, up + 24, wires.midY, wires.right - up - 22, toned(loop.reply.tone));
  }
  const retries = loop.lit?.place === 'waiting';
  const between = (waiting.bottom + queue.y) / 2;
  paintArrow(
    pen,
    walk(write.x, write.midY, { x: waiting.right }),
    retries ? { ink: 'warn', width: 2.6, head: 8 } : { ink: 'quiet' },
  );
  paintArrow(pen, walk(waiting.midX, waiting.bottom + 2, { y: queue.y }), {
    ink: retries ? 'warn' : 'quiet',
    line: 'dotted',
  });
  if (retries) canvas.text('try again', waiting.midX + 9, between, 80, toned('warn'));
  else canvas.text(loop.caption, down + 9, between, waiting.midX - down - 18, MUTED);
  if (foot.height < 15) return;
  const isStale = loop.topic === 'conflict';
  const words = isStale ? 'it decided from a stale copy' : 'it decides from its own copy';
  const half =
    canvas.text(words, foot.midX, foot.midY, 200, { ...toned(isStale ? 'warn' : undefined), anchor: 'middle' }) / 2 + 8;
  const dotted = { ink: isStale ? 'warn' : ink, line: 'dotted' } as const;
  paintArrow(pen, walk(foot.midX - half, foot.midY, { x: down }, { y: cache.bottom }), { ...dotted, head: 0 });
  paintArrow(pen, walk(foot.midX + half, foot.midY, { x: up }, { y: compare.bottom }), dotted);
}
