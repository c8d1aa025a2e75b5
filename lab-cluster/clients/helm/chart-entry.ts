// Renders an entry of a kustomization's `helmCharts` as the `helm template` that kustomize runs.
import type { ChartEntry } from '../kubectl/kustomize/chart-renderer.ts';
import type { Rendering, SourceFiles } from '../rendering/rendering.ts';
import { loadChart } from './chart/load-chart.ts';
import { fixedRandom, PREVIEW_MS } from './preview-chart.ts';
import { DEFAULT_CAPABILITIES } from './render/capabilities.ts';
import { renderChart } from './render/render-chart.ts';
import type { ChartOptions } from './render/render-types.ts';
import { readUserValues, type UserValues } from './values/user-values.ts';
import { ValuesError } from './values/values-file.ts';
import { BASE_RELEASE } from '../../api/shared/releases/release.ts';

/** Without `chance`, random values and the time are those of a preview. */
export function renderChartEntry(
  files: SourceFiles,
  entry: ChartEntry,
  { minor } = BASE_RELEASE,
  chance: Pick<ChartOptions, 'random' | 'nowMs'> = { random: fixedRandom(), nowMs: PREVIEW_MS },
): Rendering {
  const loaded = loadChart(files, entry.folder);
  if (!loaded.ok) return { documents: [], failures: [loaded.failure], unknown: [] };
  let values: UserValues;
  try {
    values = readUserValues({ files: entry.valuesFiles });
  } catch (error) {
    if (!(error instanceof ValuesError)) throw error;
    return {
      documents: [],
      failures: [{ message: error.message, origin: error.place && { place: error.place, through: [], values: [] } }],
      unknown: [],
    };
  }
  const capabilities = {
    kubeVersion: entry.kubeVersion?.replace(/^(?=\d)/, 'v') || `v${minor}.0`,
    apiVersions: [...DEFAULT_CAPABILITIES.apiVersions, ...entry.apiVersions],
  };
  const release = { name: entry.releaseName, namespace: entry.namespace };
  const { documents, hooks, crds, failures, unknown } = renderChart(loaded.chart, {
    ...chance,
    release,
    values,
    capabilities,
  });
  const kept = hooks.filter(({ events }) => !entry.skipHooks && !(entry.skipTests && events.includes('test')));
  return { documents: [...(entry.includeCRDs ? crds : []), ...documents, ...kept], failures, unknown };
}
