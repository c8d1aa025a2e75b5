// Tests the short text that says what a step did: from the component itself, or derived from its request.
import { describe, expect, test } from 'vitest';
import { builtInCatalog } from '../../api/catalog.ts';
import type { ApiRequest, Cluster } from '../../index.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { deploymentManifest } from '../../testing/fixtures/manifests.ts';
import { phrase } from './step-actions.ts';

const path = '/apis/apps/v1/namespaces/default/deployments';

function actionsOf(name: string): readonly string[] {
  return actionsIn(bootedCluster(), { method: 'POST', path, body: deploymentManifest(name, 3) });
}

function actionsIn(cluster: Cluster, request: ApiRequest): readonly string[] {
  cluster.apply({ type: 'api', request });
  cluster.runToIdle(60_000_000);
  const { spans } = cluster.episode(cluster.newestEpisode, 2000);
  return spans.flatMap(({ component, did }) => (did === '' ? [] : [`${component}: ${did}`]));
}

describe('a step', () => {
  test('says what the component did and why', () => {
    const actions = actionsOf('web').map((action) =>
      action.replaceAll(/web-[a-z0-9]+-[a-z0-9]{5}/g, 'POD').replaceAll(/node-\d/g, 'NODE'),
    );
    expect(actions).toEqual(
      expect.arrayContaining([
        'kubectl: created Deployment web',
        'kube-apiserver: stored Deployment web',
        'deployment-controller: created a ReplicaSet for this version of web',
        'replicaset-controller: created 3 pods, because 3 were missing',
        'kube-scheduler: put POD on NODE, picked at random from 3 equally good nodes',
        'kubelet/NODE: started the container of POD',
      ]),
    );
  });

  test('tells a report of the status from a change', () => {
    expect(['pods/shop/web/status', 'pods/shop/web'].map((object) => phrase('patch', object, builtInCatalog))).toEqual([
      'reported the status of Pod web',
      'changed Pod web',
    ]);
  });

  test('gives the reason when the API server rejects the request', () => {
    const actions = actionsOf('Web');
    expect(actions.slice(0, -1)).toEqual([
      'outside: tried to create Deployment Web',
      'kubectl: tried to create Deployment Web',
    ]);
    expect(actions.at(-1)).toMatch(/^kube-apiserver: rejected the request: metadata\.name: Invalid value: "Web"/);
  });

  test('says that the API server stored nothing after a dry run or an update without changes', () => {
    const cluster = bootedCluster();
    const web = { method: 'POST', path, body: deploymentManifest('web', 1) } as const;
    const scale: ApiRequest = {
      method: 'PATCH',
      path: `${path}/web`,
      headers: { 'content-type': 'application/merge-patch+json' },
      body: { spec: { replicas: 1 } },
    };
    expect(actionsIn(cluster, { ...web, query: { dryRun: 'All' } })).toEqual([
      'outside: sent a dry run of Deployment web',
      'kubectl: sent a dry run of Deployment web',
      'kube-apiserver: checked Deployment web and stored nothing, because this was a dry run',
    ]);
    expect(actionsIn(cluster, web)).toContain('kube-apiserver: stored Deployment web');
    expect(actionsIn(cluster, scale)).toContain(
      'kube-apiserver: stored nothing, because Deployment web did not change',
    );
    expect(actionsIn(cluster, { method: 'DELETE', path: `${path}/web` })).toContain(
      'kube-apiserver: deleted Deployment web',
    );
  });
});
