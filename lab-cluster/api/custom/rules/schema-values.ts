// Converts the values of a custom resource to CEL values of the types that their schema declares.
// Models apiserver/pkg/cel/common/valuesunstructured.go.
import { parseTimestamp } from '../../cel/functions/time.ts';
import { unorderedList } from '../../cel/unordered-lists.ts';
import { CelDuration, CelError, CelMap, fromJson, isEqual, type Value } from '../../cel/values.ts';
import type { JSONSchemaProps } from '../../apiextensions/custom-resource-definition/types.ts';
import { goQuote } from '../../shared/errors/field-errors.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { isPlainObject } from '../../shared/object/plain-object.ts';
import type { Release } from '../../shared/releases/release.ts';
import { bytesOfBase64, firstIllegalByte, isBase64 } from '../../../base/text/base64.ts';
import { durationNanos } from '../schema/duration-format.ts';
import { escapedName, propertyName } from './names.ts';
import { asSeen, elementSchema, propertySchema } from './schema-types.ts';

/** A value that does not match its schema becomes an error. Ratcheting lets such values through. */
export function celValueOf(value: unknown, schema: JSONSchemaProps, release: Release): Value {
  if (value === null) return schema.nullable === true ? null : invalidData('got null for schema with nullable=false');
  if (schema['x-kubernetes-int-or-string'] === true) {
    const isValid = typeof value === 'string' || Number.isInteger(value);
    return isValid ? fromJson(value) : invalidData('expected XIntOrString value to be either a string or integer');
  }
  switch (schema.type ?? '') {
    case 'object':
      return isPlainObject(value)
        ? new SchemaMap(value, schema, release)
        : invalidData('expected a map for the provided schema with type=object');
    case 'array':
      return Array.isArray(value)
        ? listOf(value, schema, release)
        : invalidData('expected an array for the provided schema with type=array');
    case 'string':
      return typeof value === 'string' ? formatted(value, schema.format) : wrongType('string', value);
    case 'number':
      return typeof value === 'number' ? value : wrongType('float', value);
    case 'integer':
      return Number.isInteger(value) ? fromJson(value) : wrongType('int', value);
    case 'boolean':
      return typeof value === 'boolean' ? value : wrongType('bool', value);
    default:
      // Rules cannot select such a value, but it counts when they compare the objects around it.
      return fromJson(value);
  }
}

function invalidData(problem: string): CelError {
  return new CelError(`invalid data, ${problem}`);
}

function wrongType(wanted: string, value: unknown): CelError {
  const number = Number.isInteger(value) ? 'int64' : 'float64';
  const container = Array.isArray(value) ? '[]interface {}' : 'map[string]interface {}';
  const scalar = typeof value === 'string' ? 'string' : 'bool';
  return invalidData(
    `expected ${wanted}, got ${typeof value === 'number' ? number : typeof value === 'object' ? container : scalar}`,
  );
}

function listOf(list: readonly unknown[], schema: JSONSchemaProps, release: Release): Value {
  const itemSchema = asSeen(schema.items ?? {});
  const items = list.map((item) => celValueOf(item, itemSchema, release));
  const listType = schema['x-kubernetes-list-type'];
  if (listType === 'set') return unorderedList(items, release);
  return listType === 'map'
    ? unorderedList(
        items,
        release,
        schema['x-kubernetes-list-map-keys']?.map((key) => escapedName(key) ?? key),
      )
    : items;
}

function formatted(text: string, format = ''): Value {
  switch (format) {
    case 'duration': {
      const nanos = durationNanos(text);
      return nanos === undefined
        ? new CelError(`Invalid duration ${text}: unable to parse ${text} as duration`)
        : new CelDuration(nanos);
    }
    case 'date':
      return parseTimestamp(`${text}T00:00:00Z`) ?? invalidTime(text, format);
    case 'date-time':
      return (
        parseTimestamp(text === '' ? '1970-01-01T00:00:00Z' : text) ??
        parseTimestamp(`${text}Z`) ??
        invalidTime(text, format)
      );
    case 'byte': {
      // Upstream decodes with the alphabet for URLs here, although it validates with the standard one.
      const standard = text.replace(/[+/]/g, '?').replaceAll('-', '+').replaceAll('_', '/');
      if (isBase64(standard)) return Uint8Array.from(bytesOfBase64(standard));
      return new CelError(
        `Invalid byte formatted string ${text}: illegal base64 data at input byte ${firstIllegalByte(standard)}`,
      );
    }
    default:
      return text;
  }
}

// Simplified: Go's message goes on to name the part that it cannot parse.
function invalidTime(text: string, format: string): CelError {
  return new CelError(`Invalid ${format} formatted string ${text}: parsing time ${goQuote(text)}`);
}

/** An object or a map. It converts an entry when a rule first reads it. */
class SchemaMap extends CelMap {
  readonly #object: Readonly<Record<string, unknown>>;
  readonly #schema: JSONSchemaProps;
  readonly #release: Release;
  /** Undefined for objects. */
  readonly #valueSchema: JSONSchemaProps | undefined;
  readonly #converted = new Map<string, Value>();
  #names: readonly string[] | undefined;

  constructor(object: Readonly<Record<string, unknown>>, schema: JSONSchemaProps, release: Release) {
    super();
    this.#object = object;
    this.#schema = schema;
    this.#release = release;
    this.#valueSchema = elementSchema(schema);
  }

  get size(): number {
    return this.#present.length;
  }

  get(key: Value): Value | undefined {
    if (typeof key !== 'string') return undefined;
    return this.#entry(this.#valueSchema === undefined ? propertyName(key) : key);
  }

  keys(): readonly string[] {
    if (this.#valueSchema !== undefined) return this.#present;
    return this.#present.filter((name) => this.#schemaOf(name) !== undefined).map((name) => escapedName(name) ?? name);
  }

  override equals(other: CelMap): boolean {
    if (!(other instanceof SchemaMap)) return super.equals(other);
    if (this.size !== other.size) return false;
    return this.#present.every((name) => {
      // As upstream, an unknown field is compared only if both objects have it.
      if (this.#schemaOf(name) === undefined)
        return !Object.hasOwn(other.#object, name) || deepEqual(this.#object[name], other.#object[name]);
      const [mine, theirs] = [this.#entry(name), other.#entry(name)];
      return mine === undefined || theirs === undefined ? mine === theirs : isEqual(mine, theirs);
    });
  }

  get #present(): readonly string[] {
    return (this.#names ??= Object.keys(this.#object).filter((name) => this.#object[name] !== undefined));
  }

  #schemaOf(name: string): JSONSchemaProps | undefined {
    return this.#valueSchema ?? propertySchema(this.#schema, name);
  }

  #entry(name: string): Value | undefined {
    if (this.#converted.has(name)) return this.#converted.get(name);
    const value = Object.hasOwn(this.#object, name) ? this.#object[name] : undefined;
    const schema = this.#schemaOf(name);
    // A property that is null counts as absent.
    if (value === undefined || schema === undefined || (value === null && this.#valueSchema === undefined))
      return undefined;
    const converted = celValueOf(value, asSeen(schema), this.#release);
    this.#converted.set(name, converted);
    return converted;
  }
}
