// `helm package`: packs charts into .tgz files. Models pkg/action/package.go.
import { fail } from '../../../kubectl/cli/errors.ts';
import { defineHelmCommand } from '../../cli/command.ts';
import { parseVersion } from '../../functions/semver/version.ts';
import { updateDependencies } from '../../repository/fetch-dependencies.ts';
import { archiveNameOf } from '../../repository/lab-repository.ts';
import { joinPath, readLocalChart } from '../../repository/local-charts.ts';
import { packChart } from '../../repository/pack-chart.ts';
import { downloadFlags, missingDependencies, NO_SIGNATURES } from '../chart-flags.ts';

export const packageCommand = defineHelmCommand({
  name: 'package',
  summary: 'Pack the folder of a chart into a file NAME-VERSION.tgz',
  usage: '[CHART_PATH] [...] [flags]',
  example: 'helm package ./shop --version 1.2.0',
  flags: {
    ...downloadFlags,
    'app-version': { type: 'string', help: 'The appVersion of the packed chart.' },
    'dependency-update': { type: 'boolean', short: 'u', help: 'Run helm dependency update first.' },
    destination: { type: 'string', short: 'd', default: '.', help: 'The folder for the file.' },
    key: { type: 'string', help: 'The name of the key that signs.', notSimulated: NO_SIGNATURES },
    'passphrase-file': {
      type: 'string',
      help: 'The file with the passphrase of the key.',
      notSimulated: NO_SIGNATURES,
    },
    sign: { type: 'boolean', help: 'Sign the chart.', notSimulated: NO_SIGNATURES },
    version: { type: 'string', help: 'The version of the packed chart.' },
  },
  *run(ctx, { args, flags }) {
    if (args.length === 0) fail('need at least one argument, the path to the chart');
    for (const path of args) {
      if (flags['dependency-update']) yield* updateDependencies(ctx, path, { isQuiet: true });
      const read = yield* readLocalChart(ctx, path);
      const version = flags.version || read.metadata.version;
      const parsed = parseVersion(version);
      if (typeof parsed === 'string') fail(parsed);
      const missing = missingDependencies(read);
      if (missing.length > 0) fail(`found in Chart.yaml, but missing in charts/ directory: ${missing.join(', ')}`);
      const chart = {
        ...read,
        metadata: { ...read.metadata, version, ...(flags['app-version'] && { appVersion: flags['app-version'] }) },
      };
      const target = joinPath(flags.destination === '.' ? ctx.absolute('.') : flags.destination, archiveNameOf(chart));
      ctx.writeFile(target, packChart(chart, ctx.dateMs));
      yield* ctx.print(`Successfully packaged chart and saved it to: ${target}\n`);
    }
  },
});
