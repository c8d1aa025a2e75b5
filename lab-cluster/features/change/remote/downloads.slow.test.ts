// Tests a change with downloaded charts, from a fake repository and registry.
import { expect, test } from 'vitest';
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import { fromByteArray } from '../../../base/text/byte-text.ts';
import { packChart } from '../../../clients/helm/repository/pack-chart.ts';
import { chartHost } from '../../../testing/fixtures/chart-host.ts';
import { fakeDownloads } from '../../../testing/fixtures/fake-downloads.ts';
import { sideWithDependencies } from '../side-dependencies.ts';
import { argo, CHART, claim, type Files, flux, manifest, sideOf, triedChange } from '../testing.ts';

const STABLE = 'https://charts.test/stable';
const CHARTS = Object.entries({ '1.0.0': claim('pages'), '1.1.0': claim('pages'), '2.0.0': claim('data') }).map(
  ([version, text]) => {
    const [metadata, templates] = [
      { apiVersion: 'v2', name: 'wiki', version },
      [{ name: 'templates/a.yaml', text, path: '', offset: 0 }],
    ];
    return {
      ...metadata,
      archive: fromByteArray(
        packChart({ metadata, templates, raw: [], files: [], values: new Map(), dependencies: [] }, 0),
      ),
    };
  },
);
const INDEX = yamlText({
  apiVersion: 'v1',
  entries: { wiki: CHARTS.map(({ name, version }) => ({ name, version, urls: [`wiki-${version}.tgz`] })) },
});
const host = () => fakeDownloads(chartHost('https://charts.test', INDEX, CHARTS));

const source = (kind: string, spec: string): string =>
  manifest(`source.toolkit.fluxcd.io/v1 ${kind}`, 'charts', `spec: {interval: 5m, ${spec}}`);
const release = (name: string, spec: string): string =>
  manifest('helm.toolkit.fluxcd.io/v2 HelmRelease', name, `spec: {interval: 5m, ${spec}}`);
const listed = (name: string, version: string): string =>
  release(name, `chart: {spec: {chart: wiki, version: ${version}, sourceRef: {kind: HelmRepository, name: charts}}}`);
const fromRepository = (version: string): Files => ({
  ...flux(),
  'app/all.yaml': source('HelmRepository', `url: "${STABLE}"`) + listed('wiki', version) + listed('untouched', '1.1.0'),
});
const fromRegistry = (version: string): Files => ({
  ...flux(),
  'app/all.yaml':
    source('OCIRepository', `url: "oci://charts.test/charts/wiki", ref: {tag: ${version}}`) +
    release('wiki', 'chartRef: {kind: OCIRepository, name: charts}'),
});
const withArgo = (version: string): Files => ({
  'wiki.yaml': argo()['cluster/sync.yaml']?.replace(
    /source: .*/,
    `source: {repoURL: "${STABLE}", chart: wiki, targetRevision: ${version}}`,
  ),
});
const DELETED = '!data-deleted claim-deleted pages';

test.each(Object.entries({ fromRepository, fromRegistry, withArgo }))(
  'runs both versions of the changed release: %s',
  async (_, files) => {
    const { promised, requests } = host();
    const { lines, notJudged, effects } = await triedChange(files('1.0.0'), files('2.0.0'), { download: promised });
    expect([lines[0], notJudged]).toEqual([DELETED, []]);
    expect(Object.keys(files(''))).toContain(effects[0]?.place?.file);
    expect(requests.filter(({ url }) => url.includes('1.1.0'))).toEqual([]);
  },
);

test('passes a harmless version, and says which one a range gets', async () => {
  const { outcome, environments } = await triedChange(fromRepository('1.0.0'), fromRepository('1.x'), {
    download: host().promised,
  });
  expect([outcome, environments[0]?.assumptions.at(-1)]).toEqual([
    'passed',
    expect.stringContaining('has version 1.1.0'),
  ]);
});

test.each([
  ['its repository has no version 3.0.0.', host().promised],
  ['To try it, add --allow-downloads.', 'not allowed'],
] as const)('stays not judged, and says: %s', async (sentence, download) => {
  const { outcome, notJudged } = await triedChange(fromRepository('1.0.0'), fromRepository('3.0.0'), { download });
  expect([outcome, notJudged.map(({ text }) => text)]).toEqual(['not-judged', [expect.stringContaining(sentence)]]);
});

test('gives each version its own dependency', async () => {
  const completed = async (version: string) => {
    const chart = `${CHART['Chart.yaml']}dependencies: [{name: wiki, version: ${version}, repository: "${STABLE}"}]`;
    const reading = sideWithDependencies(sideOf({ 'Chart.yaml': chart }));
    let step = reading.next();
    while (step.done !== true) step = reading.next(await host().promised(step.value));
    return step.value;
  };
  const { lines, notJudged } = await triedChange(
    {},
    {},
    { previous: await completed('1.0.0'), next: await completed('2.0.0') },
  );
  expect([lines[0], notJudged]).toEqual([DELETED, []]);
});
