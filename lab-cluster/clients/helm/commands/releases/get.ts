// `helm get` and its subcommands, which print the parts of a stored release.
import { sortedEntries } from '../../../../api/shared/go/go-values.ts';
import { fromJson, GoObject, type GoValue } from '../../../go-template/values.ts';
import type { FlagValues } from '../../../kubectl/cli/flags.ts';
import { defineHelmCommand, type HelmCommand } from '../../cli/command.ts';
import type { HelmContext } from '../../cli/context.ts';
import type { HelmFlags } from '../../cli/flags.ts';
import { outputFlag, formatted } from '../../cli/output.ts';
import { jsonOf } from '../../functions/json-text.ts';
import { yamlOf } from '../../functions/yaml-text.ts';
import { hooksText, releaseText, timeText } from '../../release/release-text.ts';
import type { Release } from '../../release/release-types.ts';
import { readRelease } from '../../release/storage.ts';
import { computedValues } from '../../release/upgrade.ts';
import { connectedClient } from './connection.ts';
import { executeText } from './execute-text.ts';
import { revisionFlag } from './status.ts';

const APPLY_METHODS = { ssa: 'server-side apply', csa: 'client-side apply' };

export const get = defineHelmCommand({
  name: 'get',
  summary: 'Print the parts of a release',
  subcommands: [
    part(
      'all',
      'Print all parts of a release',
      { template: { type: 'string', help: 'A template for the output, such as {{.Release.Name}}.' } },
      (release, { template }, ctx) =>
        template === ''
          ? releaseText(release, { hasChart: true, hasValues: true })
          : executeText(ctx, '_', template, new Map([['Release', structOf(release)]])),
    ),
    part('hooks', 'Print the hooks of a release', {}, hooksText),
    part(
      'manifest',
      'Print the objects of a release, as its templates wrote them',
      {},
      ({ manifest = '' }) => `${manifest}\n`,
    ),
    part(
      'metadata',
      'Print the chart, revision and state of a release',
      { output: outputFlag },
      (release, { output }) => metadataText(release, output),
    ),
    part('notes', 'Print the notes of a release', {}, ({ info }) => (info.notes ? `NOTES:\n${info.notes}\n` : '')),
    part(
      'values',
      'Print the values that the user gave a release',
      { all: { type: 'boolean', short: 'a', help: 'Also print the defaults of the chart.' }, output: outputFlag },
      (release, { all, output }) => {
        const values = all ? computedValues(release) : fromJson(release.config ?? null);
        if (output === 'json') return `${jsonOf(values)}\n`;
        return (output === 'yaml' ? '' : `${all ? 'COMPUTED' : 'USER-SUPPLIED'} VALUES:\n`) + yamlOf(values);
      },
    ),
  ],
});

function part<const F extends HelmFlags>(
  name: string,
  summary: string,
  flags: F,
  text: (release: Release, flags: FlagValues<F>, ctx: HelmContext) => string,
): HelmCommand {
  return {
    name,
    summary,
    usage: 'RELEASE_NAME [flags]',
    flags: { ...flags, revision: revisionFlag },
    argumentCount: [1, 1],
    completes: ['releases'],
    *run(ctx, { args: [release = ''], flags: given }) {
      const client = yield* connectedClient(ctx);
      yield* ctx.print(
        text(yield* readRelease(client, release, Number(given['revision'])), given as FlagValues<F>, ctx),
      );
    },
  };
}

function metadataText(
  { name, namespace, version: revision, info, chart, labels, apply_method }: Release,
  format: string,
): string {
  const { version, appVersion = '', annotations, dependencies } = chart.metadata;
  const { status } = info;
  const deployedAt = timeText(info.last_deployed, '2006-01-02T15:04:05Z07:00');
  const pairs = (map: Release['labels'] | undefined): string =>
    sortedEntries(map)
      .map((pair) => pair.join('='))
      .join(',');
  const sorted = pairs(labels) === '' ? undefined : Object.fromEntries(sortedEntries(labels));
  const data = {
    name,
    chart: chart.metadata.name,
    version,
    appVersion,
    annotations,
    labels: sorted,
    dependencies,
    namespace,
    revision,
    status,
  };
  const rows = {
    NAME: name,
    CHART: data.chart,
    VERSION: version,
    APP_VERSION: appVersion,
    ANNOTATIONS: pairs(annotations),
    LABELS: pairs(labels),
    DEPENDENCIES: (dependencies ?? [])
      .map((one) => one.name)
      .sort()
      .join(','),
    NAMESPACE: namespace,
    REVISION: revision,
    STATUS: status,
    DEPLOYED_AT: deployedAt,
    APPLY_METHOD: apply_method === undefined ? `${APPLY_METHODS.csa} (defaulted)` : APPLY_METHODS[apply_method],
  };
  const table = (): string =>
    Object.entries(rows)
      .map(([key, value]) => `${key}: ${value}\n`)
      .join('');
  return formatted(format, { ...data, deployedAt, applyMethod: apply_method }, table);
}

/** Simplified: a template sees the most used fields of Go's struct, and the times as texts. */
function structOf({ name, namespace, version, info, chart, config, manifest = '', labels }: Release): GoValue {
  const struct = (type: string, fields: Readonly<Record<string, GoValue>>): GoValue =>
    new GoObject({ type, fields: new Map(Object.entries(fields)) });
  const time = (stored: string | undefined): string => timeText(stored, '2006-01-02 15:04:05.999999999 -0700 MST');
  const { metadata } = chart;
  return struct('*v1.Release', {
    Name: name,
    Info: struct('*v1.Info', {
      FirstDeployed: time(info.first_deployed),
      LastDeployed: time(info.last_deployed),
      Description: info.description ?? '',
      Status: info.status,
      Notes: info.notes ?? '',
    }),
    Chart: struct('*v2.Chart', {
      Metadata: struct('*v2.Metadata', {
        Name: metadata.name,
        Version: metadata.version,
        AppVersion: metadata.appVersion ?? '',
      }),
      Values: fromJson(chart.values ?? {}),
    }),
    Config: fromJson(config ?? {}),
    Manifest: manifest,
    Version: BigInt(version),
    Namespace: namespace,
    Labels: fromJson(labels),
  });
}
