// Finds upstream's description of a field, for hovers. Separate from the schema, because the texts are ten times
// larger: load it late.
import { placeInSchema } from './custom/schema/lookup.ts';
import { fieldAt, type Typed } from './field-lookup.ts';
import { descriptions } from './generated/descriptions.ts';
import type { Release } from './shared/releases/release.ts';
import { descriptionIn } from './shared/schema/description.ts';
import type { Path } from './shared/schema/field-path.ts';
import type { FieldFacts } from './shared/schema/schema-lookup.ts';
import { structOfKind } from './shared/schema/schema-types.ts';

export interface FieldDescription extends FieldFacts {
  readonly description: string;
}

/** The description of the field at `path`, or of the kind for an empty path. */
export function describeField(kind: Typed, path: Path): FieldDescription | undefined {
  if (path.length === 0) return describeKind(kind);
  const field = fieldAt(kind, path);
  return (
    field && {
      ...field,
      description: (field.description ?? ofField(field, kind.release)) || ofEmbeddedType(kind, path),
    }
  );
}

/** A bundled schema does not repeat the descriptions of Kubernetes' own types. It has their names as titles. */
function ofEmbeddedType({ custom }: Typed, path: Path): string {
  const owner = custom?.spec.isBundled === true ? placeInSchema(custom.schema, path.slice(0, -1)) : undefined;
  return (owner !== undefined && 'node' in owner && descriptions()[`${owner.node.source.title}.${path.at(-1)}`]) || '';
}

function ofField({ owner, name, type }: FieldFacts, release: Release | undefined): string {
  const texts = descriptions();
  return descriptionIn(`${owner}.${name}`, release) ?? texts[type.replace(/^\[\]/, '')] ?? '';
}

function describeKind(kind: Typed): FieldDescription | undefined {
  const facts = {
    name: kind.kind,
    owner: '',
    type: kind.kind,
    required: true,
    values: [],
    isList: false,
    hasFields: true,
  };
  if (kind.custom !== undefined) return { ...facts, description: kind.custom.schema.description ?? '' };
  const struct = structOfKind(kind);
  return struct && { ...facts, type: struct.goName, description: descriptions()[struct.name] ?? '' };
}
