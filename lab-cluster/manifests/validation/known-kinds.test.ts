// Tests common custom kinds and schema folders as the editor and `kubelab check` see them.
import { expect, test } from 'vitest';
import { checkManifest } from '../../api/check-manifest.ts';
import { definitionOfKind } from '../../api/known/projects.ts';
import { completionsAt } from './assist/completion.ts';
import { definitionsAt } from './assist/definition.ts';
import { helpAt } from './assist/hover.ts';
import { manifest, marked, surroundings } from './assist/testing.ts';
import { Definitions } from './definitions.ts';
import { finished, ManifestReader } from './manifest-reader.ts';
import type { Reading } from './manifest-types.ts';
import { SchemaFolders } from './schema-folders.ts';

const certificate = (fields: string): string =>
  manifest('Certificate', 'a', `spec:\n  secretName: a\n  issuerRef: {name: b}\n  ${fields}`, 'cert-manager.io/v1');
const read = (text: string, definitions?: Definitions): Reading =>
  finished(new ManifestReader(checkManifest, definitions).read('a', text));
const catalogFor = new ManifestReader(checkManifest).catalogFor('a', '');
const DOUBT = 'Another release of cert-manager may have it.';

test.each([
  ['quantum: 1', `kubelab knows no field \`quantum\` here. ${DOUBT}`],
  ['dnsName: [a]', `kubelab knows no field \`dnsName\` here. ${DOUBT} Otherwise write \`dnsNames\`.`],
  [
    'rotationPolicy: Always',
    `kubelab knows no field \`rotationPolicy\` here. ${DOUBT} Otherwise move it to \`spec.privateKey\`.`,
  ],
  [
    'privateKey: {encoding: DER}',
    `kubelab does not know the value \`DER\`. ${DOUBT} Otherwise use \`PKCS1\` or \`PKCS8\`.`,
  ],
])('warns about %s without a quick fix', (fields, explanation) => {
  const { problems } = read(certificate(fields));
  expect(problems).toMatchObject([{ severity: 'warning', rule: 'other-release', explanation, fixes: [] }]);
  expect(problems[0]).not.toHaveProperty('original');
});

test('warns about another version, which counts as not checked', () => {
  const [problem] = read(certificate('').replace('/v1', '/v2')).problems;
  const explanation = `\`Certificate\` in \`cert-manager.io/v2\` is not checked. ${DOUBT} kubelab knows \`cert-manager.io/v1\`.`;
  expect(problem).toMatchObject({ severity: 'warning', rule: 'no-schema', explanation, fixes: [] });
  expect(problem?.isUnchecked).toBe(true);
});

test('a definition wins over a schema folder, which wins over the bundled schema', () => {
  const text = certificate('dnsNmaes: [a]');
  expect(read(text)).toMatchObject({
    documents: [{ needs: 'cert-manager' }],
    problems: [{ severity: 'error', rule: 'unknown-field' }],
  });
  const definitions = new Definitions(new SchemaFolders('s', () => '{"required": ["b"]}'));
  expect(read(text, definitions).problems).toMatchObject([{ code: 'b', rule: 'missing-field' }]);
  definitions.setFile('b', JSON.stringify(definitionOfKind('cert-manager.io', 'Certificate', ['v1'])));
  expect(read(text, definitions).problems).toEqual([]);
  expect(read(text, definitions).documents[0]).not.toHaveProperty('needs');
  expect(read(text.replace('/v1', '/v2'), definitions).problems).toMatchObject([
    { severity: 'error', rule: 'unknown-kind' },
  ]);
});

test.each([
  ['s', 's/harbor.example/boat_v1.json'],
  ['s', 's/boat-harbor.example-v1.json'],
  ['s', 's/boat-harbor-v1.json'],
  ['s', 's/master-standalone-strict/boat-harbor-v1.json'],
  ['s', 's/boat_v1.json'],
  ['s/{{ .ResourceAPIVersion }}/{{.ResourceKind}}.json', 's/v1/boat.json'],
])('the location %s finds %s', (location, name) => {
  const folders = new SchemaFolders(location, (file) => (file === name ? '{}' : undefined));
  expect(folders.definitionOf({ apiVersion: 'harbor.example/v1', kind: 'Boat' })?.metadata.name).toBe(
    'boats.harbor.example',
  );
  expect(folders.errors).toEqual([]);
});

test.each([
  ['a.example/v1', '{', ['the schema "boat" cannot be used: it is not valid JSON']],
  ['a.example/v1', '[]', ['the schema "boat" cannot be used: it is not a JSON object']],
  ['../v1', '{}', []],
])('has no schema for %s in %s', (apiVersion, text, errors) => {
  const folders = new SchemaFolders('{{.ResourceKind}}', () => text);
  expect([1, 2].map(() => folders.definitionOf({ apiVersion, kind: 'Boat' }))).toEqual([undefined, undefined]);
  expect(folders.errors).toEqual(errors);
});

test('completes kinds, fields and values, and says what the cluster needs', () => {
  const names = (text: string): readonly string[] =>
    completionsAt(...marked(text), { ...surroundings({}), catalogFor }).offers.map(({ name }) => name);
  expect(names('apiVersion: bitnami.com/v1alpha1\nkind: ‸')).toEqual(['SealedSecret']);
  expect(names(certificate('‸'))).toContain('dnsNames');
  expect(names(certificate('privateKey:\n    encoding: ‸'))).toEqual(['PKCS1', 'PKCS8']);
  expect(names('‸')).not.toContain('Certificate');
  expect(helpAt(...marked(certificate('').replace('kind', 'ki‸nd')), catalogFor)?.markdown).toContain(
    'only after you install cert-manager',
  );
});

test.each([
  ['Certificate', 'cert-manager.io/v1', 'issuerRef: {kind: ClusterIssuer, name: w‸eb}', 'ClusterIssuer', 1],
  ['Certificate', 'cert-manager.io/v1', 'issuerRef: {name: w‸eb}', 'ClusterIssuer', 0],
  ['HTTPRoute', 'gateway.networking.k8s.io/v1', 'parentRefs: [{name: w‸eb, namespace: shop}]', 'Gateway', 1],
  ['HTTPRoute', 'gateway.networking.k8s.io/v1', 'parentRefs: [{name: w‸eb, namespace: edge}]', 'Gateway', 0],
  ['HTTPRoute', 'gateway.networking.k8s.io/v1', 'rules: [{backendRefs: [{name: w‸eb, kind: Backend}]}]', 'Service', 0],
  ['HTTPRoute', 'gateway.networking.k8s.io/v1', 'rules: [{backendRefs: [{name: web, port: 8‸0}]}]', 'Service', 1],
  ['ServiceMonitor', 'monitoring.coreos.com/v1', 'selector: {matchLabels: {app: w‸eb}}', 'Service', 1],
])('Go to Definition in a %s of %s with %s', (kind, apiVersion, spec, target, count) => {
  const workspace = manifest(target, 'web', '  namespace: shop\n  labels: {app: web}\nspec: {ports: [{port: 80}]}');
  const text = manifest(kind, 'a', `  namespace: shop\nspec: {${spec}}`, apiVersion);
  expect(definitionsAt(...marked(text), surroundings({ workspace }))).toHaveLength(count);
});
