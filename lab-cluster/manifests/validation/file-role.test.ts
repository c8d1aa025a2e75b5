// Tests how Helm charts and kustomizations determine the role of a file, and how patches and templates are checked.
import { expect, test } from 'vitest';
import { checkManifest } from '../../index.ts';
import { type FileRole, roleOf } from './file-role.ts';
import { finished, ManifestReader } from './manifest-reader.ts';

const files: Readonly<Record<string, string>> = {
  '/shop/Chart.yaml': 'apiVersion: v2\nname: shop\n',
  '/shop/namespace.yaml': 'apiVersion: v1\nkind: Namespace\nmetadata:\n  name: shop\n',
  '/shop/kustomization.yaml': 'patches: [overlays/web.yaml]\n',
  '/shop/prod.yaml': 'kind: Deployment\nreplicas: 2\n',
  '/app/overlays/prod/kustomization.yaml': `resources: [../../base, extra.yaml]
patches:
  - path: replicas.yaml
  - path: ../../patches/limits.yaml
  - patch: |
      - op: remove
        path: /spec
patchesStrategicMerge: [old.yaml]
configurations: [names.yaml]
`,
};
const role = (path: string): FileRole => roleOf(path, (file) => files[file]);

test('gets the role of a file from the chart or kustomization that contains it', () => {
  expect(role('/shop/values.yaml')).toBe('configuration');
  expect(role('/shop/prod.yaml')).toBe('configuration');
  expect(role('/shop/namespace.yaml')).toBe('manifest');
  expect(role('/shop/overlays/web.yaml')).toBe('patch');
  expect(role('/shop/templates/web/deployment.yaml')).toBe('template');
  expect(role('/shop/crds/widget.yaml')).toBe('manifest');
  expect(role('/app/overlays/prod/replicas.yaml')).toBe('patch');
  expect(role('/app/overlays/prod/old.yaml')).toBe('patch');
  expect(role('/app/overlays/prod/names.yaml')).toBe('configuration');
  expect(role('/app/overlays/prod/extra.yaml')).toBe('manifest');
  expect(role('/elsewhere/deployment.yaml')).toBe('manifest');
});

const problemsOf = (text: string, as: FileRole): readonly string[] =>
  finished(new ManifestReader(checkManifest).read('f', text, as)).problems.map(({ message }) => message);
const patch = 'apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\nspec:\n  replicas: 5\n';

test('does not require fields in a patch that the patched object has', () => {
  expect(problemsOf(patch, 'manifest')).toHaveLength(2);
  expect(problemsOf(patch, 'patch')).toEqual([]);
  const labels =
    '  template:\n    metadata:\n      labels: {tier: web}\n    spec:\n      containers:\n        - name: web\n          command: null\n';
  expect(problemsOf(patch + labels, 'patch')).toEqual([]);
  expect(problemsOf(`$patch: delete\n${patch}`, 'patch')).toEqual([]);
});

test('checks the fields that a patch contains', () => {
  expect(problemsOf(patch.replace('replicas', 'replcas'), 'patch')).toEqual([
    expect.stringContaining('unknown field "spec.replcas"'),
  ]);
  expect(problemsOf(patch.replace('5', 'five'), 'patch')).toEqual([expect.stringContaining('cannot unmarshal string')]);
  const container = `${patch}  template:\n    spec:\n      containers:\n        - name: web\n          imagePullPolicy: Sometimes\n`;
  expect(problemsOf(container, 'patch')).toEqual([expect.stringContaining('Unsupported value: "Sometimes"')]);
});

test('does not check a Helm template, because it is not rendered yet', () => {
  const text = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  k: "{{ .Values.k }}"\nwrong: 1\n';
  expect(problemsOf(text, 'template')).toEqual([]);
  expect(problemsOf(text, 'manifest')).toHaveLength(1);
});
