// Tests Ingresses in a whole cluster: without a controller they do nothing, and ingress-nginx routes their requests.
import { expect, test } from 'vitest';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { applySample } from '../../testing/fixtures/apply-sample.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { CERTIFICATE } from '../../testing/fixtures/certificate.ts';
import { ClusterClient } from '../../testing/fixtures/cluster-client.ts';
import { deploymentManifest, serviceManifest } from '../../testing/fixtures/manifests.ts';

const core = '/api/v1/namespaces/default';
const ingresses = '/apis/networking.k8s.io/v1/namespaces/default/ingresses';
const CONTROLLER = 'ingress-nginx-controller.ingress-nginx.svc.cluster.local';

function ask(cluster: Cluster, method: 'GET' | 'POST' | 'DELETE', path: string, body?: unknown, seconds = 1): string {
  let answer = '';
  cluster.apply({ type: 'api', request: { method, path, ...(body === undefined ? {} : { body }) } }, (output) => {
    if (output.type === 'api') answer = output.response.raw?.text ?? JSON.stringify(output.response.body);
  });
  cluster.runUntil(cluster.nowUs + seconds * 1_000_000);
  return answer;
}

function installController(cluster: Cluster): void {
  const client = new ClusterClient(cluster);
  applySample(client, 'ingress-nginx.yaml');
  client.post(`${core}/services`, {
    metadata: { name: 'ingress' },
    spec: { type: 'ExternalName', externalName: CONTROLLER },
  });
  client.run(40);
}

function curl(cluster: Cluster, name: string, ...commands: readonly string[]): readonly string[] {
  const script = commands
    .map((each) => `curl -sk -o /dev/null -w '%{http_code} %{redirect_url}\\n' ${each}`)
    .join('; ');
  const containers = [{ name: 'c', image: 'curlimages/curl', command: ['sh', '-c', script] }];
  ask(cluster, 'POST', `${core}/pods`, { metadata: { name }, spec: { restartPolicy: 'Never', containers } }, 20);
  return ask(cluster, 'GET', `${core}/pods/${name}/log`)
    .trimEnd()
    .split('\n')
    .map((line) => line.trim());
}

test('an Ingress has no address until a controller is installed, which then routes hosts and paths', () => {
  const cluster = bootedCluster({ seed: 7, addons: true });
  ask(cluster, 'POST', '/apis/apps/v1/namespaces/default/deployments', deploymentManifest('web', 2));
  ask(cluster, 'POST', `${core}/services`, serviceManifest('web'));
  ask(cluster, 'POST', `${core}/services`, serviceManifest('empty'));
  const place = (path: string, name: string): object => ({
    path,
    pathType: 'Prefix',
    backend: { service: { name, port: { number: 80 } } },
  });
  const rules = [
    { host: 'web.example', http: { paths: [place('/', 'web'), place('/empty', 'empty')] } },
    { host: 'tls.example', http: { paths: [place('/', 'web')] } },
  ];
  const spec = { ingressClassName: 'nginx', rules, tls: [{ hosts: ['tls.example'], secretName: 'tls' }] };
  ask(cluster, 'POST', ingresses, { metadata: { name: 'web' }, spec }, 30);
  expect(ask(cluster, 'GET', `${ingresses}/web`)).toContain('"status":{"loadBalancer":{}}');

  installController(cluster);
  expect(ask(cluster, 'GET', `${ingresses}/web`)).toMatch(
    /"status":\{"loadBalancer":\{"ingress":\[\{"ip":"198\.51\.100\.\d+"\}\]\}\}/,
  );
  expect(ask(cluster, 'GET', `${core}/events`)).toContain('Scheduled for sync');
  const secure = 'tls.example';
  const to = (host: string, rest: string): string => `-H 'Host: ${host}' ${rest}`;
  expect(
    curl(
      cluster,
      'client',
      to('web.example', 'http://ingress/'),
      to('web.example', 'http://ingress/empty'),
      to('other.example', 'http://ingress/'),
      to('tls.example', 'http://ingress/x?y=1'),
      to('tls.example', 'https://ingress/'),
    ),
  ).toEqual(['200', '503', '404', `308 https://${secure}/x?y=1`, '200']);

  const { clusterIP } = (
    JSON.parse(ask(cluster, 'GET', '/api/v1/namespaces/ingress-nginx/services/ingress-nginx-controller')) as {
      spec: { clusterIP: string };
    }
  ).spec;
  const subjectOf = (name: string, host: string): string => {
    const command = `curl -svk -o /dev/null --resolve ${host}:443:${clusterIP} https://${host}/ 2>&1 | grep -E 'subject|expire|result'`;
    const containers = [{ name: 'c', image: 'curlimages/curl', command: ['sh', '-c', command] }];
    ask(cluster, 'POST', `${core}/pods`, { metadata: { name }, spec: { restartPolicy: 'Never', containers } }, 20);
    return ask(cluster, 'GET', `${core}/pods/${name}/log`);
  };
  expect(subjectOf('before', 'tls.example')).toContain(
    '*  subject: O=Acme Co; CN=Kubernetes Ingress Controller Fake Certificate',
  );
  const data = { 'tls.crt': btoa(CERTIFICATE), 'tls.key': btoa('secret') };
  ask(cluster, 'POST', `${core}/secrets`, { metadata: { name: 'tls' }, type: 'kubernetes.io/tls', data });
  expect(subjectOf('after', 'tls.example').split('\n')).toEqual([
    '*  subject: C=DE; O=Example; CN=tls.example',
    expect.stringMatching(/^\*  expire date: \w{3} [ \d]\d [\d:]{8} 20\d\d GMT$/),
    '*  SSL certificate verify result: self-signed certificate (18), continuing anyway.',
    '',
  ]);
  expect(subjectOf('other', 'web.example')).toContain('Fake Certificate');

  ask(cluster, 'DELETE', `${ingresses}/web`);
  expect(curl(cluster, 'later', to('web.example', 'http://ingress/'))).toEqual(['404']);
});
