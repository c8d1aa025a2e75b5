// Tests the row of CodeLenses for each state of an object, and for each forecast of its Apply. The answers are model-labelled.
import path from 'node:path';
import { expect, test } from 'vitest';
import type { Forecast } from '../../../lab-cluster/index.ts';
import type { ManifestOutline } from '../../../lab-cluster/manifests/validation/manifest-types.ts';
import { expectCaseFile } from '../../../lab-cluster/testing/fixtures/case-file.ts';
import { fromYaml } from '../../../lab-cluster/testing/fixtures/from-yaml.ts';
import { readObjectLine } from '../../../lab-cluster/testing/fixtures/object-line.ts';
import { type NamedFacts, variantFacts } from '../../../lab-cluster/testing/fixtures/variant-facts.ts';
import { announcementOf } from './effect-words.ts';
import { createAction, lensesOfRow, ROW_CHARACTERS, widthOf } from './lens-row.ts';
import { objectRow, type Presence, type RowContext } from './object-row.ts';

type Stored = Exclude<Presence, string>;

interface Case extends Partial<RowContext> {
  readonly outline?: Partial<ManifestOutline>;
  readonly presence?: Presence;
  readonly stored?: Partial<Stored>;
  /** Null while the cluster has not answered. */
  readonly forecasts?: readonly Partial<Forecast>[] | null;
  readonly failure?: string;
}

const OUTLINE = fromYaml<ManifestOutline>('start: 0, name: web, items: 0, note: "", isTemplate: false');
const CONTEXT = fromYaml<RowContext>('uri: web.yaml, showsPast: false, hidesCauses: false, hidesEffects: false, canOpenPorts: false');
const SAME = fromYaml<Forecast>('names: {kind: Deployment, name: web}, relation: same, effects: [], webhooks: [], outdatedPods: 0');

const completed = (forecasts: readonly Partial<Forecast>[]): readonly Forecast[] => forecasts.map((each) => ({ ...SAME, ...each }));

/** A line has the object, and then the fields of `Case`. */
function rowFacts(line: string): NamedFacts {
  const [written = '', fields = ''] = line.split(' | ');
  const { first: object } = readObjectLine(written);
  const { outline, presence, stored, forecasts = [{}], failure, ...context } = fromYaml<Case>(fields);
  const ref = { plural: `${object.kind.toLowerCase().replace(/s$/, 'se')}s`, namespace: 'default', name: 'web' };
  const found = presence ?? { ref, object, problem: undefined, assumption: undefined, ...stored };
  const forecast = forecasts === null ? undefined : { objects: completed(forecasts), ...(failure !== undefined && { failure }) };
  const row = objectRow({ ...OUTLINE, kind: object.kind, ...outline }, found, { ...CONTEXT, ...context }, forecast);
  const lenses = lensesOfRow(row);
  expect(widthOf(lenses)).toBeLessThanOrEqual(ROW_CHARACTERS);
  const [target] = (row.state?.arguments ?? []) as readonly Partial<Stored['ref']>[];
  return {
    row: lenses.map(({ title }) => title).join(' | '),
    short: row.state?.short,
    tooltip: row.state && lenses[1]?.tooltip?.replaceAll('\n', ' | '),
    click: [row.state?.command, target?.plural].join(' ').trim(),
    menu: row.menu.map(({ title }) => title).join(', '),
  };
}

function effectFacts(line: string): NamedFacts {
  const { endings, lines } = announcementOf(completed(fromYaml<Case>(`forecasts: [${line}]`).forecasts ?? []));
  return { titles: endings.map((ending) => `Apply${ending}`).join(' | '), tooltip: lines.join(' | ') };
}

test.each([
  ['rows', rowFacts],
  ['effects', effectFacts],
])('gives the words for each case in %s.txt', (name, factsOf) =>
  expectCaseFile(path.join(import.meta.dirname, 'testdata', `${name}.txt`), (line) => variantFacts(line, factsOf)),
);

test.each([
  [12, 'Resumes it.'],
  [14, 'And 2 more.'],
])('ends a tooltip for %i effects with "%s"', (length, last) => {
  const effects = Array.from({ length }, () => ({ type: 'resumes' }) as const);
  expect(announcementOf([{ ...SAME, effects }]).lines.at(-1)).toBe(last);
});

test.each([
  ['10.96.0.80:80', 'More…'],
  ['reaches no server', '…'],
])('the first row of a file makes room for Open and Send beside "%s"', (text, more) => {
  const action = (title: string, short = title) => ({ ...createAction('play', title, title, ''), short });
  const apply = [action('Apply file (2 objects)', 'Apply file'), action('Apply')];
  const requests = [action('Open'), action('Send request', 'Send')];
  const lenses = lensesOfRow({ subject: '', apply, state: { mark: 'plain', text }, suggested: requests[0], requests, menu: requests });
  expect(lenses.map(({ title }) => title.replace(/^\$\S+\s/, ''))).toEqual(['Apply file', 'Apply', text, 'Open', 'Send', more]);
});

test.each(['has no external address', 'selects no pod, because none has the label app=web'])(
  'a row with the problem "%s" keeps Why?, Open and Send',
  (text) => {
    const action = (title: string) => createAction('play', title, title, '');
    const requests = [action('Open'), action('Send')];
    const lenses = lensesOfRow({
      subject: '',
      apply: [action('Apply')],
      state: { mark: 'failing', isProblem: true, text },
      suggested: action('Why?'),
      requests,
      menu: requests,
    });
    expect(lenses.slice(2, -1).map(({ command }) => command)).toEqual(['kubelab.Why?', 'kubelab.Open', 'kubelab.Send']);
    expect(lenses[1]?.title).toContain(text.slice(0, 23));
    expect(widthOf(lenses)).toBeLessThanOrEqual(ROW_CHARACTERS);
  },
);
