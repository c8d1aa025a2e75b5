// The flag `--raw` of create, replace and delete, which sends a file unchanged to a path of the server.
import type { Task } from '../../../base/sim/sim.ts';
import { toText } from '../../../unix/bytes.ts';
import type { Context } from '../cli/context.ts';
import { fail } from '../cli/errors.ts';
import { readBytes } from '../cli/files.ts';
import type { Flags } from '../cli/flags.ts';
import { printRaw } from '../cli/raw-request.ts';

export const rawFlag = {
  raw: { type: 'string', help: 'A path of the server to which the file of -f is sent.' },
} as const satisfies Flags;

export function* sendRaw(
  ctx: Context,
  method: 'POST' | 'PUT' | 'DELETE',
  { raw, filename }: { readonly raw: string; readonly filename: readonly string[] },
): Task<void> {
  const [path] = filename;
  if (filename.length > 1) fail('--raw can only use a single local file or stdin');
  if (path === undefined)
    return method === 'DELETE' ? yield* printRaw(ctx, raw, { method }) : fail('must specify one of -f and -k');
  const body = path === '-' ? yield* ctx.readInput() : toText(readBytes(ctx.process, path));
  yield* printRaw(ctx, raw, { method, headers: { 'content-type': 'application/json' }, body });
}
