// Lays the report of a change out as one screen, worst first. The mildest effects are the first to shrink to their
// names.
import { wrappedRows } from '../../../base/text/wrapped-rows.ts';
import { fitted, type ScreenLine, type ScreenOptions } from '../../try/screen.ts';
import { type ChangeEffect, type EffectKind, effectTitles } from '../change-types.ts';
import { acceptingHint, type Comparison, type Folded, levelOf, placeText, type Summary, summaryOf } from './summary.ts';

type Piece = ScreenLine['body'][number];

interface Section {
  readonly title: string;
  /** The sections with the lowest number get their rows first. */
  readonly rank: number;
  /** `name` stands for an item that does not fit. */
  readonly items: readonly { readonly name?: string | undefined; readonly lines: readonly ScreenLine[] }[];
}

const MAX_ROWS = 40;
const MAX_ROWS_OF_A_LINE = 5;
const MAX_TOOLS = 6;
const BLANK: ScreenLine = { lead: [], body: [] };
const INDENT = piece('    ');
const LEVEL_SIGNS = {
  fails: sign('✗', 'bad'),
  question: sign('?', 'risky'),
  accepted: sign('!', 'faint'),
  risky: sign('!', 'risky'),
  harmless: sign('~', 'actor'),
};
const KIND_SIGNS: Partial<Record<EffectKind, Piece>> = {
  deleted: sign('-', 'risky'),
  created: sign('+', 'good'),
  repaired: sign('✓', 'good'),
};
const VERDICTS = {
  Broken: ['✗ ', 'bad'],
  'Open questions': ['? ', 'risky'],
  'The wiring holds': ['≈ ', 'actor'],
  'It runs': ['✓ ', 'good'],
} as const;

export function changeScreen(report: Comparison, options: ScreenOptions): readonly ScreenLine[] {
  const { columns, showsAll } = options;
  const summary = summaryOf(report, showsAll ? Infinity : undefined);
  const sections = sectionsOf(summary, options).filter(({ items }) => items.length > 0);
  const counts = new Map(sections.map((section) => [section, showsAll ? section.items.length : 0]));
  const draw = (): readonly ScreenLine[] => {
    const lines = [
      ...[...counts].flatMap(([section, count]) => sectionLines(section, count, columns)),
      ...closingLines(summary, options),
    ];
    const shown = showsAll ? lines : lines.map((line) => clipped(line, columns));
    const isCut =
      [...counts].some(([{ items }, count]) => count < items.length) ||
      shown.some((line, index) => line !== lines[index]);
    return isCut ? [...shown, { lead: [], body: [piece('--all shows everything.', 'faint')] }] : shown;
  };
  const grow = (section: Section): boolean => {
    const count = counts.get(section) ?? 0;
    if (count === section.items.length) return false;
    counts.set(section, count + 1);
    const fits = draw().reduce((sum, line) => sum + rowsOf(line, columns).length, 0) <= MAX_ROWS;
    if (!fits) counts.set(section, count);
    return fits;
  };
  const ranked = sections.toSorted((a, b) => a.rank - b.rank);
  // The worst effect, a question of each kind, and something that was not judged are always there.
  for (const section of ranked) if (!showsAll && (section === ranked[0] || section.rank === 1)) counts.set(section, 1);
  for (const section of ranked) if (counts.get(section) === 0 && !grow(section)) break;
  for (const rank of new Set(ranked.map((each) => each.rank))) {
    let growing = ranked.filter((each) => each.rank === rank && counts.get(each) !== 0);
    while (growing.length > 0) growing = growing.filter(grow);
  }
  return draw();
}

function piece(text: string, tone: Piece['tone'] = 'plain'): Piece {
  return { text: text.replaceAll(/[\r\n]+/g, ' '), tone };
}

function sign(character: string, tone: Piece['tone']): Piece {
  return piece(`  ${character} `, tone);
}

function rowsOf({ lead, body }: ScreenLine, columns: number): readonly (readonly Piece[])[] {
  return wrappedRows(body, Math.max(1, columns - (lead[0]?.text.length ?? 0)));
}

function clipped(line: ScreenLine, columns: number): ScreenLine {
  const rows = rowsOf(line, columns);
  if (rows.length <= MAX_ROWS_OF_A_LINE + 1) return line;
  return {
    ...line,
    body: [...rows.slice(0, MAX_ROWS_OF_A_LINE).flatMap((row) => [...row, piece(' ')]), piece('…', 'faint')],
  };
}

function sectionsOf({ groups, notJudged, assumed, result }: Summary, options: ScreenOptions): readonly Section[] {
  const ranks = { fails: 0, question: 1, risky: 2, accepted: 3, harmless: 3 };
  return [
    ...groups.map(({ kind, effects }) => ({
      title: effectTitles[kind],
      rank: effects.reduce((rank, { item }) => Math.min(rank, ranks[levelOf(item)]), ranks.harmless),
      items: effects.map((effect) => ({
        name: effect.item.object ? `${effect.item.object.kind} ${effect.item.object.name}` : effect.item.place?.file,
        lines: effectLines(effect, options),
      })),
    })),
    {
      title: 'Not judged',
      rank: 1,
      items: notJudged.map((each) => ({
        name: each.item.objects.map(({ kind, name }) => `${kind} ${name}`)[0] ?? each.item.place?.file,
        lines: placedLines(sign('?', 'risky'), each, 'faint', options),
      })),
    },
    {
      title: 'Assumed',
      rank: result === 'The wiring holds' ? 3 : 4,
      items: assumed.map((text) => ({ lines: [{ lead: [sign('≈', 'actor')], body: [piece(text)] }] })),
    },
  ];
}

function effectLines(effect: Folded<ChangeEffect>, options: ScreenOptions): readonly ScreenLine[] {
  const { kind, advice, acceptWith } = effect.item;
  const level = levelOf(effect.item);
  const mark = (level === 'harmless' ? KIND_SIGNS[kind] : undefined) ?? LEVEL_SIGNS[level];
  if (level === 'accepted')
    return placedLines(mark, { ...effect, scope: `${effect.scope} [accepted]`.trim() }, 'faint', options);
  const hint = acceptingHint(effect.item);
  const scope =
    hint === undefined && acceptWith !== undefined ? `${effect.scope}  [${acceptWith}]`.trim() : effect.scope;
  return [
    ...placedLines(mark, { ...effect, scope }, level === 'harmless' ? 'faint' : 'strong', options),
    ...(advice.text === '' ? [] : [{ lead: [piece('    → ', 'good')], body: [piece(advice.text)] }]),
    ...(hint === undefined ? [] : [{ lead: [INDENT], body: [piece(`${hint.lead} ${hint.flag}`, 'faint')] }]),
  ];
}

/** A strong place comes first, as for the mistakes of a try. A faint one follows its sentence. */
function placedLines(
  mark: Piece,
  { item, places, scope }: Folded<{ readonly text: string }>,
  tone: 'strong' | 'faint',
  { columns, showsAll }: ScreenOptions,
): readonly ScreenLine[] {
  const room = columns - mark.text.length;
  const files = fitted(places.map(placeText), showsAll ? Infinity : room - scope.length - 2);
  const [where, what] = [
    [piece(files, tone), piece(files && scope ? `  ${scope}` : scope, 'faint')],
    [piece(item.text)],
  ];
  if (files + scope === '') return [{ lead: [mark], body: what }];
  const joined = { lead: [mark], body: [...what, piece('  '), ...where] };
  if (tone === 'faint' && rowsOf(joined, columns).length === wrappedRows(what, room).length) return [joined];
  return (tone === 'strong' && files !== '' ? [where, what] : [what, where]).map((body, index) => ({
    lead: [index === 0 ? mark : INDENT],
    body,
  }));
}

function sectionLines({ title, items }: Section, count: number, columns: number): readonly ScreenLine[] {
  if (count === 0) return [];
  const names = items.slice(count).flatMap(({ name }) => name ?? []);
  const rest =
    names.length === items.length - count
      ? `also ${fitted([...new Set(names)], columns - 9)}`
      : `and ${items.length - count} more`;
  return [
    {
      lead: [],
      body: [piece(title, 'strong'), piece(count < items.length ? `  ${count} of ${items.length}` : '', 'faint')],
    },
    ...items.slice(0, count).flatMap(({ lines }) => lines),
    ...(count < items.length && names.length > 0 ? [{ lead: [sign('…', 'faint')], body: [piece(rest)] }] : []),
    BLANK,
  ];
}

function closingLines(
  { tools, shared, result, verdict, caveat, counts, compared }: Summary,
  { columns, showsAll }: ScreenOptions,
): readonly ScreenLine[] {
  const [mark, tone] = VERDICTS[result];
  // A row never ends between a number and its noun.
  const rows = [counts.length === 0 ? `${verdict}.` : `${verdict}:`];
  for (const [index, count] of counts.entries()) {
    const [last = '', part] = [rows.pop(), `${count}${index === counts.length - 1 ? '.' : ','}`];
    rows.push(...(`${mark}${last} ${part}`.length > columns ? [last, part] : [`${last} ${part}`]));
  }
  return [
    ...[...(showsAll ? tools : tools.slice(0, MAX_TOOLS)), ...shared].map((text) => ({
      lead: [],
      body: [piece(text)],
    })),
    ...rows.map((row, index) => ({ lead: [piece(index === 0 ? mark : '  ', tone)], body: [piece(row, tone)] })),
    ...(caveat === '' ? [] : [{ lead: [piece('  ')], body: [piece(caveat)] }]),
    { lead: [], body: [piece(compared, 'faint')] },
  ];
}
