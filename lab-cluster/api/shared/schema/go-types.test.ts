// Compares the facts of go-types.json with the OpenAPI documents of a Kubernetes 1.34 API server.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { BASE_RELEASE, releaseNamed } from '../releases/release.ts';
import { definitionName, goStructNames } from './go-types.ts';
import { type FieldSchema, isAlwaysThere, structOf, type ValueSchema } from './schema-types.ts';
import { validValuesOf } from './schema-lookup.ts';
import { openApiFolder } from '../../../testing/oracle/recordings.ts';

const folder = openApiFolder();

interface Property {
  readonly type?: string;
  readonly format?: string;
  readonly $ref?: string;
  readonly items?: Property;
  readonly additionalProperties?: Property;
  readonly [extension: `x-kubernetes-${string}`]: unknown;
}

interface Definition {
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, Property>>;
}

describe('the Go types, compared with the OpenAPI documents', () => {
  const definitions = readJson<{ readonly definitions: Readonly<Record<string, Definition>> }>('v2.json').definitions;
  const known = new Map(goStructNames().map((name) => [definitionName(name), name]));
  const shared = Object.entries(definitions).flatMap(([full, definition]) => {
    const name = known.get(full);
    return name === undefined || definition.properties === undefined ? [] : [{ name, definition }];
  });
  const fields = shared.flatMap(({ name, definition }) =>
    Object.entries(definition.properties ?? {}).map(([field, property]) => ({
      key: `${name}.${field}`,
      property,
      field: structOf(name, BASE_RELEASE)?.fields[field],
      isListed: definition.required?.includes(field) === true,
    })),
  );

  it('has every type of the stable versions except lists', () => {
    const isStable = /^io\.k8s\.(api\.\w+\.v\d+|kube-aggregator\.\S+|apiextensions-apiserver\.\S+)\.\w+$/;
    const absent = Object.keys(definitions).filter(
      (full) => isStable.test(full) && !full.endsWith('List') && !known.has(full),
    );
    // These types have special forms in JSON.
    expect(absent.filter((full) => !/\.JSON(SchemaPropsOr\w+)?$/.test(full))).toEqual([]);
    expect(shared.length).toBeGreaterThan(450);
  });

  it('has the same fields', () => {
    const own = shared.flatMap(({ name }) =>
      Object.keys(structOf(name, BASE_RELEASE)?.fields ?? {}).map((field) => `${name}.${field}`),
    );
    expect(own.sort()).toEqual(fields.map(({ key }) => key).sort());
  });

  it('has the same type for every field', () => {
    const wrong = fields.filter(({ field, property }) => typeOfValue(field?.value) !== typeOfProperty(property));
    expect(
      wrong.map(({ key, field, property }) => `${key}: ${typeOfValue(field?.value)}, not ${typeOfProperty(property)}`),
    ).toEqual([]);
  });

  it('requires the same fields', () => {
    expect(fields.filter(({ field, isListed }) => field?.go.isRequired !== isListed).map(({ key }) => key)).toEqual([]);
  });

  it('merges lists, maps and structs in the same way', () => {
    // These two lists have no merge rules or wrong ones. Their types are used only in responses, so it does not matter.
    const answers = new Set(['APIResource.verbs', 'Status.details']);
    const wrong = fields.filter(({ key, field, property }) => {
      if (answers.has(key)) return false;
      const expected = Object.entries(property).filter(([name]) =>
        /^x-kubernetes-(list-map-keys|list-type|patch-\w+)/.test(name),
      );
      return JSON.stringify(mergeFacts(field)) !== JSON.stringify(Object.fromEntries(expected.sort()));
    });
    expect(wrong.map(({ key, field, property }) => [key, mergeFacts(field), property])).toEqual([]);
  });

  it('has the same values for every enumeration', () => {
    const newest =
      readJson<Readonly<Record<string, Readonly<Record<string, readonly string[]>>>>>('enums-from-1.36.json');
    const found = shared.flatMap(({ name }) =>
      Object.entries(newest[definitionName(name)] ?? {}).map(([field, words]) => ({ name, field, words })),
    );
    const wrong = found.filter(({ name, field, words }) => {
      const own = structOf(name, BASE_RELEASE)?.fields[field];
      return (
        own !== undefined && [...validValuesOf(own, releaseNamed('1.36'))].sort().join() !== [...words].sort().join()
      );
    });
    expect(found.length).toBeGreaterThan(50);
    expect(wrong).toEqual([]);
  });
});

it('always prints structs that are not pointers', () => {
  const always = Object.values(structOf('Container')?.fields ?? {}).filter(isAlwaysThere);
  expect(always.map(({ name }) => name)).toEqual(['resources']);
});

function readJson<T>(file: string): T {
  return JSON.parse(readFileSync(join(folder, file), 'utf8')) as T;
}

function mergeFacts(field: FieldSchema | undefined): object {
  const { keys, merge, retainKeys, replace, set, atomic } = field?.go.marks ?? {};
  const strategy = [
    merge === undefined ? '' : 'merge',
    retainKeys === undefined ? '' : 'retainKeys',
    replace === undefined ? '' : 'replace',
  ];
  const type = keys === undefined ? (set === undefined ? 'atomic' : 'set') : 'map';
  const isList = field?.value.form === 'list' || (atomic !== undefined && field?.value.form === 'scalar');
  return {
    ...(keys !== undefined && { 'x-kubernetes-list-map-keys': keys.split(',') }),
    ...(isList && { 'x-kubernetes-list-type': type }),
    ...(merge !== undefined && merge !== '' && { 'x-kubernetes-patch-merge-key': merge }),
    ...(strategy.some((part) => part !== '') && {
      'x-kubernetes-patch-strategy': strategy.filter((part) => part !== '').join(','),
    }),
  };
}

function typeOfProperty(property: Property): string {
  if (property.$ref !== undefined) {
    const name = property.$ref.split('.').at(-1) ?? '';
    if (/^(RawExtension|FieldsV1|JSON\w*)$/.test(name)) return name === 'JSONSchemaProps' ? `struct ${name}` : 'any';
    return ['Quantity', 'IntOrString', 'Time', 'MicroTime'].includes(name) ? name : `struct ${name}`;
  }
  if (property.type === 'array') return `list of ${typeOfProperty(property.items ?? {})}`;
  if (property.type === 'object') return `map of ${typeOfProperty(property.additionalProperties ?? {})}`;
  if (property.type === 'integer') return property.format ?? 'int32';
  return property.format === 'byte' ? 'bytes' : (property.type ?? 'any');
}

function typeOfValue(value: ValueSchema | undefined): string {
  if (value === undefined) return '';
  if (value.form === 'struct') return `struct ${value.struct.goName}`;
  if (value.form !== 'scalar') return `${value.form} of ${typeOfValue(value.item)}`;
  const words: Readonly<Record<string, string>> = { bool: 'boolean', double: 'number' };
  return words[value.scalar] ?? value.scalar;
}
