// Tests the parts that the editor uses without the program kubectl: apply and delete with definitions, and the names of
// objects.
import { describe, expect, test } from 'vitest';
import type { ApiRequest, ApiResponse, WatchEvent } from '../../api/shared/requests/request.ts';
import { definitionManifest } from '../../testing/fixtures/definitions.ts';
import { applyManifests, deleteManifests, flattenLists } from './apply.ts';
import type { KubeApi, WatchListener } from './kube-api.ts';
import { kustomizeFiles } from './kustomize/from-texts.ts';
import {
  isBuiltInKind,
  parseRef,
  refOfManifest,
  refText,
  RestMapper,
  storedResources,
  usualApiVersion,
} from './resources.ts';

const OPTIONS = { source: 'a.yaml', namespace: 'shop' };
const DEFINITION = definitionManifest('Boat');
const BOAT = { apiVersion: 'harbor.example/v1', kind: 'Boat', metadata: { name: 'ada' } };
const BOATS = [
  { name: 'boats/status', kind: 'Boat', namespaced: true },
  { name: 'boats', kind: 'Boat', namespaced: true },
];

/** A server without objects that accepts each write. It has discovery only for boats. */
function emptyServer() {
  const log: string[] = [];
  const listeners: WatchListener[] = [];
  const answer = ({ method, path, body }: ApiRequest): object => {
    if (path === '/apis/harbor.example/v1') return { code: 200, body: { resources: BOATS } };
    if (path.endsWith('/v1')) return { code: 503 };
    return method === 'GET'
      ? { code: 404 }
      : { code: 200, body: { ...(body as object), status: {} }, warnings: ['old'] };
  };
  const api: KubeApi = {
    request(request) {
      if (request.method !== 'GET' || request.path.endsWith('/v1'))
        log.push(`${request.method} ${request.path.replace(/^.*(?=\/v1)/, '')}`);
      return Promise.resolve(answer(request) as ApiResponse);
    },
    watch(_, listener) {
      listeners.push(listener);
      return { cancel: () => void log.push('cancel') };
    },
  };
  return { api, log, listeners, mapper: new RestMapper(api) };
}

const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
const event = (type: string, condition: string, status: string): WatchEvent =>
  ({
    type,
    object: { metadata: { name: 'boats.harbor.example' }, status: { conditions: [{ type: condition, status }] } },
  }) as unknown as WatchEvent;

describe('a file with a definition and an object of its kind', () => {
  test.each([
    event('MODIFIED', 'Established', 'True'),
    event('MODIFIED', 'NamesAccepted', 'False'),
    event('DELETED', 'Established', 'False'),
  ])('applies the object only after the event $type with $object.status.conditions', async (deciding) => {
    const { api, log, listeners, mapper } = emptyServer();
    const applying = applyManifests(api, mapper, [BOAT, DEFINITION], OPTIONS);
    await settled();
    listeners[0]?.frames([
      event('ADDED', 'NamesAccepted', 'True'),
      event('MODIFIED', 'Established', 'False'),
      event('BOOKMARK', 'Established', 'True'),
    ]);
    await settled();
    expect(log.splice(0)).toEqual(['GET /v1', 'POST /v1/customresourcedefinitions']);
    listeners[0]?.frames([deciding]);
    expect((await applying).map(({ ok, ref, lines }) => [ok, ref, lines[0]])).toEqual([
      [true, { plural: 'customresourcedefinitions', name: 'boats.harbor.example' }, 'Warning: old'],
      [true, { plural: 'boats.harbor.example', namespace: 'shop', name: 'ada' }, 'Warning: old'],
    ]);
    expect(log).toEqual(['cancel', 'GET /v1', 'POST /v1/namespaces/shop/boats']);
  });

  test('waits for nothing in a dry run, or if no object needs the definition', async () => {
    const { api, listeners, mapper } = emptyServer();
    await applyManifests(api, mapper, [BOAT, DEFINITION], { ...OPTIONS, dryRun: true });
    await applyManifests(api, mapper, [DEFINITION], OPTIONS);
    expect(listeners).toEqual([]);
  });

  test('deletes the definition last', async () => {
    const { api, mapper } = emptyServer();
    expect(
      (await deleteManifests(api, mapper, [DEFINITION, BOAT], OPTIONS)).map(({ ok, lines }) => [ok, ...lines]),
    ).toEqual([
      [true, 'boat.harbor.example "ada" deleted from shop namespace'],
      [true, 'customresourcedefinition.apiextensions.k8s.io "boats.harbor.example" deleted'],
    ]);
  });
});

test.each([
  [[], 'no objects passed to apply'],
  [['text'], 'error parsing "a.yaml": a manifest must be a map of fields'],
  [[{ kind: 'Pod' }], 'error validating "a.yaml": error validating data: apiVersion not set'],
  [[{ ...BOAT, metadata: { generateName: 'a-' } }], 'from a-: cannot use generate name with apply'],
  [
    [{ ...BOAT, metadata: {} }],
    'error when retrieving current configuration of: Boat from "a.yaml": resource name may not be empty',
  ],
])('apply rejects %j', async (manifests, problem) => {
  const { api, mapper } = emptyServer();
  expect(await applyManifests(api, mapper, manifests, OPTIONS)).toEqual([
    { ok: false, change: 'failed', lines: [`error: ${problem}`] },
  ]);
});

test('a list stands for its items, but a custom kind may end in List', () => {
  const own = { kind: 'AllowList' };
  expect(
    flattenLists([
      { kind: 'List' },
      { kind: 'List', items: null },
      { kind: 'List', items: [{ kind: 'BoatList', items: [BOAT] }] },
      own,
    ]),
  ).toEqual([BOAT, own]);
});

test('asks for a group version once, for a custom one again before each file, and for all again after a reset', async () => {
  const { log, mapper } = emptyServer();
  const requestsFor = async (): Promise<number> => {
    await Promise.all([mapper.find('v1', 'Pod'), mapper.find('harbor.example/v1', 'Boat')]);
    return log.splice(0).length;
  };
  const counts = [await requestsFor(), await requestsFor()];
  mapper.forgetCustom();
  counts.push(await requestsFor());
  mapper.reset();
  expect([...counts, await requestsFor()]).toEqual([2, 0, 1, 2]);
});

test.each([
  [{ kind: 'Pod', namespace: '', name: 'a' }, 'pods/shop/a'],
  [{ kind: 'Pod', namespace: 'own', name: 'a' }, 'pods/own/a'],
  [{ kind: 'Node', namespace: 'own', name: 'a' }, 'nodes/a'],
  [{ kind: 'Pod', namespace: '', name: '' }, undefined],
  [{ kind: 'Boat', namespace: '', name: 'a' }, undefined],
])('the manifest %j names %s', (names, text) => {
  const ref = refOfManifest({ apiVersion: 'v1', ...names }, 'shop');
  expect([ref && refText(ref), parseRef(text ?? 'pods')]).toStrictEqual([text, ref]);
});

test('knows which kinds are built in, and which of them are stored', () => {
  expect([parseRef('pods/a/b/c'), parseRef('/a'), usualApiVersion('Boat'), isBuiltInKind('Job')]).toEqual([
    undefined,
    undefined,
    undefined,
    true,
  ]);
  const some = storedResources.filter(({ kind }) => ['Event', 'Binding', 'TokenReview'].includes(kind));
  expect(some).toEqual([{ group: '', version: 'v1', kind: 'Event', plural: 'events', namespaced: true }]);
});

test('builds a kustomization from texts, and reads nothing from the internet', () => {
  const files = {
    'a/kustomization.yaml': '{resources: [b.yaml], namePrefix: a-}',
    'a/b.yaml': '{apiVersion: v1, kind: Pod, metadata: {name: b}}',
  };
  expect(kustomizeFiles(files, 'a')).toBe('apiVersion: v1\nkind: Pod\nmetadata:\n  name: a-b\n');
  expect(() => kustomizeFiles({ 'kustomization.yaml': 'resources: [https://a.test]' }, '')).toThrow(
    'only kubectl and kustomize in the terminal download it',
  );
});
