// Reads charts from the computer's files, and writes their files there, with Helm's errors.
import type { Task } from '../../../base/sim/sim.ts';
import { toByteArray } from '../../../base/text/byte-text.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { bytesOfString } from '../../go-template/strings.ts';
import { fail } from '../../kubectl/cli/errors.ts';
import type { Chart, ChartFile } from '../chart/chart.ts';
import { loadChart } from '../chart/load-chart.ts';
import type { HelmContext } from '../cli/context.ts';
import { cleanPath } from '../../../base/text/clean-path.ts';
import { logLine } from '../release/release-client.ts';

export function exists(ctx: HelmContext, path: string): boolean {
  return ctx.process.files.facts(toBytes(path)).ok;
}

export function isFolder(ctx: HelmContext, path: string): boolean {
  return ctx.files.names(ctx.absolute(path)) !== undefined;
}

/** Models filepath.Join. */
export function joinPath(...parts: readonly string[]): string {
  return cleanPath(parts.filter((part) => part !== '').join('/'));
}

/** `path` is a folder or a .tgz file. */
export function* readLocalChart(ctx: HelmContext, path: string): Task<Chart> {
  if (!exists(ctx, path)) fail(`stat ${path}: no such file or directory`);
  const loaded = loadChart(ctx.files, ctx.absolute(path));
  if (!loaded.ok) return fail(loaded.failure.message);
  for (const warning of loaded.warnings) yield* ctx.complain(`${logLine('INFO', warning)}\n`);
  return loaded.chart;
}

export function writeChartFiles(
  ctx: HelmContext,
  folder: string,
  files: readonly Pick<ChartFile, 'name' | 'text'>[],
): void {
  for (const { name, text } of files) ctx.writeFile(`${folder}/${name}`, toByteArray(bytesOfString(text)));
}
