// The flags that give values to a chart: `--values` and the five kinds of `--set`.
import type { Task } from '../../../base/sim/sim.ts';
import { sourceTextAsUtf8 } from '../../../base/text/file-text.ts';
import { stringOfBytes } from '../../../base/text/utf8.ts';
import { runFetching } from '../../../unix/download.ts';
import { fail } from '../../kubectl/cli/errors.ts';
import { readBytes } from '../../kubectl/cli/files.ts';
import type { FlagValues } from '../../kubectl/cli/flags.ts';
import type { HelmContext } from '../cli/context.ts';
import type { HelmFlags } from '../cli/flags.ts';
import { exists } from '../repository/local-charts.ts';
import { bodyAt } from '../repository/remote/fetching.ts';
import { readUserValues, type UserValues } from '../values/user-values.ts';
import { ValuesError, type ValuesFile } from '../values/values-file.ts';

export const valueFlags = {
  set: { type: 'array', help: 'Values such as image.tag=1.27,replicaCount=2. They win over files.' },
  'set-file': { type: 'array', help: 'Like --set, but each value is the name of a file whose content counts.' },
  'set-json': {
    type: 'array',
    help: `Like --set, but each value is JSON: 'ports=[80,443]'. A whole JSON object also works.`,
  },
  'set-literal': { type: 'array', help: 'One value that is a text, in which commas and backslashes mean nothing.' },
  'set-string': { type: 'array', help: 'Like --set, but numbers, true, false and null stay texts.' },
  values: {
    type: 'strings',
    short: 'f',
    help: 'A YAML file or URL with values, or - for standard input. Of several files, the last one wins.',
  },
} as const satisfies HelmFlags;

export function* valuesOfFlags(ctx: HelmContext, flags: FlagValues<typeof valueFlags>): Task<UserValues> {
  const files: ValuesFile[] = [];
  for (const name of flags.values) {
    const bytes = yield* bytesOf(ctx, name);
    files.push({ name, path: ctx.absolute(name), text: sourceTextAsUtf8(bytes) });
  }
  const awaited = new Map<string, string>();
  for (const name of new Set(flags['set-file'].join().match(/(?<==)(?:-|https?:\/\/[^,]*)(?=,|$)/g)))
    awaited.set(name, stringOfBytes(yield* bytesOf(ctx, name)));
  const readFile = (name: string): string | undefined =>
    awaited.get(name) ?? (exists(ctx, name) ? stringOfBytes(readBytes(ctx.process, name)) : undefined);
  try {
    return readUserValues({ files, flags, readFile });
  } catch (error) {
    if (error instanceof ValuesError) fail(error.message);
    throw error;
  }
}

function* bytesOf(ctx: HelmContext, name: string): Task<string> {
  if (/^(?:https?|oci):\/\//.test(name)) return yield* runFetching(ctx.process, bodyAt(name));
  return name === '-' || name === '/dev/stdin' ? yield* ctx.kube.readInputBytes() : readBytes(ctx.process, name);
}
