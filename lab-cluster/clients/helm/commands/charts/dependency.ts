// `helm dependency`: lists the subcharts that Chart.yaml names, and fetches them. Models pkg/action/dependency.go.
import type { Chart, Dependency } from '../../chart/chart.ts';
import { loadChart } from '../../chart/load-chart.ts';
import { defineHelmCommand } from '../../cli/command.ts';
import type { HelmContext } from '../../cli/context.ts';
import { tableText } from '../../cli/output.ts';
import { parseConstraint } from '../../functions/semver/constraint.ts';
import { isInRange } from '../../render/version-range.ts';
import { buildDependencies, updateDependencies } from '../../repository/fetch-dependencies.ts';
import { joinPath, readLocalChart } from '../../repository/local-charts.ts';
import { downloadFlags, verifyFlag } from '../chart-flags.ts';

const ARGUMENTS = { usage: 'CHART [flags]', argumentCount: [0, 1] } as const;

const fetchFlags = {
  ...downloadFlags,
  'skip-refresh': { type: 'boolean', help: 'Do not update the repositories first.' },
  verify: verifyFlag,
} as const;

export const dependency = defineHelmCommand({
  name: 'dependency',
  aliases: ['dep', 'dependencies'],
  summary: 'List or fetch the charts that a chart depends on',
  subcommands: [
    defineHelmCommand({
      name: 'build',
      summary: 'Fill charts/ with the versions that Chart.lock names',
      ...ARGUMENTS,
      flags: fetchFlags,
      run: (ctx, { args: [path = '.'], flags }) =>
        buildDependencies(ctx, joinPath(path), { skipsRefresh: flags['skip-refresh'] }),
    }),
    defineHelmCommand({
      name: 'list',
      aliases: ['ls'],
      summary: 'List the dependencies of a chart, and whether charts/ has them',
      ...ARGUMENTS,
      flags: { 'max-col-width': { type: 'int', default: 80, help: 'The width at which a column is cut.' } },
      *run(ctx, { args: [path = '.'], flags }) {
        yield* ctx.print(
          listText(ctx, joinPath(path, 'charts'), yield* readLocalChart(ctx, joinPath(path)), flags['max-col-width']),
        );
      },
    }),
    defineHelmCommand({
      name: 'update',
      aliases: ['up'],
      summary: 'Fill charts/ with the newest versions that Chart.yaml allows, and write Chart.lock',
      example:
        '# The repository of a dependency can be a folder, such as file://../common\nhelm dependency update ./shop',
      ...ARGUMENTS,
      flags: fetchFlags,
      run: (ctx, { args: [path = '.'], flags }) =>
        updateDependencies(ctx, joinPath(path), { skipsRefresh: flags['skip-refresh'] }),
    }),
  ],
});

function listText(ctx: HelmContext, folder: string, chart: Chart, maxWidth: number): string {
  const wanted = chart.metadata.dependencies;
  if (wanted === undefined) return `WARNING: no dependencies at ${folder}\n`;
  const names = ctx.files.names(ctx.absolute(folder)) ?? [];
  const rows = wanted.map((each) => [each.name, each.version ?? '', each.repository, statusOf(each, chart, names)]);
  const warnings = names.map((name) => {
    const path = `${folder}/${name}`;
    if (!name.endsWith('.tgz') && ctx.files.names(ctx.absolute(path)) === undefined) return '';
    const loaded = loadChart(ctx.files, ctx.absolute(path));
    if (!loaded.ok) return `WARNING: "${path}" is not a chart.\n`;
    return wanted.some((each) => each.name === loaded.chart.metadata.name)
      ? ''
      : `WARNING: "${path}" is not in Chart.yaml.\n`;
  });
  return `${tableText([['NAME', 'VERSION', 'REPOSITORY', 'STATUS'], ...rows], maxWidth || Infinity)}\n${warnings.join('')}`;
}

function statusOf({ name, version = '' }: Dependency, { dependencies }: Chart, files: readonly string[]): string {
  const archives = files.filter(
    (file) => file.startsWith(`${name}-`) && /^v?\d.*\.tgz$/.test(file.slice(name.length + 1)),
  );
  if (archives.length > 1) return 'too many matches';
  const subchart = dependencies.findLast(({ metadata }) => metadata.name === name);
  if (subchart === undefined) return archives.length === 0 ? 'missing' : 'misnamed';
  if (typeof parseConstraint(version) === 'string') return 'invalid version';
  if (!isInRange(subchart.metadata.version, version)) return 'wrong version';
  return archives.length === 0 ? 'unpacked' : 'ok';
}
