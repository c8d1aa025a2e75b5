// Tests that `kubelab check` of one file checks the chart or the overlay that has it, also as the pre-commit hook calls
// it.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { type CheckArguments, parseArguments } from './arguments.ts';
import { check } from './check.ts';

type Files = Readonly<Record<string, string>>;
type Changes = Readonly<Record<string, string | { readonly start: string; readonly megabytes: number }>>;

const [HOOK] = parse(readFileSync('.pre-commit-hooks.yaml', 'utf8')) as [
  { entry: string; args: string[]; types: string[] },
];
const HOOK_FLAGS = [...HOOK.entry.split(' ').slice(2), ...HOOK.args];
const web = (name: string, spec = 'replicas: 1'): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  ${spec}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: nginx}]}
`;
const patchOf = (name: string): string =>
  `apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: ${name}}\nspec: {replicas: 2}\n`;
const jsonPatch = (index: number): string =>
  `- {op: replace, path: /spec/template/spec/containers/${index}/image, value: httpd}\n`;
const MISSPELT = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndta: {}\n';
const GOOD: Files = {
  '.git/HEAD': '',
  'base/kustomization.yaml': 'resources: [web.yaml]',
  'base/web.yaml': web('web'),
  'more/kustomization.yaml':
    'apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\npatches: [{path: patch.yaml}]',
  'more/patch.yaml': patchOf('web'),
  'dev/kustomization.yaml': 'resources: [../base]\ncomponents: [../more]',
  'prod/kustomization.yaml': `resources: [../base]
patches: [{path: patches/image.yaml, target: {kind: Deployment}}, {path: replicas.yaml}]
configMapGenerator: [{name: settings, envs: [settings.env]}]`,
  'prod/patches/image.yaml': jsonPatch(0),
  'prod/replicas.yaml': patchOf('web'),
  'prod/settings.env': 'MODE=prod\n',
  'chart/Chart.yaml': 'apiVersion: v2\nname: chart\nversion: 1.0.0',
  'chart/values.yaml': 'replicas: 1',
  'chart/files/name.txt': 'web',
  'chart/templates/_helpers.tpl': '{{ define "name" }}{{ .Files.Get "files/name.txt" }}{{ end }}',
  'chart/templates/web.yaml': web('"{{ include "name" . }}"', 'replicas: {{ .Values.replicas }}'),
};

function run(
  changes: Changes,
  names: readonly string[],
  flags: readonly string[] = [],
): { code: number; text: string } {
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-owners-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries({ ...GOOD, ...changes })) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), typeof text === 'string' ? text : text.start);
    if (typeof text !== 'string') truncateSync(path.join(folder, name), text.megabytes * 1e6);
  }
  const lines: string[] = [];
  const print = (line: string): void => void lines.push(line);
  const args = parseArguments(['check', ...flags, ...names.map((name) => path.join(folder, name))]);
  return { code: check(args as CheckArguments, { out: print, err: print }), text: lines.join('\n') };
}

test.each([
  ['prod/patches/image.yaml', jsonPatch(3)],
  ['prod/replicas.yaml', patchOf('wbe')],
  ['prod/settings.env', 'MODE=a\nMODE=b\n'],
  ['more/patch.yaml', patchOf('wbe')],
  ['chart/templates/_helpers.tpl', '{{ define "name" }}Not A Name{{ end }}'],
  ['chart/files/name.txt', 'Not A Name'],
  ['chart/values.yaml', 'replicas: many'],
])('passes the intact %s, and fails the broken one, alone and as a hook', (name, broken) => {
  const codes = [{}, { [name]: broken }].flatMap((changes) =>
    [[], HOOK_FLAGS].map((flags) => run(changes, [name], flags).code),
  );
  expect(codes).toEqual([0, 0, 1, 1]);
});

test.each(['base/web.yaml', 'base/kustomization.yaml'])('only the hook checks the overlays that use %s', (name) => {
  expect([[], HOOK_FLAGS].map((flags) => run({ 'base/web.yaml': web('shop') }, [name], flags).code)).toEqual([0, 1]);
});

test('the hook checks a library chart through the charts that use it', () => {
  const library = { 'common/Chart.yaml': 'apiVersion: v2\nname: common\nversion: 1.0.0\ntype: library' };
  const user = {
    'chart/Chart.yaml': `${GOOD['chart/Chart.yaml']}\ndependencies: [{name: common, version: 1.0.0, repository: "file://../common/"}]`,
    'chart/templates/_helpers.tpl': '',
  };
  const codeWith = (others: Files, name: string): number =>
    run(
      { ...library, ...others, 'common/templates/_a.tpl': `{{ define "name" }}${name}{{ end }}` },
      ['common/templates/_a.tpl'],
      HOOK_FLAGS,
    ).code;
  expect([codeWith({}, 'Not A Name'), codeWith(user, 'web'), codeWith(user, 'Not A Name')]).toEqual([0, 0, 1]);
});

test('reports a mistake once, however many files of its overlays are named', () => {
  const names = Object.keys(GOOD).filter((name) => /^(base|prod)\//.test(name));
  const { text } = run({ 'base/web.yaml': web('web', 'replcas: 1') }, names, HOOK_FLAGS);
  expect(text.match(/: error: /g)).toHaveLength(1);
});

test('still checks the named file if its overlay cannot be built', () => {
  const remote = {
    'far/kustomization.yaml': 'resources: [a.yaml, https://example.com/b.yaml]',
    'far/a.yaml': MISSPELT,
  };
  expect(run(remote, ['far/a.yaml'], HOOK_FLAGS)).toMatchObject({
    code: 1,
    text: expect.stringContaining('has no `dta`'),
  });
});

test('checks a manifest by itself if no kustomization or chart uses it', () => {
  const unused = { 'prod/unused.yaml': MISSPELT, 'chart/examples/a.yaml': MISSPELT, 'chart/a.txt': MISSPELT };
  expect(Object.keys(unused).map((name) => run(unused, [name]).code)).toEqual([1, 1, 1]);
});

test.each(['files', 'crds', 'templates'])(
  "checks a manifest without actions in a chart's %s, even if a dependency is missing",
  (folder) => {
    const name = `chart/${folder}/a.yaml`;
    const chart = `${GOOD['chart/Chart.yaml']}\ndependencies: [{name: db, version: 1.0.0, repository: "https://example.com"}]`;
    for (const flags of [[], HOOK_FLAGS])
      expect(run({ 'chart/Chart.yaml': chart, [name]: MISSPELT }, [name], flags)).toMatchObject({
        code: 1,
        text: expect.stringContaining('has no `dta`'),
      });
  },
);

test('the hook gets all text files, and skips a page that quotes a manifest', () => {
  expect(HOOK.types).toEqual(['text']);
  const page = { 'README.md': `# Shop\n\nApply this:\n\n${MISSPELT}` };
  expect(run(page, ['README.md'], HOOK_FLAGS)).toMatchObject({ code: 0, text: expect.stringContaining('Skipped 1') });
});

test("the hook checks a manifest with any name, and skips another tool's template", () => {
  const files = {
    'a.yaml.out': `---\n# Source: a\n\n${MISSPELT}`,
    'a.yaml.j2': MISSPELT.replace('name: a', 'name: "{{ name }}"'),
  };
  expect(Object.keys(files).map((name) => run(files, [name], HOOK_FLAGS).code)).toEqual([1, 0]);
});

test.each([
  ['data.json', 33, '{"rows": [', 0],
  ['data.yaml', 33, 'rows:', 0],
  ['data.json', 110, '{"rows": [', 0],
  ['dump.sql', 110, 'INSERT', 0],
  ['list.json', 33, '{"apiVersion": "v1", "items": [', 1],
  ['all.yaml', 110, MISSPELT, 1],
])('the hook rejects %s with %i MB only if it may be a manifest', (name, megabytes, start, code) => {
  const text = expect.stringContaining(code === 0 ? 'Skipped 1' : 'limit of 32 MB');
  expect(run({ [name]: { start, megabytes } }, [name], HOOK_FLAGS)).toEqual({ code, text });
});

test('the hook reports a file that does not exist', () => {
  expect(run({}, ['gone.json'], HOOK_FLAGS)).toEqual({ code: 1, text: expect.stringContaining('does not exist') });
});

test('the recipe in the manual runs the same command on the same files as the hook', () => {
  const recipe = /^repos:\n {2}- repo: local[^`]*/m.exec(readFileSync('docs/reference/ci.md', 'utf8'))?.[0] ?? '';
  const entry = [HOOK.entry, ...HOOK.args].join(' ');
  expect(parse(recipe)).toMatchObject({ repos: [{ hooks: [{ entry, types: HOOK.types }] }] });
});
