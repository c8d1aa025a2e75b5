// Says what kubelab lacks to run the real program of an image. The runtime records this for each container, and the
// screens ask the same function about a container that hasn't run yet.
import { STAND_IN_IMAGES } from '../../../api/shared/object/stand-in.ts';
import type { ImageDefinition } from './image-definition.ts';

export type ImageGap =
  | { readonly reason: 'unknown' | 'stand-in' | 'toolchain' }
  /** `skipped`: the steps that its build has left out. */
  | { readonly reason: 'partly-built'; readonly skipped: readonly string[]; readonly program: string | undefined }
  | { readonly reason: 'unbuilt' | 'guessed-name'; readonly dockerfile: string }
  | { readonly reason: 'skipped-steps'; readonly dockerfile: string; readonly skipped: readonly string[] }
  | {
      readonly reason: 'own-code';
      readonly dockerfile: string;
      readonly program?: string | undefined;
      readonly ports?: readonly number[];
    };

/** As the pod gives them. */
interface CommandLine {
  readonly command?: readonly string[] | undefined;
  readonly args?: readonly string[] | undefined;
}

/** These start the user's own code. The simulation has none of them. */
const TOOLCHAINS = /^(?:java|mvn|gradle|go|ruby|bundle|rails|dotnet)$/;

export function imageGapOf(image: ImageDefinition, line: CommandLine): ImageGap | undefined {
  const { project, built, isUnlisted, repository } = image;
  if (project === undefined && built === undefined && isUnlisted === true)
    return { reason: repository.split('/').includes(STAND_IN_IMAGES) ? 'stand-in' : 'unknown' };
  const ofBuild = project === undefined ? gapOfBuild(image, line) : gapOfProject(image, project, line);
  return ofBuild ?? (startsToolchain(image, line) ? { reason: 'toolchain' } : undefined);
}

function gapOfBuild({ built }: ImageDefinition, { command = [] }: CommandLine): ImageGap | undefined {
  if (built === undefined) return undefined;
  const { steps: skipped } = built.unknowns;
  const program = command.length === 0 ? built.unknowns.program : undefined;
  return skipped.length === 0 && program === undefined ? undefined : { reason: 'partly-built', skipped, program };
}

function gapOfProject(
  { built }: ImageDefinition,
  project: NonNullable<ImageDefinition['project']>,
  { command = [], args = [] }: CommandLine,
): ImageGap | undefined {
  const { dockerfile, runs } = project;
  if (runs === 'unbuilt') return { reason: 'unbuilt', dockerfile };
  if (runs !== 'placeholder') {
    const skipped = built?.unknowns.steps ?? [];
    if (skipped.length > 0) return { reason: 'skipped-steps', dockerfile, skipped };
    return project.isNameGuessed ? { reason: 'guessed-name', dockerfile } : undefined;
  }
  if (command.length + args.length > 0) return { reason: 'own-code', dockerfile };
  const line = project.command.join(' ').replace(/^\S*sh -c (?:exec )?/, '');
  // Later words may be passwords.
  const [program] = /^[\w./-]+(?: (?:-jar |-m |run )?[\w./][\w./:-]*(?= |$))?/.exec(line) ?? [];
  return { reason: 'own-code', dockerfile, program, ports: project.ports.slice(0, 2) };
}

function startsToolchain(image: ImageDefinition, { command = [], args = [] }: CommandLine): boolean {
  if (image.contents !== 'any' || image.isUnlisted === true) return false;
  const [first = ''] = command.length === 0 && image.args === 'command' ? args : command;
  const program = first.replace(/^.*\//, '');
  const isSimulated = (own: string): boolean => own === first || own === program;
  return TOOLCHAINS.test(program) && ![...image.executables, ...image.tools].some(isSimulated);
}
