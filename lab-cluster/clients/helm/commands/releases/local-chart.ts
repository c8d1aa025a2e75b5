// Reads a chart and its values from the files of the computer.
import type { Task } from '../../../../base/sim/sim.ts';
import { fail } from '../../../kubectl/cli/errors.ts';
import { readText } from '../../../kubectl/cli/files.ts';
import type { FlagValues } from '../../../kubectl/cli/flags.ts';
import type { Chart } from '../../chart/chart.ts';
import { loadChart } from '../../chart/load-chart.ts';
import type { HelmContext } from '../../cli/context.ts';
import { readUserValues, type UserValues } from '../../values/user-values.ts';
import { ValuesError } from '../../values/values-file.ts';

export const chartFlags = {} as const;

export const valueFlags = {
  set: { type: 'array', help: 'Values, as KEY=VALUE.' },
  'set-json': { type: 'array', help: 'Values, as KEY=JSON.' },
  values: { type: 'strings', short: 'f', help: 'A file with values.' },
} as const;

export function* locateChart(ctx: HelmContext, typed: string, _flags: object, _options: object): Task<Chart> {
  const loaded = loadChart(ctx.files, ctx.absolute(typed));
  return loaded.ok ? loaded.chart : fail(loaded.failure.message);
}

export function* valuesOfFlags(ctx: HelmContext, flags: FlagValues<typeof valueFlags>): Task<UserValues> {
  try {
    return readUserValues({ files: flags.values.map((path) => ({ path, text: readText(ctx.process, path) })), flags });
  } catch (error) {
    if (error instanceof ValuesError) fail(error.message);
    throw error;
  }
}
