// Visits the fields that a field specification names, and joins lists of specifications.
import { during, fail } from '../failure.ts';
import type { FieldSpec } from '../reading/kustomization-types.ts';
import { hasType, idOf, idText, type Resource } from '../resources.ts';
import { isNull, type Mapping, mapping, type Node, scalar, type Spot } from '../tree/nodes.ts';

/** What to create where the specification has `create`. */
export interface Creation {
  readonly form: 'map' | 'scalar';
  readonly spot: Spot;
}

/** A backslash before the separator makes it a part of the key. */
export function stepsOf(path: string, separator: '/' | '.'): readonly string[] {
  const steps = path
    .split(separator === '/' ? /(?<!\\)\// : /(?<!\\)\./)
    .map((step) => step.replaceAll(`\\${separator}`, separator));
  return steps.length > 1 && steps[0] === '' ? steps.slice(1) : steps;
}

const knownSteps = new WeakMap<FieldSpec, readonly string[]>();

export function visitFields(
  resource: Resource,
  specs: readonly FieldSpec[],
  visit: (field: Node) => void,
  creation?: Creation,
): void {
  const id = idOf(resource);
  for (const spec of specs) {
    if (!hasType(id, spec)) continue;
    const steps = knownSteps.get(spec) ?? stepsOf(spec.path ?? '', '/');
    knownSteps.set(spec, steps);
    const walk = (node: Node, depth: number): void => {
      const step = steps[depth];
      if (step === undefined) visit(node);
      else if (node.form === 'list') for (const item of node.items) walk(item, depth);
      else if (node.form === 'map') {
        const form = depth + 1 < steps.length ? 'map' : creation?.form;
        const field = fieldOf(
          node,
          step,
          spec.create === true && creation && form ? { form, spot: creation.spot } : undefined,
        );
        if (field !== undefined) walk(field, depth + 1);
      } else if (!isNull(node)) fail('expected sequence or mapping node', node.spot);
    };
    const reword = (message: string): string => `considering field '${spec.path}' of object ${idText(id)}: ${message}`;
    during(undefined, () => walk(resource.node, 0), reword);
  }
}

/** A step that ends with `[]` names a list, which is never created. */
function fieldOf(map: Mapping, step: string, creation: Creation | undefined): Node | undefined {
  if (step === '') fail('cannot set or create an empty field name');
  const key = step.endsWith('[]') ? step.slice(0, -2) : step;
  const found = map.fields.get(key);
  if (!isNull(found)) return found;
  if (key !== step) {
    if (found !== undefined) map.fields.set(key, { form: 'list', items: [], spot: found.spot });
    return undefined;
  }
  if (creation === undefined) return found;
  const created = creation.form === 'map' ? mapping(creation.spot) : scalar('', creation.spot, 'untyped');
  map.fields.set(key, created);
  return created;
}

/** A specification is dropped if an earlier one has its path and a type that it selects. */
export function joinedSpecs(first: readonly FieldSpec[], second: readonly FieldSpec[]): readonly FieldSpec[] {
  if (first === second || second.length === 0) return first;
  const all = [...first];
  const byPath = new Map<string | undefined, FieldSpec[]>();
  const note = (spec: FieldSpec): unknown => byPath.get(spec.path)?.push(spec) ?? byPath.set(spec.path, [spec]);
  for (const spec of first) note(spec);
  for (const spec of second) {
    const same = byPath.get(spec.path)?.find((other) => hasType(other, spec));
    if (same !== undefined && (same.create ?? false) !== (spec.create ?? false)) fail('conflicting fieldspecs');
    if (same !== undefined) continue;
    all.push(spec);
    note(spec);
  }
  return all;
}

export function setText(field: Node, text: string, spot: Spot, type: 'str' | 'int' = 'str'): void {
  if (field.form !== 'scalar') wrongForm('scalar', field);
  Object.assign(field, { text, type, spot });
}

const FORMS = { scalar: 'ScalarNode', map: 'MappingNode', list: 'SequenceNode' } as const;

/** Simplified: kustomize also prints the node, which may be a secret. */
export function wrongForm(wanted: Node['form'], found: Node): never {
  return fail(`wrong node kind: expected ${FORMS[wanted]} but got ${FORMS[found.form]}`, found.spot);
}
