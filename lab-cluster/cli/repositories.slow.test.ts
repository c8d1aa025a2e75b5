// Tests `kubelab check`, `draw` and `run` with what ordinary repositories have.
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { createRng } from '../base/sim/rng.ts';
import { finished } from '../manifests/validation/manifest-reader.ts';
import { changed } from '../manifests/validation/yaml-edits.ts';
import { flowManifest, flowService, flowWorkload } from '../manifests/project/needs/testing.ts';
import type { RenderedPart } from '../manifests/project/project-types.ts';
import {
  argoText,
  chartFiles,
  configMapText,
  deploymentText,
  fluxText,
  projectWith,
  type Texts,
} from '../testing/fixtures/project-files.ts';
import { parseArguments } from './arguments.ts';
import { runCommand } from './run-command.ts';

const top = realpathSync(mkdtempSync(path.join(tmpdir(), 'kubelab-repositories-')));
afterAll(() => rmSync(top, { recursive: true }));

/** Runs the command on a new folder with these files. */
async function kubelab(line: string, texts: Texts): Promise<readonly [code: number, output: string]> {
  const folder = mkdtempSync(path.join(top, 'case-'));
  for (const [name, text] of Object.entries(texts)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
  const lines: string[] = [];
  const print = (text: string): void => void lines.push(text);
  return [await runCommand(parseArguments([...line.split(' '), folder]), { out: print, err: print }), lines.join('\n')];
}

const web = deploymentText('web');
const overlay = (name: string): Texts => ({
  [`${name}/kustomization.yaml`]: 'resources: [a.yaml]',
  [`${name}/a.yaml`]: deploymentText(name),
});
const RUN = 'run --nodes 1 --until deployment/web:ready';

test('a chart is checked and run without its missing dependency', async () => {
  const service =
    'apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {selector: {app: wep}, ports: [{port: 80}]}';
  const texts = chartFiles(
    'notes',
    `${web}---\n${service}`,
    '',
    'dependencies: [{name: cache, version: 1.0.0, repository: "https://example.com"}]',
  );
  expect(await kubelab('check', texts)).toEqual([
    1,
    expect.stringMatching(/selector-matches-nothing.*Chart.yaml:4:1: .*dependency cache/s),
  ]);
  expect(await kubelab(RUN, texts)).toEqual([1, expect.stringMatching(/dependency cache.*web:ready reached/s)]);
});

test('a remote base is named, and the rest runs', async () => {
  const texts = { ...overlay('web'), 'addons/kustomization.yaml': 'resources: [https://example.com/addon.yaml]' };
  expect(await kubelab(RUN, texts)).toEqual([
    1,
    expect.stringMatching(/addon.yaml is not in this repository.*web:ready reached/s),
  ]);
});

test('files of other tools are counted in one line', async () => {
  const texts = {
    'web.yaml': web,
    'talos.yaml': 'apiVersion: v1alpha1\nkind: VolumeConfig\nname: EPHEMERAL',
    'teleport.yaml': 'kind: app\nversion: v3\nmetadata: {name: notes}\nspec: {}',
    'compose.yaml': 'services: {}',
  };
  expect(await kubelab('check', texts)).toEqual([0, expect.stringMatching(/^(?:.*\n)?.*3 files of other tools.*$/)]);
});

test("Flux's variables are filled, and without them a placeholder is not checked", async () => {
  const texts = { 'apps/a.yaml': configMapText('${SITE}') };
  const flux = fluxText('apps', './apps', { postBuild: { substitute: { SITE: 'notes.example.com' } } });
  expect(await kubelab('check', { ...texts, 'cluster/apps.yaml': flux })).toEqual([
    0,
    expect.not.stringContaining('SITE'),
  ]);
  expect(await kubelab('check', texts)).toEqual([
    1,
    expect.stringMatching(/a.yaml:4:9: .*\$\{SITE\} is a placeholder/),
  ]);
});

test('check names a remote chart, a valid placeholder and the values that it has chosen', async () => {
  const texts = {
    'a.yaml': argoText('db', { chart: 'postgres' }, { project: 'default', destination: { name: 'in-cluster' } }),
    'b.yaml': deploymentText('web', 'nginx:${TAG}'),
    ...chartFiles('site', configMapText('{{ required "" .Values.site }}')),
    'site/ci/small.yaml': 'site: a',
  };
  expect(await kubelab('check', texts)).toEqual([0, expect.stringMatching(/small.yaml.*postgres.*\$\{TAG\}/s)]);
});

test('an overlay that is commented out does not run', async () => {
  const texts = { ...overlay('web'), ...overlay('shop'), 'kustomization.yaml': 'resources:\n  - web\n  # - shop\n' };
  expect(await kubelab(RUN, texts)).toEqual([0, expect.not.stringContaining('shop created')]);
});

test('the picture has no test hook', async () => {
  const hook = deploymentText('smoke\n  annotations: {helm.sh/hook: test}');
  expect(await kubelab('draw', chartFiles('notes', `${web}---\n${hook}`))).toEqual([
    0,
    expect.not.stringContaining('smoke'),
  ]);
});

test('the config holds flags, and the command line wins', async () => {
  const texts = {
    'a.yaml': configMapText('${SITE}'),
    '.kubelab/config.yaml': 'flags: {check: {unchecked: note}, draw: {theme: pink}}',
  };
  expect([(await kubelab('check', texts))[0], (await kubelab('check --unchecked error', texts))[0]]).toEqual([0, 1]);
  expect(await kubelab('draw', texts)).toEqual([
    1,
    expect.stringContaining('.kubelab/config.yaml: flags.draw: --theme takes'),
  ]);
});

test('check reads the folders of one Argo CD Application together', async () => {
  const peers = 'podSelector: { matchLabels: { app: api } }';
  const [, output] = await kubelab('check', {
    'argocd/shop.yaml': argoText('shop', { path: 'shop', directory: { recurse: true } }),
    'shop/api/api.yaml': `${flowWorkload('api')}\n---\n${flowService('api')}`,
    'shop/client/client.yaml': flowWorkload('client', {
      image: 'acme/client:1',
      container: 'env: [{ name: API_URL, value: "http://api:80" }]',
    }),
    'shop/policy.yaml': flowManifest(
      'NetworkPolicy',
      'peers',
      `spec: { ${peers}, ingress: [{ from: [{ ${peers} }] }] }`,
    ),
  });
  expect(output).toContain('policy-blocks-call');
});

test.each([
  ['in-cluster', '[duplicate-object]'],
  ['other', 'Other versions, not used'],
])('a second Application with the same object for the cluster "%s" gives "%s"', async (name, expected) => {
  const [, output] = await kubelab('try', {
    'argocd/a.yaml': argoText('shop', { path: 'shop' }, { destination: { name: 'in-cluster' } }),
    'argocd/b.yaml': argoText('till', { path: 'till' }, { destination: { name } }),
    'shop/web.yaml': deploymentText('web', 'nginx:1.27'),
    'till/web.yaml': deploymentText('web', 'nginx:1.26'),
  });
  expect(output).toContain(expected);
});

test.each(['check', 'try --all'])('%s warns once of each mistake of Argo CD and Flux objects', async (line) => {
  const chart = 'chart: { spec: { chart: pg, sourceRef: { kind: HelmRepository, name: charts, namespace: ops } } }';
  const [, output] = await kubelab(line, {
    'argocd/a.yaml': ['shop', 'till', 'apps']
      .map((name) => argoText(name, { path: name }, { project: 'default', destination: {} }))
      .join(''),
    'shop/a.yaml': configMapText('both', '{a: b}'),
    'till/a.yaml': configMapText('both'),
    'apps/db/a.yaml': flowManifest('helm.toolkit.fluxcd.io/v2 HelmRelease', 'db', `spec: { interval: 1h, ${chart} }`),
    'apps/db/b.yaml': flowManifest(
      'source.toolkit.fluxcd.io/v1 HelmRepository',
      'charts, namespace: default',
      'spec: { url: "https://example.com" }',
    ),
  });
  expect(output.match(/(?<=\[)[a-z-]+(?=\])/g)?.toSorted()).toEqual([
    'applies-nothing',
    'duplicate-object',
    'source-in-other-namespace',
  ]);
  expect(output).toContain('Application shop and Application till both apply ConfigMap both');
});

test('a made-up password is not shown as the name of a needed Secret', async () => {
  const template = `${web}          envFrom:\n            - secretRef:\n                name: {{ required "Name it" .Values.existingSecret }}\n`;
  const [, output] = await kubelab('check', chartFiles('notes', template, 'existingSecret: ""'));
  expect(output).toContain('must already have Secret <name from your values>.');
});

test.each([
  ['logins', []],
  ['notes-logns', ['map: notes-logins\n']],
])('a quick fix for the value %s does not add the guessed name of the release', (value, written) => {
  const user = `${web}          envFrom:\n            - configMapRef:\n                name: {{ .Values.map }}\n`;
  const texts = chartFiles('notes', `${user}---\n${configMapText('{{ .Release.Name }}-logins')}`, `map: ${value}\n`);
  const { rendered } = projectWith(texts).applications.flatMap(({ parts }) => parts)[0] as RenderedPart;
  const [problem] = finished(rendered.problems({ purpose: 'editor' }));
  expect(problem?.message).toContain('notes-logins');
  expect(
    problem?.fixes.flatMap(({ isLastResort, changes }) => (isLastResort ? [] : changed(`map: ${value}\n`, changes))),
  ).toEqual(written);
});

test.each([RUN, 'test --only start'])('%s meets the refusals of helm and kubectl', async (line) => {
  const random = createRng(1, 'noise');
  const [code, output] = await kubelab(line, {
    ...chartFiles('account', flowManifest('ServiceAccount', 'default')),
    ...chartFiles('large', configMapText('small')),
    'large/noise.txt': Array.from({ length: 1_100_000 }, () => String.fromCharCode(33 + random.below(90))).join(''),
    'job.yaml': flowWorkload('seed', { kind: 'Job' }).replace('name: seed', 'generateName: seed-'),
    'map.yaml': configMapText('big', `{ a: ${'x'.repeat(300_000)} }`),
    'web.yaml': web,
  });
  expect(code).toBe(1);
  for (const refusal of ['invalid ownership', '1048576 bytes', 'generate name', '262144 bytes'])
    expect(output).toContain(refusal);
});
