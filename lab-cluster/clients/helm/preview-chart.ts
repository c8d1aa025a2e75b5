// Renders a chart without a cluster, for the editor's checks and for `kubelab check`. It gives the values even if a
// template fails.
import { fromJson, type GoMap, type GoValue, Int64, isList, isMap } from '../go-template/values.ts';
import { splitDocuments } from '../kubectl/yaml-text.ts';
import type { Place, RenderedDocument, Rendering, RenderingFailure, SourceFiles } from '../rendering/rendering.ts';
import { utf8OnlyText } from '../rendering/utf8-only.ts';
import { type Chart, type ChartFile, fileOf } from './chart/chart.ts';
import { loadRequested, type MissingDependency, missingDependencies } from './chart/prepare-chart.ts';
import type { ChartRequest } from './release/release-requests.ts';
import type { ReleaseContent } from './release/release-types.ts';
import { contentOf } from './release/render-release.ts';
import { DEFAULT_CAPABILITIES } from './render/capabilities.ts';
import { OutputMemory } from './render/output-memory.ts';
import { renderChart } from './render/render-chart.ts';
import type { ChartDocument, ChartRendering, TemplateOutput } from './render/render-types.ts';
import { type ChartValues, coalesceValues } from './values/coalesce.ts';
import type { ValuePath } from './values/set-flags.ts';
import { readUserValues, type UserValues } from './values/user-values.ts';
import { placeInFile, placeOfValue } from './values/value-places.ts';
import { mergeMaps, ValuesError } from './values/values-file.ts';

/** The chart, or a subchart under one of its names. */
export interface ChartPart {
  /** The keys that lead to its values. */
  readonly prefix: readonly string[];
  readonly chart: Chart;
}

export interface PreviewedChart {
  /** Also the subcharts that the values switch off. */
  readonly parts: readonly ChartPart[];
  /** False if a dependency is missing in `charts/`, or a template is skipped. */
  readonly isComplete: boolean;
  /** What a preparation has not found. */
  readonly missing: readonly (MissingDependency & { readonly isEnabled: boolean })[];
  /** The user's values with all defaults, as JSON. */
  values(): unknown;
  content(): ReleaseContent;
  placeOfValue(path: ValuePath): Place | undefined;
  readonly placeInFile: typeof placeInFile;
}

export interface ChartPreview {
  /** With the definitions of `crds/` first, and the hooks last. */
  readonly rendering: Rendering;
  /** Absent if the chart or a values file cannot be read. */
  readonly loaded?: PreviewedChart;
}

/** Each rendering has the same time and the same random values, so that only the user's changes show. */
export const PREVIEW_MS = Date.UTC(2026, 0, 1);

const MAX_MEMORIES = 4;
/** From the least to the most recently used. */
const memories = new Map<string, OutputMemory<TemplateOutput>>();

export interface PreviewRequest extends ChartRequest {
  /**
   * What a cluster serves, such as `batch/v1` and `batch/v1/Job`. Without it, the versions that `helm template`
   * assumes.
   */
  readonly apiVersions?: readonly string[];
  readonly kubeVersion?: string;
}

/** `base` are values between the chart's defaults and the files of the request. */
export function previewChart(files: SourceFiles, request: PreviewRequest, base?: object): ChartPreview {
  const loading = loadRequested(files, request);
  if (!loading.ok) return failed(loading.failure);
  const { chart } = loading;
  try {
    const values = userValuesOf(files, request, base);
    const memory = memoryFor(chart, request, [
      JSON.stringify(base ?? {}),
      ...request.valueFiles.map((path) => files.text(path) ?? ''),
    ]);
    const { kubeVersion, apiVersions } = { ...DEFAULT_CAPABILITIES, ...request };
    const rendering = renderChart(chart, {
      release: request.preparation?.isUpgrade ? { ...request, isUpgrade: true, revision: 2 } : request,
      capabilities: { kubeVersion, apiVersions },
      values,
      memory,
      skipsSchema: request.preparation?.skipsSchema,
      random: fixedRandom(),
      nowMs: PREVIEW_MS,
    });
    const documents = [...rendering.crds.flatMap(documentsIn), ...rendering.documents, ...rendering.hooks];
    return {
      rendering: { documents, failures: rendering.failures, unknown: rendering.unknown },
      loaded: previewed(chart, values, rendering, request),
    };
  } catch (error) {
    if (!(error instanceof ValuesError)) throw error;
    return failed({ message: error.message, origin: error.place && { place: error.place, through: [], values: [] } });
  }
}

/** `valueTexts` are the user's values. */
function memoryFor(chart: Chart, request: ChartRequest, valueTexts: readonly string[]): OutputMemory<TemplateOutput> {
  const key = JSON.stringify(request);
  const memory = memories.get(key) ?? new OutputMemory<TemplateOutput>();
  memories.delete(key);
  memories.set(key, memory);
  if (memories.size > MAX_MEMORIES) memories.delete(memories.keys().next().value ?? '');
  const templatesIn = ({ templates, dependencies }: Chart): readonly ChartFile[] => [
    ...templates,
    ...dependencies.flatMap(templatesIn),
  ];
  const templates = new Set(templatesIn(chart).flatMap(({ path, offset }) => (offset === undefined ? [] : [path])));
  // A `file://` dependency is not among the files of its parent.
  const filesIn = ({ raw, dependencies }: Chart): readonly ChartFile[] => [...raw, ...dependencies.flatMap(filesIn)];
  const all = request.preparation === undefined ? chart.raw : filesIn(chart);
  memory.expect([
    ...valueTexts,
    ...all.flatMap(({ path, offset, text }) => [`${offset} ${path}`, templates.has(path) ? '' : text]),
  ]);
  return memory;
}

function failed(failure: RenderingFailure): ChartPreview {
  return { rendering: { documents: [], failures: [failure], unknown: [] } };
}

function userValuesOf(
  files: SourceFiles,
  { valueFiles, set = [], preparation }: ChartRequest,
  base: object | undefined,
): UserValues {
  const read = valueFiles.map((path) => {
    const text = utf8OnlyText(files, path);
    if (text === undefined) throw new ValuesError(`open ${path}: no such file or directory`);
    return { path, text, name: path.slice(path.lastIndexOf('/') + 1) };
  });
  return readUserValues({
    files: read,
    inline: preparation?.values,
    flags: { set },
    ...(base && { base: fromJson(base) as GoMap }),
  });
}

export function fixedRandom(): { below(limit: number): number } {
  let state = 1;
  return { below: (limit) => Math.floor(((state = (state * 48_271) % 2_147_483_647) / 2_147_483_647) * limit) };
}

function documentsIn(file: ChartDocument): readonly RenderedDocument[] {
  return splitDocuments(file.text).map(({ start: offset, text }) => ({
    ...file,
    text,
    originOf: (start, end) => file.originOf(offset + start, offset + end),
  }));
}

function previewed(
  chart: Chart,
  user: UserValues,
  rendering: ChartRendering,
  { preparation }: ChartRequest,
): PreviewedChart {
  const parts: ChartPart[] = [];
  const treeOf = (own: Chart, prefix: readonly string[]): ChartValues => {
    parts.push({ prefix, chart: own });
    const subcharts = own.dependencies.flatMap((sub) => keysOf(own, sub).map((key) => treeOf(sub, [...prefix, key])));
    return {
      name: prefix.at(-1) ?? own.metadata.name,
      values: own.values,
      valuesFile: fileOf(own, 'values.yaml'),
      subcharts,
    };
  };
  const tree = treeOf(chart, []);
  const hasAll = ({ metadata, dependencies }: Chart): boolean =>
    (metadata.dependencies ?? []).every(({ name }) => dependencies.some((sub) => sub.metadata.name === name));
  const enabled = missingDependencies(rendering.chart).map((each) => ({ ...each, isEnabled: true }));
  const others = missingDependencies(chart).filter(({ name }) => !enabled.some((each) => each.name === name));
  const missing = [...enabled, ...others.map((each) => ({ ...each, isEnabled: false }))];
  let values: unknown;
  return {
    parts,
    missing,
    isComplete: missing.length === 0 && !preparation?.skipped?.length && parts.every((part) => hasAll(part.chart)),
    values: () => (values ??= plainOf(mergeMaps(withDefaults(tree, user.values), rendering.values))),
    content: () => contentOf(rendering, { values: user }),
    placeOfValue: (path) => placeOfValue(tree, user, path) ?? rendering.placeOfValue(path),
    placeInFile,
  };
}

function withDefaults(tree: ChartValues, values: GoMap): GoMap {
  try {
    return coalesceValues(tree, values, { nulls: 'keep' });
  } catch (error) {
    // The rendering has reported it.
    if (error instanceof ValuesError) return mergeMaps(tree.values, values);
    throw error;
  }
}

function keysOf(parent: Chart, { metadata: { name } }: Chart): readonly string[] {
  const entries = (parent.metadata.dependencies ?? []).filter((entry) => entry.name === name);
  return entries.length === 0 ? [name] : entries.map(({ alias }) => alias ?? name);
}

function plainOf(value: GoValue): unknown {
  if (isList(value)) return value.map(plainOf);
  if (isMap(value)) return Object.fromEntries([...value].map(([key, part]) => [key, plainOf(part)]));
  return value instanceof Int64 ? Number(value.value) : value;
}
