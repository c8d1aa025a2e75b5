// `helm install`: makes a new release from a chart.
import type { Task } from '../../../../base/sim/sim.ts';
import { defineHelmCommand } from '../../cli/command.ts';
import { install as installRelease } from '../../release/install.ts';
import { prefixed } from '../../release/release-client.ts';
import {
  chartInput,
  chartOptions,
  checkHiding,
  nameAndChart,
  nameFlags,
  renderFlags,
  reportFlags,
  reportOf,
} from './chart-command.ts';
import { clientOf } from './connection.ts';

export const install = defineHelmCommand({
  name: 'install',
  summary: 'Install a chart as a new release',
  usage: '[NAME] [CHART] [flags]',
  example: `
# Install the chart in the folder web, with another value
helm install shop ./web --set replicaCount=2

# Install into a new namespace, and wait until all objects are ready
helm install shop ./web -n shop --create-namespace --wait`,
  flags: { ...renderFlags, ...nameFlags, ...reportFlags },
  argumentCount: [1, Infinity],
  completes: ['nothing'],
  *run(ctx, line) {
    const { args, flags } = line;
    const options = {
      ...(yield* chartOptions(ctx, line)),
      serverSide: String(flags['server-side']),
      reusesName: flags.replace,
    };
    function* run(): Task<string> {
      const [name, chart] = nameAndChart(ctx, args, flags);
      const input = yield* chartInput(ctx, chart, flags);
      yield* checkHiding(ctx, flags, options);
      return reportOf(ctx, yield* installRelease(clientOf(ctx, name), name, input, options), flags);
    }
    yield* ctx.print(yield* prefixed('INSTALLATION FAILED', run()));
  },
});
