// What `install`, `upgrade` and `template` have in common: their flags, the chart with its values, and the report of a
// release.
import { readYaml } from '../../../../api/shared/yaml/yaml-reader.ts';
import type { Task } from '../../../../base/sim/sim.ts';
import { fail } from '../../../kubectl/cli/errors.ts';
import type { CommandLine, FlagValues } from '../../../kubectl/cli/flags.ts';
import { stringAt } from '../../../kubectl/values.ts';
import { type Chart, ChartError } from '../../chart/chart.ts';
import type { HelmContext } from '../../cli/context.ts';
import type { HelmFlags } from '../../cli/flags.ts';
import { formatted, outputFlag } from '../../cli/output.ts';
import type { InstallOptions } from '../../release/install.ts';
import { logLine } from '../../release/release-client.ts';
import { releaseText } from '../../release/release-text.ts';
import type { Release } from '../../release/release-types.ts';
import type { ChartInput } from '../../release/render-release.ts';
import { checkDependencies } from '../../render/dependencies.ts';
import { chartFlags, locateChart } from '../chart-flags.ts';
import { valueFlags, valuesOfFlags } from '../value-flags.ts';
import { warn, writeFlags, writeOptions } from './action-flags.ts';
import { executeText } from './execute-text.ts';

export const renderFlags = {
  ...chartFlags,
  ...valueFlags,
  ...writeFlags,
  atomic: {
    type: 'boolean',
    help: 'The old name of --rollback-on-failure.',
    deprecated: 'use --rollback-on-failure instead',
  },
  'create-namespace': { type: 'boolean', help: 'An installation creates the namespace of the release.' },
  'dependency-update': { type: 'boolean', help: 'First fetch the dependencies, if one is missing.' },
  description: { type: 'string', help: 'A text for the history.' },
  'disable-openapi-validation': { type: 'boolean', help: 'Leave all checks of the objects to the API server.' },
  'enable-dns': {
    type: 'boolean',
    help: 'Let templates look up host names.',
    notSimulated: 'getHostByName finds no address',
  },
  labels: {
    type: 'strings',
    short: 'l',
    help: 'Labels for the release, as KEY=VALUE. In an upgrade, the value null removes one.',
    problem: (pair) => (pair.includes('=') ? undefined : `${pair} must be formatted as key=value`),
  },
  'post-renderer': {
    type: 'string',
    help: 'A plugin that changes the manifests.',
    notSimulated: 'this helm runs no plugins',
  },
  'post-renderer-args': {
    type: 'array',
    help: 'An argument for that plugin.',
    notSimulated: 'this helm runs no plugins',
  },
  'rollback-on-failure': { type: 'boolean', help: 'Undo the command if it fails. It turns on --wait.' },
  'skip-crds': { type: 'boolean', help: 'An installation leaves out the files of crds/.' },
  'skip-schema-validation': { type: 'boolean', help: 'Do not check the values against values.schema.json.' },
  'take-ownership': { type: 'boolean', help: 'Adopt objects that exist and do not belong to the release.' },
} as const satisfies HelmFlags;

/** For a new release. */
export const nameFlags = {
  'generate-name': { type: 'boolean', short: 'g', help: 'Make the name of the release from that of the chart.' },
  'name-template': { type: 'string', help: 'A template for the name of the release.' },
  replace: {
    type: 'boolean',
    help: 'Use the name of a release that has failed, or was uninstalled with --keep-history.',
  },
  'server-side': { type: 'boolean', default: true, help: 'Use server-side apply.' },
} as const satisfies HelmFlags;

export const reportFlags = {
  'hide-notes': { type: 'boolean', help: 'Do not print the notes of the chart.' },
  'hide-secret': { type: 'boolean', help: 'With --dry-run, do not print Secrets.' },
  output: outputFlag,
  'render-subchart-notes': { type: 'boolean', help: 'Also print the notes of the subcharts.' },
} as const satisfies HelmFlags;

export function* chartOptions(ctx: HelmContext, line: CommandLine<typeof renderFlags>): Task<InstallOptions> {
  const { flags } = line;
  const options = yield* writeOptions(ctx, line);
  const rollsBackOnFailure = flags['rollback-on-failure'] || flags.atomic;
  return {
    ...options,
    waits: options.waits || rollsBackOnFailure,
    rollsBackOnFailure,
    createsNamespace: flags['create-namespace'],
    description: flags.description,
    labels: Object.fromEntries(
      flags.labels.map((pair) => [pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1)]),
    ),
    skipsCrds: flags['skip-crds'],
    takesOwnership: flags['take-ownership'],
    validates: !flags['disable-openapi-validation'],
  };
}

export function* chartInput(
  ctx: HelmContext,
  typed: string,
  flags: FlagValues<typeof renderFlags> & Partial<FlagValues<typeof reportFlags>>,
): Task<ChartInput> {
  const chart = yield* locateChart(ctx, typed, flags, { updatesDependencies: flags['dependency-update'] });
  const values = yield* valuesOfFlags(ctx, flags);
  if (chart.metadata.deprecated) yield* warn(ctx, 'this chart is deprecated');
  checkSubcharts(chart);
  const random = ctx.process.system.rng;
  return {
    chart,
    values,
    random,
    skipsSchema: flags['skip-schema-validation'],
    hasSubchartNotes: flags['render-subchart-notes'] ?? false,
  };
}

/** Helm checks this before an action begins, so the error lacks the words of a failed rendering. */
function checkSubcharts(chart: Chart): void {
  try {
    checkDependencies(chart);
  } catch (error) {
    if (error instanceof ChartError) fail(error.message);
    throw error;
  }
}

/** Returns the name of the release, and the chart as it was typed. `usual` is the name if the user gives none. */
export function nameAndChart(
  ctx: HelmContext,
  args: readonly string[],
  flags: FlagValues<typeof nameFlags>,
  usual = '',
): readonly [string, string] {
  const [first = '', second] = args;
  if (args.length > 2) fail(`expected at most two arguments, unexpected arguments: ${args.slice(2).join(', ')}`);
  if (second !== undefined) {
    const flag = flags['generate-name'] ? 'generate-name' : flags['name-template'] && 'name-template';
    return flag ? fail(`cannot set --${flag} and also specify a name`) : [first, second];
  }
  if (flags['name-template'] !== '') return [executeText(ctx, 'name-template', flags['name-template'], null), first];
  if (usual !== '') return [usual, first];
  if (!flags['generate-name']) fail('must either provide a name or specify --generate-name');
  const base = first.replace(/\/+$/, '').replace(/.*\//, '');
  return [`${base === '.' ? 'chart' : base.replace(/\..*/, '')}-${Math.floor(ctx.dateMs / 1000)}`, first];
}

export function* checkHiding(
  ctx: HelmContext,
  flags: FlagValues<typeof reportFlags>,
  { dryRun }: InstallOptions,
): Task<void> {
  if (!flags['hide-secret'] || dryRun !== 'none') return;
  const message = 'hiding Kubernetes secrets requires a dry-run mode';
  yield* ctx.complain(`${logLine('ERROR', message)}\n`);
  fail(message);
}

export function reportOf(ctx: HelmContext, given: Release, flags: FlagValues<typeof reportFlags>): string {
  const release = flags['hide-secret'] ? { ...given, manifest: withoutSecrets(given.manifest ?? '') } : given;
  const table = (): string => releaseText(release, { hasValues: ctx.globals.debug, hidesNotes: flags['hide-notes'] });
  return formatted(flags.output, { ...release, labels: undefined }, table);
}

function withoutSecrets(manifest: string): string {
  const hidden = (part: string): string => {
    const read = readYaml(part);
    const isSecret =
      read.ok && stringAt(read.value, 'kind') === 'Secret' && stringAt(read.value, 'apiVersion') === 'v1';
    return isSecret ? `${part.split('\n', 2).join('\n')}\n# HIDDEN: The Secret output has been suppressed\n` : part;
  };
  return manifest
    .split(/^(?=---\n# Source: )/m)
    .map(hidden)
    .join('');
}
