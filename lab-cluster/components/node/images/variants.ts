// A variant is the part of an image file that holds only for certain tags. It changes any of the file's other fields.
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import type { FieldReader } from '../../../api/shared/yaml/field-reader.ts';
import type { ImageDefinition } from './image-definition.ts';

type Fields = Readonly<Record<string, unknown>>;

interface VariantEntry {
  readonly tags: readonly string[];
  /** They are checked once they are merged with those of the file. */
  readonly fields: Fields;
}

/** These hold for all tags, so a variant can't change them. */
const OF_WHOLE_FILE = ['image', 'aliases', 'describedTags', 'variants'];

export function variantEntriesOf(file: FieldReader): readonly VariantEntry[] {
  const list = file.value('variants') ?? [];
  if (!Array.isArray(list) || !list.every(isPlainObject)) {
    file.addProblem('variants', 'must be a list of maps, each with tags and the fields that differ');
    return [];
  }
  const seen = new Set<string>();
  return list.map(({ tags: given, ...fields }: Fields, index) => {
    const report = (field: string, rule: string): void => file.addProblem(`variants[${index}].${field}`, rule);
    const tags: readonly string[] = Array.isArray(given) && given.every((tag) => typeof tag === 'string') ? given : [];
    if (tags.length === 0) report('tags', 'must be a list of at least one tag; put numbers in quotes');
    for (const tag of tags) {
      if (seen.has(tag)) report('tags', `${tag} already has a variant`);
      seen.add(tag);
    }
    for (const field of OF_WHOLE_FILE) if (field in fields) report(field, 'must be at the top of the file');
    return { tags, fields };
  });
}

/** A variant adds to `env` and `files`, and its routes come first. Its other fields replace those of the file. */
export function withVariant(file: unknown, variant: Fields): Fields {
  const { variants: _, ...base }: Fields = isPlainObject(file) ? file : {};
  const merged: Record<string, unknown> = { ...base, ...variant };
  for (const field of ['env', 'files']) {
    const [ofFile, own] = [base[field], variant[field]];
    if (isPlainObject(ofFile) && isPlainObject(own)) merged[field] = { ...ofFile, ...own };
  }
  const [ofFile, own] = [base['routes'], variant['routes']];
  if (Array.isArray(ofFile) && Array.isArray(own)) merged['routes'] = [...own, ...ofFile];
  return merged;
}

/** The image under this tag. A tag without a variant gets the fields at the top of the file. */
export function imageOfTag(image: ImageDefinition, tag: string): ImageDefinition {
  return image.variants?.find(({ tags }) => tags.includes(tag))?.image ?? image;
}
