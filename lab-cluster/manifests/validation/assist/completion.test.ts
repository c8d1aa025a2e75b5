// Tests what completion and hover offer at the cursor `‸`, and what the text becomes.
import { describe, expect, test } from 'vitest';
import { knownImages } from '../../../components/node/images/known-images.ts';
import { checkManifest } from '../../../index.ts';
import { readObjects } from '../../../clients/kubectl/read-objects.ts';
import { collectionPath, resourceByKind } from '../../../clients/kubectl/resources.ts';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';
import { completionsAt } from './completion.ts';
import { helpAt } from './hover.ts';
import { objectSnippets, proposedText } from './snippets.ts';
import { noSurroundings } from './surroundings.ts';
import { changed, deployment, manifest, marked, pod, surroundings } from './testing.ts';

const names = (text: string, around = noSurroundings) =>
  completionsAt(...marked(text), around).offers.map(({ name }) => name);

function accept(text: string, name: string, around = noSurroundings): string {
  const { start, end, offers } = completionsAt(...marked(text), around);
  const offer = offers.find((candidate) => candidate.name === name);
  if (offer === undefined) throw new Error(`${name} is not offered`);
  return changed(marked(text)[0], [
    { start, end, text: offer.insert },
    ...(offer.also === undefined ? [] : [offer.also]),
  ]);
}

describe('snippets', () => {
  test.each(['‸', 'dep‸', '# notes\n‸\n', `${pod('')}---\n‸`, `${pod('')}---\r\nSer‸\r\n---\r\n${pod('')}`])(
    'are offered in %j',
    (text) => {
      expect(names(text)).toEqual(expect.arrayContaining(['Deployment', 'Service', 'apiVersion']));
    },
  );

  test('are not offered inside a manifest', () => {
    expect(names(`${pod('')}‸`)).toEqual(['status']);
  });

  test.each(objectSnippets)('$name is accepted by the API server, without a warning', ({ body }) => {
    const lab = createApiLab();
    lab.post('/api/v1/namespaces/default/serviceaccounts', {
      apiVersion: 'v1',
      kind: 'ServiceAccount',
      metadata: { name: 'default' },
    });
    const { objects, errors } = readObjects(proposedText(body), 'snippet');
    expect([errors, objects.length > 0]).toEqual([[], true]);
    for (const object of objects as readonly { apiVersion: string; kind: string }[]) {
      const resource = resourceByKind(object.apiVersion, object.kind);
      expect(checkManifest(object)).toEqual([]);
      expect(
        resource && lab.post(collectionPath(resource, 'default'), object, { fieldValidation: 'Strict' }),
      ).toMatchObject({ code: 201 });
    }
  });
});

describe('kinds', () => {
  test('bring their apiVersion, or replace a wrong one', () => {
    expect(accept('kind: Dep‸', 'Deployment')).toBe('apiVersion: apps/v1\nkind: Deployment');
    expect(accept('apiVersion: v1 # old\nkind: ‸', 'Job')).toBe('apiVersion: batch/v1 # old\nkind: Job');
    expect(accept('kind: Cr‸\napiVersion: v1\n', 'CronJob')).toBe('kind: CronJob\napiVersion: batch/v1\n');
  });

  test('decide which apiVersions are offered', () => {
    expect(names('apiVersion: ‸\nkind: HorizontalPodAutoscaler')).toEqual(['autoscaling/v2', 'autoscaling/v1']);
  });

  test.each([
    'services:\n  web:\n    image: ‸',
    'name: ci\n‸',
    'name: ci\nkind: ‸',
    'apiVersion: example.com/v1\nkind: ‸',
    pod('  # ‸'),
  ])('nothing is offered in %j', (text) => expect(names(text)).toEqual([]));
});

describe('fields', () => {
  test('come with the required ones first, and without those that exist', () => {
    expect(names(manifest('Deployment', 'a', 'spec:\n  ‸', 'apps/v1')).slice(0, 2)).toEqual(['selector', 'template']);
    expect(names(manifest('Service', 'a', 'spec:\n  ‸'))[0]).toBe('ports');
    expect(names(pod('      ‸'))).not.toContain('image');
  });

  test('begin a list item directly below the key of a list', () => {
    expect(accept(pod('      ports:\n        ‸'), 'containerPort')).toBe(
      pod('      ports:\n        - containerPort: '),
    );
  });

  test('keep the value of a key that is retyped', () => {
    expect(accept(pod('      work‸Dr: /a'), 'workingDir')).toBe(pod('      workingDir: /a'));
  });

  test('are offered in flow style, in the items of a List, and despite an error elsewhere', () => {
    expect(names(pod('      ports: [{ name: a, ‸ }]'))[0]).toBe('containerPort');
    expect(names('apiVersion: v1\nkind: List\nitems:\n  - apiVersion: v1\n    kind: Pod\n    spec:\n      ‸')[0]).toBe(
      'containers',
    );
    expect(names(pod('      ‸\n  volumes: [\n'))).toContain('env');
  });

  test('are not offered inside a text block', () => {
    expect(names(manifest('ConfigMap', 'a', 'data:\n  file: |\n    ‸'))).toEqual([]);
  });
});

describe('values', () => {
  test('are those of an enumeration, also in lists', () => {
    expect(names(pod('      imagePullPolicy: ‸'))).toEqual(['Always', 'Never', 'IfNotPresent']);
    expect(accept(manifest('PersistentVolumeClaim', 'a', 'spec:\n  accessModes:\n    - ‸'), 'ReadWriteOnce')).toContain(
      '    - ReadWriteOnce\n',
    );
    expect(accept(manifest('PersistentVolumeClaim', 'a', 'spec:\n  accessModes: ‸'), 'ReadWriteOnce')).toContain(
      ': [ReadWriteOnce]',
    );
  });

  test('are known images, and after a colon their tags', () => {
    const around = { ...noSurroundings, knownImages };
    expect(names(pod('    - image: ‸'), around).filter((name) => /^redis:\d/.test(name))).toHaveLength(1);
    expect(accept(pod('    - image: "nginx:1.‸"'), 'nginx:1.27.5', around)).toBe(pod('    - image: "nginx:1.27.5"'));
  });
});

describe('names of things that exist', () => {
  const settings = manifest('ConfigMap', 'settings', 'data:\n  COLOR: blue\n  "80": open');
  const around = surroundings({
    workspace: `${manifest('ConfigMap', 'shared')}---\n${deployment('api', 'app: api')}`,
    cluster: [
      manifest('ConfigMap', 'live', '  namespace: default'),
      manifest('ConfigMap', 'far', '  namespace: other'),
      manifest('Secret', 'login', 'data: { password: eA== }'),
      manifest('Service', 'web', 'spec:\n  ports: [{ name: http, port: 81 }]'),
      ...['PersistentVolumeClaim', 'ServiceAccount', 'StorageClass', 'Namespace'].map((kind) =>
        manifest(kind, `the-${kind}`),
      ),
    ].join('---\n'),
  });
  const env = (source: string) =>
    `${settings}---\n${pod(`      env:\n        - name: A\n          valueFrom:\n            ${source}`)}`;
  const backend = (service: string) =>
    manifest('Ingress', 'a', `spec:\n  defaultBackend:\n    service: ${service}`, 'networking.k8s.io/v1');

  test.each([
    [env('configMapKeyRef: { name: ‸ }'), ['settings', 'shared', 'live']],
    [env('configMapKeyRef: { key: ‸, name: settings }'), ['80', 'COLOR']],
    [env('secretKeyRef:\n              name: login\n              key: ‸'), ['password']],
    [pod('  volumes:\n    - secret:\n        secretName: login\n        items:\n          - key: ‸'), ['password']],
    [pod('  volumes:\n    - persistentVolumeClaim:\n        claimName: ‸'), ['the-PersistentVolumeClaim']],
    [pod('  serviceAccountName: ‸'), ['the-ServiceAccount', 'default']],
    [pod('      volumeMounts:\n        - name: ‸\n  volumes: [{ name: x }, { name: z }]'), ['x', 'z']],
    [manifest('PersistentVolumeClaim', 'a', 'spec:\n  storageClassName: ‸'), ['the-StorageClass']],
    [manifest('Pod', 'a', '  namespace: ‸'), ['the-Namespace']],
    [backend('{ name: ‸ }'), ['web']],
    [backend('{ name: web, port: { number: ‸ } }'), ['81']],
    [manifest('Service', 'a', 'spec:\n  selector:\n    ‸'), ['app: api']],
    [manifest('Service', 'a', 'spec:\n  selector:\n    app: ‸'), ['api']],
    [manifest('Service', 'a', 'spec:\n  selector: { app: api }\n  ports:\n    - targetPort: ‸'), ['8080', 'http']],
    [deployment('web', '‸', 'tier: front'), ['tier: front']],
  ])('are offered in case %#', (text, expected) => {
    expect(names(text, around)).toEqual(expected);
  });

  test('a name that looks like a number gets quotes', () => {
    expect(accept(env('configMapKeyRef: { name: settings, key: ‸ }'), '80')).toContain('key: "80" }');
  });
});

test('a document with CRLF that does not parse gets the same offers as with LF', () => {
  const text =
    'apiVersion: v1\nkind: Pod\nmetadata:\n  name: [\nspec:\n  containers:\n    - name: web\n      ‸\n      env:\n';
  expect(names(text)).toContain('image');
  expect(names(text.replaceAll('\n', '\r\n'))).toEqual(names(text));
});

describe('hover', () => {
  const hover = (text: string) => helpAt(...marked(text))?.markdown;

  test('shows the default that the server computes for this manifest', () => {
    expect(hover(pod('      imagePull‸Policy: Never'))).toContain('**Default:** `Always`');
    expect(hover(pod('      imagePull‸Policy: Never').replace('nginx', 'nginx:1.27'))).toContain(
      '**Default:** `IfNotPresent`',
    );
  });

  test('lists the defaults of the absent fields of a map', () => {
    expect(hover(deployment('web', 'app: web').replace('spec:', 'sp‸ec:'))).toContain('`replicas: 1`');
  });

  test('works for a manifest with values of wrong types', () => {
    expect(hover(manifest('Pod', 'a', 'spec:\n  contai‸ners: [5, null]\n  volumes: text'))).toContain('`containers`');
  });
});
