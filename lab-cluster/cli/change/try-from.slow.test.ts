// Tests `kubelab try --from` and `kubelab test --from` on small Git repositories.
import { symlinkSync } from 'node:fs';
import { expect, test } from 'vitest';
import { flowClaim, flowManifest, flowWorkload } from '../../manifests/project/needs/testing.ts';
import { enter, kubelab } from '../../testing/fixtures/command-in-git.ts';
import type { RepositoryFiles } from '../../testing/fixtures/git-repository.ts';

const CHART = {
  'shop/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
  'shop/values.yaml': 'archive: false\n',
  'shop/templates/web.yaml': flowWorkload('web'),
  'shop/templates/archive.yaml': `{{ if .Values.archive }}\n${flowClaim('archive')}\n{{ end }}\n`,
  'prod.yaml': 'archive: true\n',
};

test('each version has its own values, and an intended deletion can be accepted', async () => {
  enter(CHART).write({ 'prod.yaml': 'archive: false\n' });
  const command = 'try shop --from main --values prod.yaml';
  const failed = await kubelab(command);
  expect(failed).toMatch(
    /^1 Data deleted\n.*archive\.yaml:\d+ \(old\)[^]*Applied with Helm 4[^]*Compared with main at \w{8}/,
  );
  expect(await kubelab(`${command} ${/--ignore \S+/.exec(failed)?.[0]} --tool helm3`)).toMatch(
    /^0 [^]*\[accepted\][^]*Helm 3/,
  );
  expect(await kubelab('test shop --from main --values prod.yaml --only upgrade')).toMatch(
    /^1 [^]*archive[^]*previous version is main at/,
  );
});

test.skipIf(process.platform === 'win32').each([
  ['prod.yaml', /^0 /],
  ['.env', /^1 .*link out of its folder/],
  ['.git/config', /^1 .*link out of its folder/],
])('a link out of a chart is followed only if Git tracks its target: %s', async (target, expected) => {
  enter({ ...CHART, '.gitignore': '.env' }).write({ '.env': 'A=b' });
  symlinkSync(`../${target}`, 'shop/README.md');
  expect(await kubelab('try shop --from main')).toMatch(expected);
});

test.skipIf(process.platform === 'win32')('a link to a file that Git no longer tracks is not followed', async () => {
  enter({ ...CHART, '.env': 'A=b' }).git('rm', '--cached', '.env');
  symlinkSync('../.env', 'shop/README.md');
  expect(await kubelab('try shop --from main')).toMatch(/^1 .*link out of its folder/);
});

test.skipIf(process.platform === 'win32').each([
  ['file://../lib', '1.0.0'],
  ['https://example.com/acme', '2.0.0'],
])('a dependency reads no ignored file through a link to a tracked folder: %s', async (repository, version) => {
  enter({
    'shop/Chart.yaml': `apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies: [{name: lib, version: ${version}, repository: "${repository}"}]`,
    'lib/Chart.yaml': 'apiVersion: v2\nname: lib\nversion: 1.0.0\nhome: https://example.com/acme',
    'lib/templates/a.yaml': flowClaim('a{{ .Files.Get "linked/.env" }}x'),
    'config/README.md': '',
    '.gitignore': '.env',
  }).write({ 'config/.env': 'hunter2', 'shop/templates/b.yaml': flowClaim('b') });
  symlinkSync('../config', 'lib/linked');
  expect(await kubelab('try shop --from main --all')).not.toContain('hunter2');
});

test('a folder may be a copy of the whole repository, and lie inside it', async () => {
  const repository = enter(CHART);
  repository.git('worktree', 'add', 'old');
  expect(await kubelab('try --from ./old')).toMatch(/^0 ✓ No object changes/);
  expect(await kubelab('try --from old')).toBe(
    '1 error: "old" is both a path and a branch: use --from ./old or --from heads/old',
  );
  repository.write({ 'prod.yaml': 'archive: false\n' });
  expect(await kubelab('try shop --from ./old --values prod.yaml')).toMatch(/^1 Data deleted\n.*old.shop.templates/);
});

test('later commits of main, comments and local values are not changes', async () => {
  const repository = enter(CHART).commit({ 'shop/templates/api.yaml': flowWorkload('api') });
  repository.git('checkout', '-b', 'work', 'main~');
  repository.write({
    'shop/values.yaml': '# off\narchive: false\n',
    'local.yaml': 'archive: true\n',
    '.gitignore': '*.json',
    'shop/report.json': '{}',
  });
  const text = await kubelab('try shop --from main --values local.yaml --format json');
  expect(JSON.parse(text.replace(/^0 /, ''))).toEqual({
    outcome: 'passed',
    from: {
      type: 'revision',
      name: 'main',
      commit: repository.git('rev-parse', 'HEAD'),
      isMergeBase: true,
      isSame: true,
    },
    environments: [],
    notJudged: [],
    notes: ["Git does not track local.yaml, so both versions get today's content."],
  });
});

test('a file whose old content is unknown is not judged', async () => {
  enter({ 'web.yaml': '\0GITCRYPT\0...' }).write({ 'web.yaml': flowWorkload('web') });
  expect(await kubelab('try --from HEAD')).toMatch(/^2 Not judged\n.*web\.yaml needs a Git filter/);
  expect(await kubelab('test . --from HEAD')).toMatch(/^1 error: .*web\.yaml needs a Git filter/);
});

test('wrong arguments get one sentence, and a comment that says so', async () => {
  enter({ ...CHART, '.gitignore': 'out\n', '.kubelab/config.yaml': 'flags: { try: { until: idle } }\n' }).write({
    'out/web.yaml': flowWorkload('web'),
  });
  const errors = {
    'try --from master': 'such as --from main',
    'test shop --from master': 'such as --from main',
    'try --from ../old': 'the path "../old" does not exist',
    'try shpo --from main': 'the path "shpo" does not exist',
    'try out --from main': 'Git ignores "out"',
    'try - --from main': 'no old version of standard input',
    'try --from main --fail node-1': 'leave out --fail or --from',
    'try --tool flux': '--tool says how a change is applied',
    'try --from main --tool helm': '--tool takes one of kubectl, helm3',
    'try --format markdown': 'add --from',
    'try --from master --format markdown': '\n<!-- kubelab-change -->\n.*could not be tried',
  };
  for (const [line, error] of Object.entries(errors))
    expect(await kubelab(line)).toMatch(new RegExp(`^1 error: .*${error}`));
});

test.each(['text --all', 'json', 'markdown', 'sarif', 'github'])(
  '--format %s has no value of a Secret',
  async (format) => {
    const version = (value: string, command: string): RepositoryFiles => ({
      'login.yaml': flowManifest('Secret', 'login', `stringData: { PASSWORD: ${value} }`),
      'fixed.yaml': flowManifest('Secret', 'fixed', `immutable: true\ndata: { token: ${btoa(value)} }`),
      'web.yaml': flowWorkload('web', { container: 'envFrom: [{ secretRef: { name: login } }]' }),
      'api.yaml': flowWorkload('api', {
        container: `envFrom: [{ secretRef: { name: login } }], command: [sh, -c, '${command}']`,
      }),
    });
    enter({
      ...version('walrusTango', 'sleep 9999'),
      'gone.yaml': flowManifest('Secret', 'gone', 'stringData: { a: badgerPolka }'),
    }).write({
      ...version('otterFoxtrot', 'echo error: $PASSWORD $(printf %s $PASSWORD | base64); exit 1'),
      'gone.yaml': undefined,
      'plain.yaml': flowManifest('Secret', 'plain', 'data: { a: heronSamba! }'),
      'number.yaml': flowManifest('Secret', 'number', 'stringData: { pin: 73914628 }'),
    });
    const text = await kubelab(`try --from main --format ${format}`);
    expect(text).toMatch(/^1 /);
    for (const name of ['login', 'fixed', 'api', 'gone', 'plain', 'number']) expect(text).toContain(name);
    for (const value of ['walrusTango', 'otterFoxtrot', 'badgerPolka', 'heronSamba', '73914628'])
      for (const form of [value, btoa(value).slice(0, 10)]) expect(text).not.toContain(form);
  },
);
