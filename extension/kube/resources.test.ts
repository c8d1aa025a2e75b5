// Tests how the resources of a cluster follow its CustomResourceDefinitions, and how the owners of an object are found.
import { afterEach, expect, test } from 'vitest';
import type { KubeObject } from '../../lab-cluster/index.ts';
import { ownersOf } from './owners.ts';
import {
  customPlurals,
  type Definition,
  isCustomObject,
  pluralOfKind,
  refOfManifest,
  resourceByPlural,
  setDefinitions,
} from './resources.ts';

afterEach(() => void setDefinitions([]));

const version = (name: string, served: boolean, storage: boolean): object => ({ name, served, storage });

function definition(
  kind: string,
  spec: object = {},
  conditions: readonly object[] = [{ type: 'Established', status: 'True' }],
): Definition {
  const status = { acceptedNames: { kind, plural: `${kind.toLowerCase()}s` }, conditions };
  return {
    spec: { group: 'example.com', scope: 'Namespaced', versions: [version('v1', true, true)], ...spec },
    status,
  } as never;
}

test('reports the resources that are new, different or gone', () => {
  const [boat, port] = [definition('Boat'), definition('Port', { scope: 'Cluster' })];
  expect(setDefinitions([port, boat])).toEqual(['ports.example.com', 'boats.example.com']);
  expect([customPlurals(), customPlurals(true), customPlurals(false)]).toEqual([
    ['boats.example.com', 'ports.example.com'],
    ['boats.example.com'],
    ['ports.example.com'],
  ]);
  expect(setDefinitions([port, boat])).toEqual([]);
  expect(setDefinitions([port, definition('Boat', { versions: [version('v2', true, true)] })])).toEqual([
    'boats.example.com',
  ]);
  expect(setDefinitions([port])).toEqual(['boats.example.com']);
});

test.each<[string, Definition, string | undefined]>([
  [
    'the stored version',
    definition('Boat', { versions: [version('v1', true, false), version('v2', true, true)] }),
    'v2',
  ],
  [
    'the first served version if the stored one is not served',
    definition('Boat', {
      versions: [version('v1', false, true), version('v2', true, false), version('v3', true, false)],
    }),
    'v2',
  ],
  ['nothing if no version is served', definition('Boat', { versions: [version('v1', false, true)] }), undefined],
  [
    'nothing before the definition is established',
    definition('Boat', {}, [
      { type: 'NamesAccepted', status: 'True' },
      { type: 'Established', status: 'False' },
    ]),
    undefined,
  ],
  [
    'an established definition with other conditions',
    definition('Boat', {}, [
      { type: 'Terminating', status: 'False' },
      { type: 'Established', status: 'True' },
    ]),
    'v1',
  ],
])('watches %s', (_, given, expected) => {
  setDefinitions([given]);
  expect(resourceByPlural('boats.example.com')?.version).toBe(expected);
});

test.each<[string, string, string, string, object | undefined]>([
  ['v1', 'Pod', '', 'a', { plural: 'pods', namespace: 'shop', name: 'a' }],
  ['v1', 'Pod', 'own', 'a', { plural: 'pods', namespace: 'own', name: 'a' }],
  ['v1', 'Node', 'own', 'a', { plural: 'nodes', name: 'a' }],
  ['v1', 'Pod', '', '', undefined],
  ['example.com/v7', 'Boat', '', 'a', { plural: 'boats.example.com', namespace: 'shop', name: 'a' }],
  ['example.org/v1', 'Boat', '', 'a', undefined],
  ['example.com/v1', 'Barge', '', 'a', undefined],
])('a manifest of %s %s in "%s" with the name "%s" describes %j', (apiVersion, kind, namespace, name, expected) => {
  setDefinitions([definition('Boat')]);
  expect(refOfManifest({ apiVersion, kind, namespace, name }, 'shop')).toStrictEqual(expected);
});

test('a custom kind may have the name of a built-in one', () => {
  setDefinitions([definition('Service')]);
  expect([pluralOfKind('v1', 'Service'), pluralOfKind('example.com/v1', 'Service')]).toEqual([
    'services',
    'services.example.com',
  ]);
  const types = [
    ['example.com/v1', 'Service'],
    ['v1', 'Service'],
    ['v1', 'Scale'],
    ['networking.k8s.io/v1', 'Ingress'],
  ];
  expect(types.map(([apiVersion, kind]) => isCustomObject({ apiVersion, kind } as KubeObject))).toEqual([
    true,
    false,
    false,
    false,
  ]);
});

function ownedBy(apiVersion: string, kind: string, namespace?: string): KubeObject {
  return {
    metadata: { name: 'a', namespace, ownerReferences: [{ apiVersion, kind, name: 'b', uid: '1', controller: true }] },
  } as never;
}

test.each<[string, KubeObject, KubeObject | undefined, readonly string[]]>([
  ['at an owner that is not in the store', ownedBy('apps/v1', 'ReplicaSet', 'shop'), undefined, ['replicasets']],
  ['at an owner without a namespace', ownedBy('v1', 'Node', 'shop'), undefined, []],
  ['at an object without a namespace', ownedBy('apps/v1', 'ReplicaSet'), undefined, []],
  ['at an unknown kind', ownedBy('batch/v1', 'Job', 'shop'), ownedBy('example.com/v1', 'Boat', 'shop'), ['jobs']],
  [
    'after five owners that own each other',
    ownedBy('v1', 'Pod', 'shop'),
    ownedBy('v1', 'Pod', 'shop'),
    Array(5).fill('pods'),
  ],
])('the search for owners ends %s', (_, object, owner, plurals) => {
  expect(ownersOf(object, { get: () => owner })).toEqual(
    plurals.map((plural) => ({ plural, namespace: 'shop', name: 'b' })),
  );
});
