// Makes the schemas structural, and packs them into the table that lab-cluster/api/known/known-kinds.ts reads. Equal
// parts occur once.

/**
 * All descriptions would double the size. Fields below this depth keep theirs only if their type also occurs higher up.
 */
const MAX_DESCRIBED_DEPTH = 4;
const MAX_DESCRIPTION_LENGTH = 200;

/** `isDescribed(kind)` is false for the kinds that users seldom write. */
export function packSchemas(kinds, isDescribed) {
  const described = new Set();
  const mark = (schema, depth) => {
    if (schema.items !== undefined) mark(schema.items, depth);
    if (schema.properties === undefined || depth > MAX_DESCRIBED_DEPTH) return;
    described.add(schema.properties);
    for (const field of Object.values(schema.properties)) mark(field, depth + 1);
  };
  for (const { schema } of kinds.filter(isDescribed)) mark(schema, 1);
  const indexes = new Map();
  const packedFields = new Map();
  const fieldsOf = (properties) => {
    const entryOf = ([name, field]) => {
      const text = described.has(properties) ? firstSentence(field.description) : undefined;
      return [name, text === undefined ? indexOf(field) : [indexOf(field), text]];
    };
    if (!packedFields.has(properties))
      packedFields.set(properties, Object.fromEntries(Object.entries(properties).map(entryOf)));
    return packedFields.get(properties);
  };
  const indexOf = ({ description: _, ...schema }, description) => {
    const { properties, items, additionalProperties } = schema;
    const text = JSON.stringify({
      ...structural(schema),
      description,
      properties: properties && fieldsOf(properties),
      items: items && indexOf(items),
      additionalProperties: additionalProperties && indexOf(additionalProperties),
    });
    if (!indexes.has(text)) indexes.set(text, indexes.size);
    return indexes.get(text);
  };
  const groups = {};
  for (const { group, version, kind, schema } of kinds)
    ((groups[group] ??= {})[kind] ??= {})[version] = indexOf(schema, firstSentence(schema.description));
  return `{"groups":${JSON.stringify(groups)},"schemas":[${[...indexes.keys()].join(',')}]}`;
}

/** Formats are left out, because the models have some that the real definitions lack. */
function structural({ isOpen = false, format: _format = '', allowsAnything: _any = false, ...schema }) {
  const { type, oneOf, anyOf, ...rest } = schema;
  if ((oneOf ?? anyOf)?.some((choice) => choice.type !== undefined))
    return { ...rest, 'x-kubernetes-int-or-string': true };
  const hasNoFields = type === undefined || (type === 'object' && !schema.properties && !schema.additionalProperties);
  return isOpen || hasNoFields ? { ...schema, 'x-kubernetes-preserve-unknown-fields': true } : schema;
}

function firstSentence(comment = '') {
  const paragraph = comment.split('\n\n')[0].replace(/\s+/g, ' ').trim();
  const [sentence] = paragraph.split(/(?<=(?<!\b[ei]\.[ge])\.) (?=[A-Z])/);
  if (sentence.length <= MAX_DESCRIPTION_LENGTH) return sentence || undefined;
  return `${sentence.slice(0, sentence.lastIndexOf(' ', MAX_DESCRIPTION_LENGTH))} ...`;
}
