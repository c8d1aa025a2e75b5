// Tests the warning about an object that the files define twice.
import { expect, test } from 'vitest';
import {
  flowManifest as manifest,
  flowService as service,
  flowWorkload as workload,
} from '../../manifests/project/needs/testing.ts';
import { triedFiles } from './testing.ts';

test('warns only of a copy that loses a field or stops helm', async () => {
  const map = (name: string, data = 'a: b'): string => manifest('ConfigMap', name, `data: { ${data} }`);
  const chart = (name: string): Record<string, string[]> => ({
    [`${name}/Chart.yaml`]: [`apiVersion: v2\nname: ${name}\nversion: 1.0.0`],
    [`${name}/templates/a.yaml`]: [
      map('shared'),
      map(name),
      map(`${name}, annotations: { helm.sh/hook: pre-install }`, 'c: d'),
    ],
  });
  const outside = service('web', 'web', 'type: NodePort, ports: [{ port: 80 }]');
  const { causes } = await triedFiles(
    {
      'k8s/outside.yaml': [
        outside,
        map('equal, namespace: default'),
        map('grows'),
        map('apart, namespace: other'),
        map('meant'),
      ],
      'k8s/web.yaml': [
        service('web'),
        workload('web'),
        map('equal'),
        map('grows', 'a: b, c: d'),
        map('apart', ''),
        map('meant', ''),
      ],
      ...chart('one'),
      ...chart('two'),
    },
    { ignored: ['duplicate-object:meant'] },
  );
  expect(causes.map(({ type, places, text }) => `${type} ${places[0]?.file} ${text}`).toSorted()).toEqual([
    'warning k8s/outside.yaml Service web is defined again in k8s/web.yaml:2, and that one overwrites spec.type.',
    expect.stringMatching(
      /^warning one\/templates\/a.yaml ConfigMap shared is defined again in two\/templates\/a.yaml:\d, and helm refuses/,
    ),
  ]);
});

test('in plain files, the annotation of a hook does not excuse a copied Service', async () => {
  const copy = manifest(
    'Service',
    'web, annotations: { helm.sh/hook: pre-install }',
    'spec: { selector: { app: api }, ports: [{ port: 80 }] }',
  );
  const { outcome } = await triedFiles({ 'k8s/web.yaml': [workload('web'), workload('api'), service('web'), copy] });
  expect(outcome).toBe('not-judged');
});
