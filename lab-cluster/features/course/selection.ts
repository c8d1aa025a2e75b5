// The objects that a check is about: a kind, with a name or labels, in a namespace.
import { readAs } from '../../api/custom/versions.ts';
import type { Kind } from '../../api/kind.ts';
import { findKind, isServedGroup, kinds } from '../../api/registry.ts';
import { nearestName } from '../../api/shared/names/nearest-name.ts';
import { type KubeObject, keyOf } from '../../api/shared/object/object.ts';
import { parseLabelSelector } from '../../api/shared/selectors/label-selector-text.ts';
import { matchesRequirements } from '../../api/shared/selectors/selector.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import type { FieldReader } from '../../api/shared/yaml/field-reader.ts';

export interface Selection {
  readonly plural: string;
  /**
   * For a custom kind, the name of its CRD. The cluster may get that later, so `inCluster` completes the other fields.
   */
  readonly definition?: string | undefined;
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
  const kind = namedKind(word);
  if (written !== undefined && kind === undefined) reader.addProblem(field, unknownKind(word));
  if (more.length > 0) reader.addProblem(field, 'must be KIND or KIND/NAME; the namespace is a separate field');
  if (kind !== undefined && allowed?.includes(kind.plural) === false)
    reader.addProblem(field, `must name ${allowed.join(' or ')}`);
  const namespace = reader.text('namespace') ?? 'default';
  const labels = reader.text('labels') ?? '';
  const parsed = parseLabelSelector(labels);
  if (!parsed.ok) reader.addProblem('labels', parsed.problem);
  const isEverywhere = namespace === '*' || kind?.namespaced !== true;
  const { plural = '', definition } = kind ?? {};
  return {
    plural,
    ...(definition && { definition }),
    kind: kind?.kind ?? '',
    name,
    namespace: isEverywhere ? '' : namespace,
    labels,
  };
}

type NamedKind = Pick<Kind, 'plural' | 'kind' | 'group' | 'namespaced'> & { readonly definition?: string };

/** A built-in kind by any of its names, or a custom kind by the name of its CRD: `websites.lab.example`. */
export function namedKind(word: string): NamedKind | undefined {
  const builtIn = findKind(word);
  const [, plural, group = ''] = /^([a-z][a-z\d-]*)\.([a-z\d-]+(?:\.[a-z\d-]+)+)$/.exec(word) ?? [];
  if (builtIn !== undefined || plural === undefined || isServedGroup(group)) return builtIn;
  return { plural, kind: word, group, namespaced: true, definition: word };
}

/** Adds what only the CRD of a custom kind knows: the name of the kind, and whether it has namespaces. */
export function inCluster(cluster: Cluster, selection: Selection): Selection {
  const kind =
    selection.definition === undefined ? undefined : cluster.parts.store.catalog.kindOfCollection(selection.definition);
  return kind === undefined
    ? selection
    : { ...selection, kind: kind.kind, namespace: kind.namespaced ? selection.namespace : '' };
}

export function unknownKind(word: string): string {
  const near = nearestName(
    word,
    kinds.flatMap(({ plural, singular }) => [plural, singular]),
  );
  return `unknown kind "${word}"; ${near === undefined ? 'name a custom kind like its CRD: PLURAL.GROUP' : `did you mean "${near}"?`}`;
}

export function selected<T extends KubeObject>(cluster: Cluster, selection: Selection): readonly T[] {
  const { plural, definition, name, namespace, labels } = inCluster(cluster, selection);
  const parsed = parseLabelSelector(labels);
  const requirements = parsed.ok ? parsed.value : [];
  const { store } = cluster.parts;
  const custom = definition === undefined ? undefined : store.catalog.kindOfCollection(definition);
  if (definition !== undefined && custom === undefined) return [];
  const found = store
    .listAt<T>(definition ?? plural)
    .filter(
      ({ metadata }) =>
        (name === '' || metadata.name === name) &&
        (namespace === '' || metadata.namespace === namespace) &&
        matchesRequirements(requirements, metadata.labels),
    );
  // The defaults of a schema also apply to objects that were stored before it had them.
  return custom === undefined ? found : found.map((stored) => readAs(custom, stored) as T);
}

/** `pods/default/web` */
export function pathOf({ plural, definition }: Selection, object: KubeObject): string {
  return `${definition ?? plural}/${keyOf(object)}`;
}

/** `There is no Pod with the labels app=web in the namespace shop.` */
export function noneText(selection: Selection): string {
  return selection.kind === selection.definition
    ? `The cluster does not serve ${selection.kind}.`
    : `There is no ${selectionText(selection)}.`;
}

export function selectionText({ kind, name, namespace, labels }: Selection): string {
  const place = namespace === '' || namespace === 'default' ? '' : ` in the namespace ${namespace}`;
  return `${kind}${name === '' ? '' : ` ${name}`}${labels === '' ? '' : ` with the labels ${labels}`}${place}`;
}
