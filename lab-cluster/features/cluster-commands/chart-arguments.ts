// The flags with which `kubelab run`, `check` and `draw` choose the values and the release of a chart, and the
// Kubernetes to read it for.
import { TOOL_CHOICES, type ToolChoice } from '../../manifests/project/delivery/delivery-types.ts';
import type { ChartArguments } from '../../manifests/sources/application-files.ts';
import type { CommandLine, Values } from './command-line.ts';
import type { ReleaseChoice } from '../../api/shared/releases/choice.ts';
import { RELEASE_FLAGS, releaseArguments } from './release-arguments.ts';

export interface SourceArguments extends ReleaseChoice {
  readonly files: readonly string[];
  /** Undefined without these flags. */
  readonly chart: ChartArguments | undefined;
  /** Undefined: `default`. */
  readonly namespace: string | undefined;
  /** Only `try` and `test` have this flag. */
  readonly tool?: ToolChoice | undefined;
}

export const SOURCE_FLAGS = ['--values', '-f', '--set', '--release', '--namespace', '-n', ...RELEASE_FLAGS];

export const TOOL_USAGE = `  --tool NAME       what deploys the files, if kubelab detects the wrong one: ${TOOL_CHOICES.join(', ')}`;

const MAX_RELEASE_LENGTH = 53;
const LABEL = '[a-z\\d](?:[-a-z\\d]{0,61}[a-z\\d])?';

/** Returns a sentence if an argument is wrong. Throws if a path cannot be expanded. */
export function sourceArguments(
  files: readonly string[],
  values: Values,
  { given }: CommandLine,
  expandPath: (word: string) => string,
): SourceArguments | string {
  const all = (...flags: readonly string[]): readonly string[] =>
    given.flatMap(([flag, value]) => (flags.includes(flag) ? [value] : []));
  const valueFiles = all('--values', '-f').flatMap((list) => list.split(',').map((file) => expandPath(file)));
  const set = all('--set');
  const release = values.get('--release');
  if (
    release !== undefined &&
    (release.length > MAX_RELEASE_LENGTH || !new RegExp(`^${LABEL}(?:\\.${LABEL})*$`).test(release))
  )
    return `--release takes a name of at most ${MAX_RELEASE_LENGTH} lower-case letters, digits and dashes, not "${release}"`;
  const namespace = values.get('--namespace') ?? values.get('-n');
  if (namespace !== undefined && !new RegExp(`^${LABEL}$`).test(namespace))
    return `--namespace takes the name of a namespace, not "${namespace}"`;
  const choice = releaseArguments({ values, given });
  if (typeof choice === 'string') return choice;
  const tool = TOOL_CHOICES.find((name) => name === values.get('--tool'));
  if (tool === undefined && values.has('--tool'))
    return `--tool takes one of ${TOOL_CHOICES.join(', ')}, not "${values.get('--tool')}"`;
  const hasFlags = valueFiles.length > 0 || set.length > 0 || release !== undefined;
  return {
    files,
    chart: hasFlags ? { valueFiles, set, release } : undefined,
    namespace,
    ...(tool && { tool }),
    ...choice,
  };
}
