// Paints the DNS server of a look-up: each name that was tried with its result, and the name that exists.
import { type Area, areaAt, at, walk } from '../../architecture/area.ts';
import { type Canvas, MUTED, NAME, toned } from '../../inside/kit/canvas.ts';
import { paintHexagon } from '../../legend/shapes.ts';
import { shadesOf } from '../../legend/tones.ts';
import type { Tone } from '../../inside/lane-types.ts';
import type { Point } from '../../layout-types.ts';
import { paintArrow } from '../../paint/marks.ts';
import { lookupText } from '../request-text.ts';
import type { PathLookup } from '../request-types.ts';
import { LOOKUP_RESULTS } from '../wording.ts';

/** The middle piece is marked. */
type Pieces = readonly [string, string, string];

const MAX_TRIES = 5;
const TITLE = 28;
const NAME_X = 56;

export function triesHeight({ tries, meant }: PathLookup): { readonly least: number; readonly most: number } {
  const rows = Math.min(MAX_TRIES, tries.length) + (meant ? 1 : 0);
  return { least: TITLE + 4 + rows * 16, most: TITLE + 8 + rows * 40 };
}

/** `service` is where the Service that was meant stands. */
export function paintTries(canvas: Canvas, box: Area, lookup: PathLookup, service: Area | undefined): void {
  const { tries, meant, namespace, asked } = lookup;
  const shown = [...tries.entries()].filter(([index]) => index < MAX_TRIES - 1 || index === tries.length - 1);
  const step = (box.height - TITLE - 4) / (shown.length + (meant ? 1 : 0) || 1);
  const yOf = (row: number): number => box.y + TITLE + (row + 0.5) * step;
  const resultX = (service ? service.right - 24 : box.right) - 108;
  const width = resultX - box.x - NAME_X - 8;
  const isRoomy =
    step >= 24 && [...tries, meant].every((each) => canvas.widthOf(each?.name, { face: 'mono', size: 13 }) <= width);
  const size = isRoomy ? 13 : 11;
  canvas.part({ id: 'tries', label: lookupText(lookup), box }, () => {
    canvas.pen.rect(box, 10, { fill: 'trafficCalm', stroke: 'trafficRim' });
    paintHexagon(canvas.pen, 'client', at(box.x + 19, box.y + 16), 'traffic', { size: 20 });
    const used = canvas.text('DNS', box.x + 35, box.y + 16, 80, NAME);
    const searches = tries[0]?.name.startsWith(`${asked}.${namespace}.`) === true;
    if (searches)
      canvas.text('the pod tries its own namespace first', box.x + used + 45, box.y + 16, width + 60, MUTED);
    for (const [row, [index, { name, code }]] of shown.entries()) {
      const isSuspect = row === 0 && meant !== undefined;
      const isFound = code === 'NOERROR' && lookup.addresses.length > 0;
      const result = code === 'NOERROR' && !isFound ? 'no address' : LOOKUP_RESULTS[code];
      canvas.text(`try ${index + 1}`, box.x + 12, yOf(row), NAME_X - 14, MUTED);
      paintMarked(canvas, isSuspect ? differing(name, meant.name) : [name, '', ''], at(box.x + NAME_X, yOf(row)), {
        width,
        tone: 'bad',
        size,
      });
      canvas.text(result, resultX, yOf(row), 104, toned(isFound ? 'good' : isSuspect ? 'bad' : undefined));
    }
    if (meant === undefined || service === undefined) return;
    const y = yOf(shown.length);
    paintArrow(canvas.pen, walk(box.x + 12, y - step / 2, { x: resultX + 90 }), { ink: 'quiet', width: 1, head: 0 });
    canvas.text('exists', box.x + 12, y, NAME_X - 14, toned('good'));
    paintMarked(canvas, differing(meant.name, tries[0]?.name ?? ''), at(box.x + NAME_X, y), {
      width,
      tone: 'good',
      size,
    });
    const end = resultX + canvas.text(meant.address, resultX, y, 108, toned('good'));
    paintArrow(canvas.pen, walk(end + 5, y, { x: service.right - 12 }, { y: service.bottom }), {
      ink: 'ok',
      line: 'dotted',
    });
  });
}

export function paintMarked(
  canvas: Canvas,
  pieces: Pieces,
  { x, y }: Point,
  { width, tone, size }: { readonly width: number; readonly tone: Tone | undefined; readonly size: 11 | 12 | 13 },
): void {
  const look = { face: 'mono', size } as const;
  const text = canvas.fit(pieces.join(''), width, look);
  const [start, end] = [pieces[0].length, pieces[0].length + pieces[1].length];
  const [before, marked, after] = [text.slice(0, start), text.slice(start, end), text.slice(end)];
  const mark = areaAt(
    x + canvas.widthOf(before, look) - 1,
    y - size / 2 - 2,
    canvas.widthOf(marked, look) + 2,
    size + 4,
  );
  if (tone !== undefined && marked !== '')
    canvas.pen.rect(mark, 3, { fill: shadesOf(tone).soft, stroke: shadesOf(tone).rim });
  canvas.pen.text(
    [
      { ...look, text: before },
      { ...look, text: marked, ink: 'strong', isBold: true },
      { ...look, text: after },
    ],
    x,
    y,
  );
}

/** Marks the first label in which two names differ, or all that the other one lacks. */
function differing(name: string, other: string): Pieces {
  if (name.startsWith(`${other}.`)) return [other, name.slice(other.length), ''];
  const [labels, others] = [name.split(/(\.)/), other.split(/(\.)/)];
  const index = labels.findIndex((label, place) => label !== others[place]);
  return index < 0
    ? [name, '', '']
    : [labels.slice(0, index).join(''), labels[index] ?? '', labels.slice(index + 1).join('')];
}
