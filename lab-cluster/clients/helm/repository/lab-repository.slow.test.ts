// Installs the charts of the simulated repository and the starter chart, and tries addresses that the simulation cannot
// reach.
import { describe, expect, it } from 'vitest';
import { createCluster } from '../../../cluster/create-cluster.ts';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';

describe('the charts that come with helm', () => {
  it('run in the cluster, and the cache keeps its password in an upgrade', () => {
    const { output } = new ScriptRunner(bootedCluster({ addons: true })).run(`set -e
      quietly() { "$@" > log 2>&1 || cat log; }
      quietly helm repo add lab https://charts.lab.example
      quietly helm create starter
      quietly helm install shop lab/web --set message=Hi --wait
      quietly helm install db lab/cache --wait
      quietly helm install nightly lab/backups --wait
      quietly helm install own ./starter --wait
      helm test own | grep Phase
      helm test shop --logs | grep -x Hi
      kubectl get backups
      password() { kubectl get secret db-cache -o jsonpath='{.data.password}' | base64 -d; }
      first=$(password)
      quietly helm upgrade db lab/cache
      [ "$(password)" = "$first" ] && echo same password
      kubectl exec db-cache-0 -- redis-cli --no-auth-warning -a "$first" ping
      kubectl get pvc -o name`);
    expect(output.split('\n')).toEqual([
      'Phase:          Succeeded',
      'Hi',
      'No resources found in default namespace.',
      'same password',
      'PONG',
      'persistentvolumeclaim/data-db-cache-0',
      '',
    ]);
  });
});

describe('a chart on the internet, where downloads are off', () => {
  it.each([
    'repo add other https://charts.other.test',
    'pull oci://registry.other.test/web',
    'show values web --repo https://charts.other.test',
    'template https://charts.other.test/web-1.0.0.tgz',
    'dependency update .',
  ])('fails with advice for helm %s', (words) => {
    const files = {
      'Chart.yaml':
        'apiVersion: v2\nname: a\nversion: 1.0.0\ndependencies: [{name: b, version: 1.x, repository: "oci://other.test"}]',
    };
    const { stderr, exitCode } = new ScriptRunner(createCluster({ addons: false }), { files }).run(`helm ${words}`);
    expect(stderr).toMatch(/^Error: .*download.*\.\n.*\n.*helm repo add lab https:\/\/charts\.lab\.example\n$/);
    expect(exitCode).toBe(1);
  });
});
