// Tests the row of CodeLenses for each state of an object, and for each forecast of its Apply. The answers are
// model-labelled.
import path from 'node:path';
import { expect, test } from 'vitest';
import type { Forecast } from '../../../lab-cluster/index.ts';
import type { ManifestOutline } from '../../../lab-cluster/manifests/validation/manifest-types.ts';
import { expectCaseFile } from '../../../lab-cluster/testing/fixtures/case-file.ts';
import { fromYaml } from '../../../lab-cluster/testing/fixtures/from-yaml.ts';
import { readObjectLine } from '../../../lab-cluster/testing/fixtures/object-line.ts';
import { type NamedFacts, variantFacts } from '../../../lab-cluster/testing/fixtures/variant-facts.ts';
import { Secrecy } from '../../activity/secrecy.ts';
import type { App } from '../../app.ts';
import { announcementOf } from './effect-words.ts';
import { createAction, lensesOfRow, type State, withoutEffects } from './lens-row.ts';
import { objectRow, type Presence, type RowContext } from './object-row.ts';
import { shownRow } from './shown-row.ts';

type Stored = Exclude<Presence, string>;

interface Case extends Partial<RowContext> {
  readonly outline?: Partial<ManifestOutline>;
  readonly presence?: Presence;
  readonly stored?: Partial<Stored>;
  /** Null while the cluster has not answered. */
  readonly forecasts?: readonly Partial<Forecast>[] | null;
  readonly failure?: string;
  readonly hidesEffects?: boolean;
}

const OUTLINE = fromYaml<ManifestOutline>('start: 0, name: web, items: 0, note: "", isTemplate: false');
const CONTEXT = fromYaml<RowContext>('uri: web.yaml, showsPast: false, hasVerdicts: true, canOpenPorts: false');
const SAME = fromYaml<Forecast>(
  'names: {kind: Deployment, name: web}, relation: same, effects: [], webhooks: [], outdatedPods: 0',
);

const completed = (forecasts: readonly Partial<Forecast>[]): readonly Forecast[] =>
  forecasts.map((each) => ({ ...SAME, ...each }));

function windowThat({ hasVerdicts }: Partial<RowContext>): App {
  const secrecy = new Secrecy();
  secrecy.hide(hasVerdicts === false ? 'causes' : 'nothing');
  const commands = ['why', 'lookInside', 'rehearse'].map((name) => ({ id: `kubelab.${name}`, reveals: 'causes' }));
  return { secrecy, commands } as unknown as App;
}

/** A line has the object, and then the fields of `Case`. */
function rowFacts(line: string): NamedFacts {
  const [written = '', fields = ''] = line.split(' | ');
  const { first: object } = readObjectLine(written);
  const { outline, presence, stored, forecasts = [{}], failure, hidesEffects, ...context } = fromYaml<Case>(fields);
  const ref = { plural: `${object.kind.toLowerCase().replace(/s$/, 'se')}s`, namespace: 'default', name: 'web' };
  const found = presence ?? { ref, object, problem: undefined, assumption: undefined, ...stored };
  const forecast =
    forecasts === null ? undefined : { objects: completed(forecasts), ...(failure !== undefined && { failure }) };
  const whole = objectRow({ ...OUTLINE, kind: object.kind, ...outline }, found, { ...CONTEXT, ...context }, forecast);
  const row = hidesEffects === true ? withoutEffects(whole) : shownRow(windowThat(context), whole);
  const lenses = lensesOfRow(row);
  expect(row.state?.text ?? '').toContain(row.state?.gist?.replace(/ now$/, '') ?? '');
  const [target] = (row.state?.arguments ?? []) as readonly Partial<Stored['ref']>[];
  return {
    row: lenses.map(({ title }) => title).join(' | '),
    tooltip: row.state && lenses[1]?.tooltip?.replaceAll('\n', ' | '),
    click: [row.state?.command, target?.plural].join(' ').trim(),
    menu: row.menu.map(({ title }) => title).join(', '),
  };
}

function effectFacts(line: string): NamedFacts {
  const { endings, lines } = announcementOf(completed(fromYaml<Case>(`forecasts: [${line}]`).forecasts ?? []));
  return { titles: [...new Set(endings)].map((ending) => `Apply${ending}`).join(' | '), tooltip: lines.join(' | ') };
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

const action = (title: string) => createAction('play', title, title, '');
const requests = [action('Open My App'), action('Send Request')];
const titlesOf = (row: Parameters<typeof lensesOfRow>[0]): string =>
  lensesOfRow(row)
    .map(({ title }) => title.replace(/^\$\S+\s/, ''))
    .join(' | ');

test.each<[State, string]>([
  [{ mark: 'plain', text: 'edited' }, 'Apply File (2 objects) | Apply | edited | More… | Diff'],
  [{ mark: 'plain', text: 'not in the cluster' }, 'Apply File (2 objects) | Apply | More… | not in the cluster'],
  [
    { mark: 'plain', text: '12 pods run an older version' },
    'Apply File (2 objects) | More… | 12 pods run an older version',
  ],
  [
    {
      mark: 'failing',
      isProblem: true,
      text: '0/3 ready, failing: CreateContainerError',
      gist: 'failing: CreateContainerError',
    },
    'Apply File | More… | failing: CreateContainerError | Diff',
  ],
])('a crowded first row drops details, and changes no word: %j', (state, expected) => {
  const applyFile = { ...action('Apply File'), detail: ' (2 objects)' };
  const row = {
    subject: '',
    applyFile,
    apply: action('Apply'),
    state,
    suggested: action('Diff'),
    menu: [action('Diff')],
  };
  expect(titlesOf(row)).toBe(expected);
  const menu = lensesOfRow(row).find(({ title }) => title === 'More…')?.arguments?.[1];
  expect(menu).toEqual(expected.includes('| Apply |') ? row.menu : [row.apply, ...row.menu]);
});

test.each([
  ['10.96.0.80:80', undefined, 'Apply | 10.96.0.80:80 | Open My App | More… | Send Request'],
  ['has no external address', action('Why?'), 'Apply | has no external address | Why? | More… | Open My App'],
])('the row of a Service with the state "%s" keeps Open My App', (text, why, expected) => {
  const state = { mark: 'plain', isProblem: why !== undefined, text } as const;
  expect(
    titlesOf({ subject: '', apply: action('Apply'), state, suggested: why ?? requests[0], requests, menu: requests }),
  ).toBe(expected);
});

test.each([
  [[': adds 2 pods'], 'edited', 'Apply: adds 2 pods | edited | What if? | More…'],
  [
    [': replaces 2 pods, adds 2 pods', ': replaces 2 pods, …'],
    'edited',
    'Apply: replaces 2 pods, … | What if? | More… | edited',
  ],
  [
    [': replaces 2 pods'],
    'changed in the cluster',
    'Apply: replaces 2 pods | What if? | More… | changed in the cluster',
  ],
  [
    [': needs namespace a-namespace-with-a-long-name first'],
    'edited',
    'What if? | More… | Apply: needs namespace a-namespace-with-a-long-name first | edited',
  ],
])('What if? and More… stay in sight beside the effect %j and the state "%s"', (endings, text, expected) => {
  const trial = action('What if?');
  const state = { mark: 'differs', text } as const;
  expect(
    titlesOf({ subject: '', apply: action('Apply'), endings, state, trial, suggested: undefined, menu: [trial] }),
  ).toBe(expected);
});
