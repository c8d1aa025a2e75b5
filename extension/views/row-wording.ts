// Chooses the longest wording of a tree row that fits the side bar. VS Code does not report its width, so this assumes the default. Pure.
import { tableMeasure } from '../../lab-cluster/pictures/table-measure.ts';
import { shortKind, withShortNames } from '../../lab-cluster/pictures/legend/short-names.ts';
import { wordCuts } from '../commands/picker-width.ts';
import { shownState } from '../kube/summary.ts';
import type { TreeNode } from './tree-node.ts';
import { detailsOf } from './tree-rows.ts';

interface Wording {
  readonly label: string;
  readonly details: string;
}

/** The room for the label and the details of a top row, in a side bar of 300 pixels. */
const ROW_PX = 217;
const INDENT_PX = 8;

const LAST_CLAUSE = /, [^,]*$/;
/** Each step shortens the result of the one before. None may make a state look better than it is. */
const STEPS: readonly (readonly [RegExp, string])[] = [
  [/^Ready, (?=cordoned)/, ''],
  [LAST_CLAUSE, ''],
  [LAST_CLAUSE, ''],
  [/^has /, ''],
  [/^node ports? /, ':'],
  [/^127\.0\.0\.1:/, 'local port '],
  [/^[\d.]+:(?=\d+,)/, 'ports '],
  [/^[\d.]+:/, 'port '],
  [/^ports? [\d,]+$/, ''],
  [/(?<=\d) ready$/, ''],
  [/^LoadBalancer (?=\w+$)/, ''],
];

/** `depth` is 0 for a top row. If nothing fits, the row keeps its full text for users who widen the side bar. */
export function wordingOf(spoken: TreeNode, depth: number): Wording {
  // A row carries only the sign, and its tooltip says what is assumed.
  const row = { ...spoken, description: spoken.description.replace(/,? assumed$/, '') };
  const full = { label: row.label, details: detailsOf(row) };
  const fits = ({ label, details }: Wording): boolean =>
    tableMeasure(label, 13, 'regular') + tableMeasure(details, 11.7, 'regular') <= ROW_PX - depth * INDENT_PX;
  if (row.kind === undefined || fits(full)) return full;
  if (row.pod !== undefined) return podWording(row, row.pod, fits);
  if (row.component !== undefined) return componentWordings(row).find(fits) ?? { ...full, details: `Comp. · ${row.description}` };
  const wordings = objectTexts(row, row.kind).map((details) => ({ ...full, details }));
  return wordings.find(fits) ?? full;
}

/** Restarts, node and age always follow. If the state leaves them no room, they show when the user widens the side bar. */
function podWording(row: TreeNode, { node, age, restarts }: NonNullable<TreeNode['pod']>, fits: (wording: Wording) => boolean): Wording {
  const facts = [restarts > 0 ? `↻${restarts}` : '', node, age].filter((fact) => fact !== '');
  const withFacts = ({ label, details }: Wording): Wording => ({ label, details: [details, ...facts].join(' · ') });
  const labelled = (details: string): readonly Wording[] => [row.label, withShortNames(row.label)].map((label) => ({ label, details }));
  const description = row.description.replace(/, \d+ restarts?/, '');
  // A full count implies "ready". Every other state keeps its word and its reason.
  const count = description.replace(/(?<=\d) ready$/, '');
  const whole = [`Pod · ${description}`, `Pod · ${count}`].flatMap(labelled);
  return whole.map(withFacts).find(fits) ?? withFacts(whole.find(fits) ?? { label: withShortNames(row.label), details: `Pod · ${count}` });
}

/** Details go first, and then the kind, which the icon also shows. A kind is never abbreviated. */
function objectTexts({ description, health, state: own }: TreeNode, kind: string): readonly string[] {
  const sign = description.startsWith('≈') ? '≈' : '';
  let state = description.slice(sign.length).trim();
  const states = [state, ...STEPS.map(([pattern, shorter]) => (state = state.replace(pattern, shorter)))].map((text) =>
    `${sign} ${text}`.trim(),
  );
  // In a stuck rollout all old pods are ready, so the count alone would look healthy.
  const honest = /^(\d+)\/\1, (?:failing|waiting)$/.test(description) ? [description] : states;
  const mark = health === 'bad' ? (shownState(health, own) ?? '') : sign;
  const name = shortKind(kind);
  const withKind = (texts: readonly string[]): readonly string[] => [
    ...texts.map((text) => (text === sign ? `${name} ${text}`.trim() : `${name} · ${text}`)),
    `${name} ${texts.at(-1)}`.trim(),
  ];
  return [...withKind(honest), ...withKind([mark]), ...honest.filter((text) => text !== ''), mark];
}

/** Any part of a component's state may be its problem, so the name is shortened instead. */
function componentWordings(row: TreeNode): readonly Wording[] {
  const numbered = row.description.replace(/\bcontrol-plane(?:-(\d+))?,?/, (_, number = '1') => `#${number}`);
  const texts = [row.description, numbered].map((description) => detailsOf({ ...row, description, kind: 'Comp.' }));
  const labels = [row.label, ...wordCuts(row.label.replace(/^kube-/, ''), /-(?=[a-z])/g)];
  return labels.flatMap((label) => texts.map((details) => ({ label, details })));
}
