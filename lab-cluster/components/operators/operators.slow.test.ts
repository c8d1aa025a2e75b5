// Tests the format of the `operator` section, and a user's own operator in a whole cluster.
import { beforeEach, describe, expect, test } from 'vitest';
import type { ConfigMap } from '../../api/core/config-map/kind.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { readImageText } from '../node/images/image-file.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../testing/fixtures/cluster-client.ts';
import {
  conditionOf,
  defineCustomKind,
  eventsAbout,
  startOperatorPod,
  type WithStatus,
} from '../../testing/fixtures/operator-lab.ts';

const imageWith = (rules: string): string => `image: shop/operator\noperator:\n  name: shop\n  rules:\n${rules}`;

describe('an image file', () => {
  test.each([
    ['{ for: Website, steps: [] }', 'operator.rules[0].for: must be an API version and a kind'],
    [
      '{ for: v1/Pod, steps: [{ if: "slef.x" }] }',
      "operator.rules[0].steps[0].if: ERROR: <input>:1:1: undeclared reference to 'slef'",
    ],
    ['{ for: v1/Pod, steps: [{ status: { a: ["${1 +}"] } }] }', 'operator.rules[0].steps[0].status.a[0]: ERROR'],
    ['{ steps: [{ log: "${now" }] }', 'operator.rules[0].steps[0].log: has a ${ without its }'],
    ['{ steps: [{ status: {} }] }', 'operator.rules[0].steps[0].status: needs a rule with `for`'],
    ['{ steps: [{ apply: { kind: Pod, metadata: {} } }] }', 'operator.rules[0].steps[0].apply.apiVersion: is required'],
    ['{ steps: [{ aply: {} }] }', 'operator.rules[0].steps[0].aply: unknown field; did you mean "apply"?'],
    ['{ steps: [{ let: { now: 1 } }] }', 'operator.rules[0].steps[0].let: "now" cannot be the name of a variable'],
    ['{ steps: [{ again: soon }] }', 'operator.rules[0].steps[0].again: must be a duration'],
  ])('is rejected with the rule %s', (rule, problem) => {
    const read = readImageText(imageWith(`    - ${rule}`));
    expect(read.ok ? [] : read.problems).toEqual([expect.stringContaining(problem)]);
  });
});

describe("a user's operator", () => {
  const read = readImageText(
    imageWith(`
    - argument: once
      steps:
        - create: { apiVersion: v1, kind: ConfigMap, metadata: { name: "\${pod.option('name', 'none')}" }, data: { text: "$\${HOME}" } }
          exit: 0
    - for: shop.example/v1/Website
      unlessArguments: [once]
      steps:
        - if: has(self.spec.loops)
          status: { count: "\${self.?status.count.orValue(0) + 1}" }
          stop: true
        - apply:
            apiVersion: v1
            kind: ConfigMap
            metadata: { name: "\${self.metadata.name}-page" }
            data: { title: "Hello, \${self.spec.title}", footer: "\${self.spec.?footer}" }
          owned: true
          condition: { type: Ready, status: true, reason: Published }
          event: { reason: Published, message: "\${self.spec.title} is online" }
`),
  );
  let client: ClusterClient;
  const SITES = '/apis/shop.example/v1/namespaces/default/websites';
  const MAPS = '/api/v1/namespaces/default/configmaps';
  const create = (name: string, spec: object): void =>
    client.post(SITES, { apiVersion: 'shop.example/v1', kind: 'Website', metadata: { name }, spec });
  const pageOf = (name: string): ConfigMap['data'] => client.get<ConfigMap>(`${MAPS}/${name}-page`).data;

  const install = (): void => {
    defineCustomKind(client, 'websites.shop.example', 'Website');
    startOperatorPod(client, 'operator', { image: 'shop/operator', command: ['/manager'] });
    client.run(20);
  };

  beforeEach(() => {
    client = new ClusterClient(bootedCluster({ images: read.ok ? [read.image] : [] }));
  });

  test('waits for its CRD, and can do only what its service account may', () => {
    client.post('/apis/rbac.authorization.k8s.io/v1/clusterroles', {
      metadata: { name: 'shop' },
      rules: [{ apiGroups: ['shop.example', ''], resources: ['websites', 'websites/status', 'events'], verbs: ['*'] }],
    });
    startOperatorPod(client, 'operator', { image: 'shop/operator', command: ['/manager'] }, 'shop');
    client.run(20);
    defineCustomKind(client, 'websites.shop.example', 'Website');
    client.run(1);
    create('home', { title: 'shop', footer: 'bye' });
    client.run(35);
    expect(eventsAbout(client, 'home')[0]).toMatch(
      /^ReconcileError: rules\[1\].steps\[1\].apply: .*forbidden: User "system:serviceaccount:default:operator"/,
    );
    client.patch('/apis/rbac.authorization.k8s.io/v1/clusterroles/shop', {
      rules: [{ apiGroups: ['*'], resources: ['*'], verbs: ['*'] }],
    });
    client.run(35);
    expect(pageOf('home')).toEqual({ title: 'Hello, shop', footer: 'bye' });
    expect(conditionOf(client, `${SITES}/home`, 'Ready')).toMatchObject({ status: 'True', reason: 'Published' });
    expect(eventsAbout(client, 'home')).toContain(
      'Simulated: kubelab simulates shop. It follows the rules of its image file.',
    );
  });

  test('follows changes of the object, and restores what it owns', () => {
    install();
    create('home', { title: 'shop', footer: 'bye' });
    client.run(1);
    client.patch(`${SITES}/home`, { spec: { footer: null } }, 'merge');
    client.run(1);
    expect(pageOf('home')).toEqual({ title: 'Hello, shop' });
    client.delete(`${MAPS}/home-page`);
    client.run(1);
    expect(pageOf('home')).toEqual({ title: 'Hello, shop' });
  });

  test('reports an expression that fails on the object', () => {
    install();
    create('untitled', {});
    client.run(1);
    expect(eventsAbout(client, 'untitled')).toEqual([
      'ReconcileError: rules[1].steps[1]: no such key: title, in self.spec.title',
    ]);
  });

  test('slows down a rule that changes its object in every pass', () => {
    install();
    create('busy', { loops: true });
    client.run(5);
    expect(client.get<WithStatus>(`${SITES}/busy`).status?.['count']).toBe(50);
  });

  test('ends its container when a step says so', () => {
    startOperatorPod(client, 'setup', { image: 'shop/operator', args: ['once', '--name=made'] });
    client.runUntil(() => client.get<Pod>('/api/v1/namespaces/default/pods/setup').status?.phase === 'Succeeded');
    expect(client.get<ConfigMap>(`${MAPS}/made`).data).toEqual({ text: '${HOME}' });
  });
});
