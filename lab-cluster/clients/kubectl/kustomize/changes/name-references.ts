// Follows renamed and moved objects in the fields that refer to them, such as a pod's ConfigMaps or the subjects of a
// binding. A reference keeps the spot where it was written, because that is where the user repairs it.
import { during, fail } from '../failure.ts';
import type { FieldSpec } from '../reading/kustomization-types.ts';
import {
  firstIdOf,
  hasType,
  type Id,
  idOf,
  idText,
  NO_NAMESPACE,
  type Resource,
  scopeOf,
  type Type,
} from '../resources.ts';
import { isNull, itemsAt, type Node, nodeAt, scalar, textAt } from '../tree/nodes.ts';
import type { NameReference } from './default-fields.ts';
import { visitFields } from './field-specs.ts';

interface Search {
  readonly referrer: Resource;
  /** The types that the referred object must have had. */
  readonly types: readonly Type[];
}

export function followNames(all: readonly Resource[], references: readonly NameReference[]): void {
  const renamed = new Renamed(all);
  for (const referrer of all.filter(({ node }) => textAt(node, 'kind') === 'RoleBinding'))
    for (const subject of itemsAt(referrer.node, 'subjects')) {
      const namespace = nodeAt(subject, 'namespace');
      if (namespace !== undefined && isNull(namespace) && textAt(subject, 'kind') === 'ServiceAccount')
        fail(`Invalid Input: namespace is blank for resource "${idText(idOf(referrer))}"`, namespace.spot);
    }
  if (renamed.isEmpty) return;
  const byKind = new Map<string, (readonly [NameReference, FieldSpec])[]>();
  const pairs = references.flatMap((reference) =>
    (reference.fieldSpecs ?? []).map((spec) => [reference, spec] as const),
  );
  for (const referrer of all) {
    const id = firstIdOf(referrer);
    const own = byKind.get(id.kind) ?? pairs.filter(([, { kind }]) => !kind || kind === id.kind);
    byKind.set(id.kind, own);
    for (const [reference, spec] of own) {
      if (!hasType(id, spec)) continue;
      const role = spec.path?.endsWith('roleRef/name') === true ? nodeAt(referrer.node, 'roleRef') : undefined;
      const isTyped = nodeAt(role, 'apiGroup') !== undefined;
      const search = {
        referrer,
        types: isTyped ? [reference, { group: textAt(role, 'apiGroup'), kind: textAt(role, 'kind') }] : [reference],
      };
      const visit = (field: Node): void => {
        for (const one of field.form === 'list' ? field.items : [field]) if (!isNull(one)) follow(one, renamed, search);
      };
      const reword = (message: string): string =>
        `updating name reference in '${spec.path}' field of '${idText(idOf(referrer))}': ${message}`;
      during(
        undefined,
        () => visitFields(referrer, [id.kind === idOf(referrer).kind ? spec : { path: spec.path ?? '' }], visit),
        reword,
      );
    }
  }
}

/** The field is a name, or a map with a name and perhaps a namespace. */
function follow(field: Node, renamed: Renamed, search: Search): void {
  const name = field.form === 'map' ? nodeAt(field, 'name') : field;
  if (name?.form !== 'scalar') fail("path config error; no 'name' field in node", field.spot);
  const namespace = nodeAt(field, 'namespace');
  const found = renamed.find(name.text, namespace && textAt(namespace), search);
  const [first] = found;
  if (first === undefined) return;
  const keyOf = (one: Resource): string => `${idOf(one).name} ${field.form === 'map' ? idOf(one).namespace : ''}`;
  if (found.some((one) => keyOf(one) !== keyOf(first)))
    fail(`found multiple possible referrals: ${found.map((one) => idText(idOf(one))).join(', ')}`, field.spot);
  const text = first.plainName ?? idOf(first).name;
  if (name.text !== text) Object.assign(name, { text, type: 'str' });
  const moved = nodeAt(first.node, 'metadata', 'namespace');
  if (field.form === 'map' && moved !== undefined && textAt(moved) !== '' && textAt(moved) !== textAt(namespace))
    field.fields.set('namespace', scalar(textAt(moved), moved.spot));
}

/** The objects by the names that they once had. */
class Renamed {
  /** By `name`, and by `scope/name`. */
  readonly #lists = new Map<string, Resource[]>();
  /** `present first`: the pairs of scopes that some object has. */
  readonly #moves = new Set<string>();
  readonly #firstScopes = new Set<string>();

  constructor(all: readonly Resource[]) {
    for (const resource of all) {
      const [present, first] = [scopeOf(idOf(resource)), scopeOf(firstIdOf(resource))];
      this.#moves.add(`${present} ${first}`);
      this.#firstScopes.add(first);
      for (const key of new Set(resource.earlier.flatMap(({ name }) => [name, `${present}/${name}`])))
        if (this.#lists.get(key)?.push(resource) === undefined) this.#lists.set(key, [resource]);
    }
  }

  get isEmpty(): boolean {
    return this.#lists.size === 0;
  }

  /** Of several objects that had the name, the reference means those that were renamed like the referrer. */
  find(name: string, namespace: string | undefined, { referrer, types }: Search): readonly Resource[] {
    const scope = scopeOf(idOf(referrer));
    const scopes =
      scope === NO_NAMESPACE ? undefined : [...new Set([scope, NO_NAMESPACE, ...namespacesOfAccounts(referrer)])];
    let found = scopes?.flatMap((one) => this.#lists.get(`${one}/${name}`) ?? []) ?? this.#lists.get(name) ?? [];
    if (namespace !== undefined) {
      // A namespace means the one in which the object was written, unless no visible object was written there.
      const isWritten =
        scopes?.some((one) => this.#moves.has(`${one} ${namespace}`)) ?? this.#firstScopes.has(namespace);
      found = found.filter((one) => scopeOf(isWritten ? firstIdOf(one) : idOf(one)) === namespace);
    }
    const isVisible = (id: Id): boolean =>
      scopes === undefined || id.kind === 'ServiceAccount' || [scope, NO_NAMESPACE].includes(scopeOf(id));
    found = found.filter(
      (one) => types.every((type) => one.earlier.some((id) => hasType(id, type))) && isVisible(idOf(one)),
    );
    for (const allowsNone of [true, false]) {
      const isAlike = (left: readonly string[], right: readonly string[]): boolean =>
        left.length === 0 || right.length === 0 ? allowsNone || left.length === right.length : endAlike(left, right);
      if (found.length > 1)
        found = found.filter(
          (one) => isAlike(one.prefixes, referrer.prefixes) && isAlike(one.suffixes, referrer.suffixes),
        );
    }
    return found;
  }
}

function endAlike(left: readonly string[], right: readonly string[]): boolean {
  const length = Math.min(left.length, right.length);
  return left.slice(-length).join() === right.slice(-length).join();
}

function namespacesOfAccounts({ node }: Resource): readonly string[] {
  const subjects = textAt(node, 'kind') === 'RoleBinding' ? itemsAt(node, 'subjects') : [];
  return subjects
    .filter((subject) => textAt(subject, 'kind') === 'ServiceAccount')
    .map((subject) => textAt(subject, 'namespace'));
}
