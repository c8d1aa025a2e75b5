// What a note says, in forms from the widest to the narrowest, and how it is painted.
import type { NoteRow, Problem } from '../diagram-types.ts';
import type { Box, Measure } from '../layout-types.ts';
import { muted } from './card-pieces.ts';
import type { Ink } from './inks.ts';
import type { Pen } from './pen.ts';
import { comparedRuns, firstThatFits, type Run, shortened, widthOf, wrapped } from './words.ts';

export interface NoteText {
  readonly width: number;
  readonly height: number;
  /** How much worse it is than the best form, in pixels of distance from the cross. */
  readonly cost: number;
  readonly title: readonly (readonly Run[])[];
  readonly rows: readonly { readonly label: readonly Run[]; readonly value: readonly Run[] }[];
  /** Where the values begin. */
  readonly indent: number;
  readonly file: readonly Run[];
  readonly spacing: typeof ROOMY;
}

/** The padding at the sides, at the top and at the bottom, and the heights of lines. */
const ROOMY = { side: 10, top: 7, bottom: 2, title: 17, row: 19, file: 24, cost: 0 };
const TIGHT = { side: 7, top: 4, bottom: 1, title: 16, row: 17, file: 20, cost: 20 };
const LABEL = { ...TIGHT, side: 3, top: 1, title: 15 };

/** The widest text, and the cost. */
const FORMS = [
  [300, 0],
  [205, 8],
  [150, 30],
] as const;
const LABEL_FORMS = [
  [230, 0],
  [135, 8],
  [95, 24],
] as const;

/** In the view, the card has the sentence, the values and the repair. So a cross gets only a short label. */
export function labelTexts(measure: Measure, problem: Problem, ink: Ink): readonly NoteText[] {
  const run: Run = { text: problem.title.replace(/\.$/, ''), ink, face: 'strong' };
  return LABEL_FORMS.flatMap(([widest, cost]) => {
    const title = wrapped(measure, run, widest, 4);
    if (title.length > 3) return [];
    const width = Math.ceil(Math.max(...title.map((line) => widthOf(measure, line)))) + 2 * LABEL.side;
    return {
      width,
      height: title.length * LABEL.title + 2 * LABEL.top,
      cost,
      title,
      rows: [],
      indent: 0,
      file: [],
      spacing: LABEL,
    };
  });
}

/**
 * A saved picture has no card, so its notes have the values, or else the whole sentence. One that points at nothing
 * begins with `subject`.
 */
export function noteTexts(measure: Measure, problem: Problem, subject?: string): readonly NoteText[] {
  const hasSentence = problem.near === undefined;
  const all = [rowOf(problem.wrong, problem.near, 'wrong'), rowOf(problem.near, problem.wrong, 'near')].flat();
  const forms = FORMS.flatMap(([widest, cost]): readonly NoteText[] => {
    const labelRoom = Math.max(
      widest / 2,
      widest - 8 - Math.max(0, ...all.map(({ value }) => widthOf(measure, value))),
    );
    const indent = Math.max(0, ...all.map(({ label }) => Math.min(Math.ceil(widthOf(measure, label)), labelRoom) + 8));
    const needed = Math.max(0, ...all.map(({ value }) => indent + widthOf(measure, value)));
    if ((needed > widest && cost > 0) || (hasSentence && widest < 200)) return [];
    const rows = all.map(({ label, value }) => ({
      label: shortened(measure, label, indent - 8),
      value: fitted(measure, value, widest - indent),
    }));
    const room = Math.min(widest, Math.max(needed, hasSentence ? 280 : 215));
    const title = [
      ...(subject === undefined ? [] : [shortened(measure, [{ text: subject, ink: 'badText', face: 'strong' }], room)]),
      ...wrapped(measure, { text: problem.title, ink: 'strong', face: 'strong' }, room, 4),
      ...(hasSentence ? wrapped(measure, { text: problem.sentence }, room, 12) : []),
    ];
    const file = fileRuns(measure, problem, widest - 18);
    const widths = [
      ...title.map((line) => widthOf(measure, line)),
      Math.min(needed, widest),
      18 + widthOf(measure, file),
    ];
    return [ROOMY, TIGHT].map((spacing) => {
      const foot = file.length > 0 ? spacing.file + spacing.bottom : spacing.top;
      const height = spacing.top + title.length * spacing.title + 2 + rows.length * spacing.row + foot;
      const width = Math.ceil(Math.max(...widths)) + 2 * spacing.side;
      return { width, height, cost: cost + spacing.cost, title, rows, indent, file, spacing };
    });
  });
  forms.sort((a, b) => a.cost - b.cost);
  return forms.filter(
    (form, index) => !forms.slice(0, index).some(({ width, height }) => width <= form.width && height <= form.height),
  );
}

function rowOf(row: NoteRow | undefined, other: NoteRow | undefined, side: 'wrong' | 'near'): NoteText['rows'] {
  return row === undefined
    ? []
    : [{ label: muted(row.label), value: comparedRuns(row.value, other?.value ?? '', side) }];
}

/** A long value loses its start first, so that the part that differs stays. */
function fitted(measure: Measure, value: readonly Run[], width: number): readonly Run[] {
  const [first, ...rest] = value;
  if (first === undefined || first.isBold || widthOf(measure, value) <= width) return shortened(measure, value, width);
  const kept =
    Math.floor((width - widthOf(measure, rest.slice(0, 1))) / widthOf(measure, [{ ...first, text: '0' }])) - 2;
  const start = kept >= first.text.length - 1 ? first.text : `…${kept > 0 ? first.text.slice(-kept) : ''}`;
  return shortened(measure, [{ ...first, text: start }, ...rest], width);
}

function fileRuns(measure: Measure, { place }: Problem, width: number): readonly Run[] {
  if (place === undefined) return [];
  const name = place.file.split(/[\\/]/).at(-1) ?? '';
  const choices = [`${place.file}, line ${place.line}`, `${name}, line ${place.line}`, `${name}:${place.line}`];
  const whole = firstThatFits(
    measure,
    choices.map((text) => [{ text, ink: 'link' }]),
    width,
  );
  const line: Run = { text: `:${place.line}`, ink: 'link' };
  return whole.length > 0
    ? whole
    : [...shortened(measure, [{ text: name, ink: 'link' }], width - widthOf(measure, [line])), line];
}

export function paintNoteText(pen: Pen, { title, rows, indent, file, spacing }: NoteText, box: Box): void {
  const x = box.x + spacing.side;
  let y = box.y + spacing.top;
  for (const line of title) {
    pen.text(line, x, y + spacing.title / 2);
    y += spacing.title;
  }
  y += 2;
  for (const { label, value } of rows) {
    pen.text(label, x, y + spacing.row / 2);
    pen.text(value, x + indent, y + spacing.row / 2);
    y += spacing.row;
  }
  if (file.length === 0) return;
  pen.icon('file', { x: x + 6, y: y + spacing.file / 2 }, 'link', { size: 14 });
  pen.text(file, x + 18, y + spacing.file / 2);
}
