// Tests the commands in checkouts as people have them: with ignored files, a stale main, and converted line ends.
import { existsSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { CHART, claim, flux, manifest, web } from '../../features/change/testing.ts';
import { enter, kubelab } from '../../testing/fixtures/command-in-git.ts';
import type { GitRepository, RepositoryFiles } from '../../testing/fixtures/git-repository.ts';
import { readPairs, yamlOf } from '../../testing/fixtures/rule-pairs.ts';
import { sliceOf } from '../../testing/slice.ts';

const map = (name: string, field = 'data'): string => manifest('v1 ConfigMap', name, `${field}: {a: b}`);
const SHOP = {
  'shop/Chart.yaml': CHART['Chart.yaml'],
  'shop/templates/a.yaml': map('a'),
  'shop/templates/data.yaml': claim('data'),
};
const script = (folder: string, end: string): RepositoryFiles => ({
  'kustomization.yaml': `configMapGenerator: [{name: s, files: [${folder}/run.sh]}]`,
  [`${folder}/run.sh`]: `set -e${end}sleep 9${end}`,
});

test('try runs the chart, and not its ignored rendering', async () => {
  enter({ ...SHOP, 'shop/templates/a.yaml': web({ image: 'ngnix:1.27' }), '.gitignore': 'rendered.yaml' }).write({
    'rendered.yaml': web(),
  });
  expect(await kubelab('try --all')).toMatch(
    /^1 [^]*templates.a\.yaml[^]*Ignored by Git, so not searched: rendered\.yaml/,
  );
});

test('a search skips ignored files and other checkouts, and reads them when they are named', async () => {
  const repository = enter({ 'a.yaml': map('a'), '.gitignore': 'tmp/' }).write({ 'tmp/b.yaml': map('b', 'dta') });
  repository.git('worktree', 'add', 'second');
  expect(await kubelab('check .')).toMatch(
    /^0 .*1 object[^]*not searched: tmp\.\nOther checkouts, so not searched: second/,
  );
  expect(await kubelab('try --from HEAD')).toMatch(/^0 [^]*not searched: second[^]*No object changes/);
  for (const named of ['tmp', 'tmp/b.yaml']) expect(await kubelab(`check ${named}`)).toMatch(/^1 .*dta/);
});

test('check asks Git what is ignored, starts no program of the repository, and reads the patterns itself without git', async () => {
  const broken = map('b', 'dta');
  const repository = enter({ 'a.yaml': map('a'), '.gitignore': 'tmp/' }).write({
    'Tmp/b.yaml': broken,
    'new/mine.yaml': broken,
  });
  repository.write({ 'new/c.yaml': map('c'), '../my-ignores': 'mine.yaml' }).git('update-index', '--split-index');
  repository.git('config', 'core.ignorecase', 'true');
  repository.git('config', '--global', 'core.excludesFile', `${repository.top}/../my-ignores`);
  repository.git('config', 'core.fsmonitor', 'touch ran');
  expect(await kubelab('check .')).toMatch(/^0 .*2 objects/);
  expect(existsSync(`${repository.top}/ran`)).toBe(false);
  vi.stubEnv('PATH', '');
  expect(await kubelab('check .')).toMatch(/^1 .*mine\.yaml[^]*not searched: Tmp\./);
});

test('in a fork, compares with the original repository, from which the branch has started', async () => {
  const original = enter(SHOP);
  for (const line of ['clone --bare . ../fork.git', 'clone ../fork.git ../mine']) original.git(...line.split(' '));
  original.commit({ 'shop/templates/data.yaml': undefined });
  for (const line of [
    'remote add upstream ../repository',
    'fetch upstream',
    'checkout --no-track -b notes upstream/main',
  ])
    original.git('-C', '../mine', ...line.split(' '));
  expect(await kubelab('try ../mine --from main')).toMatch(/^0 [^]*upstream\/main at \w+ \(your main is behind it\)/);
});

test('compares with the upstream branch if the local one is behind, and says when both sides are the same', async () => {
  const origin = enter(SHOP);
  origin.git('clone', '.', '../mine');
  origin.commit({ 'shop/templates/data.yaml': undefined });
  expect(await kubelab('try --from main')).toMatch(/^0 .*both sides are your current commit/);
  for (const line of ['fetch', 'checkout -b docs origin/main']) origin.git('-C', '../mine', ...line.split(' '));
  expect(await kubelab('try ../mine --from main')).toMatch(/^0 [^]*origin\/main at \w+ \(your main is behind it\)/);
});

test('applies both versions in the only namespace that the old one needs', async () => {
  const inShop = '{apiVersion: v1, kind: ConfigMap, metadata: {name: c, namespace: shop}}';
  const reading = (image: string): string =>
    manifest(
      'apps/v1 Deployment',
      'web',
      `spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}},
        spec: {containers: [{name: c, image: ${image}, envFrom: [{configMapRef: {name: c}}]}]}}}`,
    );
  enter({ 'a.yaml': inShop, 'b.yaml': reading('nginx') }).write({ 'b.yaml': reading('ngnix') });
  expect(await kubelab('try --from HEAD')).toMatch(/^1 (?![^]*Both versions)[^]*add -n shop/);
});

test('explains the same error in each object that has it', async () => {
  enter({ 'a.yaml': map('a'), 'b.yaml': map('b') }).write({ 'a.yaml': map('a', 'dta'), 'b.yaml': map('b', 'dta') });
  expect((await kubelab('try --from HEAD')).match(/is rejected: .*dta/g)).toHaveLength(2);
});

test('stops with the remedy if a partial clone lacks an old file', async () => {
  const origin = enter(SHOP).commit({ 'shop/templates/data.yaml': undefined });
  origin.git('config', 'uploadpack.allowFilter', 'true');
  origin.git('clone', '--filter=blob:none', '--no-local', '.', '../ci');
  expect(await kubelab('try ../ci --from HEAD~1')).toMatch(/^1 error: .*git diff --stat.*$/);
});

test('does not pass a change outside a sparse checkout', async () => {
  enter({ 'a/a.yaml': map('a'), 'b/b.yaml': map('b') })
    .commit({ 'b/b.yaml': map('c') })
    .git('sparse-checkout', 'set', 'a');
  expect(await kubelab('try --from HEAD~1')).toMatch(/^2 [^]*b\.yaml has changed outside your sparse checkout/);
});

test('names a file that an overlay needs and Git lacks', async () => {
  enter({ 'a.yaml': map('a'), 'kustomization.yaml': 'resources: [a.yaml]' }).write({
    'b.yaml': map('b'),
    'kustomization.yaml': 'resources: [a.yaml, b.yaml]',
  });
  expect(await kubelab('try --from HEAD')).toContain('Git does not track b.yaml');
});

test('Flux does not see a listed file that has left Git, although the disk has it', async () => {
  const repository = enter({
    ...flux(),
    'app/a.yaml': map('a'),
    'app/b.yaml': map('b'),
    'app/kustomization.yaml': 'resources: [a.yaml, b.yaml]',
  });
  repository.commit({ 'app/b.yaml': undefined, '.gitignore': 'b.yaml' }).write({ 'app/b.yaml': map('b') });
  expect(await kubelab('try --from HEAD~1')).toMatch(/^1 [^]*b\.yaml[^]*Broken: 1 failure\./);
});

test('says that config.yml is not read, and loads a config that names a retired rule', async () => {
  enter({
    'a.yaml': map('a'),
    '.kubelab/config.yml': '',
    '.kubelab/config.yaml': 'flags: {try: {ignore: [backup-stopped, "may-fail:a"]}}',
  });
  expect(await kubelab('try --from HEAD')).toMatch(/^0 [^]*config\.yml is not read/);
});

test.each([
  ['shop/values.yaml', 'a:\n\tb: c\n', 'tabs'],
  ['.kubelab/config.yaml', '```yaml\nnamespace: a\n```\n', 'Markdown'],
  ['.kubelab/config.yaml', 'flags:\n\u00a0\u00a0try: {}\n', 'non-breaking'],
])('explains a pasted character in %s', async (file, text, word) => {
  enter({ ...SHOP, [file]: text });
  expect(await kubelab('check .')).toContain(word);
});

test.each<[string, string, RepositoryFiles, RepositoryFiles, RegExp]>([
  ['CRLF that Git stores', 'false', script('a', '\n'), script('a', '\r\n'), /is created/],
  ['CRLF that autocrlf removes', 'true', script('a', '\n'), script('a', '\r\n'), /"environments":\[\]/],
  [
    'CRLF that an attribute removes',
    'false',
    { ...script('a', '\n'), '.gitattributes': '*.sh text' },
    script('a', '\r\n'),
    /"environments":\[\]/,
  ],
  [
    'a folder with CRLF is renamed',
    'true',
    script('a', '\r\n'),
    { a: undefined, ...script('b', '\r\n') },
    /"environments":\[\]/,
  ],
  [
    'values in UTF-16',
    'false',
    { ...SHOP, 'shop/values.yaml': 'a: b\n' },
    { 'shop/values.yaml': Buffer.from('\ufeffa: b\r\n', 'utf16le') },
    /UTF-16/,
  ],
  [
    'a new file and a deleted one',
    'false',
    SHOP,
    { 'shop/templates/b.yaml': map('b'), 'shop/templates/data.yaml': undefined },
    /data-deleted/,
  ],
])('a commit does not alter the result: %s', async (_, autocrlf, old, edits, expected) => {
  const repository = enter({});
  repository.git('config', 'core.autocrlf', autocrlf);
  const [edited, committed] = await resultsAroundCommit(repository.commit(old).write(edits));
  expect(edited).toMatch(expected);
  expect(committed).toBe(edited);
});

test.each(sliceOf('committed pairs', readPairs(), 60))(
  'a commit does not alter the result for the pair $title',
  async ({ working, failing }) => {
    const [edited, committed] = await resultsAroundCommit(
      enter({ 'a.yaml': yamlOf(working) }).write({ 'a.yaml': yamlOf(failing) }),
    );
    expect(committed).toBe(edited);
  },
);

async function resultsAroundCommit(repository: GitRepository): Promise<readonly [string, string]> {
  const resultOf = async (from: string): Promise<string> => {
    const { outcome, environments, notJudged } = JSON.parse(
      (await kubelab(`try --from ${from} --format json`)).slice(2),
    );
    return JSON.stringify({ outcome, environments, notJudged });
  };
  const edited = await resultOf('HEAD');
  repository.commit();
  return [edited, await resultOf('HEAD~1')];
}
