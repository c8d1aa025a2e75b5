// The flags --kubernetes and --feature-gates, for every command that has a cluster or checks for one.
import { manualReference } from '../../base/text/manual-reference.ts';
import {
  COMPARISON_NOTE,
  choiceIn,
  type ReleaseChoice,
  USUAL_CHOICE,
  VERSION_WORDS,
  versionIn,
} from '../../api/shared/releases/choice.ts';
import type { CommandLine } from './command-line.ts';

export const RELEASE_FLAGS = ['--kubernetes', '--feature-gates'];
export const RELEASE_SYNOPSIS = '[--kubernetes VERSION] [--feature-gates GATES]';
export const AS_IN_CONFIG = `as in .kubelab/config.yaml, or ${USUAL_CHOICE.kubernetes}`;

/** `column`: where the descriptions of the command's other flags begin. */
export function releaseUsage(column: number, usual = USUAL_CHOICE.kubernetes): string {
  const entry = (flag: string, ...lines: readonly string[]): string =>
    [`  ${flag}`, ...lines].join(`\n${' '.repeat(column)}`);
  return [
    entry(
      '--kubernetes VERSION',
      `${VERSION_WORDS} (default: ${usual}).`,
      `${COMPARISON_NOTE} See ${manualReference('use/versions')}`.trim(),
    ),
    entry('--feature-gates GATES', 'switches feature gates in all components: NAME=true,NAME=false'),
  ].join('\n');
}

/** Returns a sentence if a flag is malformed. The caller checks the names of the gates, when it knows the version. */
export function releaseArguments({ values, given }: Pick<CommandLine, 'values' | 'given'>): ReleaseChoice | string {
  const kubernetes = values.get('--kubernetes');
  if (kubernetes !== undefined && versionIn(kubernetes) === undefined)
    return `--kubernetes takes ${VERSION_WORDS}, not "${kubernetes}"`;
  const pairs = given.flatMap(([flag, list]) => (flag === '--feature-gates' ? (list.match(/[^\s,]+/g) ?? []) : []));
  const wrong = pairs.find((pair) => !/^\w+=(?:true|false)$/i.test(pair));
  if (wrong !== undefined)
    return `--feature-gates takes NAME=true or NAME=false, with commas between them, not "${wrong}"`;
  const switches = pairs.map((pair) => [pair.replace(/=.*/, ''), /=true$/i.test(pair)] as const);
  return choiceIn({ kubernetes, featureGates: pairs.length === 0 ? undefined : Object.fromEntries(switches) });
}
