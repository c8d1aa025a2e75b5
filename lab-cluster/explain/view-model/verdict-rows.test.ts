// Tests which objects get rows for problems and assumptions, and that unchanged rows stay identical.
import { expect, test } from 'vitest';
import { builtInCatalog } from '../../api/catalog.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { createApplication } from '../../manifests/application/application.ts';
import { applicationOf } from '../../manifests/application/testing.ts';
import type { ClusterPicture, LoopRow, PodRow, ProblemRow, Verdicts } from './picture-types.ts';
import { keepUnchanged, verdictRows, withVerdicts } from './verdict-rows.ts';
import type { WhySource } from '../judge/question.ts';
import { brokenStates, judgedWorkloads } from './judged-picture.ts';

const template =
  "{ metadata: { labels: { app: shop } }, spec: { containers: [{ name: c, image: 'example/shop:1' }] } }";
const workload = (kind: string, metadata: string): string =>
  `{ apiVersion: apps/v1, kind: ${kind}, metadata: ${metadata}, spec: { selector: { matchLabels: { app: shop } }, template: ${template} } }`;
const service = (name: string): string =>
  `{ apiVersion: v1, kind: Service, metadata: { name: ${name} }, spec: { selector: { app: shoop }, ports: [{ port: 80 }] } }`;
const shop = workload('Deployment', '{ name: shop }');

/** `metadata` adds fields that only the server sets, by the name of the object. */
function rowsOf(
  manifests: readonly string[],
  metadata: Readonly<Record<string, Partial<KubeObject['metadata']>>> = {},
): Verdicts {
  const written = applicationOf(manifests.join('\n---\n'), { scope: 'cluster' }).around.objects;
  const objects = written.map((object) => ({
    ...object,
    metadata: { ...object.metadata, ...metadata[object.metadata.name] },
  }));
  return verdictRows(createApplication({ objects, scope: 'cluster' }), builtInCatalog);
}

test('a broken link has its object, field, effect and near miss, and a workload stands for what it owns', () => {
  const ownerReferences = [{ apiVersion: 'apps/v1', kind: 'Deployment', name: 'shop', uid: '1', controller: true }];
  const { problems, assumptions } = rowsOf([shop, workload('ReplicaSet', '{ name: shop-1 }'), service('web')], {
    shop: { uid: '1' },
    'shop-1': { ownerReferences },
  });
  expect(problems).toMatchObject([
    { object: 'services/default/web', title: 'Service web', state: 'has no endpoints', isNew: false },
  ]);
  expect([problems[0]?.path.slice(0, 2), problems[0]?.because]).toEqual([
    ['spec', 'selector'],
    expect.stringContaining('there is app=shop'),
  ]);
  expect(assumptions).toMatchObject([
    { object: 'deployments/default/shop', texts: [expect.stringContaining('example/shop:1')] },
  ]);
});

test('a workload in the picture is broken exactly if it has a problem that has lasted', () => {
  const loops = ['broken', 'broken', 'ready', 'ready'].map((health, index) => ({ key: `${index}`, health }) as LoopRow);
  const problems = [{ object: '1' }, { object: '2' }, { object: '3', isNew: true }].map(
    (row) => ({ ...row, state: 'fails' }) as ProblemRow,
  );
  const judged = judgedWorkloads({ loops, pods: [] }, brokenStates({ problems, assumptions: [] })).loops;
  expect(judged.map(({ health }) => health)).toEqual(['waiting', 'broken', 'broken', 'ready']);
  expect(
    judgedWorkloads({ loops, pods: [] }, brokenStates({ problems, assumptions: [] })).loops.every(
      (row, index) => row === judged[index],
    ),
  ).toBe(true);
});

test('a ready pod is broken in the picture if it has a problem that has lasted', () => {
  const pods = ['a', 'b', 'c'].map((name) => ({ namespace: 'shop', name, health: 'ready' }) as PodRow);
  const problems = [
    { object: 'pods/shop/a', state: 'fails' },
    { object: 'pods/shop/b', state: 'fails', isNew: true },
  ] as ProblemRow[];
  const judged = judgedWorkloads({ loops: [], pods }, brokenStates({ problems, assumptions: [] })).pods;
  expect(judged.map(({ health }) => health)).toEqual(['broken', 'ready', 'ready']);
  expect(judgedWorkloads({ loops: [], pods }, brokenStates({ problems, assumptions: [] })).pods[0]).toBe(judged[0]);
});

test.each(['web', 'default'])('a Service has no problem while %s is being deleted', (name) => {
  const namespace = '{ apiVersion: v1, kind: Namespace, metadata: { name: default } }';
  expect(
    rowsOf([namespace, service('web')], { [name]: { deletionTimestamp: '2026-01-01T00:00:00Z' } }).problems,
  ).toEqual([]);
});

test('rows and lists that have not changed stay identical', () => {
  const before = rowsOf([shop, service('web')]);
  expect(keepUnchanged(before, rowsOf([shop, service('web')]))).toBe(before);
  const after = keepUnchanged(before, rowsOf([shop, service('api'), service('web')]));
  expect(after.problems.map((row) => row === before.problems[0])).toEqual([false, true]);
  expect(after.assumptions).toBe(before.assumptions);
});

test('the picture marks an assumed workload with its pods, a single pod and a Service, with the same rows each time', () => {
  const pod = (name: string, owner: string) => ({ namespace: 'a', name, workload: owner });
  const picture = {
    loops: [{ key: 'deployments/a/shop' }, { key: 'deployments/a/web' }],
    services: [{ key: 'a/shop' }, { key: 'b/shop' }],
    pods: [pod('shop-1', 'deployments/a/shop'), pod('web-1', 'deployments/a/web'), pod('solo', '')],
  } as unknown as ClusterPicture;
  const assumptions = ['deployments/a/shop', 'services/a/shop', 'pods/a/solo'].map((object) => ({
    object,
    title: '',
    texts: [],
    next: '',
  }));
  const [first, second] = [1, 2]
    .map(() => withVerdicts(picture, { problems: [], assumptions }))
    .map(({ loops, services, pods }) => [...loops, ...services, ...pods]);
  expect(first?.map(({ isAssumed }) => isAssumed === true)).toEqual([true, false, true, false, true, false, true]);
  expect(first?.every((row, index) => row === second?.[index])).toBe(true);
});

test('an object about which "why?" throws an exception is assumed, and its row names the bug', () => {
  const application = applicationOf(service('web'), { scope: 'cluster' });
  const { problems, assumptions } = verdictRows(application, builtInCatalog, {} as WhySource);
  expect(problems).toEqual([]);
  expect(assumptions).toMatchObject([
    {
      title: 'Service web',
      texts: [expect.stringMatching(/^kubelab has a bug, so it has not checked all of Service web: TypeError/)],
    },
  ]);
});
