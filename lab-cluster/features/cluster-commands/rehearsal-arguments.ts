// The arguments, help and exit codes of `kubelab test`, for the real command and for the simulated shell.
import type { CommandLine, Values } from './command-line.ts';
import { SOURCE_FLAGS, type SourceArguments, TOOL_USAGE } from './chart-arguments.ts';
import { AS_IN_CONFIG, RELEASE_SYNOPSIS, releaseUsage } from './release-arguments.ts';

const FORMATS = ['text', 'json', 'sarif', 'github'] as const;

export interface RehearsalArguments extends SourceArguments {
  readonly command: 'test';
  /** Empty: all scenarios. */
  readonly only: readonly string[];
  /** The files of the previous version, or one Git revision. */
  readonly from: readonly string[];
  readonly ignored: readonly string[];
  readonly format: (typeof FORMATS)[number];
  readonly junit: string | undefined;
  readonly seed: number;
  readonly images: string | undefined;
}

export const TEST_USAGE = `kubelab test FILE… [--only NAMES] [--from OLD] [--ignore CAUSES] [--format FORMAT] [--junit FILE] [--seed N]
  [--tool NAME] [--images DIR] [--namespace NAME] [--values FILE] [--set KEY=VALUE] [--release NAME]
  ${RELEASE_SYNOPSIS}

Rehearses what will happen to an application, under steady requests to its Services and routes. A finding says what can
happen and why, with file and line. A second run proves its repair. All files form one application.

  FILE              a file, - for standard input, a pattern, a folder, a chart or an overlay, as for "kubelab run"
  --only NAMES      runs these scenarios, with commas between them: start, rollout, drain, node-loss, zone-loss, scale,
                    restart, upgrade
  --from OLD        the previous version, for the scenario upgrade: a folder, a file, or a Git revision such as main.
                    Repeat it for several files
${TOOL_USAGE}
  --ignore CAUSES   accepts these findings, with commas between them: single-replica, or single-replica:NAME for one object.
                    It also takes the names of "kubelab check". In a file: # kubelab-ignore: NAME
  --format FORMAT   text (default), json, sarif, or github for annotations in GitHub Actions
  --junit FILE      also write the result as JUnit XML, with a case for each scenario
  --seed N          the first of the three seeds (default: 1)
  --images DIR      a folder of image files that describe your own images
  --namespace NAME  the namespace of objects that name none; short: -n NAME (default: default)
  --values FILE     values on top of the chart's own; short: -f FILE. Repeat it for several files
  --set KEY=VALUE   a value on top of those, as in helm. Repeat it for several values
  --release NAME    the name of the release (default: that of the chart's folder)
${releaseUsage(20, AS_IN_CONFIG)}

The result of each scenario goes to standard error as soon as it ends.
Exits with 0 if the application has passed, with 1 after a finding or an error, and with 2 if questions are open.`;

export const REHEARSAL_FLAGS = new Set([
  '--only',
  '--from',
  '--tool',
  '--ignore',
  '--format',
  '--junit',
  '--seed',
  '--images',
  ...SOURCE_FLAGS,
]);

/** Returns a sentence if an argument is wrong. The rehearsal itself checks the names of scenarios and causes. */
export function rehearsalArguments(
  sources: SourceArguments,
  values: Values,
  { given }: CommandLine,
  expandPattern: (word: string) => readonly string[],
): RehearsalArguments | string {
  if (sources.files.length === 0) return 'name at least one file or folder';
  const format = FORMATS.find((name) => name === (values.get('--format') ?? 'text'));
  if (format === undefined) return `--format takes text, json, sarif or github, not "${values.get('--format')}"`;
  const seed = values.get('--seed') ?? '1';
  if (!/^\d{1,9}$/.test(seed)) return `--seed takes a whole number with at most nine digits, not "${seed}"`;
  const all = (wanted: string): readonly string[] => given.flatMap(([flag, value]) => (flag === wanted ? [value] : []));
  const names = (flag: string): readonly string[] =>
    all(flag).flatMap((list) => list.split(',').map((name) => name.trim()));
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
