// Runs helm and the reader of `kubelab try` against a fake repository and registry.
import { describe, expect, it } from 'vitest';
import { yamlText } from '../../../../api/shared/yaml/yaml-text.ts';
import { fromByteArray } from '../../../../base/text/byte-text.ts';
import { createCluster } from '../../../../cluster/create-cluster.ts';
import { ScriptRunner } from '../../../../features/computer/script-runner.ts';
import { readWithDependencies } from '../../../../features/try/with-dependencies.ts';
import { chartHost, ociDigest } from '../../../../testing/fixtures/chart-host.ts';
import { fakeDownloads } from '../../../../testing/fixtures/fake-downloads.ts';
import { filesInMemory } from '../../../rendering/files-in-memory.ts';
import { packChart } from '../pack-chart.ts';

const ORIGIN = 'https://charts.test';
const [STABLE, OCI] = [`${ORIGIN}/stable`, 'oci://charts.test/charts'];
const TEMPLATE =
  'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: db }\ndata: { found: "<{{ .Chart.Version }}{{ .Values.more }}>" }';

function archiveOf(version: string, name = 'templates/a.yaml'): string {
  const templates = [{ name, text: TEMPLATE, path: '', offset: 0 }];
  const metadata = { apiVersion: 'v2', name: 'db', version };
  return fromByteArray(packChart({ metadata, templates, raw: [], files: [], values: new Map(), dependencies: [] }, 0));
}

const URLS = {
  '1.2.0': '../stable/db-1.2.0.tgz',
  '1.10.0': 'db-1.10.0.tgz',
  '1.9.0+b': `${OCI}/db:1.9.0_b`,
  '2.0.0-rc.1': `${STABLE}/db-2.0.0-rc.1.tgz`,
};
const index = yamlText({
  apiVersion: 'v1',
  entries: {
    db: Object.entries(URLS).map(([version, url]) => ({ name: 'db', version, description: 'A Database', urls: [url] })),
  },
});
const host = chartHost(
  ORIGIN,
  index,
  Object.keys(URLS).map((version) => ({ name: 'db', version, archive: archiveOf(version) })),
);
const cluster = createCluster({ addons: false });
const chartWith = (...dependencies: readonly object[]): string =>
  yamlText({ apiVersion: 'v2', name: 'app', version: '1.0.0', dependencies });

type Routes = Parameters<typeof fakeDownloads>[0];

function run(script: string, routes: Routes = {}, files = {}): { output: string; urls: readonly string[] } {
  const { download, requests } = fakeDownloads({ ...host, [`${ORIGIN}/values.yaml`]: 'more: x', ...routes });
  const { output } = new ScriptRunner(cluster, { download, files }).run(
    `helm repo add stable ${STABLE} > /dev/null\n${script}`,
  );
  return { output, urls: requests.slice(1).map(({ url }) => url) };
}

it.each([
  ['stable/db', '1.10.0'],
  ['stable/db --devel', '2.0.0-rc.1'],
  ['stable/db --version 1.9.0', '1.9.0+b'],
  [`db --repo ${STABLE}/ --version '<1.5'`, '1.2.0'],
  [`${STABLE}/db-1.2.0.tgz -f ${ORIGIN}/values.yaml`, '1.2.0x'],
  [`${OCI}/db --set-file more=${ORIGIN}/values.yaml`, '1.10.0more: x'],
  [`${OCI}/db --version '~1.9'`, '1.9.0+b'],
  [`${OCI}/db@$(helm pull ${OCI}/db:1.2.0 2>&1 | sed -n 's/Digest: //p')`, '1.2.0'],
])('helm template %s renders %s', (words, found) => {
  expect(run(`helm template ${words}`).output).toContain(`<${found}>`);
});

it('searches the kept index, and downloads it again only if it is gone', () => {
  const { output, urls } = run(
    'helm search repo "a data"; rm -r ~/.cache; helm search repo stable/ -l; helm search repo other',
  );
  expect(output.match(/1\.\d+\.0|No results/g)).toEqual(['1.10.0', '1.10.0', '1.9.0', '1.2.0', 'No results']);
  expect(urls).toEqual([`${STABLE}/index.yaml`]);
});

it('downloads nothing for simulated names', () => {
  const { output, urls } = run(
    'helm pull oci://typo.example/a; helm pull web --repo https://charts.lab.example; helm pull https://charts.lab.example/a.tgz; ls',
  );
  expect([output, urls]).toEqual([expect.stringMatching(/404 Not Found\nweb-2.0.0.tgz\n$/), []]);
});

const MANIFEST = `${ORIGIN}/v2/charts/db/manifests/1.2.0`;
const OTHER = ociDigest('other');

it.each<[string, string, Routes]>([
  [
    'mismatched digest: the chart',
    `${OCI}/db:1.2.0`,
    { [`${ORIGIN}/v2/charts/db/blobs/${ociDigest(archiveOf('1.2.0'))}`]: archiveOf('6.6.6') },
  ],
  ['mismatched digest: the manifest', `${OCI}/db@${OTHER}`, { [MANIFEST.replace('1.2.0', OTHER)]: '{}' }],
  ['reference digest mismatch', `${OCI}/db:1.2.0@${OTHER}`, {}],
  ['could not load config', `${OCI}/db:1.2.0`, { [MANIFEST]: '<html>' }],
  [
    'Logins are not simulated',
    `${OCI}/db:1.2.0`,
    { [MANIFEST]: { status: 401, headers: { 'www-authenticate': 'Basic realm="a"' } } },
  ],
  ['db:3.0.0: not found', `${OCI}/db:3.0.0`, {}],
  ['429 Too Many Requests', 'stable/db', { [`${STABLE}/db-1.10.0.tgz`]: { status: 429 } }],
  ['invalid reference', `${OCI}/../db`, {}],
  [
    'to 100 pages',
    `${OCI}/db`,
    { [`${ORIGIN}/v2/charts/db/tags/list`]: { headers: { link: '<https://other.test/>; rel="next"' } } },
  ],
  ['parent directory', 'stable/db --untar', { [`${STABLE}/db-1.10.0.tgz`]: archiveOf('1.10.0', '../../a') }],
  ['gzipped archive', 'stable/db', { [`${STABLE}/db-1.10.0.tgz`]: '<html>' }],
])('helm pull says "%s", and leaves no file', (error, words, routes) => {
  expect(run(`helm pull ${words}; ls`, routes).output).toMatch(new RegExp(`^Error: .*${error}.*\n$`));
});

describe.each([STABLE, OCI])('a dependency from %s', (repository) => {
  const wanted = { name: 'db', version: '1.x', repository };

  it('gets the locked version in a build, and the newest in an update', () => {
    const older = chartHost(ORIGIN, index.replaceAll(/1\.(10|9)\.0/g, '0.$1.0'), [
      { name: 'db', version: '1.2.0', archive: archiveOf('1.2.0') },
    ]);
    const files = { 'Chart.yaml': chartWith(wanted) };
    const lock = run('helm dep up &> /dev/null; cat Chart.lock', older, files).output;
    const script = 'for verb in build update; do helm dep $verb &> /dev/null; ls charts; done';
    expect(run(script, {}, { ...files, 'Chart.lock': lock }).output).toBe('db-1.2.0.tgz\ndb-1.10.0.tgz\n');
  });

  it('is built from a lock of Helm 2', () => {
    const requirements = JSON.stringify({ dependencies: [wanted] });
    const lock = yamlText({ digest: ociDigest(requirements), dependencies: [{ ...wanted, version: '1.2.0' }] });
    const files = {
      'Chart.yaml': 'name: old\nversion: 1.0.0',
      'requirements.yaml': requirements,
      'requirements.lock': lock,
    };
    expect(run('helm dep build &> /dev/null; ls charts', {}, files).output).toBe('db-1.2.0.tgz\n');
  });

  it('is not saved if a later download fails', () => {
    const files = { 'Chart.yaml': chartWith(wanted, { name: 'gone', version: '1.0.0', repository: OCI }) };
    expect(run('helm dep up; ls', {}, files).output).toMatch(/Error: could not download gone: .*\nChart.yaml\n$/);
  });

  it.each<[string, Record<string, string>, Routes]>([
    ['<1.10.0>', {}, host],
    ['<1.2.0>', { '/app/Chart.lock': yamlText({ dependencies: [{ ...wanted, version: '1.2.0' }] }) }, host],
    ['has no version 7.x', { '/app/Chart.yaml': chartWith({ ...wanted, version: '7.x' }) }, host],
    ['db was not downloaded', {}, {}],
  ])('gives a try "%s"', async (expected, files, routes) => {
    const work = readWithDependencies(
      { paths: ['/app'] },
      filesInMemory({ '/app/Chart.yaml': chartWith(wanted), ...files }),
    );
    let step = work.next();
    while (step.done !== true) step = work.next(await fakeDownloads(routes).promised(step.value));
    const { project, downloadNotes = [] } = step.value;
    const texts = project.applications.flatMap(({ parts }) =>
      parts.map((part) => ('rendered' in part ? part.rendered.text() : '')),
    );
    expect([...texts, ...project.errors, ...downloadNotes].join()).toContain(expected);
  });
});
