// Reads the project that the arguments of a command name.
import { expectedMessage } from '../base/text/internal-error.ts';
import type { Definitions } from '../manifests/validation/definitions.ts';
import { loadProject } from '../manifests/project/load-project.ts';
import type { Part, Project, ProjectRequest, RenderedPart } from '../manifests/project/project-types.ts';
import type { SourceArguments } from '../features/cluster-commands/chart-arguments.ts';
import type { Output } from '../host/node/terminal-output.ts';
import { ImageCatalogue } from '../index.ts';
import { readUserImages } from './image-folder.ts';
import { type NamedRequest, requestOf } from './project-request.ts';

export type NamedProject = Project & Pick<NamedRequest, 'shown'>;

/** A chart or an overlay of such a project. */
export type NamedSource = RenderedPart & Pick<NamedRequest, 'shown'>;

type Options = Pick<ProjectRequest, 'isLiteral' | 'readsOwners' | 'skipsOtherFiles'> & {
  readonly definitions?: Definitions;
};

export function readNamedProject(args: SourceArguments, { definitions, ...options }: Options = {}): NamedProject {
  const { request, files, shown } = requestOf(args);
  return {
    ...loadProject().readProject({ ...request, ...options }, files, definitions),
    shown,
  };
}

export function sourcesAmong(parts: readonly Part[], { shown }: NamedProject): readonly NamedSource[] {
  return parts.flatMap((part) => ('rendered' in part ? [{ ...part, shown }] : []));
}

/**
 * The user's image files, and the images that the project builds. Prints the errors of the files, and then returns
 * undefined.
 */
export function catalogueOf(
  project: Project,
  args: SourceArguments & { readonly images: string | undefined },
  output: Output,
): ImageCatalogue | undefined {
  try {
    return new ImageCatalogue([...readUserImages(args.images, args.files), ...project.images().definitions()]);
  } catch (error) {
    output.err(`error: ${expectedMessage(error)}`);
    return undefined;
  }
}
