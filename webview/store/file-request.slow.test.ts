// Tests in a real simulated cluster that the view shows the writes from one file as one request.
import { beforeEach, describe, expect, it } from 'vitest';
import { withActionMark } from '../../lab-cluster/api/shared/requests/action-mark.ts';
import type { Cluster } from '../../lab-cluster/index.ts';
import { bootedCluster } from '../../lab-cluster/testing/fixtures/boot.ts';
import { deploymentManifest, serviceManifest } from '../../lab-cluster/testing/fixtures/manifests.ts';
import { viewOf } from '../dev/cluster-state.ts';
import { captionOf } from './subject.ts';

type Write = readonly [path: string, body: unknown];

const deployment = (name: string, replicas = 1): Write => [
  '/apis/apps/v1/namespaces/default/deployments',
  deploymentManifest(name, replicas),
];
const service = (name: string): Write => ['/api/v1/namespaces/default/services', serviceManifest(name)];
const configMap = (name: string): Write => ['/api/v1/namespaces/default/configmaps', { metadata: { name } }];
const names = (prefix: string, count: number): readonly string[] =>
  Array.from({ length: count }, (_, index) => `${prefix}-${index}`);

describe('a file with several objects', () => {
  let cluster: Cluster;
  let files = 0;
  beforeEach(() => {
    cluster = bootedCluster();
  });

  function applyFile(name: string, writes: readonly Write[], objects = writes.length): void {
    const file = { id: String(++files), command: 'kubectl apply', objects, subject: name };
    for (const [path, body] of writes) {
      let isAnswered = false;
      const request = withActionMark(
        { method: 'POST', path, query: { fieldManager: 'kubectl-client-side-apply' }, body },
        file,
      );
      cluster.apply({ type: 'api', request }, () => (isAnswered = true));
      while (!isAnswered) cluster.step();
    }
    cluster.runToIdle(60_000_000);
  }

  it('names its only workload as the result, also if a Service comes first', () => {
    applyFile('web.yaml', [service('web'), deployment('web', 3)]);
    expect(captionOf(viewOf(cluster)).text).toMatch(/^\*\*web\*\* is ready\. All 3 pods are running/);
  });

  it('is one request, even if the file causes more steps than the view takes', () => {
    applyFile('web.yaml', [service('web'), deployment('web')]);
    applyFile('shop.yaml', [
      ...names('settings', 11).map(configMap),
      ...names('shop', 12).flatMap((name) => [service(name), deployment(name)]),
    ]);
    expect(cluster.episodes(3).map(({ title }) => title)).toEqual(['apply shop.yaml', 'apply web.yaml']);
    const view = viewOf(cluster, 500);
    expect(view.episode).toMatchObject({ title: 'apply shop.yaml', truncated: true });
    expect(captionOf(view).text).toMatch(/^All \*\*13 workloads\*\* are ready/);
  });

  it('shows which object was rejected, although later ones were accepted', () => {
    applyFile('mixed.yaml', [configMap('good'), configMap('Bad'), ...names('late', 6).map((name) => deployment(name))]);
    expect(captionOf(viewOf(cluster, 300)).text).toMatch(
      /^\*\*API server\*\* refused \*\*ConfigMap Bad\*\*: .*RFC 1123/,
    );
  });

  it('is a new request each time, and keeps its name if only one object has changed', () => {
    applyFile('mixed.yaml', [configMap('good'), configMap('Bad')]);
    applyFile('mixed.yaml', [configMap('bad')], 2);
    expect(cluster.episodes(2).map(({ title }) => title)).toEqual(['apply mixed.yaml', 'apply mixed.yaml']);
  });
});
