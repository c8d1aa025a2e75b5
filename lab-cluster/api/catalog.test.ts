// Tests which kinds a cluster has, given its definitions, and how stored objects are read in each version.
import { describe, expect, test } from 'vitest';
import { fromYaml } from '../testing/fixtures/from-yaml.ts';
import type { CustomResourceDefinition } from './apiextensions/custom-resource-definition/types.ts';
import { builtInCatalog, catalogOf } from './catalog.ts';
import { schemalessKind, storageKindOf } from './custom/kinds.ts';
import { hasConversionWebhook, readAs, storageApiVersion } from './custom/versions.ts';
import type { Kind } from './kind.ts';
import { deprecationOf } from './object-warnings.ts';
import type { KubeObject } from './shared/object/object.ts';

const schema = (properties: string): string => `schema: {openAPIV3Schema: {type: object, properties: {${properties}}}}`;

function definition(
  group = 'harbor.example',
  plural = 'boats',
  status = 'conditions: [{type: Established, status: "True"}]',
): CustomResourceDefinition {
  return fromYaml(`metadata: {name: ${plural}.${group}}, status: {${status}}, spec: {group: ${group}, scope: Namespaced,
    names: {plural: ${plural}, kind: Boat, shortNames: [bt, po]}, versions: [
      {name: v1beta1, served: true, deprecated: true, ${schema('a: {type: integer}')}},
      {name: v1alpha1, served: false, storage: true, ${schema('a: {type: integer, default: 1}, b: {type: integer}')}},
      {name: v1, served: true, subresources: {status: {}}, ${schema('a: {type: integer}, b: {type: integer, default: 2}')}}]}`);
}

const boats = definition();
const catalog = catalogOf([boats]);
const [v1, beta] = catalog.customKinds as [Kind, Kind];

describe('a catalog', () => {
  test('has the served versions of a definition, the preferred one first', () => {
    expect(
      catalog.kinds
        .slice(builtInCatalog.kinds.length)
        .map((kind) => [kind.apiVersion, kind.custom?.isPreferred, kind.subresources, deprecationOf(kind)]),
    ).toEqual([
      ['harbor.example/v1', true, ['status'], []],
      ['harbor.example/v1beta1', false, [], ['harbor.example/v1beta1 Boat is deprecated; use harbor.example/v1 Boat']],
    ]);
    expect([v1.namespaced, v1.unconditionalUpdate, v1.custom?.listKind, hasConversionWebhook(v1)]).toEqual([
      true,
      false,
      'BoatList',
      false,
    ]);
    expect(['harbor.example/v1', 'harbor.example/v1alpha1', 'apps/v1'].map((name) => catalog.isServed(name))).toEqual([
      true,
      false,
      true,
    ]);
    expect(['harbor.example', 'other.example', 'apps'].map((name) => catalog.isServedGroup(name))).toEqual([
      true,
      false,
      true,
    ]);
  });

  test('finds a kind by each of its names, and prefers built-in kinds', () => {
    expect([
      catalog.kindOf('harbor.example/v1beta1', 'Boat'),
      catalog.kindOfResource('harbor.example', 'v1beta1', 'boats'),
    ]).toEqual([beta, beta]);
    const words = ['boats', 'BOAT', 'bt', 'boats.harbor.example', 'po', 'Deployment', 'nosuch', ''];
    expect(words.map((word) => catalog.findKind(word)?.kind)).toEqual([
      'Boat',
      'Boat',
      'Boat',
      'Boat',
      'Pod',
      'Deployment',
      undefined,
      undefined,
    ]);
    expect(['boats.harbor.example', 'jobs', 'boats'].map((name) => catalog.kindOfCollection(name)?.apiVersion)).toEqual(
      ['harbor.example/v1', 'batch/v1', undefined],
    );
    expect([v1, catalog.kindOf('v1', 'Pod') as Kind].map((kind) => catalog.definitionOf(kind))).toEqual([
      boats,
      undefined,
    ]);
  });

  test('counts a stored definition once it is established, and a draft at once', () => {
    const pending = definition(undefined, undefined, 'acceptedNames: {plural: boats, kind: Ship}');
    expect(
      [catalogOf([pending]), catalogOf([boats], [pending])].map(({ customKinds }) => customKinds[0]?.kind),
    ).toEqual([undefined, 'Ship']);
    expect([[boats], [pending], [], [boats, pending]].map((stored) => catalog.isOf(stored))).toEqual([
      true,
      false,
      false,
      false,
    ]);
    expect(catalogOf([])).toBe(builtInCatalog);
  });

  test('lets no definition add to a built-in version or replace a built-in resource', () => {
    const versions = (plural: string) =>
      catalogOf([definition('networking.k8s.io', plural)]).customKinds.map(({ version }) => version);
    expect(['boats', 'ingresses'].map(versions)).toEqual([['v1beta1'], []]);
  });
});

describe('a stored custom object', () => {
  const boat = (version: string, fields: string): KubeObject =>
    fromYaml(`apiVersion: harbor.example/${version}, kind: Boat, metadata: {}, ${fields}`);

  test('gets the defaults of its own version, and loses the fields that the asked version lacks', () => {
    const stored = boat('v1alpha1', 'b: 5, c: 6');
    expect([readAs(v1, stored), readAs(beta, stored), readAs(v1, boat('v1', 'c: 6'))]).toEqual([
      boat('v1', 'a: 1, b: 5'),
      boat('v1beta1', 'a: 1'),
      boat('v1', 'b: 2'),
    ]);
    expect(readAs(v1, stored)).toBe(readAs(v1, stored));
    expect(stored).toEqual(boat('v1alpha1', 'b: 5, c: 6'));
  });

  test('is in the storage version, even if that is not served', () => {
    expect([storageKindOf(boats)?.apiVersion, storageApiVersion(boats.spec)]).toEqual([
      'harbor.example/v1alpha1',
      'harbor.example/v1alpha1',
    ]);
  });

  test('has a kind without its definition, if it belongs to the resource', () => {
    const kindFor = (fields: string) =>
      schemalessKind('boats.harbor.example', { ...boat('v1', ''), ...fromYaml<object>(fields) });
    expect(['', 'metadata: {namespace: n}'].map((fields) => kindFor(fields)?.namespaced)).toEqual([false, true]);
    expect(
      ['kind: ""', 'kind: 1', 'apiVersion: harbor.example', 'apiVersion: other.example/v1', 'metadata: 1'].filter(
        kindFor,
      ),
    ).toEqual([]);
  });
});
