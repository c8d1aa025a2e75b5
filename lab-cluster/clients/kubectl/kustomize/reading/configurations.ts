// Reads the files of `configurations` and `crds`, which tell kustomize about further fields with names, labels or
// images.
import { DEFAULT_FIELDS, FIELD_LISTS, type Fields, type NameReference } from '../changes/default-fields.ts';
import { joinedSpecs } from '../changes/field-specs.ts';
import { during, fail } from '../failure.ts';
import { typeText } from '../resources.ts';
import { entriesAt, type Node, nodeAt, textAt } from '../tree/nodes.ts';
import { parseDocuments } from '../tree/parse.ts';
import { decode, placed, struct } from './decode.ts';
import { type Folder, readFile } from './folder.ts';
import { FIELD_SPEC, type FieldSpec, type Kustomization } from './kustomization-types.ts';

const CONFIGURATION = struct('TransformerConfig', '', {
  ...Object.fromEntries(FIELD_LISTS.map((list) => [list, [FIELD_SPEC]])),
  nameReference: [struct('NameBackReferences', 'group version kind', { fieldSpecs: [FIELD_SPEC] })],
});

export function configuredFields(folder: Folder, file: Kustomization): Fields {
  let fields = DEFAULT_FIELDS;
  for (const [entry, spot] of placed(file.configurations))
    during(spot, () => {
      const [node] = parseDocuments(readFile(folder, entry, spot), '1.1');
      const reword = (message: string): string => `error unmarshaling JSON: while decoding JSON: ${message}`;
      if (node !== undefined)
        fields = joinedFields(
          fields,
          during(spot, () => decode(node, CONFIGURATION, 'strict'), reword),
        );
    });
  for (const [entry, spot] of placed(file.crds))
    during(
      spot,
      () =>
        (fields = joinedFields(
          fields,
          fieldsOfDefinitions(parseDocuments(readFile(folder, entry, spot), '1.1')[0], entry),
        )),
      (message) => `loading CRDs [${file.crds?.join(' ')}]: ${message}`,
    );
  return fields;
}

export function joinedFields(first: Fields, second: Partial<Fields>): Fields {
  if (first === second || second === DEFAULT_FIELDS) return first;
  const references = new Map<string, NameReference>();
  for (const one of [...first.nameReference, ...(second.nameReference ?? [])]) {
    const known = references.get(typeText(one))?.fieldSpecs;
    references.set(
      typeText(one),
      known === undefined ? one : { ...one, fieldSpecs: joinedSpecs(known, one.fieldSpecs ?? []) },
    );
  }
  const lists = FIELD_LISTS.map((list) => [list, specificFirst(first[list], second[list] ?? [])] as const);
  return { ...first, ...Object.fromEntries(lists), nameReference: [...references.values()] };
}

/**
 * kustomize sorts the joined list and joins it again. So a specification for one kind removes the general one with the
 * same path.
 */
function specificFirst(first: readonly FieldSpec[], second: readonly FieldSpec[]): readonly FieldSpec[] {
  const joined = joinedSpecs(first, second);
  if (joined.length === first.length) return first;
  const keyOf = ({ group, version, kind }: FieldSpec): string => `${group || '~G'}_${version || '~V'}_${kind || '~K'}`;
  return joinedSpecs(
    [],
    joined.toSorted((left, right) => Number(keyOf(left) > keyOf(right)) - Number(keyOf(left) < keyOf(right))),
  );
}

const MAX_VISITED_TYPES = 10_000;

/** The file maps names of Go types to OpenAPI schemas. It is no CustomResourceDefinition. */
function fieldsOfDefinitions(types: Node | undefined, entry: string): Partial<Fields> {
  const marked = {
    commonAnnotations: [] as FieldSpec[],
    commonLabels: [] as FieldSpec[],
    namePrefix: [] as FieldSpec[],
  };
  const marks = { commonAnnotations: 'annotation', commonLabels: 'label-selector', namePrefix: 'identity' } as const;
  const nameReference: NameReference[] = [];
  const propertiesOf = (type: string): Node | undefined => nodeAt(types, type, 'Schema', 'properties');
  let visits = 0;
  const visit = (kind: string, parents: readonly string[], prefix: string): void => {
    if (++visits > MAX_VISITED_TYPES) fail(`the types in '${entry}' refer to each other too often`);
    for (const [name, property] of entriesAt(propertiesOf(parents.at(-1) ?? ''))) {
      const mark = (key: string): string => textAt(property, `x-kubernetes-${key}`);
      const path = `${prefix}${name}`;
      for (const list of ['commonAnnotations', 'commonLabels', 'namePrefix'] as const)
        if (nodeAt(property, `x-kubernetes-${marks[list]}`) !== undefined) marked[list].push({ kind, path });
      const fieldSpecs = [{ kind, path: `${path}/${mark('object-ref-name-key') || 'name'}` }];
      if (mark('object-ref-kind'))
        nameReference.push({ kind: mark('object-ref-kind'), version: mark('object-ref-api-version'), fieldSpecs });
      const next = textAt(property, '$ref');
      if (next !== '' && !parents.includes(next)) visit(kind, [...parents, next], `${path}/`);
    }
  };
  for (const [type, node] of entriesAt(types)) {
    const problem = 'json: cannot unmarshal string into Go value of type accumulator.OpenAPIDefinition';
    if (node.form === 'scalar')
      fail(
        `unable to parse open API definition from '${entry}': error unmarshaling JSON: while decoding JSON: ${problem}`,
      );
    if (['kind', 'apiVersion', 'metadata'].every((key) => nodeAt(propertiesOf(type), key)))
      visit(type.split('.').at(-1) ?? '', [type], '');
  }
  return { ...marked, nameReference };
}
