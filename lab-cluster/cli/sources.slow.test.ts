// Tests `kubelab check`, `draw` and `run` with charts and overlays.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { below, packedCache, SHOP_CHART, SHOP_OVERLAYS } from '../testing/fixtures/shop-chart.ts';
import { needsUnix } from '../testing/skip.ts';
import { parseArguments } from './arguments.ts';
import { runCommand } from './run-command.ts';

const top = realpathSync(mkdtempSync(path.join(tmpdir(), 'kubelab-sources-')));
afterAll(() => rmSync(top, { recursive: true }));

const SHOP = { ...below('shop', SHOP_CHART), ...below('app', SHOP_OVERLAYS) };
const settings = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n';

/** Returns a command in which `@` is a new folder with these files. */
function inFolder(files: Readonly<Record<string, string | Uint8Array>>) {
  const folder = mkdtempSync(path.join(top, 'case-'));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), content);
  }
  const kubelab = async (line: string): Promise<{ code: number; out: string; err: string }> => {
    const [out, err]: [string[], string[]] = [[], []];
    const args = parseArguments(line.split(' ').map((word) => word.replace('@', folder)));
    const code = await runCommand(args, { out: (text) => void out.push(text), err: (text) => void err.push(text) });
    const short = (lines: string[]): string =>
      lines.join('\n').replaceAll('\\\\', '\\').replaceAll(folder, '@').replaceAll('\\', '/');
    return { code, out: short(out), err: short(err) };
  };
  return Object.assign(kubelab, { folder });
}

const placesIn = (text: string): readonly string[] => text.match(/^@\S+ (?:not )?\w+/gm) ?? [];

describe('check', () => {
  test('reports a wrong value at its line, with the template that uses it', async () => {
    const kubelab = inFolder({ ...SHOP, 'a.yaml': 'replicaCount: two\n', 'b.yaml': 'debug: true\n' });
    const { code, out } = await kubelab('check @/shop --values @/a.yaml -f @/b.yaml');
    expect([code, out]).toEqual([
      1,
      '@/a.yaml:1:15: error: `replicas` must be a whole number, not `two`. (in the Deployment)\n  @/shop/templates/web.yaml:7:13: The field is written here',
    ]);
    expect(JSON.parse((await kubelab('check @/shop -f @/a.yaml --format json')).out)).toMatchObject([
      { line: 1, related: [{ line: 7 }] },
    ]);
    expect(await kubelab('check @/shop/Chart.yaml -f @/a.yaml --set replicaCount=2 --set debug=1')).toMatchObject({
      code: 0,
      out: '',
    });
  });

  test('checks the charts, overlays and plain files of a folder, and names values that it has not used', async () => {
    const kubelab = inFolder({
      ...SHOP,
      'plain.yaml': `${settings}dta: {}\n`,
      'app/base/service.yaml': SHOP['app/base/service.yaml']?.replace('80', '0') ?? '',
      'app/prod/more.yaml': SHOP['app/prod/more.yaml']?.replace('3', '-3') ?? '',
    });
    expect(placesIn((await kubelab('check @')).out)).toEqual([
      '@/plain.yaml:4:1: error',
      '@/app/base/service.yaml:8:13: error',
      '@/app/prod/more.yaml:6:13: error',
      '@/shop/values-prod.yaml:1:1: not checked',
    ]);
  });

  test('lets only errors in the examples beside a chart fail its check', async () => {
    const custom = 'apiVersion: example.com/v1\nkind: Database\nmetadata: {name: db}\n';
    const files = { ...SHOP, 'shop/examples/db.yaml': custom, 'shop/tests/web.yaml': 'suite: web\n' };
    const kubelab = inFolder(files);
    const { code, out } = await kubelab('check @/shop');
    expect([code, placesIn(out)]).toEqual([
      0,
      ['@/shop/examples/db.yaml:1:13: not checked', '@/shop/values-prod.yaml:1:1: not checked'],
    ]);
    expect((await kubelab('check @/shop @/shop/examples/db.yaml')).code).toBe(1);
    expect((await inFolder({ ...files, 'shop/examples/a.yaml': `${settings}dta: {}\n` })('check @/shop')).code).toBe(1);
  });

  test('takes a packed chart, a template and a values file', async () => {
    const kubelab = inFolder({
      ...SHOP,
      'cache.tgz': packedCache((text) => text),
      'shop/values-prod.yaml': 'replicaCount: -1\n',
    });
    const lines = ['@/cache.tgz', '@/cache.tgz --set port=0', '@/shop/templates/web.yaml', '@/shop/values-prod.yaml'];
    expect(await Promise.all(lines.map(async (line) => (await kubelab(`check ${line}`)).code))).toEqual([0, 1, 0, 1]);
  });

  test.each([
    ['@/app/prod --set a=1', '--values, --set and --release are for a Helm chart, and the arguments have none'],
    [
      '@/shop @/shop/charts/cache --release a',
      '--values, --set and --release are for one chart, and the arguments have 2',
    ],
    ['@/shop -f @/none.yaml', '--values: "@/none.yaml" is no file that can be read'],
    ['@/app/prod -n shop', '--namespace is for the release of a Helm chart'],
    ['@/shop --release Shop', '--release takes a name of at most 53 lower-case letters'],
  ])('rejects %s', async (line, error) => {
    expect(await inFolder(SHOP)(`check ${line}`)).toMatchObject({
      code: 1,
      err: expect.stringContaining(`error: ${error}`),
    });
  });

  test('does not follow a link out of the chart', needsUnix, async () => {
    const kubelab = inFolder({ ...SHOP, 'private.txt': 'confidential: 1\n' });
    symlinkSync(path.join(kubelab.folder, 'private.txt'), path.join(kubelab.folder, 'shop/templates/link.txt'));
    const { code, out, err } = await kubelab('check @/shop');
    expect([code, out.includes('confidential'), err]).toEqual([
      1,
      false,
      expect.stringContaining('link.txt" is a link out of its folder'),
    ]);
  });
});

describe('links in overlays', needsUnix, () => {
  const FILES = {
    'private/key': 'confidential',
    'repo/a.yaml': settings,
    'repo/far/base/kustomization.yaml': 'resources: [../more]',
    'repo/far/more/kustomization.yaml': 'resources: [a.yaml]',
    'repo/far/more/a.yaml': settings,
    'repo/keys/kustomization.yaml': 'secretGenerator: [{name: a, files: [link/key]}]',
    'repo/chart/Chart.yaml': 'apiVersion: v2\nname: chart\nversion: 1.0.0\n',
    'repo/chart/templates/a.yaml': '{{ .Files.Get "link/key" | fail }}',
    'repo/top/values.yaml': '',
  };

  test.each([
    [
      'resources: [link]',
      'top/link',
      '../a.yaml',
      '@/repo',
      "security; file '@/repo/top/link' is not in or below '@/repo/top'",
    ],
    ['resources: [link]', 'top/link', '.', '@/repo/top', "cycle detected: candidate root '@/repo/top'"],
    ['resources: [../keys]', 'keys/link', '../../private', '@/repo/top', "security; file '@/repo/keys/link/key'"],
    ['resources: [link]', 'top/link', '../far/base', '@/repo/top', '/link" is a link out of its folder'],
    [
      'helmGlobals: {chartHome: ..}\nhelmCharts: [{name: chart, valuesFile: values.yaml}]',
      'chart/link',
      '../../private',
      '@/repo/top',
      '/link" is a link out of its folder',
    ],
  ])('%j with %s to %s is refused', async (kustomization, link, target, named, message) => {
    const kubelab = inFolder({ ...FILES, 'repo/top/kustomization.yaml': kustomization });
    symlinkSync(target, path.join(kubelab.folder, 'repo', link));
    const { code, out, err } = await kubelab(`check ${named}`);
    expect([code, out + err, /confidential|not an object/.test(out + err)]).toEqual([
      1,
      expect.stringContaining(message),
      false,
    ]);
  });

  test('in a linked base, .. leads to the parent of the target', async () => {
    const { 'repo/far/base/kustomization.yaml': base, 'repo/far/more/kustomization.yaml': more } = FILES;
    const kubelab = inFolder({
      'kustomization.yaml': 'resources: [link]',
      'vendor/base/kustomization.yaml': base,
      'vendor/more/kustomization.yaml': more,
      'vendor/more/a.yaml': settings,
    });
    symlinkSync('vendor/base', path.join(kubelab.folder, 'link'));
    expect(await kubelab('check @/kustomization.yaml')).toEqual({
      code: 0,
      out: '',
      err: 'Found no mistakes in 1 object. Checked for Kubernetes 1.37 (not compared with a real server).',
    });
  });

  test('two links to the own folder end with an error', async () => {
    const kubelab = inFolder({ 'kustomization.yaml': 'resources: [a, b]' });
    for (const name of ['a', 'b']) symlinkSync('.', path.join(kubelab.folder, name));
    expect(await kubelab('check @')).toMatchObject({ code: 1, out: expect.stringContaining('cycle detected') });
  });

  test('a pipe beside a manifest is not read', async () => {
    const kubelab = inFolder({ 'a.yaml': settings });
    execFileSync('mkfifo', [path.join(kubelab.folder, 'kustomization.yaml')]);
    expect(await kubelab('check @')).toEqual({
      code: 0,
      out: '',
      err: 'Found no mistakes in 1 object. Checked for Kubernetes 1.37 (not compared with a real server).',
    });
  });
});

test('draw shows a chart and plain files together, with the line of a problem in the template', async () => {
  const service = SHOP_CHART['templates/service.yaml']?.replace('targetPort: http', 'targetPort: htp') ?? '';
  const kubelab = inFolder({ ...SHOP, 'shop/templates/service.yaml': service, 'plain.yaml': settings });
  expect((await kubelab('draw @/shop @/plain.yaml -o @/a.svg')).out).toBe('wrote @/a.svg: 5 objects, 1 problem');
  const { out } = await kubelab('draw @/shop --release demo');
  expect([out.includes('>templates/service.yaml, line 11<'), out.includes('>demo-web<')]).toEqual([true, true]);
  const { code, err } = await kubelab('draw @/shop --set replicaCount=two');
  expect([code, placesIn(err)]).toEqual([1, ['@/shop/templates/web.yaml:7:13: error']]);
});

describe('run', () => {
  test('applies a folder, installs a release and applies an overlay in the namespace', async () => {
    const until = 'secret/eu/sh.helm.release.v1.demo.v1:metadata.labels.status=deployed';
    const { code, out, err } = await inFolder({
      ...SHOP,
      'more/a.yaml': settings,
      'more/compose.yaml': 'services: {}\n',
    })(`run @/more @/shop @/app/dev -f @/shop/values-prod.yaml --release demo -n eu --nodes 1 --until ${until}`);
    expect([code, err, out.match(/^\$ .*|^\w+.apps\/.* created/gm)]).toEqual([
      0,
      '',
      [
        '$ kubectl create namespace eu',
        '$ kubectl apply -f @/more/a.yaml -n eu',
        '$ helm upgrade --install demo @/shop -f @/shop/values-prod.yaml -n eu',
        '$ kubectl apply -k @/app/dev -n eu',
        'deployment.apps/dev-web created',
      ],
    ]);
  });

  test('names the value that only the API server can refuse', async () => {
    const service = `${SHOP_CHART['templates/service.yaml']}  clusterIP: {{ .Values.address }}\n`;
    const kubelab = inFolder({ ...SHOP, 'shop/templates/service.yaml': service, 'a.yaml': 'address: 192.0.2.1\n' });
    const { code, err } = await kubelab('run @/shop -f @/a.yaml --nodes 1 --until 1s');
    expect([code, placesIn(err)]).toEqual([1, ['@/a.yaml:1:10: error']]);
  });

  test('starts no cluster for two overlays of one base, or for an overlay that cannot be built', async () => {
    const kubelab = inFolder({ ...SHOP, 'lost/kustomization.yaml': 'resources:\n  - none.yaml\n' });
    expect(await kubelab('run @/app')).toEqual({
      code: 1,
      out: '',
      err: 'error: @/app/dev and @/app/prod are overlays of the same base. Name the one to run',
    });
    expect(await kubelab('run @/lost')).toEqual({
      code: 1,
      out: '',
      err: expect.stringMatching(/^@\/lost\/kustomization.yaml:2:5: error: /),
    });
  });
});
