// `helm upgrade`: makes the next revision of a release, or with `--install` the first.
import { defineHelmCommand } from '../../cli/command.ts';
import { install } from '../../release/install.ts';
import { prefixed } from '../../release/release-client.ts';
import { connect } from '../../release/render-release.ts';
import { isInstalled } from '../../release/storage.ts';
import { upgrade as upgradeRelease } from '../../release/upgrade.ts';
import { revisionFlags, revisionOptions } from './action-flags.ts';
import { chartInput, chartOptions, checkHiding, renderFlags, reportFlags, reportOf } from './chart-command.ts';
import { clientOf } from './connection.ts';

export const upgrade = defineHelmCommand({
  name: 'upgrade',
  summary: 'Change a release to another chart or other values',
  usage: '[RELEASE] [CHART] [flags]',
  example: `
# Change one value, and keep those of the last revision
helm upgrade shop ./web --reuse-values --set replicaCount=3

# Install or upgrade, and go back if the objects do not get ready
helm upgrade --install shop ./web -f production.yaml --rollback-on-failure`,
  flags: {
    ...renderFlags,
    ...revisionFlags,
    ...reportFlags,
    install: { type: 'boolean', short: 'i', help: 'Install the chart if there is no such release.' },
    'reset-then-reuse-values': {
      type: 'boolean',
      help: 'Use the defaults of the new chart, then the earlier values, then the given ones.',
    },
    'reset-values': { type: 'boolean', help: 'Forget the earlier values, also if the command gives none.' },
    'reuse-values': {
      type: 'boolean',
      help: 'Use the defaults of the old chart, then the earlier values, then the given ones.',
    },
  },
  argumentCount: [2, 2],
  completes: ['releases'],
  *run(ctx, line) {
    const { flags } = line;
    const [name = '', chart = ''] = line.args;
    const options = { ...(yield* chartOptions(ctx, line)), ...revisionOptions(ctx, line) };
    const announce = (text: string): ReturnType<typeof ctx.print> =>
      ctx.print(flags.output === 'table' ? `Release "${name}" ${text}\n` : '');
    const client = clientOf(ctx, name);
    yield* checkHiding(ctx, flags, options);
    if (flags.install) yield* connect(client);
    if (flags.install && !(yield* isInstalled(client, name))) {
      yield* announce('does not exist. Installing it now.');
      const installed = yield* install(client, name, yield* chartInput(ctx, chart, flags), {
        ...options,
        reusesName: true,
      });
      return yield* ctx.print(reportOf(ctx, installed, flags));
    }
    const input = yield* chartInput(ctx, chart, flags);
    const oldValues = (['reset', 'reuse', 'reset-then-reuse'] as const).find((mode) => flags[`${mode}-values`]);
    const release = yield* prefixed('UPGRADE FAILED', upgradeRelease(client, name, input, { ...options, oldValues }));
    yield* announce('has been upgraded. Happy Helming!');
    yield* ctx.print(reportOf(ctx, release, flags));
  },
});
