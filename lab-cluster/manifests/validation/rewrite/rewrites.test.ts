// Tests that conversions, moves and Fix All give a valid manifest with the author's values and comments.
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { checkManifest } from '../../../api/check-manifest.ts';
import { changed, deployment, manifest, pod } from '../assist/testing.ts';
import { finished, ManifestReader } from '../manifest-reader.ts';
import { fixAll } from './fix-all.ts';

const read = (text: string) => new ManifestReader(checkManifest).read('a.yaml', text);
const errorsIn = (text: string) => finished(read(text)).problems.filter(({ severity }) => severity === 'error');
const titlesIn = (text: string) => errorsIn(text).flatMap(({ fixes }) => fixes.map(({ title }) => title));
const allFixed = (text: string) => changed(text, finished(fixAll(text, read)));

const paths = 'spec:\n  rules:\n  - http:\n      paths:\n      # the shop\n      - path: /\n        backend:\n';
const ingress = (version: string, port = '80') =>
  manifest('Ingress', 'a', `${paths}          serviceName: "till" # why\n          servicePort: ${port}`, version);
const autoscaler = (version: string, fields: string) =>
  manifest(
    'HorizontalPodAutoscaler',
    'a',
    `spec:\n  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: a }\n  maxReplicas: 4\n  ${fields}`,
    `autoscaling/${version}`,
  );
const oldWeb = deployment('web', 'app: web')
  .replace('apps/v1', 'extensions/v1beta1')
  .replace(/ {2}selector:\n.*\n.*\n/, '');
const names = 'spec:\n  group: a.io\n  version: v1\n  names: { kind: Boat, plural: boats }\n';
const schema =
  '  validation:\n    openAPIV3Schema:\n      properties:\n        spec:\n          properties:\n            masts: { type: integer } # why';
const hook = 'webhooks:\n- name: a.b.io\n  clientConfig: { url: "https://example.com" }';

test.each([
  ['Convert to `networking.k8s.io/v1`', ingress('extensions/v1beta1', 'http'), 'port:\n              name: http\n'],
  [
    'Convert to `networking.k8s.io/v1`',
    ingress('networking.k8s.io/v1').replace('path: /', 'pathType: ImplementationSpecific'),
    'service:\n            name: "till" # why\n            port:\n              number: 80\n',
  ],
  ['Convert to `autoscaling/v2`', autoscaler('v2', 'targetCPUUtilizationPercentage: 40'), 'averageUtilization: 40'],
  ['Convert to `autoscaling/v2`', autoscaler('v1', 'behavior: { scaleUp: { selectPolicy: Min } }'), 'autoscaling/v2'],
  [
    'Convert to `autoscaling/v2`',
    autoscaler('v2beta1', 'metrics:\n  - type: Pods\n    pods:\n      metricName: hits\n      targetAverageValue: 1k'),
    'averageValue: 1k',
  ],
  ['Convert to `apps/v1`', oldWeb, 'spec:\n  selector:\n    matchLabels:\n      app: web\n  template:'],
  ['Convert to `apps/v1`', oldWeb.replace('Deployment', 'DaemonSet'), 'type: OnDelete'],
  [
    'Convert to `policy/v1`',
    manifest('PodDisruptionBudget', 'a', 'spec:\n  selector: {} # why\n  minAvailable: 1', 'policy/v1beta1'),
    'spec:\n  minAvailable: 1\n',
  ],
  [
    'Convert to `apiextensions.k8s.io/v1`',
    manifest('CustomResourceDefinition', 'boats.a.io', names + schema, 'apiextensions.k8s.io/v1beta1'),
    'preserve-unknown-fields: true',
  ],
  [
    'Convert to `admissionregistration.k8s.io/v1`',
    manifest('MutatingWebhookConfiguration', 'a', hook, 'admissionregistration.k8s.io/v1beta1'),
    'failurePolicy: Ignore',
  ],
  [
    'Write each variable as `name` and `value`',
    pod('      env:\n        A: b # why\n        C: d\n'),
    '- name: A\n          value: b # why\n        - name: C',
  ],
  [
    'Write each variable as `name` and `value`',
    pod('      env:\n        - A=b=c\n        - { name: D }\n'),
    'value: "b=c"\n        - { name: D }',
  ],
  ['Write each port as `containerPort`', pod('      ports:\n        - 80\n'), '- containerPort: 80'],
  ['Write each Secret as `name`', pod('  imagePullSecrets: login\n'), '- name: login'],
  ['Make it a list of words', pod('      command: sleep 10\n'), '- sleep\n        - "10"'],
  [
    'Put the value under `path`',
    pod('  volumes:\n    - name: v\n      hostPath: /data\n'),
    'hostPath:\n        path: /data',
  ],
  [
    'Move `storage` to `resources.requests`',
    manifest('PersistentVolumeClaim', 'a', 'spec:\n  accessModes: [ReadWriteOnce]\n  capacity:\n    storage: 7Gi'),
    'requests:\n      storage: 7Gi',
  ],
  [
    'Change the kind to Deployment',
    deployment('web', 'app: web').replace('apps/v1', 'v1').replace('Deployment', 'Pod'),
    'kind: Deployment',
  ],
  [
    'Move `fsGroup`',
    pod('      securityContext:\n        fsGroup: 7 # why\n        privileged: false\n'),
    '\n  securityContext:\n    fsGroup: 7 # why\n',
  ],
  [
    'Convert to `autoscaling/v2`',
    autoscaler('v2beta2', 'minReplicas: 2').replace('apps/v1', 'extensions/v1beta1'),
    'apps/v1',
  ],
  ['Correct the dash', pod('      command:\n      — "sleep"\n      — "9"\n'), '- "sleep"\n      - "9"'],
  [
    'Change to `storage`',
    manifest(
      'PersistentVolumeClaim',
      'a',
      'spec:\n  accessModes: [ReadWriteOnce]\n  resources:\n    requests:\n      stroage: 7Gi',
    ),
    'storage: 7Gi',
  ],
  [
    'Move `nodeSelector`',
    pod('      nodeSelector:\n        a: b\n      resources:\n        limits: { cpu: 1 }\n'),
    '\n      resources:',
  ],
  ['Remove the dashes', pod('  nodeSelector:\n    - a: b # why\n    - c: d\n'), '    a: b # why\n    c: d'],
  [
    'Give the template',
    deployment('web', 'app: web', 'app: wbe').replace(/( labels:\n)( +)/, '$1$2# why\n$2tier: a\n$2'),
    '# why\n        tier: a',
  ],
  ['Encode the value', manifest('Secret', 'a', 'data:\n  pin: 1234'), 'MTIzNA=='],
  [
    'Put the value under `path`',
    pod('      livenessProbe:\n        httpGet: /up\n        port: 81\n'),
    'path: /up\n          port: 81',
  ],
])('%s (%#)', (title, broken, expected) => {
  for (const text of [broken, broken.replaceAll('\n', '\r\n')]) {
    const [fix] = errorsIn(text).flatMap(({ fixes }) => fixes);
    expect(fix?.title).toContain(title);
    expect(titlesIn(text).join()).not.toContain('Remove `');
    const fixed = changed(text, fix?.changes ?? []);
    expect(fixed).toContain(text === broken ? expected : expected.replaceAll('\n', '\r\n'));
    expect(fixed.match(/#.*/g)).toEqual(text.match(/#.*/g));
    expect(errorsIn(fixed)).toEqual([]);
  }
});

test.each([
  ['{}', ', with its default `maxSurge` and `maxUnavailable`'],
  ['{ rollingUpdate: { maxSurge: 2 } }', ', with its default `maxUnavailable`'],
  ['{ type: Recreate }', ''],
])('names the defaults that a conversion changes in the strategy %s', (strategy, end) => {
  expect(titlesIn(oldWeb.replace('spec:', `spec:\n  strategy: ${strategy}`))).toContain(`Convert to \`apps/v1\`${end}`);
});

test('Fix All leaves the rest of a huge document to its next use', () => {
  const once = allFixed(
    pod(
      `      workingDirr: /a\n      stdinn: true\n      ttyy: true\n      # ${'a'.repeat(600_000)}\n      args: []\n`,
    ),
  );
  expect(errorsIn(once)).toHaveLength(1);
  expect(errorsIn(allFixed(once))).toEqual([]);
});

test('converts JSON and the items of a List like single YAML documents', () => {
  const text = ingress('extensions/v1beta1');
  const converted: unknown = parse(allFixed(text));
  expect(JSON.parse(allFixed(JSON.stringify(parse(text), null, 2)))).toEqual(converted);
  const item = `- ${text.trimEnd().replaceAll('\n', '\n  ')}\n`;
  expect(parse(allFixed(`apiVersion: v1\nkind: List\nitems:\n${item}${item}`))).toMatchObject({
    items: [converted, converted],
  });
});

test('keeps a field of a List inside its item', () => {
  const item = `  - ${pod('  affinity:\n    - nodeAffinity: {}\n').trimEnd().replaceAll('\n', '\n    ')}\n`;
  const text = `apiVersion: v1\nkind: List\nitems:\n${item}`;
  const fixed = changed(text, errorsIn(text)[0]?.fixes[0]?.changes ?? []);
  expect(parse(fixed)).toMatchObject({ items: [{ spec: { affinity: { nodeAffinity: {} } } }] });
});

test('does not turn a variable into a name', () => {
  expect(errorsIn(manifest('ConfigMap', `a-\${STAGE}`, ''))).toMatchObject([{ fixes: [] }]);
});

test('leaves pruning on in a current CRD with one old field', () => {
  const version =
    '  - name: v1\n    served: true\n    storage: true\n    schema: { openAPIV3Schema: { type: object } }';
  const text = manifest(
    'CustomResourceDefinition',
    'boats.a.io',
    `${names}  scope: Cluster\n  versions:\n${version}`,
    'apiextensions.k8s.io/v1',
  );
  expect(allFixed(text)).toBe(text.replace('  version: v1\n', ''));
});

test('Fix All repairs mistakes that depend on each other, in all documents', () => {
  const web = `${oldWeb.replace('spec:', 'spec:\n  replcas: "2"')}          env:\n            VERSION: 1.10\n`;
  const fixed = allFixed(`${web}---\n${ingress('extensions/v1beta1')}`);
  expect(errorsIn(fixed)).toEqual([]);
  expect(fixed).toMatch(/replicas: 2\n.*value: "1\.10"\n.*name: "till"/s);
});

test.each([
  ['remove a value', pod('      colour: red\n')],
  ['replace a value', pod('      imagee: redis\n')],
  ['turn a word into its opposite', manifest('PodDisruptionBudget', 'a', 'spec:\n  maxAvailable: 1', 'policy/v1')],
  ['take other words for variables', pod('      env:\n        - key: A\n          val: b\n')],
  ['shorten a version', pod('      env: { VERSION: 1.10 }\n')],
  [
    'move an object to the namespace of a reference',
    pod('      envFrom:\n        - secretRef: { name: a, namespace: b }\n'),
  ],
  ['change a block of text', manifest('ConfigMap', 'a', 'data:\n\u00a0\u00a0a: |\n    prix:\u00a05')],
  ['invent a value', pod('    - name: b\n')],
  ['choose between selector and labels', deployment('web', 'app: web', 'app: wbe')],
  ['choose a container', pod('    - { name: b, image: redis }\n  hostname: a\n  workingDir: /a\n')],
])('Fix All does not %s', (_, text) => {
  expect(errorsIn(text)).not.toEqual([]);
  expect(allFixed(text)).toBe(text);
});

test('offers only the conversion if another apiVersion alone is not enough', () => {
  expect(
    titlesIn(ingress('extensions/v1beta1')).filter(
      (title) => title.includes('k8s.io/v1') && !title.startsWith('Convert'),
    ),
  ).toEqual([]);
});
