// Validates `x-kubernetes-map-type` and `x-kubernetes-list-type` of one schema, which say how server-side apply merges
// its values. Some errors show the value of another field than the one that they name, as upstream's do.
import { forbidden, invalid, notSupported, required } from '../../shared/errors/field-errors.ts';
import type { Errors } from '../../shared/validation/common-rules.ts';
import { internalItems } from './internal-form.ts';
import { wrongType } from './structural.ts';
import { itemSchema, propertySchema } from './subschemas.ts';
import type { JSONSchemaProps } from './types.ts';

const MAP_TYPE = 'x-kubernetes-map-type';
const LIST_TYPE = 'x-kubernetes-list-type';
const KEYS = 'x-kubernetes-list-map-keys';
const MAP_TYPES = ['atomic', 'granular'];
const LIST_TYPES = ['atomic', 'set', 'map'];
const MAX_KEY_ERRORS = 10;

export function validateMergeTypes(errors: Errors, schema: JSONSchemaProps, at: string): void {
  const { type = '', [MAP_TYPE]: mapType, [LIST_TYPE]: listType, [KEYS]: keys } = schema;
  const item = itemSchema(schema);
  if (mapType !== undefined && type !== 'object')
    errors.push(wrongType(at, type, `must be object if ${MAP_TYPE} is specified`));
  if (mapType !== undefined && !MAP_TYPES.includes(mapType))
    errors.push(notSupported(`${at}.${MAP_TYPE}`, mapType, MAP_TYPES));
  if (listType !== undefined && type !== 'array')
    errors.push(wrongType(at, type, `must be array if ${LIST_TYPE} is specified`));
  else if (listType === 'set' && item !== undefined) validateSetItem(errors, item, `${at}.items`);
  if (listType !== undefined && !LIST_TYPES.includes(listType))
    errors.push(notSupported(`${at}.${LIST_TYPE}`, listType, LIST_TYPES));
  if (keys !== undefined && listType !== 'map') {
    const rule = `must be map if ${KEYS} is non-empty`;
    errors.push(
      listType === undefined ? required(`${at}.${LIST_TYPE}`, rule) : invalid(`${at}.${LIST_TYPE}`, listType, rule),
    );
  }
  if (listType === 'map') validateKeys(errors, schema, at);
  if (item?.nullable === true && (listType === 'map' || listType === 'set'))
    errors.push(forbidden(`${at}.items.nullable`, `cannot be nullable when ${LIST_TYPE} is ${listType}`));
  if (listType === 'map' && item !== undefined) validateKeysPresent(errors, item, keys ?? [], `${at}.items`);
}

function validateSetItem(
  errors: Errors,
  { type, [MAP_TYPE]: mapType, [LIST_TYPE]: listType }: JSONSchemaProps,
  at: string,
): void {
  const rule = `must be atomic as item of a list with ${LIST_TYPE}=set`;
  if (type === 'array' && (listType ?? 'atomic') !== 'atomic')
    errors.push(invalid(`${at}.${LIST_TYPE}`, listType, rule));
  if (type === 'object' && mapType !== 'atomic') errors.push(invalid(`${at}.${MAP_TYPE}`, listType ?? null, rule));
}

function validateKeys(errors: Errors, schema: JSONSchemaProps, at: string): void {
  const { items, [KEYS]: keys = [] } = schema;
  const item = itemSchema(schema);
  const because = `${LIST_TYPE} is map`;
  if (keys.length === 0) errors.push(required(`${at}.${KEYS}`, `must not be empty if ${because}`));
  if (items === undefined) errors.push(required(`${at}.items`, `must have a schema if ${because}`));
  else if (item === undefined)
    errors.push(invalid(`${at}.items`, internalItems(items), `must only have a single schema if ${because}`));
  else if (item.type !== 'object')
    errors.push(invalid(`${at}.items.type`, item.type ?? '', `must be object if parent array's ${because}`));
  if (item?.type !== 'object') return;
  const seen = new Set<string>();
  let repeats = 0;
  // Each of these errors prints all keys, so their number is limited.
  const ofKeys = (rule: string): void => {
    if (repeats++ < MAX_KEY_ERRORS) errors.push(invalid(`${at}.${KEYS}`, keys, rule));
  };
  for (const key of keys) {
    const property = propertySchema(item, key);
    if (property === undefined) ofKeys('entries must all be names of item properties');
    else if (property.type === 'array' || property.type === 'object')
      errors.push(
        invalid(`${at}.items.properties[${key}].type`, item.type, `must be a scalar type if parent array's ${because}`),
      );
    if (seen.has(key)) ofKeys('must not contain duplicate entries');
    seen.add(key);
  }
}

function validateKeysPresent(errors: Errors, item: JSONSchemaProps, keys: readonly string[], at: string): void {
  const needed = new Set(item.required);
  for (const key of keys) {
    const property = propertySchema(item, key);
    const because = `this property is in ${KEYS}, so it`;
    if (property !== undefined && property.default === undefined && !needed.has(key))
      errors.push(
        required(`${at}.properties[${key}].default`, `${because} must have a default or be a required property`),
      );
    if (property?.nullable === true)
      errors.push(forbidden(`${at}.properties[${key}].nullable`, `${because} cannot be nullable`));
  }
}
