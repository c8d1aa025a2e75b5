// The objects that a check is about: a kind, with a name or labels, in a namespace.
import { findKind, kinds } from '../api/registry.ts';
import { nearestName } from '../api/shared/names/nearest-name.ts';
import { type KubeObject, keyOf } from '../api/shared/object/object.ts';
import { parseLabelSelector } from '../api/shared/selectors/label-selector-text.ts';
import { matchesRequirements } from '../api/shared/selectors/selector.ts';
import type { Cluster } from '../lab/cluster-types.ts';
import type { FieldReader } from '../node/images/field-reader.ts';

export interface Selection {
  readonly plural: string;
  readonly kind: string;
  /** Empty: any name. */
  readonly name: string;
  /** Empty: all namespaces, or the kind has none. */
  readonly namespace: string;
  readonly labels: string;
}

/** Reads `field`, which has KIND or KIND/NAME, and the fields `namespace` and `labels` beside it. */
export function readSelection(reader: FieldReader, field: string, allowed?: readonly string[]): Selection {
  const written = reader.requiredText(field);
  const [word = '', name = '', ...more] = (written ?? '').split('/');
  const kind = findKind(word);
  if (written !== undefined && kind === undefined) reader.addProblem(field, unknownKind(word));
  if (more.length > 0) reader.addProblem(field, 'must be KIND or KIND/NAME; the namespace has a field of its own');
  if (kind !== undefined && allowed?.includes(kind.plural) === false) reader.addProblem(field, `must name ${allowed.join(' or ')}`);
  const namespace = reader.text('namespace') ?? 'default';
  const labels = reader.text('labels') ?? '';
  const parsed = parseLabelSelector(labels);
  if (!parsed.ok) reader.addProblem('labels', parsed.problem);
  const isEverywhere = namespace === '*' || kind?.namespaced !== true;
  return { plural: kind?.plural ?? '', kind: kind?.kind ?? '', name, namespace: isEverywhere ? '' : namespace, labels };
}

export function unknownKind(word: string): string {
  const near = nearestName(
    word,
    kinds.flatMap(({ plural, singular }) => [plural, singular]),
  );
  return `unknown kind "${word}"${near === undefined ? '' : `; did you mean "${near}"?`}`;
}

export function selected<T extends KubeObject>(cluster: Cluster, { plural, name, namespace, labels }: Selection): readonly T[] {
  const parsed = parseLabelSelector(labels);
  const requirements = parsed.ok ? parsed.value : [];
  return cluster.parts.store
    .listAt<T>(plural)
    .filter(
      ({ metadata }) =>
        (name === '' || metadata.name === name) &&
        (namespace === '' || metadata.namespace === namespace) &&
        matchesRequirements(requirements, metadata.labels),
    );
}

/** `pods/default/web` */
export function pathOf({ plural }: Selection, object: KubeObject): string {
  return `${plural}/${keyOf(object)}`;
}

/** `There is no Pod with the labels app=web in the namespace shop.` */
export function noneText({ kind, name, namespace, labels }: Selection): string {
  const place = namespace === '' || namespace === 'default' ? '' : ` in the namespace ${namespace}`;
  return `There is no ${kind}${name === '' ? '' : ` ${name}`}${labels === '' ? '' : ` with the labels ${labels}`}${place}.`;
}
