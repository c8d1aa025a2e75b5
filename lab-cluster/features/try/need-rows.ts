// Sorts what the real cluster needs into a few labelled rows.
import { projectOf } from '../../api/known/projects.ts';
import { counted } from '../../base/text/phrases.ts';
import { grouped } from '../../manifests/application/surroundings.ts';
import { needDetail, needTitle } from '../../manifests/project/needs/need-text.ts';
import { shownName } from '../../manifests/project/values/stand-in-values.ts';
import type { ReportedNeed, TryReport } from './try-types.ts';

export interface NeedRow {
  readonly label: string;
  readonly names: readonly string[];
}

/** In the order of the screen. The first pattern that matches the kind decides. */
const LABELS: readonly (readonly [label: string, kinds: RegExp])[] = [
  ['Secrets', /^Secret$/],
  ['ConfigMaps', /^ConfigMap$/],
  ['Add-ons', /^CustomResourceDefinition$|Issuer$|SecretStore$/],
  ['Storage', /storage|claim|host path|NFS/i],
  ['Routing', /ingress|gateway|balancer|cluster IP/i],
  ['Namespaces', /^Namespace$/],
  ['Services', /^Service$/],
  ['Images', /^image$/],
  ['Access', /Account|Role/],
  ['Nodes', /./],
];

/** `long`: a row for each need. `card`: one row for each label, whose texts make sense without it. */
export function needRows(
  { needs: listed, builtImages = [], room }: Pick<TryReport, 'needs' | 'builtImages' | 'room'>,
  form: 'short' | 'long' | 'card',
): readonly NeedRow[] {
  const otherImages = builtImages.filter(
    (image) => !listed.some(({ kind, name }) => kind === 'image' && name === image),
  );
  const needs = [
    ...listed,
    ...otherImages.map((name): ReportedNeed => ({ kind: 'image', name, text: name, neededBy: [] })),
  ];
  // The user must act on those that nothing makes.
  const sorted = needs.toSorted((a, b) => Number(a.madeFrom !== undefined) - Number(b.madeFrom !== undefined));
  const groups = grouped(sorted, ({ kind }) =>
    LABELS.flatMap(([label, kinds]) => (kinds.test(kind) ? [label] : [])).slice(0, 1),
  );
  const rows = LABELS.flatMap(([label]): readonly NeedRow[] => {
    const own = groups.get(label) ?? [];
    if (form === 'long')
      return own.map((need, index) => ({ label: index === 0 ? label : '', names: [longText(need)] }));
    if (form === 'card') return [{ label, names: [...new Set(own.map(cardText))] }];
    return [{ label, names: [...new Set(own.map((need) => shortText(need, own.length)))] }];
  });
  const memory = room.memoryMi < 1024 ? `${room.memoryMi} MiB` : `${Math.ceil(room.memoryMi / 102.4) / 10} GiB`;
  const amounts = [
    ...(room.nodes > 1 ? [`${room.nodes} nodes`] : []),
    ...(room.cpus > 0 ? [counted(room.cpus, 'CPU')] : []),
    ...(room.memoryMi > 0 ? [`${memory} of memory`] : []),
  ];
  return [...rows, { label: 'Room', names: amounts }].filter(({ names }) => names.length > 0);
}

function longText(need: ReportedNeed): string {
  return (
    needTitle(need) +
    needDetail(need, Infinity) +
    (need.namespace === undefined ? '' : `, in the namespace ${need.namespace}`)
  );
}

/** Names are between backticks. */
function cardText(need: ReportedNeed): string {
  const { kind, name } = need;
  if (kind === 'CustomResourceDefinition') return shortText(need, 1);
  if (kind === 'IngressClass')
    return name === '' ? 'an ingress controller' : `an ingress controller of the class \`${name}\``;
  if (name === '') return need.text;
  return `${needTitle({ ...need, name: `\`${shownName(name)}\`` }).replace(/^(?!the )/, 'the ')}${needDetail(need)}`;
}

function shortText(need: ReportedNeed, siblings: number): string {
  const { kind, name, text, neededBy } = need;
  if (kind === 'CustomResourceDefinition') {
    const group = name.slice(name.indexOf('.') + 1);
    return projectOf(group, neededBy[0]?.kind ?? '') ?? group;
  }
  if (!/^(?:Secret|ConfigMap|Namespace|Service|image)$/.test(kind)) return text;
  return shownName(name) + (siblings > 1 ? '' : needDetail(need));
}
