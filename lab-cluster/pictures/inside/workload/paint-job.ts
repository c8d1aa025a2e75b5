// Paints a Job: its tries, the back-off between them, and the two counters that they fill.
import { type Area, areaAt, at, walk } from '../../architecture/area.ts';
import type { Look } from '../../diagram-types.ts';
import { STATES } from '../../legend/states.ts';
import { pair } from '../../paint/geometry.ts';
import { paintArrow } from '../../paint/marks.ts';
import { type Canvas, inFull, MUTED, NAME, toned, wordingsOf } from '../kit/canvas.ts';
import { stackedBands } from '../kit/shapes.ts';
import { shadesOf } from '../../legend/tones.ts';
import type { Tone } from '../lane-types.ts';
import { CENTRED, GAP, LINE, MARGIN, memberText, noticeHeight, paintHead, paintMember, paintOrder } from './pieces.ts';
import type { Counter, JobBody, JobTry, WorkloadBox } from './workload-types.ts';

const END_WIDTH = 92;
const MIN_COUNTER_WIDTH = 132;
const MIN_TRY_WIDTH = 46;
const MIN_SLOT_WIDTH = 19;

interface Side {
  readonly id: 'successes' | 'failures';
  readonly counter: Counter;
  readonly tone: Tone;
  readonly look: Look | undefined;
  /** The bands of the picture, within this side. */
  band(index: number): Area;
}

export function paintJob(canvas: Canvas, box: WorkloadBox, { successes, failures, end }: JobBody): void {
  const width = canvas.width - 2 * MARGIN;
  const notice = noticeHeight(canvas, box.notice);
  const band = stackedBands(canvas.height, [24 + notice, 14, 44, 12, 46], [36 + notice, 56, 54, 56, 58]);
  paintHead(canvas, band(0, MARGIN, width), box);
  const weightOf = ({ tries }: Counter): number => 0.01 + Math.max(0, Math.min(8, tries.length) - 1);
  const spare = width - GAP - END_WIDTH - 2 * MIN_COUNTER_WIDTH;
  const leftWidth = MIN_COUNTER_WIDTH + (spare * weightOf(successes)) / (weightOf(successes) + weightOf(failures));
  const right = band(4, MARGIN + leftWidth + GAP, width - leftWidth - GAP);
  const { tone } = STATES.done;
  const { look } = box;
  canvas.pen.rect(band(4, MARGIN, leftWidth), 10, { fill: 'frame', stroke: shadesOf(tone).rim });
  canvas.pen.rect(
    right,
    10,
    failures.count > 0 ? { fill: 'badFace', stroke: 'badRim' } : { fill: 'frame', stroke: 'quiet' },
  );
  paintSide(canvas, {
    id: 'successes',
    counter: successes,
    tone,
    look,
    band: (index) => band(index, MARGIN, leftWidth),
  });
  paintSide(canvas, {
    id: 'failures',
    counter: failures,
    tone: 'bad',
    look,
    band: (index) => band(index, right.x, right.width - END_WIDTH),
  });
  const beyond = band(4, right.right - END_WIDTH, END_WIDTH);
  canvas.pen.path(`M${pair(at(beyond.x, beyond.y + 1))}V${beyond.bottom - 1}`, { stroke: 'bad', width: 2 });
  canvas.part({ id: 'end', label: inFull(end), box: beyond, place: failures.place }, () => {
    const lines = canvas.wrap(end, END_WIDTH - 10, 3, MUTED);
    for (const [index, line] of lines.entries())
      canvas.text(line, beyond.midX, beyond.midY + (index - (lines.length - 1) / 2) * LINE, END_WIDTH - 10, {
        ...MUTED,
        ...CENTRED,
      });
  });
}

/** Each try stands above its slot. If they do not fit, the newest tries stay, and the counter becomes a bar. */
function paintSide(canvas: Canvas, side: Side): void {
  const { id, counter, band } = side;
  const { tries, slots, count } = counter;
  const row = band(2);
  const widest = Math.max(
    0,
    ...tries.slice(-12).map(({ status }) => canvas.widthOf(wordingsOf(status.words).at(-1), toned(status.tone))),
  );
  const need = Math.min(row.width - 4, Math.max(MIN_TRY_WIDTH + (tries.some(({ wait }) => wait) ? 10 : 0), widest + 6));
  const empty = Math.max(0, Math.max(slots, count) - tries.length);
  const hasSlots = tries.length * need + empty * MIN_SLOT_WIDTH <= row.width - 4;
  const fold = tries.length * need > row.width - 4 ? 36 : 0;
  const shown = tries.slice(-Math.max(1, Math.floor((row.width - 4 - fold) / need)));
  const free = row.width - 4 - fold - (hasSlots ? empty * MIN_SLOT_WIDTH : 0);
  const pitch = Math.min(Math.max(need, 96), free / Math.max(1, shown.length));
  const start = row.x + 2 + fold;
  if (fold > 0) canvas.text(`+${tries.length - shown.length}`, row.x + 2, row.y + 14, fold, MUTED);
  for (const [index, each] of shown.entries())
    paintTry(canvas, areaAt(start + index * pitch, row.y, pitch, row.height), each, side, index);
  const rest = start + shown.length * pitch;
  const slotPitch = Math.min(40, (row.right - 2 - rest) / Math.max(1, empty));
  const xOf = (slot: number): number =>
    slot < shown.length ? start + (slot + 0.5) * pitch : rest + (slot - shown.length + 0.5) * slotPitch;
  const box = band(4);
  const label = `${inFull(counter.name)}; ${id} so far: ${count}`;
  canvas.part({ id, label, box, place: counter.place }, () => {
    canvas.text(counter.name, box.x + 9, box.bottom - 12, box.width - 12, NAME);
    if (!hasSlots) return paintBar(canvas, areaAt(box.x + 9, box.y + 11, box.width - 18, 8), side);
    for (let slot = 0; slot < Math.max(slots, count); slot++) {
      const centre = at(xOf(slot), box.y + 15);
      canvas.pen.disc(
        centre,
        8,
        slot < count ? { fill: shadesOf(side.tone).solid } : { stroke: 'edge', dashes: '3 3' },
      );
      if (slot < count)
        canvas.pen.icon(id === 'failures' ? 'cross' : 'tick', centre, 'onRole', { size: 12, width: 2.4 });
    }
  });
}

function paintBar(canvas: Canvas, row: Area, { counter: { count, slots }, tone }: Side): void {
  const width =
    row.width -
    6 -
    canvas.text(
      [`${count} ${tone === 'bad' ? 'failed' : 'done'}`, String(count)],
      row.right,
      row.midY,
      row.width * 0.6,
      {
        ...toned(count > 0 ? tone : undefined),
        anchor: 'end',
      },
    );
  canvas.pen.rect({ ...row, width }, 4, { fill: 'greyTile', stroke: 'contrastRim' });
  canvas.pen.rect({ ...row, width: width * Math.min(1, count / (slots || 1)) }, 4, { fill: shadesOf(tone).line });
}

function paintTry(canvas: Canvas, cell: Area, each: JobTry, { id, band, look, tone }: Side, index: number): void {
  const size = Math.max(22, Math.min(cell.height - LINE - 4, cell.width - 34));
  const y = cell.y + size / 2 + 1;
  paintOrder(canvas, cell.midX, band(1), each.opens ? 'solid' : 'dotted');
  const label = `${memberText(each)}${each.wait ? `, after a back-off of ${each.wait}` : ''}`;
  canvas.part(
    {
      id: `${id}/${index}`,
      label,
      box: areaAt(cell.midX - size / 2 - 1, cell.y, size + 2, size + 2),
      opens: each.opens,
    },
    () => paintMember(canvas, at(cell.midX, y), size, each, look),
  );
  canvas.text(each.status.words, cell.midX, cell.y + size + 11, cell.width - 4, {
    ...toned(each.status.tone),
    ...CENTRED,
  });
  if (each.hasEnded)
    paintArrow(canvas.pen, walk(cell.midX, cell.y + size + 20, { y: band(4).y }), { ink: shadesOf(tone).line });
  if (each.wait === undefined || index === 0) return;
  const reach = (cell.width - size) / 2 - 1;
  paintArrow(canvas.pen, walk(cell.x - reach + 3, y + 7, { x: cell.x + reach - 1 }), { ink: 'warn', line: 'dotted' });
  canvas.text([each.wait, each.wait.replace(' ', '')], cell.x, y - 4, 2 * reach, {
    ...toned('warn'),
    ...CENTRED,
    cut: 'all',
  });
}
