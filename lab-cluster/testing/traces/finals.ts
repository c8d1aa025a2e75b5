// Compares how objects ended: their conditions, reasons and counts.
import { kinds } from '../../api/registry.ts';
import type { Condition, KubeObject } from '../../api/shared/object/object.ts';
import { type Comparison, withoutRandomParts } from '../oracle/compare-writes.ts';
import { objectsAt, type Recording } from './recording.ts';
import type { Terminal } from './terminal.ts';

interface Final {
  readonly object: string;
  readonly isNamespaced: boolean;
  readonly facts: ReadonlySet<string>;
}

type Fields = Readonly<Record<string, unknown>>;

/** Kinds whose objects have nothing to compare, or whose end is chance of timing. */
const LEFT_OUT = new Set(['Event', 'Lease']);

/** `sinceRevision`: objects that did not change after it belong to the cluster, not to the session. */
export function compareFinals(recording: Recording, terminal: Terminal, sinceRevision: number): Comparison {
  const recorded = objectsAt(recording, Number.POSITIVE_INFINITY).filter(({ kind }) => !LEFT_OUT.has(kind));
  const expected = recorded.map(({ kind, name, fields }) => finalOf(kind, name, fields));
  const ours = [...new Set(recording.watch.map(({ kind }) => kind))]
    .filter((kind) => !LEFT_OUT.has(kind))
    .flatMap((kind) => finalsOf(kind, terminal, sinceRevision));
  const differences: string[] = [];
  let matched = 0;
  for (const { object, facts } of expected) {
    const index = bestOf(ours, object, facts);
    const found = ours[index];
    if (found !== undefined) ours.splice(index, 1);
    if (found !== undefined && differenceOf(facts, found.facts) === '') matched++;
    else
      differences.push(`${object}: at the end ${found === undefined ? 'missing' : differenceOf(facts, found.facts)}`);
  }
  // Objects outside the namespace may belong to the cluster.
  const added = ours.filter(({ isNamespaced }) => isNamespaced);
  for (const { object } of added) differences.push(`${object}: at the end not in the recording`);
  return { matched, total: expected.length + added.length, differences };
}

/** Of several objects with the same name, the most similar one. */
function bestOf(finals: readonly Final[], object: string, facts: ReadonlySet<string>): number {
  let best = -1;
  for (const [index, final] of finals.entries()) {
    if (final.object !== object) continue;
    const known = finals[best];
    if (known === undefined || differenceOf(facts, final.facts).length < differenceOf(facts, known.facts).length)
      best = index;
  }
  return best;
}

function differenceOf(expected: ReadonlySet<string>, found: ReadonlySet<string>): string {
  const missing = [...expected].filter((fact) => !found.has(fact));
  const added = [...found].filter((fact) => !expected.has(fact));
  if (missing.length + added.length === 0) return '';
  return `expected ${missing.join(', ') || 'less'}, have ${added.join(', ') || 'less'}`;
}

function finalsOf(kindName: string, terminal: Terminal, sinceRevision: number): readonly Final[] {
  const kind = kinds.find((candidate) => candidate.kind === kindName);
  if (kind === undefined) return [];
  return terminal
    .list(kind)
    .filter(({ metadata }) => Number(metadata.resourceVersion) > sinceRevision)
    .map((object) =>
      finalOf(kindName, object.metadata.name, { ...object.metadata, ...(object as KubeObject & Fields) }),
    );
}

interface Status extends Fields {
  readonly conditions?: readonly Condition[];
  readonly containerStatuses?: readonly { readonly name: string; readonly restartCount: number }[];
}

function finalOf(kind: string, name: string, fields: Fields): Final {
  const { conditions = [], containerStatuses = [], ...status } = (fields['status'] ?? {}) as Status;
  const endpoints = [fields['endpoints'], ...subsetsOf(fields)].flatMap((list) => (Array.isArray(list) ? list : []));
  const facts = [
    ...conditions.map(
      ({ type, status: value, reason }) => `${type}=${value}${reason === undefined ? '' : ` ${reason}`}`,
    ),
    ...Object.entries(status)
      .filter(([key, value]) => (typeof value === 'number' && value !== 0) || key === 'phase')
      .map(([key, value]) => `${key}=${String(value)}`),
    ...containerStatuses
      .filter(({ restartCount }) => restartCount > 0)
      .map((container) => `${container.name} restarted ${container.restartCount}`),
    ...Object.entries((status['used'] ?? {}) as Fields).map(([key, value]) => `used ${key}=${String(value)}`),
    ...(endpoints.length > 0 ? [`${endpoints.length} endpoints`] : []),
    ...(fields['deletionTimestamp'] === undefined ? [] : ['is being deleted']),
  ];
  const isNamespaced = kinds.find((candidate) => candidate.kind === kind)?.namespaced ?? true;
  return { object: `${kind}/${withoutRandomParts(name)}`, isNamespaced, facts: new Set(facts) };
}

function subsetsOf(fields: Fields): readonly unknown[] {
  const subsets = (fields['subsets'] ?? []) as readonly Fields[];
  return subsets.flatMap((subset) => [subset['addresses'], subset['notReadyAddresses']]);
}
