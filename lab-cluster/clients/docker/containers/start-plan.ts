// Decides what a container on the computer runs, by the same rules as on a node.
import type { ImageDefinition } from '../../../components/node/images/image-definition.ts';
import { plannedEntry, withImageSettings } from '../../../components/node/runtime/built-entry.ts';
import type { ContainerConfig } from '../../../components/node/runtime/cri.ts';

export interface StartPlan {
  readonly config: ContainerConfig;
  readonly argv: readonly string[];
  /** `own`: the program that the image file of the base describes. */
  readonly runs: 'command' | 'own' | 'placeholder';
}

export function planStart(image: ImageDefinition, given: Partial<ContainerConfig>): StartPlan {
  const streams = { tty: false, stdin: false, stdinOnce: false };
  const empty = {
    name: '',
    image: image.built?.base ?? '',
    attempt: 0,
    command: [],
    args: [],
    env: [],
    ports: [],
    mounts: [],
    cpuShares: 1024,
  };
  const config = withImageSettings(image, { ...empty, ...streams, runsToEnd: false, hasOwnNetwork: true, ...given });
  const { program, argv } = plannedEntry(image, config);
  if (program === undefined) return { config, argv, runs: 'command' };
  const [first = ''] = argv;
  const isNamed = image.executables.some((name) => name === first || first.endsWith(`/${name}`));
  const isOwn = isNamed || (config.command.length === 0 && first !== config.args[0]);
  return { config, argv, runs: isOwn && image.isUnlisted !== true ? 'own' : 'placeholder' };
}

/** The program of a built image, if the simulation does not run it with the image's files. */
export function placeholderOf(image: ImageDefinition): string | undefined {
  const { config, argv, runs } = planStart(image, {});
  if (runs === 'command' || (runs === 'own' && (image.server !== undefined || image.built?.layers.length === 0)))
    return undefined;
  return config.command.length === 0 ? `the program of ${image.built?.base}` : `"${argv.join(' ').slice(0, 80)}"`;
}
