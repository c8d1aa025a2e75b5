// Stands in for `helm dependency build` when a project is read. The simulated helm itself never does this.
import { cleanPath } from '../../../base/text/clean-path.ts';
import { isBelow } from '../../rendering/is-below.ts';
import type { Place, SourceFiles } from '../../rendering/rendering.ts';
import type { ChartRequest } from '../release/release-requests.ts';
import { type Chart, ChartError, type Dependency, fileOf, type LoadedChart, placeOfLine } from './chart.ts';
import { commonLibraryText } from './common-library.ts';
import { loadChart } from './load-chart.ts';

export interface MissingDependency {
  readonly name: string;
  /** The keys that lead to its values. */
  readonly prefix: readonly string[];
  readonly place: Place | undefined;
  /** It is a library whose usual helpers kubelab supplies. */
  readonly hasStandIn: boolean;
}

/** Charts that name each other would never end. */
const MAX_LOADED = 200;
const EMPTY_VERSION = '0.0.0';

/**
 * With a preparation, `file://` dependencies are loaded, and a chart without objects replaces each other one that
 * `charts/` lacks.
 */
export function loadRequested(files: SourceFiles, { chart: path, preparation }: ChartRequest): LoadedChart {
  const top = loadChart(files, path);
  if (!top.ok || preparation === undefined) return top;
  let count = 0;
  const local = (parent: Chart, { name, repository }: Dependency): Chart | undefined => {
    const named = cleanPath(`${fileOf(parent, 'Chart.yaml')?.path}/../${repository.slice('file://'.length)}`);
    const isLocal =
      /^file:\/\/[^/\\][^\\]*$/.test(repository) &&
      isBelow(named, preparation.root) &&
      files.names(named) !== undefined;
    if (!isLocal) return undefined;
    if (++count > MAX_LOADED)
      throw new ChartError(
        `the file:// dependencies form a cycle, or are more than ${MAX_LOADED}`,
        placeOfDependency(parent, name),
      );
    const loaded = loadChart(files, named);
    if (!loaded.ok) throw new ChartError(loaded.failure.message, loaded.failure.origin?.place);
    return loaded.chart;
  };
  const prepared = (chart: Chart): Chart => {
    const { metadata } = chart;
    const absent = (metadata.dependencies ?? []).filter(
      ({ name }) => !chart.dependencies.some((sub) => sub.metadata.name === name),
    );
    const added = new Map(absent.map((entry) => [entry.name, local(chart, entry) ?? standInChart(chart, entry)]));
    const subcharts = [...chart.dependencies, ...added.values()].map(prepared);
    // Simplified: a local chart counts even if it has another version.
    const dependencies = metadata.dependencies?.map((entry) => {
      const version = added.get(entry.name)?.metadata.version;
      return version === undefined ? entry : { ...entry, version };
    });
    return {
      ...chart,
      metadata: dependencies === undefined ? metadata : { ...metadata, dependencies },
      templates: chart.templates.map((file) =>
        preparation.skipped?.includes(file.path) ? { ...file, text: '' } : file,
      ),
      dependencies: subcharts,
      unresolved: absent,
    };
  };
  try {
    const { skipsKubeVersion: kubeVersion = false, waivedRefusals: refusals = [] } = preparation;
    return { ...top, chart: { ...prepared(top.chart), waived: { kubeVersion, refusals } } };
  } catch (error) {
    if (!(error instanceof ChartError)) throw error;
    return { ok: false, failure: error.failure };
  }
}

export function missingDependencies(chart: Chart, above: readonly string[] = []): readonly MissingDependency[] {
  return chart.dependencies.flatMap((sub) => {
    const { name } = sub.metadata;
    const prefix = [...above, name];
    return sub.raw.length === 0
      ? [{ name, prefix, place: placeOfDependency(chart, name), hasStandIn: sub.templates.length > 0 }]
      : missingDependencies(sub, prefix);
  });
}

function standInChart(parent: Chart, entry: Dependency): Chart {
  const { name } = entry;
  return {
    metadata: { name, version: EMPTY_VERSION, apiVersion: 'v2' },
    raw: [],
    templates: standInFiles(parent, name, commonLibraryText(entry)),
    files: [],
    values: new Map(),
    dependencies: [],
  };
}

/** The helpers count as packed, so that no finding points into them. */
function standInFiles(parent: Chart, name: string, text: string | undefined): Chart['templates'] {
  const path = cleanPath(`${fileOf(parent, 'Chart.yaml')?.path}/../charts/${name}.tgz`);
  return text === undefined ? [] : [{ name: 'templates/_stand-in.tpl', text, path, offset: undefined }];
}

function placeOfDependency(chart: Chart, name: string): Place | undefined {
  const file = fileOf(chart, 'requirements.yaml') ?? fileOf(chart, 'Chart.yaml');
  return (
    file &&
    placeOfLine(file, (line) =>
      [...line.matchAll(/[\s{](?:name|alias):\s*["']?([\w.-]+)/g)].some((match) => match[1] === name),
    )
  );
}
