// The arguments of `kubelab test`.
import type { CommandLine, Values } from '../features/cluster-commands/command-line.ts';
import { CHART_FLAGS, type SourceArguments } from './chart-arguments.ts';
import { expandPattern } from './user-paths.ts';

export interface RehearsalArguments extends SourceArguments {
  readonly command: 'test';
  /** Empty: all scenarios. */
  readonly only: readonly string[];
  /** The files of the previous version. */
  readonly from: readonly string[];
  readonly ignored: readonly string[];
  readonly format: 'text' | 'json';
  readonly junit: string | undefined;
  readonly seed: number;
  readonly images: string | undefined;
}

export const REHEARSAL_FLAGS = new Set(['--only', '--from', '--ignore', '--format', '--junit', '--seed', '--images', ...CHART_FLAGS]);

/** Returns a sentence if an argument is wrong. The rehearsal itself checks the names of scenarios and causes. */
export function rehearsalArguments(sources: SourceArguments, values: Values, { given }: CommandLine): RehearsalArguments | string {
  if (sources.files.length === 0) return 'name at least one file or folder';
  const format = values.get('--format') ?? 'text';
  if (format !== 'text' && format !== 'json') return `--format takes text or json, not "${format}"`;
  const seed = values.get('--seed') ?? '1';
  if (!/^\d{1,9}$/.test(seed)) return `--seed takes a whole number with at most nine digits, not "${seed}"`;
  const all = (wanted: string): readonly string[] => given.flatMap(([flag, value]) => (flag === wanted ? [value] : []));
  const names = (flag: string): readonly string[] => all(flag).flatMap((list) => list.split(',').map((name) => name.trim()));
  const from = all('--from').flatMap((word) => expandPattern(word));
  if (from.includes('-') && sources.files.includes('-')) return 'only one version can come from standard input';
  const [junit, images] = [values.get('--junit'), values.get('--images')];
  return {
    ...sources,
    command: 'test',
    only: names('--only'),
    ignored: names('--ignore'),
    from,
    format,
    seed: Number(seed),
    junit,
    images,
  };
}
