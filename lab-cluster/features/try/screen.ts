// Lays the report of a try out as one screen. The sections give up their last items until all fit.
import { counted, listed } from '../../base/text/phrases.ts';
import { grouped } from '../../manifests/application/surroundings.ts';
import { confirmSentence } from '../runner/result/confirm-command.ts';
import type { Finding, Question } from '../runner/result/ledger.ts';
import { needRows } from './need-rows.ts';
import type { Result, TryCause, TryReport } from './try-types.ts';
import { chosenRelease, releaseTitle } from '../../api/shared/releases/choice.ts';
import { nameKey, titleOf } from '../../manifests/application/object-names.ts';

type Tone = 'plain' | 'faint' | 'strong' | 'actor' | 'good' | 'risky' | 'bad';

interface Piece {
  readonly text: string;
  readonly tone: Tone;
}

/** A `body` that does not fit continues below its own beginning. */
export interface ScreenLine {
  readonly lead: readonly Piece[];
  readonly body: readonly Piece[];
}

export interface ScreenOptions {
  readonly columns: number;
  readonly showsAll: boolean;
}

type Item = readonly ScreenLine[];

interface Section {
  readonly title: string;
  /** Its share of a full screen. */
  readonly weight: number;
  readonly items: readonly Item[];
}

const MAX_ROWS = 38;
/** With more workloads or requests, those without a problem share a line. */
const MAX_LISTED = 6;
const MAX_COLUMN = 44;
const SIGNS: Readonly<Record<Result, Piece>> = {
  broken: piece('  ✗ ', 'bad'),
  'not-judged': piece('  ? ', 'risky'),
  works: piece('  ✓ ', 'good'),
  assumed: piece('  ≈ ', 'actor'),
};
const CAUSE_SIGNS = { mistake: SIGNS.broken, limit: SIGNS['not-judged'], warning: piece('  ! ', 'risky') };
const INDENT = piece('    ');
const ARROW = piece('    → ', 'good');

export function screenLines(report: TryReport, { columns, showsAll }: ScreenOptions): readonly ScreenLine[] {
  const sections = sectionsOf(report, showsAll ? Infinity : Math.max(40, columns - 4)).filter(
    ({ items }) => items.length > 0,
  );
  const shown = sections.map((section) => ({
    ...section,
    count: showsAll ? section.items.length : Math.min(MAX_ROWS, section.items.length),
  }));
  const widthOf = (pieces: readonly Piece[]): number => pieces.reduce((sum, { text }) => sum + text.length, 0);
  const linesOf = ({ title, items, count }: (typeof shown)[number]): Item => [
    {
      lead: [],
      body: [piece(title, 'strong'), piece(count < items.length ? `  ${count} of ${items.length}` : '', 'faint')],
    },
    ...items.slice(0, count).flat(),
    { lead: [], body: [] },
  ];
  const rowsOf = (section: (typeof shown)[number]): number =>
    linesOf(section).reduce(
      (sum, { lead, body }) => sum + Math.max(1, Math.ceil(widthOf(body) / Math.max(1, columns - widthOf(lead)))),
      0,
    );
  while (!showsAll && shown.reduce((sum, section) => sum + rowsOf(section), 0) > MAX_ROWS) {
    const [fullest] = shown
      .filter(({ count }) => count > 1)
      .toSorted((a, b) => rowsOf(b) / b.weight - rowsOf(a) / a.weight);
    if (fullest === undefined) break;
    fullest.count--;
  }
  const scope = `Tried ${counted(report.objects, 'object')} of ${counted(report.applications.length, 'application')} on simulated ${releaseTitle(chosenRelease(report))}.`;
  const hint = piece(`${scope}${showsAll ? '' : ' --all shows everything.'}`, 'faint');
  const caveat = report.caveat === '' ? [] : [piece(report.caveat)];
  const lastLines = [conclusion(report), ...caveat, hint].map((text) => ({ lead: [], body: [text] }));
  return [...shown.flatMap(linesOf), ...lastLines];
}

function piece(text: string, tone: Tone = 'plain'): Piece {
  return { text, tone };
}

/** `width`: of a list of names. */
function sectionsOf(report: TryReport, width: number): readonly Section[] {
  const causes = (wanted: TryCause['type']): readonly Item[] =>
    report.causes
      .filter(({ type, question }) => type === wanted && question === undefined)
      .map((cause) => causeItem(cause, CAUSE_SIGNS[wanted], width));
  const isSpread = new Set(report.workloads.map(({ namespace }) => namespace)).size > 1;
  const notRun = new Set(report.notRun.map(nameKey));
  const workloads = report.workloads.map(({ kind, namespace, name, result, state }) => ({
    hasRun: !notRun.has(nameKey({ kind, namespace, name })),
    result,
    name,
    cells: [`${kind} ${name}`, state, isSpread ? `in ${namespace}` : ''],
  }));
  const requests = report.requests.map(({ entry, url, result, answer }) => ({
    result,
    name: url.replace(/^\w+:\/\/|\/$/g, ''),
    cells: [url, answer, titleOf(entry)],
  }));
  const needs = needRows(report, width === Infinity ? 'long' : 'short');
  const caveats = new Set(report.needs.flatMap(({ caveat }) => caveat ?? []));
  if (report.commands === undefined && needs.some(({ label }) => label === 'Images'))
    caveats.add('For the commands that build and deploy all this, add --commands kind, minikube or registry');
  const labelWidth = Math.max(...needs.map(({ label }) => label.length)) + 2;
  return [
    {
      title: 'Workloads',
      weight: MAX_ROWS,
      items: [true, false].flatMap((ran) =>
        resultItems(
          workloads.filter(({ hasRun }) => hasRun === ran),
          width,
          ran ? 'up' : 'not run',
        ),
      ),
    },
    { title: 'Requests', weight: 3, items: resultItems(requests, width, 'answered') },
    { title: 'Mistakes', weight: MAX_ROWS, items: causes('mistake') },
    {
      title: 'Open questions',
      weight: MAX_ROWS,
      items: report.questions.map((question) => questionItem(question, report.root, width)),
    },
    { title: 'Warnings', weight: 3, items: causes('warning') },
    {
      title: 'Assumed',
      weight: 3,
      items: assumedTexts(report, width).map((text) => [{ lead: [SIGNS.assumed], body: [piece(text)] }]),
    },
    {
      title: 'Left out',
      weight: 2,
      items: report.leftOut.map((text) => [{ lead: [piece('  · ', 'faint')], body: [piece(text)] }]),
    },
    {
      title: 'Your cluster needs',
      weight: 4,
      items: [
        ...needs.map(({ label, names }) => [
          { lead: [piece(`  ${label.padEnd(labelWidth)}`, 'actor')], body: [piece(fitted(names, width - labelWidth))] },
        ]),
        ...[...caveats].map((text) => [{ lead: [piece('  ')], body: [piece(`${text}.`, 'faint')] }]),
      ],
    },
  ];
}

/** As many of the names as fit, and at least one. */
export function fitted(names: readonly string[], width: number): string {
  const textOf = (count: number): string =>
    count < names.length
      ? `${names.slice(0, count).join(', ')} and ${names.length - count} more`
      : listed(names, Infinity);
  let count = Math.min(names.length, Math.max(1, width));
  while (count > 1 && textOf(count).length > width) count--;
  return textOf(count);
}

interface ResultRow {
  readonly result: Result;
  readonly name: string;
  readonly cells: readonly string[];
}

function resultItems(rows: readonly ResultRow[], width: number, success: string): readonly Item[] {
  const byResult = grouped(rows, ({ result }) => [result]);
  const isFolded = (result: Result): boolean =>
    width !== Infinity && rows.length > MAX_LISTED && (byResult.get(result) ?? []).length > 2;
  const single = rows.filter(({ result }) => !isFolded(result));
  const cell = ({ cells }: ResultRow, at: number): string =>
    `${(cells[at] ?? '').padEnd(Math.min(MAX_COLUMN, Math.max(...single.map((row) => row.cells[at]?.length ?? 0))))}  `;
  const words = { broken: 'failed', 'not-judged': 'not judged', works: success, assumed: success };
  return (Object.keys(SIGNS) as Result[]).flatMap((result): readonly Item[] => {
    const [same = [], lead] = [byResult.get(result), [SIGNS[result]]];
    if (!isFolded(result))
      return same.map((row) => [
        { lead, body: [piece(cell(row, 0) + cell(row, 1)), piece(row.cells[2] ?? '', 'faint')] },
      ]);
    const count = `${same.length} ${words[result]}: `;
    return [
      [
        {
          lead,
          body: [
            piece(
              count +
                fitted(
                  same.map(({ name }) => name),
                  width - count.length,
                ),
            ),
          ],
        },
      ],
    ];
  });
}

function questionItem(question: Question, root: string, width: number): Item {
  // The sentence of a made-up value names all objects itself.
  const objects = question.type === 'made-up-value' ? [] : question.objects;
  const lines = causeItem({ ...question, objects }, SIGNS['not-judged'], width);
  return question.need === undefined
    ? lines
    : [...lines, { lead: [ARROW], body: [piece(confirmSentence([question.need], root))] }];
}

function causeItem({ name, text, advice, places, objects }: Omit<Finding, 'id'>, sign: Piece, width: number): Item {
  const where = fitted(
    places.map(({ file, line }) => `${file}:${line}`),
    width - name.length - 4,
  );
  const others = objects.slice(name === 'invalid' ? 0 : 1).map(titleOf);
  const bodies = [
    ...(where === ''
      ? []
      : [[piece(where, 'strong'), piece(name === 'outside-simulation' ? '' : `  [${name}]`, 'faint')]]),
    [piece(text)],
    ...(others.length === 0 ? [] : [[piece(`Affects ${fitted(others, width - 9)}.`, 'faint')]]),
  ];
  const lines = bodies.map((body, index) => ({ lead: [index === 0 ? sign : INDENT], body }));
  return advice === '' ? lines : [...lines, { lead: [ARROW], body: [piece(advice)] }];
}

export function assumedTexts(
  { imageMatches, unknownImages, storedKinds, assumptions }: TryReport,
  width: number,
): readonly string[] {
  const list = (start: string, names: readonly string[]): readonly string[] =>
    names.length === 0 ? [] : [`${start}${fitted(names, width - start.length - 1)}.`];
  const images =
    width === Infinity
      ? unknownImages
      : [...new Set(unknownImages.map((image) => image.replace(/^.*\/|[:@][^/]*$/g, '')))];
  return [
    ...list('Placeholders ran instead of these images: ', images),
    ...imageMatches,
    ...list('No operator ran for ', storedKinds),
    ...assumptions.map(({ text, objects }) =>
      objects.length === 0 ? text : `${fitted(objects.map(titleOf), width / 3)}: ${text}`,
    ),
  ];
}

function isGood({ result }: { readonly result: Result }): boolean {
  return result === 'works' || result === 'assumed';
}

export function countUp({ workloads, notRun }: TryReport): number {
  const idle = new Set(notRun.map(nameKey));
  return workloads.filter((workload) => isGood(workload) && !idle.has(nameKey(workload))).length;
}

function conclusion(report: TryReport): Piece {
  const { outcome, title, workloads, causes, questions, until, notRun, needs } = report;
  const mistakes = causes.filter(({ type }) => type === 'mistake');
  const warnings = causes.filter(({ type, question }) => type === 'warning' && question === undefined);
  const some = ({ length }: readonly unknown[], noun: string): readonly string[] =>
    length === 0 ? [] : [counted(length, noun)];
  const facts = [
    ...some(mistakes, 'mistake'),
    ...some(questions, 'question'),
    workloads.length === 0 ? 'no workload to run' : `${countUp(report)} of ${counted(workloads.length, 'workload')} up`,
    ...(notRun.length > 0 ? [`${notRun.length} not run`] : []),
    ...some(warnings, 'warning'),
    ...(until === undefined ? [] : [`${until.condition} ${until.isMet ? 'reached' : 'not reached'}`]),
  ].join(', ');
  if (outcome === 'failed') return piece(`✗ ${title}: ${facts}.`, 'bad');
  if (outcome === 'not-judged') return piece(`? ${title}: ${facts}.`, 'risky');
  const text = `${title}${needs.length === 0 ? '' : ', if your cluster has what it needs'}: ${facts}.`;
  return report.caveat === '' ? piece(`✓ ${text}`, 'good') : piece(`≈ ${text}`, 'actor');
}
