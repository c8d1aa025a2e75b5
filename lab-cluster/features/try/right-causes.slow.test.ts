// Tests that a try blames no working application, and names the real cause of a failing client.
import { expect, test } from 'vitest';
import {
  flowIngress,
  flowManifest as manifest,
  flowService,
  flowWorkload as workload,
  mounting,
} from '../../manifests/project/needs/testing.ts';
import { triedFiles } from './testing.ts';

function job(name: string, script: string, pod = ''): string {
  return workload(name, {
    kind: 'Job',
    image: 'busybox:1.36',
    spec: 'backoffLimit: 0,',
    container: `command: [sh, -c, "${script}"]`,
    pod,
  });
}

test('passes Apache on Alpine, a slow Job, and a volume at /app in an image that works elsewhere', async () => {
  const report = await triedFiles({
    Dockerfile: ['FROM node:22\nWORKDIR /opt/api\nCOPY . .\nRUN npm install\nCMD ["node", "server.js"]'],
    'server.js': ['require("express");'],
    'build.sh': ['docker build -t acme/api:1 .'],
    'app.yaml': [
      workload('web', { image: 'httpd:alpine' }),
      flowService('web'),
      job('slow', 'sleep 150'),
      workload('api', { image: 'acme/api:1', ...mounting('emptyDir: {}', 'mountPath: /app') }),
    ],
  });
  expect(report).toMatchObject({ outcome: 'passed', causes: [], requests: [{ answer: '200 OK' }] });
});

test('does not judge a call to a sidecar whose configuration is not simulated, but finds a proxy that never ends', async () => {
  const { container, pod } = mounting('configMap: { name: proxy }', 'mountPath: /usr/local/etc/haproxy');
  const sidecar = `initContainers: [{ name: proxy, image: haproxy, restartPolicy: Always, ${container} }], ${pod}`;
  const { workloads } = await triedFiles({
    'app.yaml': [
      manifest('ConfigMap', 'proxy', 'data: { haproxy.cfg: "listen local\\n  bind :7001\\n" }'),
      job('client', 'wget -O- http://127.0.0.1:7001', sidecar),
      workload('endless', {
        kind: 'Job',
        image: 'busybox:1.36',
        container: `command: [wget, "http://127.0.0.1:7001"] }, { name: proxy, image: haproxy, ${container}`,
        pod,
      }),
    ],
  });
  expect(workloads.map(({ result }) => result)).toEqual(['not-judged', 'broken']);
});

test('explains a URL without a host, a pod of another subdomain, and a policy for another port', async () => {
  const { causes } = await triedFiles({
    'app.yaml': [
      job('empty', 'wget http://$HOST/'),
      workload('cache', { kind: 'StatefulSet', spec: 'serviceName: other,' }),
      flowService('members', 'cache', 'clusterIP: None'),
      job('member', 'sleep 20; nc cache-0.members 80'),
      workload('web'),
      flowService('web'),
      flowIngress('web', 'web', 'ingressClassName: nginx'),
      manifest(
        'NetworkPolicy',
        'web',
        'spec: { podSelector: { matchLabels: { app: web } }, ingress: [{ ports: [{ port: 81 }] }] }',
      ),
    ],
  });
  const advice = causes.map((cause) => cause.advice).join('\n');
  expect(advice).toContain('If a variable holds the host');
  expect(advice).toContain('or subdomain of the pod, to members');
  expect(advice).toContain('Allow the port of the pods');
});

test('finds a ConfigMap that kustomize generates in another namespace', async () => {
  const { causes } = await triedFiles({
    'kustomization.yaml': ['resources: [web.yaml]\nconfigMapGenerator: [{ name: colours, literals: [SKY=blue] }]'],
    'web.yaml': [workload('web, namespace: shop', { container: 'envFrom: [{ configMapRef: { name: colours } }]' })],
  });
  expect(causes).toMatchObject([
    { type: 'mistake', advice: expect.stringContaining('same kustomization and namespace') },
  ]);
});
