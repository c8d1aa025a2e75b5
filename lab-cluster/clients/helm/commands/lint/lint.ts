// `helm lint`: checks charts for mistakes, without a cluster. Models pkg/cmd/lint.go and pkg/action/lint.go.
import { fail } from '../../../kubectl/cli/errors.ts';
import { fileOf } from '../../chart/chart.ts';
import { loadChart } from '../../chart/load-chart.ts';
import { defineHelmCommand } from '../../cli/command.ts';
import type { HelmContext } from '../../cli/context.ts';
import { logLine } from '../../release/release-client.ts';
import { exists, isFolder, joinPath } from '../../repository/local-charts.ts';
import { capabilitiesOfFlags } from '../releases/template.ts';
import { valueFlags, valuesOfFlags } from '../value-flags.ts';
import { lintChart, type LintedChart } from './lint-chart.ts';

const ARCHIVE = /\.(?:tgz|tar\.gz)$/;
const MAX_NESTING = 20;

export const lint = defineHelmCommand({
  name: 'lint',
  summary: 'Check a chart for mistakes. It does not ask the API server, so an invalid object can pass',
  usage: 'PATH [flags]',
  example: 'helm lint ./shop --values production.yaml',
  argumentCount: [1, Infinity],
  flags: {
    ...valueFlags,
    'kube-version': {
      type: 'string',
      help: 'The version of Kubernetes, for .Capabilities and for the warnings about old kinds.',
    },
    quiet: { type: 'boolean', help: 'Print only warnings and errors.' },
    'skip-schema-validation': { type: 'boolean', help: 'Do not check the values against values.schema.json.' },
    strict: { type: 'boolean', help: 'Also fail for warnings.' },
    'with-subcharts': { type: 'boolean', help: 'Also check each chart in charts/.' },
  },
  *run(ctx, { args, flags }) {
    const options = {
      capabilities: capabilitiesOfFlags({ ...flags, 'api-versions': [] }, ctx.kube.release),
      release: { name: 'test-release', namespace: ctx.kube.namespace },
      values: yield* valuesOfFlags(ctx, flags),
      random: ctx.process.system.rng,
      nowMs: ctx.dateMs,
      skipsSchema: flags['skip-schema-validation'],
    };
    const paths = [...args, ...(flags['with-subcharts'] ? args.flatMap((path) => subchartPaths(ctx, path, 0)) : [])];
    let [text, logged, failed] = ['', '', 0];
    const log = (line: string): void =>
      void (logged += `${line.startsWith('level=') ? line : logLine('INFO', line)}\n`);
    for (const path of paths) {
      const chart = open(ctx, path);
      const all = typeof chart === 'string' ? [] : lintChart(chart, options, log);
      const findings = all.filter(({ severity }) => !flags.quiet || severity !== 'INFO');
      const lines =
        typeof chart === 'string'
          ? [`Error ${chart}\n`]
          : findings.map((each) => `[${each.severity}] ${each.path}: ${each.message}\n`);
      if (
        typeof chart === 'string' ||
        all.some(({ severity }) => severity === 'ERROR' || (flags.strict && severity === 'WARNING'))
      )
        failed++;
      if (!flags.quiet || lines.length > 0) text += `==> Linting ${path}\n${lines.join('')}\n`;
    }
    const summary = `${paths.length} chart(s) linted, ${failed} chart(s) failed`;
    yield* ctx.complain(logged);
    yield* ctx.print(failed > 0 || text === '' ? text : `${text}${summary}\n`);
    if (failed > 0) fail(summary);
  },
});

/** Returns Helm's error if there is nothing to check. */
function open(ctx: HelmContext, typed: string): LintedChart | string {
  const path = ctx.absolute(typed);
  if (ARCHIVE.test(typed)) {
    if (!exists(ctx, typed)) return `unable to open tarball: open ${typed}: no such file or directory`;
    const loaded = loadChart(ctx.files, path);
    if (!loaded.ok) return `unable to extract tarball: ${loaded.failure.message}`;
    return {
      path,
      loaded,
      hasTemplates: loaded.chart.templates.length > 0,
      textOf: (name) => fileOf(loaded.chart, name)?.text,
    };
  }
  const chartFile = joinPath(typed, 'Chart.yaml');
  if (!exists(ctx, chartFile))
    return `unable to check Chart.yaml file in chart: stat ${chartFile}: no such file or directory`;
  const textOf = (name: string): string | undefined => ctx.files.text(`${path}/${name}`);
  return { path, loaded: loadChart(ctx.files, path), hasTemplates: isFolder(ctx, `${path}/templates`), textOf };
}

function subchartPaths(ctx: HelmContext, chart: string, depth: number): readonly string[] {
  const names = depth < MAX_NESTING ? (ctx.files.names(ctx.absolute(`${chart}/charts`)) ?? []) : [];
  return names.flatMap((name) => {
    const path = joinPath(chart, 'charts', name);
    return ARCHIVE.test(name)
      ? [path]
      : exists(ctx, `${path}/Chart.yaml`)
        ? [path, ...subchartPaths(ctx, path, depth + 1)]
        : [];
  });
}
