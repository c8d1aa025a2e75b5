// The arguments of `kubelab draw`.
import type { Level } from '../pictures/layout-types.ts';
import type { Values } from '../features/cluster-commands/command-line.ts';
import { SOURCE_FLAGS, type SourceArguments } from '../features/cluster-commands/chart-arguments.ts';

export interface DrawArguments extends SourceArguments {
  readonly command: 'draw';
  /** Undefined: standard output. */
  readonly output: string | undefined;
  /** Undefined: the picture chooses it. */
  readonly level: Level | undefined;
  readonly theme: (typeof THEMES)[number];
  readonly size: { readonly width: number; readonly height: number } | undefined;
  /** The names of the warnings that are switched off. */
  readonly ignored: readonly string[];
  readonly images: string | undefined;
}

export const DRAW_FLAGS = new Set([
  '--output',
  '-o',
  '--level',
  '--theme',
  '--size',
  '--ignore',
  '--images',
  ...SOURCE_FLAGS,
]);

const LEVELS: readonly Level[] = ['names', 'pods', 'labels'];
const THEMES = ['auto', 'light', 'dark'] as const;
const MIN_PIXELS = 200;
const MAX_PIXELS = 10_000;

/** Returns a sentence if an argument is wrong. */
export function drawArguments(
  { files, chart, namespace, ...choice }: SourceArguments,
  values: Values,
): DrawArguments | string {
  if (files.length === 0) return 'name at least one file or folder';
  const output = values.get('--output') ?? values.get('-o') ?? '-';
  const isPrinted = output === '-' || output === '/dev/stdout';
  if (!isPrinted && !/\.svg$/i.test(output)) return `--output takes a file whose name ends with .svg, not "${output}"`;
  const level = LEVELS.find((each) => each === values.get('--level'));
  if (level === undefined && values.has('--level'))
    return `--level takes names, pods or labels, not "${values.get('--level')}"`;
  const theme = THEMES.find((each) => each === (values.get('--theme') ?? 'auto'));
  if (theme === undefined) return `--theme takes auto, light or dark, not "${values.get('--theme')}"`;
  const [width = 0, height = 0] =
    /^(\d+)x(\d+)$/
      .exec(values.get('--size') ?? '')
      ?.slice(1)
      .map(Number) ?? [];
  if (values.has('--size') && [width, height].some((pixels) => pixels < MIN_PIXELS || pixels > MAX_PIXELS))
    return `--size takes WIDTHxHEIGHT, each from ${MIN_PIXELS} to ${MAX_PIXELS}, not "${values.get('--size')}"`;
  return {
    command: 'draw',
    files,
    chart,
    output: isPrinted ? undefined : output,
    level,
    theme,
    namespace,
    ...choice,
    size: values.has('--size') ? { width, height } : undefined,
    ignored: values.get('--ignore')?.match(/[^\s,]+/g) ?? [],
    images: values.get('--images'),
  };
}
