// Runs the rules of `helm lint` over one chart, in Helm's order. Models pkg/chart/v2/lint.
import { type GoMap, isMap } from '../../../go-template/values.ts';
import type { Chart, LoadedChart } from '../../chart/chart.ts';
import { DEFAULT_CAPABILITIES } from '../../render/capabilities.ts';
import { renderChart } from '../../render/render-chart.ts';
import type { ChartOptions } from '../../render/render-types.ts';
import { coalesceTables } from '../../values/coalesce.ts';
import { checkAgainstSchema } from '../../values/schema/check-values.ts';
import { copyOf, decodeYaml } from '../../values/values-file.ts';
import { missingDependencies } from '../chart-flags.ts';
import { lintChartFile } from './chart-file-rules.ts';
import { type Finding, findingsAt } from './findings.ts';
import { lintDefinitions, lintManifest, UNREADABLE } from './manifest-rules.ts';

/** A chart that may be too broken to load. */
export interface LintedChart {
  /** Absolute. */
  readonly path: string;
  readonly loaded: LoadedChart;
  readonly hasTemplates: boolean;
  textOf(name: string): string | undefined;
}

/** `log` gets the lines that Helm logs while it renders. */
export function lintChart(chart: LintedChart, options: ChartOptions, log: (line: string) => void): readonly Finding[] {
  const { loaded, path } = chart;
  const start = [...lintChartFile(chart.textOf('Chart.yaml') ?? ''), ...lintValues(chart, options)];
  const templates = !chart.hasTemplates
    ? findingsAt('templates/', [['WARNING', 'directory does not exist']])
    : loaded.ok
      ? lintTemplates(loaded.chart, options, log)
      : findingsAt('templates/', [['ERROR', loaded.failure.message]]);
  if (!loaded.ok)
    return [
      ...start,
      ...templates,
      ...findingsAt('', [['ERROR', `unable to load chart\n\t${loaded.failure.message}`]]),
    ];
  const { metadata, dependencies, files } = loaded.chart;
  const unlisted = dependencies
    .map((subchart) => subchart.metadata.name)
    .filter((name) => !metadata.dependencies?.some((each) => each.name === name));
  const missing = missingDependencies(loaded.chart);
  return [
    ...start,
    ...templates,
    ...findingsAt(path, [
      ['ERROR', unlisted.length > 0 && `chart metadata is missing these dependencies: ${unlisted.join()}`],
      ['WARNING', missing.length > 0 && `chart directory is missing these dependencies: ${missing.join()}`],
    ]),
    ...findingsAt('crds/', [['ERROR', chart.textOf('crds') !== undefined && 'not a directory']]),
    ...files
      .filter(({ name }) => /^crds\/.*\.(?:ya?ml|json)$/i.test(name))
      .flatMap(({ name, text }) => lintDefinitions(name, text)),
  ];
}

function lintValues(chart: LintedChart, { values, skipsSchema }: ChartOptions): readonly Finding[] {
  const [text, schema = ''] = [chart.textOf('values.yaml'), chart.textOf('values.schema.json')];
  if (text === undefined) return findingsAt('values.yaml', [['INFO', 'file does not exist']]);
  const read = decodeYaml(text, 'map[string]interface {}');
  if ('problem' in read)
    return findingsAt('values.yaml', [
      ['ERROR', UNREADABLE + read.problem.replace(/map\[string\]interface \{\}$/, 'common.Values')],
    ]);
  if (schema === '' || skipsSchema === true) return [];
  const all = coalesceTables(copyOf<GoMap>(values?.values ?? new Map()), isMap(read.value) ? read.value : new Map());
  return findingsAt('values.yaml', [['ERROR', checkAgainstSchema({ path: chart.path, text: schema }, all).message]]);
}

function lintTemplates(chart: Chart, options: ChartOptions, log: (line: string) => void): readonly Finding[] {
  const { failures, outputs, warnings, unknown } = renderChart(chart, { ...options, isLint: true });
  for (const warning of warnings) log(warning);
  // The rules below report invalid YAML in their own words.
  const failure = failures.find(({ message }) => !message.startsWith('YAML parse error'));
  if (failure !== undefined) return findingsAt('templates/', [['ERROR', failure.message]]);
  const kubeMinor = Number((options.capabilities ?? DEFAULT_CAPABILITIES).kubeVersion.split('.')[1]);
  const findings = [
    ...findingsAt(
      'values.schema.json',
      unknown.map(({ message }) => ['INFO', message]),
    ),
  ];
  for (const { name } of chart.templates) {
    const extension = /\.[^./]*$/.exec(name)?.[0] ?? '';
    const message = `file extension '${extension}' not valid. Valid extensions are .yaml, .yml, .tpl, or .txt`;
    if (/^\.ya?ml$/.test(extension))
      findings.push(...lintManifest(name, outputs.get(`${chart.metadata.name}/${name}`) ?? '', kubeMinor));
    else if (extension !== '.tpl' && extension !== '.txt') findings.push({ severity: 'ERROR', path: name, message });
    if (findings.at(-1)?.message.startsWith(UNREADABLE) === true) break;
  }
  return findings;
}
