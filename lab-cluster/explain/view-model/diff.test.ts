// Tests the diff of two versions of an object: its format, context lines and completeness.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { diffLines, diffObjects } from './diff.ts';
import { yamlLines } from './yaml-lines.ts';

const text = (before: unknown, after: unknown): string =>
  diffObjects(before, after)
    .map(({ mark, text: line }) => `${mark}${line}`)
    .join('\n');

const web = {
  kind: 'Deployment',
  apiVersion: 'apps/v1',
  status: { readyReplicas: 3, observedGeneration: 1 },
  spec: {
    replicas: 3,
    selector: { matchLabels: { app: 'web' } },
    template: { spec: { containers: [{ name: 'c', image: 'nginx:1.27', ports: [{ containerPort: 80 }] }] } },
  },
  metadata: {
    name: 'web',
    uid: 'x',
    resourceVersion: '7',
    managedFields: [{}],
    labels: { app: 'web' },
    annotations: {},
  },
};

test('prints the usual order of fields, without technical metadata', () => {
  expect(yamlLines(web).join('\n')).toBe(`apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  labels:
    app: web
  annotations: {}
spec:
  replicas: 3
  selector:
    matchLabels:
      app: web
  template:
    spec:
      containers:
      - name: c
        image: nginx:1.27
        ports:
        - containerPort: 80
status:
  readyReplicas: 3`);
});

test('quotes texts that YAML would read as another type', () => {
  expect(yamlLines({ a: 'true', b: '80', c: 'key: value', d: '', e: 'plain text', f: true })).toEqual([
    'a: "true"',
    'b: "80"',
    'c: "key: value"',
    'd: ""',
    'e: plain text',
    'f: true',
  ]);
});

test('shows a changed line with its parent keys', () => {
  expect(
    text(web, { ...web, spec: { ...web.spec, replicas: 4 }, metadata: { ...web.metadata, resourceVersion: '8' } }),
  ).toBe(` …
   annotations: {}
 spec:
-  replicas: 3
+  replicas: 4
   selector:
     matchLabels:
 …`);
  const deeper = structuredClone(web);
  (deeper.spec.template.spec.containers[0] as { image: string }).image = 'nginx:1.28';
  expect(text(web, deeper)).toContain(
    '   template:\n     spec:\n       containers:\n       - name: c\n-        image: nginx:1.27\n+        image: nginx:1.28',
  );
});

test('marks all lines of a new or deleted object, and returns none for an unchanged one', () => {
  expect(diffObjects(undefined, web).every(({ mark }) => mark === '+')).toBe(true);
  expect(diffObjects(web, undefined).every(({ mark }) => mark === '-')).toBe(true);
  expect(diffObjects(web, structuredClone(web))).toEqual([]);
});

test('contains all lines of both versions in order', async () => {
  const lines = fc.array(fc.constantFrom('a', 'b', 'c', 'd'), { maxLength: 30 });
  await fc.assert(
    fc.property(lines, lines, (old, now) => {
      const all = diffLines(old, now);
      expect(all.filter(({ mark }) => mark !== '+').map((line) => line.text)).toEqual(old);
      expect(all.filter(({ mark }) => mark !== '-').map((line) => line.text)).toEqual(now);
    }),
  );
});
