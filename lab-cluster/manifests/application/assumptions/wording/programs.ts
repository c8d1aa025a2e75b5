// The words for what is assumed about an image and its program.
import { listed } from '../../../../base/text/phrases.ts';
import { printable } from '../../../../base/text/printable.ts';
import type { Container } from '../../../../api/core/pod/spec/container.ts';
import type { ImageGap } from '../../../../components/node/images/image-gap.ts';
import type { AssumedWords, AssumptionName } from '../../model-types.ts';
import { DESCRIBE_IMAGE } from '../known-image.ts';
import { defineAssumptions } from './define.ts';

const BUILD_IT = 'Build and run the image with a real docker or podman';
const NAME_IT = 'Name its Dockerfile under images in .kubelab/config.yaml';

/** What a manifest demands of a real program. */
export type Demand =
  | { readonly type: keyof typeof PLAIN_DEMANDS }
  | { readonly type: 'has-command'; readonly command: string | undefined }
  | { readonly type: 'listens'; readonly ports: readonly number[] }
  | { readonly type: 'may-listen'; readonly ports: readonly number[]; readonly followsServices: boolean }
  | { readonly type: 'passes-probes'; readonly paths: readonly string[] }
  | { readonly type: 'starts-in-time'; readonly probe: string; readonly seconds: number }
  | { readonly type: 'fits-memory'; readonly memory: string }
  | { readonly type: 'runs-as'; readonly user: number };

const PLAIN_DEMANDS = {
  works: 'works',
  starts: 'starts',
  'takes-arguments': 'starts with this command line',
  succeeds: 'exits successfully',
  runs: 'keeps running',
  https: 'speaks HTTPS',
  'spares-root': 'writes nothing to its read-only root file system',
  'writes-to-volumes': 'writes only to its volumes',
  'non-root': 'has a numeric user other than root',
  'finds-database': 'finds a database in its data folder, because command replaces the start script',
};

export function demandText(demand: Demand): string {
  switch (demand.type) {
    case 'has-command':
      return `has ${demand.command} and the programs that it starts`;
    case 'listens':
      return `listens on ${demand.ports.length === 1 ? 'port' : 'the ports'} ${demand.ports.join(', ')}`;
    case 'may-listen':
      if (demand.followsServices)
        return 'keeps running (it declares no port, so kubelab answers wherever its Services send)';
      return `keeps running (it declares no port, so kubelab answers on ${demand.ports.join(', ')})`;
    case 'passes-probes':
      return `passes its probes${demand.paths.length === 0 ? '' : ` at ${demand.paths.join(', ')}`}`;
    case 'starts-in-time':
      return `is up within the ${demand.seconds} s of its ${demand.probe} probe`;
    case 'fits-memory':
      return `needs at most ${demand.memory} of memory`;
    case 'runs-as':
      return `can run as user ${demand.user}`;
    default:
      return PLAIN_DEMANDS[demand.type];
  }
}

type Names = readonly string[];
type OfImage<Evidence> = Evidence & { readonly image: string | undefined };

export const programAssumptions = defineAssumptions({
  unknownImage: ({ image, demands }: OfImage<{ demands: readonly Demand[] }>) => ({
    text: `kubelab does not know the image ${image}, and assumes that it ${listed(['can be pulled', ...demands.map(demandText)], 10)}`,
    next: DESCRIBE_IMAGE,
  }),
  unknownProgram: ({ image, container }: OfImage<{ container: string }>) => ({
    text: `kubelab does not know the program that container ${container} starts in ${image}, and assumes that it succeeds`,
    next: DESCRIBE_IMAGE,
  }),
  partlyBuilt({ image, skipped, program }: OfImage<{ skipped: Names; program: string | undefined }>) {
    const parts = [
      ...(skipped.length === 0 ? [] : [`built ${image} without ${listed(skipped)}`]),
      ...(program === undefined ? [] : [`does not run ${program}`]),
    ];
    const whose = skipped.length === 0 ? image : 'the image';
    return { text: `kubelab ${parts.join(', ')}, and assumes that the program of ${whose} works`, next: BUILD_IT };
  },
  unbuilt: ({ image, dockerfile }: OfImage<{ dockerfile: string }>) => ({
    text: `kubelab did not build ${image}, which may come from ${dockerfile}, and assumes that it can be pulled and works`,
    next: NAME_IT,
  }),
  skippedSteps: ({ image, dockerfile, skipped }: OfImage<{ dockerfile: string; skipped: Names }>) => ({
    text: printable(
      `kubelab built ${image} from ${dockerfile} without ${listed(skipped)}, and assumes that the real build works`,
    ),
    next: BUILD_IT,
  }),
  guessedName: ({ image, dockerfile }: OfImage<{ dockerfile: string }>) => ({
    text: `kubelab built ${image} from ${dockerfile}, and assumes that your build has this name and tag`,
    next: NAME_IT,
  }),
  ownCode({
    image,
    dockerfile,
    program,
    ports = [],
  }: OfImage<{ dockerfile: string; program?: string | undefined; ports?: readonly number[] }>) {
    const known = [...(program === undefined ? [] : [program]), ...ports.map((port) => `port ${port}`)];
    const source = known.length === 0 ? dockerfile : `${dockerfile}: ${known.join(', ')}`;
    return { text: `kubelab cannot run the code in ${image} (${source}), and assumes that it works`, next: BUILD_IT };
  },
});

/** `demands`: what the container asks of an unknown image. */
export function imageAssumption(
  gap: ImageGap,
  { name: container, image }: Container,
  demands: readonly Demand[],
): AssumedWords & { readonly name: AssumptionName } {
  const name = 'built-image';
  switch (gap.reason) {
    case 'unknown':
      return { name: 'unknown-image', ...programAssumptions.unknownImage({ image, demands }) };
    case 'stand-in':
      return { name: 'stand-in-image', ...programAssumptions.unknownImage({ image, demands }) };
    case 'toolchain':
      return { name: 'unknown-program', ...programAssumptions.unknownProgram({ image, container }) };
    case 'partly-built':
      return { name, ...programAssumptions.partlyBuilt({ image, skipped: gap.skipped, program: gap.program }) };
    case 'unbuilt':
      return { name, ...programAssumptions.unbuilt({ image, dockerfile: gap.dockerfile }) };
    case 'guessed-name':
      return { name, ...programAssumptions.guessedName({ image, dockerfile: gap.dockerfile }) };
    case 'skipped-steps':
      return { name, ...programAssumptions.skippedSteps({ image, dockerfile: gap.dockerfile, skipped: gap.skipped }) };
    case 'own-code': {
      const { dockerfile, program, ports = [] } = gap;
      return { name, ...programAssumptions.ownCode({ image, dockerfile, program, ports }) };
    }
  }
}
