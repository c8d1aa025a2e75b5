// Tests that each quick fix turns a rejected manifest into one without problems.
import { expect, test } from 'vitest';
import { checkManifest } from '../../index.ts';
import { changed, deployment, manifest, pod } from './assist/testing.ts';
import { readManifest } from './read-manifest.ts';

const web = deployment('web', 'app: web');
const job = manifest(
  'Job',
  'a',
  'spec:\n  template:\n    spec:\n      containers: [{ name: a, image: busybox }]',
  'batch/v1',
);
const claim = (spec: string) => manifest('PersistentVolumeClaim', 'a', `spec:\n  ${spec}`);

test.each([
  [
    'Add `image: nginx:1.27`',
    pod('    - name: b # second\n  restartPolicy: Never\n'),
    '    - name: b # second\n      image: nginx:1.27\n',
  ],
  ['Add `name: a-2`', pod('    - { image: redis }\n'), '{ name: a-2, image: redis }'],
  ['Add `containers`', manifest('Pod', 'a', 'spec:'), 'spec:\n  containers:\n    - name: a\n'],
  ['Add `containers`', manifest('Pod', 'a').trimEnd(), '\nspec:\n  containers:\n'],
  ['Add `selector`', web.replace(/ {2}selector:\n.*\n.*\n/, ''), '  selector:\n    matchLabels:\n      app: web'],
  [
    'Add `path: a`',
    pod('  volumes:\n    - name: v\n      configMap: { name: c, items: [{ key: k }] }\n'),
    '{ path: a, key: k }',
  ],
  [
    'Add `limits`',
    pod('      resources:\n        requests: { cpu: 1, a.io/gpu: 2 }\n'),
    'limits:\n          a.io/gpu: 2',
  ],
  ['Add `ports`', manifest('Service', 'a', 'spec:\n  selector: { app: a }'), '  ports:\n    - port: 80'],
  ['Add `restartPolicy: Never`', job, '      restartPolicy: Never'],
  ['Add `accessModes`', claim('resources: { requests: { storage: 1Gi } }'), '- ReadWriteOnce'],
  ['Add `storage: 1Gi`', claim('accessModes: [ReadWriteOnce]'), '    requests:\n      storage: 1Gi'],
  ['Give the template the labels of the selector', deployment('web', 'app: web', 'app: wbe'), '        app: web\n'],
  [
    'Select the labels of the template',
    deployment('web', 'app: web', 'tier: front'),
    'matchLabels:\n      tier: front\n',
  ],
  ['Change to `apps/v1`', web.replace('apps/v1', 'extensions/v1beta1'), 'apiVersion: apps/v1'],
  [
    'Put `1.10` in quotes',
    pod('      env:\n        - name: V\n          value: 1.10 # version\n'),
    'value: "1.10" # version',
  ],
  ['Put `yes` in quotes', manifest('ConfigMap', 'a', 'data:\n  debug: yes'), 'debug: "yes"'],
  ['Put `3600` in quotes', pod('      args: [sleep, 3600]\n'), '[sleep, "3600"]'],
  ['Change to `3`', web.replace('spec:\n', 'spec:\n  replicas: "3"\n'), 'replicas: 3\n'],
  ['Make it a list', pod('      ports:\n        containerPort: 80\n'), '      ports:\n        - containerPort: 80\n'],
  ['Remove the dashes', manifest('ConfigMap', 'a', 'data:\n- a: x\n- b: z'), 'data:\n  a: x\n  b: z\n'],
  ['Remove `colour`', pod('      colour:\n        of: red\n      tty: true\n'), 'nginx\n      tty: true'],
  [
    'Encode the value as base64',
    manifest('Secret', 'a', 'data:\n  password: top-secret'),
    'password: dG9wLXNlY3JldA==',
  ],
  ['Change to `my-app`', manifest('ConfigMap', 'My_App'), 'name: my-app'],
  ['Change to `128Mi`', pod('      resources:\n        limits:\n          memory: 128MB\n'), 'memory: 128Mi'],
  ['Insert a space after `cpu:`', pod('      resources:\n        requests:\n          cpu:"3"\n'), 'cpu: "3"'],
  [
    'Add an empty volume `data`',
    pod('      volumeMounts: [{ name: data, mountPath: /d }]\n'),
    '  volumes:\n    - name: data\n',
  ],
])('%s', (title, broken, expected) => {
  for (const text of [broken, broken.replaceAll('\n', '\r\n')]) {
    const fixes = readManifest(text, checkManifest).problems.flatMap((problem) => problem.fixes);
    expect(fixes.map((fix) => fix.title)).toContain(title);
    const fixed = changed(text, fixes.find((fix) => fix.title === title)?.changes ?? []);
    expect(fixed.replaceAll('\r\n', '\n')).toContain(expected);
    expect(readManifest(fixed, checkManifest).problems).toEqual([]);
  }
});

test.each([
  pod('  schedulingGroup: { podGroupName: batch }\n'),
  pod('  tolerations: [{ key: sla, operator: Lt, value: "950" }]\n'),
  manifest('MutatingAdmissionPolicy', 'a', '', 'admissionregistration.k8s.io/v1'),
])('offers no fix for what a later release accepts: %#', (text) => {
  const found = readManifest(text, checkManifest).problems.map(({ message, fixes }) => [message, fixes]);
  expect(found).toEqual([[expect.stringMatching(/is rejected in (Kubernetes )?1\.34/), []]]);
});

test.each([
  pod('  zzz:\n    apiVersion: v1\n    kind: Service\n    metadata: { name: web }\n'),
  pod('  apiVersion: v1\n  kind: ConfigMap\n  metadata: { name: web }\n  data: { colour: red }\n'),
])('never offers to remove a pasted object: %#', (text) => {
  const { problems } = readManifest(text, checkManifest);
  expect(problems).not.toEqual([]);
  expect(problems.flatMap(({ fixes }) => fixes.map(({ title }) => title)).join()).not.toContain('Remove');
});
