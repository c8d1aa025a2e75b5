// Tests what `kubelab check` says about whole repositories: its summary, --complete, --schemas, and its use in CI.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { manifest, service, workload } from '../manifests/application/links/testing.ts';
import { definitionOfKind } from '../api/known/projects.ts';
import { deploymentText } from '../testing/fixtures/project-files.ts';
import { type CheckArguments, parseArguments } from './arguments.ts';
import { check } from './check.ts';
import type { Finding } from './check-file.ts';

type Files = Readonly<Record<string, string | readonly string[]>>;

/** A word that starts with a dot is a path in the folder. */
function run(files: Files, words = '.'): { code: number; out: string[]; err: string[] } {
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-summary-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), [text].flat().join('\n---\n'));
  }
  const args = parseArguments([
    'check',
    ...words.split(' ').map((word) => (word.startsWith('.') ? path.join(folder, word) : word)),
  ]);
  const [out, err]: [string[], string[]] = [[], []];
  const into = (lines: string[]) => (line: string) => void lines.push(line.replaceAll(folder + path.sep, ''));
  return { code: check(args as CheckArguments, { out: into(out), err: into(err) }), out, err };
}

const findingsOf = (files: Files, words: string): readonly Finding[] =>
  JSON.parse(run(files, `${words} --format json`).out.join()) as Finding[];
const custom = (apiVersion: string, kind: string, spec = '{}', name = 'a'): string =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: ${name}}\nspec: ${spec}\n`;
const issuer = (field: string): string => custom('cert-manager.io/v1', 'ClusterIssuer', `{${field}: {}}`);
const boat = custom('harbor.example/v1', 'Boat');
const web = (source: string): string => workload('web', `image: nginx, envFrom: [{${source}: {name: pages}}]`);
const SOPS =
  'apiVersion: v1\nkind: Secret\nmetadata: {name: pages}\ndata:\n  A: ENC[AES256_GCM,data:AAAA,type:str]\nsops: {version: 3.9.0}\n';

test.each<[string, Files, readonly string[]]>([
  [
    'known kinds and needs',
    { 'a.yaml': [issuer('selfSigned'), web('configMapRef')] },
    [
      'Found no mistakes in 2 objects. Checked for Kubernetes 1.37 (not compared with a real server).',
      'The cluster must already have ConfigMap pages and cert-manager.',
    ],
  ],
  [
    'a SOPS file',
    { 'a/a.yaml': SOPS, 'b/b.yaml': web('secretRef') },
    [
      'Found no mistakes in 2 objects. Checked for Kubernetes 1.37 (not compared with a real server).',
      'Not checked: encrypted values in 1 file.',
    ],
  ],
  [
    'an own image and another tool',
    {
      'a.yaml': workload('web', 'image: "web:1"'),
      'compose.yaml': 'services: {web: {image: "web:1", build: .}}',
      Dockerfile: 'FROM nginx',
    },
    [
      'Found no mistakes in 1 object. Skipped 1 file of another tool. Checked for Kubernetes 1.37 (not compared with a real server).',
      'Images: web:1 is built from Dockerfile (see compose.yaml).',
    ],
  ],
])('passes %s, with a summary', (_, files, err) => {
  expect(run(files)).toEqual({ code: 0, out: [], err });
});

test('says once for each cause what was not checked, and does not call it a mistake', () => {
  const files = {
    'a.yaml': [boat, custom('harbor.example/v1', 'Boat', '{}', 'b'), custom('harbor.example/v1', 'Crane')],
    'b.yaml': SOPS,
  };
  expect(run(files)).toEqual({
    code: 1,
    out: ['a.yaml:1:13: not checked: kubelab has no schema for Boat and Crane in harbor.example/v1 (3 objects).'],
    err: [
      'Found no mistakes in 4 objects. Checked for Kubernetes 1.37 (not compared with a real server).',
      'Not checked:',
      '  3 objects without a schema (Boat and Crane). Add CRDs, or use --schemas',
      '  encrypted values in 1 file',
      'The cluster must already have the CRDs of harbor.example.',
      'The exit code is 1 because some manifests were not checked. To allow that, add --unchecked note.',
    ],
  });
});

test('an unknown version is not checked, and a typo is an error', () => {
  const later = ['a', 'b'].map((name) => custom('cert-manager.io/v2', 'Issuer', '{}', name));
  expect(run({ 'a.yaml': later }).code).toBe(1);
  expect(run({ 'a.yaml': later }, '. --unchecked note')).toMatchObject({
    code: 0,
    out: [expect.stringMatching(/^a.yaml:1:13: warning: .*\(2 places\)$/)],
  });
  const { code, out, err } = run({ 'a.yaml': [...later, issuer('selfSignd'), boat] }, '. --unchecked note');
  expect([code, out[0], err[0]]).toEqual([
    1,
    expect.stringContaining('selfSignd'),
    'Found 1 error and 2 warnings in 4 objects. Checked for Kubernetes 1.37 (not compared with a real server).',
  ]);
  expect(err.join()).not.toContain('exit code');
});

test('names the template of a chart that is left out', () => {
  const files = { 'Chart.yaml': 'apiVersion: v2\nname: a\nversion: 1.0.0', 'templates/a.yaml': '{{ fail "no" }}' };
  expect(run(files).err).toContain('Not checked: templates/a.yaml (cannot be rendered here).');
});

const installation = [
  'apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRole\nmetadata: {name: a}',
  deploymentText('a', 'jetstack/cert-manager'),
];

test.each([
  ['replicas', 0],
  ['replicaz', 1],
])("checks a patch of %s in another project's installation", (field, code) => {
  const patches = `patches: [{target: {kind: Deployment}, patch: '[{"op": "add", "path": "/spec/${field}", "value": 2}]'}]`;
  expect(
    run({
      'a.yaml': installation,
      'b.yaml': web('secretRef'),
      'kustomization.yaml': `resources: [a.yaml, b.yaml]\n${patches}`,
    }).code,
  ).toBe(code);
});

test.each([
  ['cert-manager', 0],
  ['other', 1],
])('ignores the CRDs of a copied installation only if a chart replaces it: %s', (name, code) => {
  const old = JSON.stringify(definitionOfKind('cert-manager.io', 'ClusterIssuer', ['v1beta1']));
  const chart = `helmCharts: [{name: ${name}, repo: "https://example.com"}]`;
  const files = { 'a.yaml': [...installation, old], 'b.yaml': issuer('selfSigned'), 'c/kustomization.yaml': chart };
  expect(run(files, '. --unchecked note').code).toBe(code);
});

test('a dual-stack Service is only a warning, because the cluster decides', () => {
  expect(
    run({ 'a.yaml': service('a', '{port: 80}', 'selector: {a: b}, ipFamilyPolicy: RequireDualStack') }).err,
  ).toEqual(['Found 1 warning in 1 object. Checked for Kubernetes 1.37 (not compared with a real server).']);
});

test.each([{}, { 'kustomization.yaml': 'resources: [a.yaml]' }])(
  'findings have a rule and an end, and no fix in a SOPS file: %j',
  (more) => {
    const [finding] = findingsOf({ 'a.yaml': SOPS.replace('\ndata:', '\ndta:'), ...more }, '.');
    expect(finding).toMatchObject({ rule: 'unknown-field', line: 4, column: 1, endLine: 4, endColumn: 4, fixes: [] });
  },
);

test('--schemas checks more kinds', () => {
  const files = { 'a.yaml': boat, 's/harbor.example/boat_v1.json': '{"properties": {"spec": {"required": ["hull"]}}}' };
  for (const location of ['./s', './s/{{.Group}}/{{.ResourceKind}}_v1.json'])
    expect(findingsOf(files, `./a.yaml --schemas ${location}`)).toMatchObject([{ rule: 'missing-field' }]);
  expect(run(files, './a.yaml --schemas ./t').err.at(-1)).toBe(
    'error: --schemas takes a folder on this computer, not "t"',
  );
});

test('--complete turns each absent object into an error', () => {
  const scaled = 'spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: worker}}';
  const files = {
    'a.yaml': [
      workload('web', 'image: nginx, envFrom: [{configMapRef: {name: pages}}]', { pod: 'serviceAccountName: robot' }),
      manifest('Ingress', 'a', 'spec: {defaultBackend: {service: {name: shop, port: {number: 80}}}}'),
      manifest('HorizontalPodAutoscaler', 'a', scaled),
      service('cache'),
    ],
  };
  expect([run(files, '. --strict').code, run(files, '. --complete').code]).toEqual([0, 1]);
  expect(
    findingsOf(files, '. --complete')
      .map(({ line, rule }) => `${line} ${rule}`)
      .sort(),
  ).toEqual([
    '1 missing-config-map',
    '1 missing-service-account',
    '3 missing-service',
    '5 missing-scale-target',
    '7 selector-matches-nothing',
  ]);
});

test('the formats for CI have the findings, and the errors without a place', () => {
  expect(run({ 'a.yaml': issuer('selfSignd') }, './a.yaml ./b.yaml --format github').out).toEqual([
    expect.stringMatching(
      /^::error file=.*a.yaml,line=4,endLine=4,col=8,endColumn=17,title=kubelab%3A unknown-field::A ClusterIssuer/,
    ),
    '::error title=kubelab%3A invalid-file::the path "b.yaml" does not exist',
  ]);
  expect(run({ 'a.yaml': issuer('selfSignd') }, '. --format sarif').out[0]).toContain('The kind has no such field.');
});

test('the pre-commit hook skips other YAML, and still finds errors', () => {
  const [{ entry, args }] = parse(readFileSync('.pre-commit-hooks.yaml', 'utf8')) as [
    { entry: string; args: string[] },
  ];
  const hook = [...entry.split(' ').slice(2), ...args].join(' ');
  const files = { 'ci.yaml': 'on: push\njobs: {}', 'boat.yaml': boat, 'bad.yaml': issuer('selfSignd') };
  expect(run(files, `${hook} ./ci.yaml`)).toEqual({
    code: 0,
    out: [],
    err: [
      'Found no mistakes. Skipped 1 file of another tool. Checked for Kubernetes 1.37 (not compared with a real server).',
    ],
  });
  expect(
    [`${hook} ./ci.yaml ./boat.yaml`, `${hook} ./bad.yaml`, './ci.yaml'].map((words) => run(files, words).code),
  ).toEqual([0, 1, 1]);
});
