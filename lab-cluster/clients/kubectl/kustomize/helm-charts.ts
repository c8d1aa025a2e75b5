// Renders an entry of `helmCharts` whose chart is in a local folder.
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import type { Origin } from '../../rendering/rendering.ts';
import type { ChartEntry } from './chart-renderer.ts';
import { configuring } from './changes/patches.ts';
import { merge } from './changes/strategic-merge.ts';
import { during, fail, refuse } from './failure.ts';
import { absorb } from './generators.ts';
import { placed, spotOf } from './reading/decode.ts';
import { asUtf8Only, type Folder, pathIn, readFile } from './reading/folder.ts';
import type { HelmChart } from './reading/kustomization-types.ts';
import { objectsIn } from './reading/objects.ts';
import { createResource, type Resources } from './resources.ts';
import { copyOf, entriesAt, startOf, valueOf } from './tree/nodes.ts';
import { originOf } from './tree/origins.ts';
import { parseDocuments } from './tree/parse.ts';

interface Shared {
  readonly chartHome: string;
  /** Of the kustomization, or of the nearest overlay that has one. */
  readonly namespace: string;
}

export function addChart(folder: Folder, resources: Resources, chart: HelmChart, shared: Shared): void {
  const { files, options } = folder.ctx;
  const render = configuring('HelmChartInflationGenerator', undefined, () => {
    if (options.renderChart === undefined) fail('must specify --enable-helm');
    if (!chart.name) fail('chart name cannot be empty');
    if (!['', 'merge', 'override', 'replace'].includes(chart.valuesMerge ?? ''))
      fail('valuesMerge must be one of [merge override replace]');
    return options.renderChart;
  });
  // Before 5.8, helm does not learn the namespace of the kustomization, which is set in the objects afterwards.
  const isOld = options.version === '5.7';
  const entry = entryOf(folder, chart, isOld ? { ...shared, namespace: '' } : shared);
  const through = spotOf(chart, 'name');
  const inline = spotOf(chart, 'valuesInline');
  const corrected = (origin: Origin): Origin => ({
    ...origin,
    values: origin.values.map((value) =>
      value.place?.path === inline.source.path ? { ...value, place: originOf(inline).place } : value,
    ),
  });
  const { documents, failures, unknown } = render(files, entry);
  for (const failure of [...failures, ...unknown]) {
    const { message, origin } = failure;
    const spot = origin && startOf({ path: origin.place.path, text: '', through, originOf: () => corrected(origin) });
    (failures.includes(failure) ? fail : refuse)(`Error: ${message}`, spot);
  }
  for (const document of documents)
    for (const node of objectsIn({
      path: document.source,
      text: document.text,
      through,
      originOf: (start, end) => corrected(document.originOf(start, end)),
    }))
      absorb(resources, { ...createResource(node, document.source), isOfChart: !isOld }, undefined);
}

function entryOf(folder: Folder, chart: HelmChart, shared: Shared): ChartEntry {
  const { name = '', version, repo, valuesMerge, valuesInline } = chart;
  const written = `${shared.chartHome || 'charts'}/${version && repo ? `${name}-${version}/${name}` : name}`;
  const path = pathIn(folder.path, written);
  if (folder.ctx.files.names(path) === undefined) {
    if (!repo) fail(`no repo specified for pull, no chart found at '${path}'`);
    refuse(
      `cannot pull the chart '${name}': downloads for helmCharts are not simulated. Unpack the chart into '${path}', for example with helm pull --untar.`,
      spotOf(chart, 'repo'),
      { type: 'remote chart', name },
    );
  }
  if (chart.nameTemplate) refuse('nameTemplate is not implemented. Use releaseName.', spotOf(chart, 'nameTemplate'));
  const hasInline = valuesInline !== undefined && entriesAt(valuesInline).length > 0;
  const spot = spotOf(chart, 'valuesFile');
  const base =
    hasInline && valuesMerge === 'replace'
      ? undefined
      : during(spot, () => readFile(folder, chart.valuesFile || `${written}/values.yaml`, spot));
  let first = base && asUtf8Only(folder, base);
  if (hasInline) {
    const written = base && parseDocuments(base, '1.2')[0];
    const merged =
      valuesMerge === 'merge'
        ? merge(copyOf(valuesInline), written, undefined)
        : merge(written, copyOf(valuesInline), undefined);
    first = {
      path: valuesInline.spot.source.path,
      text: yamlText(valueOf(valuesMerge === 'replace' ? valuesInline : (merged ?? valuesInline))),
    };
  }
  const further = placed(chart.additionalValuesFiles).map(([file, at]) =>
    during(
      at,
      () => asUtf8Only(folder, readFile(folder, file, at)),
      (message) => `could not load additionalValuesFile: ${message}`,
    ),
  );
  return {
    folder: path,
    releaseName: chart.releaseName || 'release-name',
    namespace: chart.namespace || shared.namespace || 'default',
    valuesFiles: [...(first === undefined ? [] : [first]), ...further],
    kubeVersion: chart.kubeVersion,
    apiVersions: chart.apiVersions ?? [],
    includeCRDs: chart.includeCRDs === true,
    skipHooks: chart.skipHooks === true,
    skipTests: chart.skipTests === true,
  };
}
