// The flags of `kubelab envtest`: the version of the API server, and what runs beside it.
import path from 'node:path';
import { loadControlPlane } from '../../components/control-plane/load-control-plane.ts';
import { type Values, wholeNumber } from '../../features/cluster-commands/command-line.ts';
import {
  choiceOrUsual,
  newClusterWarnings,
  chosenRelease,
  type ClusterOptions,
  type ImageDefinition,
  type ReleaseChoice,
} from '../../index.ts';
import { readImageFolder } from '../image-folder.ts';
import { MAX_NODES } from '../usage.ts';
import { expandPath } from '../user-paths.ts';
import { releaseArguments } from '../../features/cluster-commands/release-arguments.ts';

export interface Choices extends Pick<NonNullable<ClusterOptions['chosenParts']>, 'controllers' | 'hasScheduler'> {
  readonly release: ReleaseChoice;
  readonly warnings: readonly string[];
  readonly nodes: number;
  readonly images: readonly ImageDefinition[];
  /** Flags that make the same choices from any folder. */
  readonly words: readonly string[];
}

/** Without them a node gets no range for its pods, and keeps the taint not-ready. */
const FOR_NODES = ['nodeipam', 'nodelifecycle'];

/** Throws an error that names the wrong flag. */
export function readChoices(values: Values): Choices {
  const nodes = wholeNumber(values.get('--nodes') ?? '0');
  if (nodes === undefined || nodes > MAX_NODES)
    throw new Error(`--nodes takes 0 to ${MAX_NODES}, not "${values.get('--nodes')}"`);
  const images = values.get('--images');
  if (images !== undefined && nodes === 0) throw new Error('--images needs --nodes, because only nodes run containers');
  const folder = images === undefined ? undefined : path.resolve(expandPath(images));
  const named = releaseArguments({ values, given: [...values] });
  if (typeof named === 'string') throw new Error(named);
  const release = choiceOrUsual(named);
  const forNodes = nodes > 0 ? FOR_NODES : [];
  const controllers = controllersNamed(
    [...(values.get('--controllers')?.match(/[^\s,]+/g) ?? []), ...forNodes],
    release,
  );
  if (!controllersNamed(forNodes, release).every((needed) => controllers.includes(needed)))
    throw new Error(`--nodes needs the controllers ${FOR_NODES.join(' and ')}, so --controllers cannot leave them out`);
  return {
    release,
    warnings: newClusterWarnings(named),
    nodes,
    controllers,
    hasScheduler: values.has('--scheduler'),
    images: folder === undefined ? [] : readImageFolder(folder),
    words: [...values].map(([flag, value]) =>
      value === '' ? flag : `${flag}=${flag === '--images' ? folder : value}`,
    ),
  };
}

function controllersNamed(names: readonly string[], release: ReleaseChoice): Choices['controllers'] {
  try {
    return loadControlPlane().standalone.controllers(names, chosenRelease(release));
  } catch (error) {
    const advice = 'Use the names of kube-controller-manager, such as garbagecollector, namespace or deployment';
    throw new Error(`--controllers: ${(error as Error).message}. ${advice}`, { cause: error });
  }
}
