// Renders a chart as `helm template` and `helm install` do: checks it, combines its values, runs its templates and
// sorts the documents.
import { ExecError } from '../../go-template/frame.ts';
import type { GoMap } from '../../go-template/values.ts';
import type { Origin, Place, RenderingFailure } from '../../rendering/rendering.ts';
import { type Chart, ChartError, fileOf, placeIn } from '../chart/chart.ts';
import { placeOfKey } from '../chart/metadata.ts';
import { type ChartValues, coalesceValues } from '../values/coalesce.ts';
import { checkValues } from '../values/schema/check-values.ts';
import type { ValuePath } from '../values/set-flags.ts';
import type { UserValues } from '../values/user-values.ts';
import { keyOfPath, placeOfValue } from '../values/value-places.ts';
import { copyOf, ValuesError } from '../values/values-file.ts';
import { DEFAULT_CAPABILITIES, plainKubeVersion } from './capabilities.ts';
import { type ChartTemplate, templatesOf } from './chart-templates.ts';
import { chartValuesOf, checkDependencies, resolveDependencies } from './dependencies.ts';
import { sortDocuments } from './documents.ts';
import { ChartEngine, type EngineOptions, type TemplateFailure } from './engine.ts';
import { ChartOrigins } from './origins/chart-origins.ts';
import { recorded } from './origins/recorded-inputs.ts';
import { TracedRuns } from './origins/traced-runs.ts';
import { ValueTracer } from './origins/value-tracer.ts';
import type { ChartDocument, ChartOptions, ChartRendering, TemplateOutput } from './render-types.ts';
import { RunWatch } from './output-memory.ts';
import { helmMessageOf } from './template-errors.ts';
import { isInRange } from './version-range.ts';

const NO_VALUES: UserValues = { values: new Map(), layers: [] };

/**
 * Helm reports only the first of the failures. After an error in one template, the others still give their documents.
 */
export function renderChart(given: Chart, options: ChartOptions): ChartRendering {
  const user = options.values ?? NO_VALUES;
  const warnings: string[] = [];
  const warn = (message: string): void => void warnings.push(message);
  let chart = given;
  let values = user.values;
  let defaults = chartValuesOf(chart);
  const placeOf = (path: ValuePath): Place | undefined => userPlaceOf(given, placeOfValue(defaults, user, path));
  const result = (parts: Partial<ChartRendering>): ChartRendering => ({
    ...{
      documents: [],
      hooks: [],
      crds: [],
      notes: '',
      subchartNotes: [],
      outputs: new Map(),
      failures: [],
      unknown: [],
    },
    ...{ warnings, chart, values, placeOfValue: placeOf },
    ...parts,
  });
  try {
    if (options.isLint !== true) checkInstallable(chart);
    chart = resolveDependencies(chart, user.values, warn);
    defaults = chartValuesOf(chart);
    values = coalesceValues(defaults, user.values, { warn });
    const schema =
      options.skipsSchema === true ? { failures: [], unknown: [] } : schemaFindings(defaults, values, placeOf);
    if (schema.failures.length > 0) return result(schema);
    if (options.isLint !== true && !given.waived?.kubeVersion) checkKubeVersion(chart, options);
    return result({
      ...rendered(chart, values, { ...options, warn, waivedRefusals: given.waived?.refusals }, placeOf),
      unknown: schema.unknown,
    });
  } catch (error) {
    if (!(error instanceof ChartError || error instanceof ValuesError)) throw error;
    return result({ failures: [new ChartError(error.message, error.place).failure] });
  }
}

function checkInstallable(chart: Chart): void {
  if (chart.metadata.type === 'library')
    throw new ChartError('library charts are not installable', placeInMetadata(chart, 'type'));
  checkDependencies(chart);
}

function checkKubeVersion(chart: Chart, { capabilities = DEFAULT_CAPABILITIES }: ChartOptions): void {
  const wanted = chart.metadata.kubeVersion;
  if (wanted === undefined || isInRange(plainKubeVersion(capabilities), wanted)) return;
  const message = `chart requires kubeVersion: ${wanted} which is incompatible with Kubernetes ${capabilities.kubeVersion}`;
  throw new ChartError(message, placeInMetadata(chart, 'kubeVersion'));
}

function placeInMetadata(chart: Chart, key: string): Place | undefined {
  const file = fileOf(chart, 'Chart.yaml');
  return file && placeOfKey(file, key);
}

/** A place in a file of an archive is none that an editor can show. */
function userPlaceOf(chart: Chart, place: Place | undefined): Place | undefined {
  const file = chart.raw.find(({ path }) => path === place?.path);
  if (place === undefined || file === undefined) return place;
  return file.offset === undefined || file.name.endsWith('.tgz') ? undefined : placeIn(file, place.start, place.end);
}

/** The first failure has Helm's whole message. Each further one has the line of its own value. */
function schemaFindings(
  chart: ChartValues,
  values: GoMap,
  placeOf: ChartRendering['placeOfValue'],
): Pick<ChartRendering, 'failures' | 'unknown'> {
  const { message, problems, unknown } = checkValues(chart, values);
  const failures = problems.map((problem, at): RenderingFailure => {
    const own = placeOf(problem.path);
    const place = own ?? problem.place;
    const origin = place && { place, through: [], values: [{ key: keyOfPath(problem.path), place: own }] };
    return { message: at === 0 ? (message ?? problem.message) : problem.message, origin };
  });
  return {
    failures: message !== undefined && failures.length === 0 ? [{ message, origin: undefined }] : failures,
    unknown: unknown.map((entry) => new ChartError(entry.message, entry.place).failure),
  };
}

function rendered(
  chart: Chart,
  values: GoMap,
  options: ChartOptions & EngineOptions,
  placeOf: ChartRendering['placeOfValue'],
): Partial<ChartRendering> {
  const templatesWith = (own: GoMap): readonly ChartTemplate[] =>
    templatesOf(chart, own, options.release, options.capabilities ?? DEFAULT_CAPABILITIES);
  const inputs = recorded(options);
  const runs = new TracedRuns(() => {
    const own = copyOf(values);
    const tracer = new ValueTracer(own);
    return {
      engine: new ChartEngine(templatesWith(own), { ...options, ...inputs.again(), warn: () => undefined, tracer }),
      tracer,
    };
  });
  const origins = new ChartOrigins(placeOf, runs);
  const { outputs, errors } = runAll(templatesWith(copyOf(values)), { ...options, ...inputs.first }, origins);
  const isNotes = (name: string): boolean => name.endsWith('NOTES.txt');
  const ownNotes = `${chart.metadata.name}/templates/NOTES.txt`;
  const manifests = [...outputs.values()].filter(({ template }) => !isNotes(template));
  const { documents, hooks, failures } = sortDocuments(manifests, options.warn);
  const templateFailures = errors.map(({ template, error }) => ({
    message: helmMessageOf(error, template.name),
    templateFile: template.file.path,
    get origin() {
      return origins.ofError(template, error);
    },
  }));
  return {
    documents,
    hooks,
    crds: crdsOf(chart, chart.metadata.name),
    notes: outputs.get(ownNotes)?.text ?? '',
    subchartNotes: [...outputs].filter(([name]) => isNotes(name) && name !== ownNotes).map(([, { text }]) => text),
    outputs: new Map([...outputs].map(([name, { text }]) => [name, text])),
    failures: [...templateFailures, ...failures],
  };
}

interface Results {
  readonly outputs: ReadonlyMap<string, TemplateOutput>;
  readonly errors: readonly TemplateFailure[];
}

function runAll(
  templates: readonly ChartTemplate[],
  options: ChartOptions & EngineOptions,
  origins: ChartOrigins,
): Results {
  const watch = options.memory && new RunWatch(templates);
  const engine = new ChartEngine(templates, {
    ...options,
    watch,
    random: watch?.random(options.random) ?? options.random,
  });
  const outputs = new Map<string, TemplateOutput>();
  const errors = [...engine.syntaxErrors];
  const run = (template: ChartTemplate): TemplateOutput | undefined => {
    const result = engine.run(template);
    if (result instanceof ExecError) return void errors.push({ template, error: result });
    const originOf = (start: number, end: number): Origin => origins.ofOutput(template, result, { start, end });
    return { template: template.name, source: template.file.path, text: result.value, originOf };
  };
  // A half-typed action is a syntax error. The memory must outlast it.
  const remembered =
    watch && errors.length === 0 ? options.memory?.begin(watch, (name) => engine.bodyOf(name)) : undefined;
  for (const template of engine.runnable) {
    const output = remembered === undefined ? run(template) : remembered(template, () => run(template));
    if (output !== undefined) outputs.set(template.name, output);
    const error = errors.at(-1)?.error;
    if (error instanceof ExecError && error.isLimit) break;
  }
  return { outputs, errors };
}

function crdsOf(chart: Chart, folder: string): readonly ChartDocument[] {
  const own = chart.files
    .filter(({ name }) => name.startsWith('crds/') && /\.(ya?ml|json)$/i.test(name))
    .map((file) => ({
      ...{ text: file.text, source: file.path, template: `${folder}/${file.name}`, apiVersion: '', kind: '', name: '' },
      originOf: (start: number, end: number) => ({ place: placeIn(file, start, end), through: [], values: [] }),
    }));
  return [
    ...own,
    ...chart.dependencies.flatMap((subchart) => crdsOf(subchart, `${folder}/charts/${subchart.metadata.name}`)),
  ];
}
