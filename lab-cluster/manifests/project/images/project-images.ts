// Finds the Dockerfiles of the images that manifests name, and builds them when a caller needs their definitions.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isUtf16 } from '../../../base/text/file-text.ts';
import { printable } from '../../../base/text/printable.ts';
import type { ImageDefinition } from '../../../components/node/images/image-definition.ts';
import { unlistedImage } from '../../../components/node/images/unlisted-image.ts';
import type { ContextFiles } from '../../../clients/docker/project/project-order.ts';
import { loadProjectBuilder } from '../../../clients/docker/load-project-builder.ts';
import type { SourceFiles } from '../../../clients/rendering/rendering.ts';
import { relativePath } from '../../sources/places.ts';
import type { ProjectImages } from '../project-types.ts';
import { contextFiles, settingFiles } from './build-context.ts';
import { type ImageCorrections, type Match, matchImages } from './match-images.ts';
import { Repository } from './repository.ts';
import { sourceGaps } from './source-gaps.ts';
import { usedImages } from './used-images.ts';

export interface ImageRequest {
  readonly root: string;
  readonly files: SourceFiles;
  /** All files of the repository. */
  readonly paths: readonly string[];
  readonly objects: readonly KubeObject[];
  readonly corrections?: ImageCorrections | undefined;
}

/** Further images stay assumed. */
const MAX_BUILDS = 100;

export function projectImages({ root, files, paths, objects, corrections = {} }: ImageRequest): ProjectImages {
  const repository = new Repository(root, files, paths);
  const isEmpty = repository.dockerfiles.length + Object.keys(corrections).length === 0;
  const found = isEmpty ? [] : matchImages(usedImages(objects), repository, corrections);
  let definitions: readonly ImageDefinition[] | undefined;
  return {
    matches: found.map(({ used, dockerfile, context, target, args = {}, unknownArgs = [], through, ...match }) => ({
      image: used.image,
      dockerfile,
      context,
      ...(target !== undefined && { target }),
      ...(Object.keys(args).length > 0 && { args }),
      ...(unknownArgs.length > 0 && { unknownArgs }),
      ...(through !== undefined && { through }),
      ...(match.isDoubtful && { isDoubtful: true }),
      ...(match.isExact === true && { isExact: true }),
    })),
    settingFiles: ({ dockerfile, context }) => settingFiles(dockerfile, context, repository),
    definitions: () =>
      (definitions ??= found.map((match, index) =>
        definitionOf(index < MAX_BUILDS ? match : { ...match, isDoubtful: true }, repository),
      )),
  };
}

function definitionOf(match: Match, repository: Repository): ImageDefinition {
  const { used, dockerfile, context, target, args = {}, isDoubtful, isExact } = match;
  const files = isDoubtful ? undefined : contextFiles(dockerfile, context, repository);
  const shown = (path: string): string => printable(relativePath(repository.root, path));
  const utf16Files = files === undefined ? [] : filesInUtf16(match, files, repository).map(shown);
  const origin = {
    name: used.reference.full,
    dockerfile: shown(dockerfile),
    ...(utf16Files.length > 0 && { utf16Files }),
  };
  const unbuilt: ImageDefinition = {
    ...unlistedImage(used.reference.repository),
    project: { ...origin, runs: 'unbuilt', command: [], ports: [], otherPorts: [], hasFixedPorts: false },
  };
  if (files === undefined) return unbuilt;
  const gaps = sourceGaps(used, files, repository.text(dockerfile));
  const order = {
    origin: {
      ...origin,
      ...(isExact !== true && { isNameGuessed: true as const }),
      ...(gaps && { gaps }),
    },
    repository: used.reference.repository,
    text: repository.text(dockerfile),
    ignoreText: repository.text(`${dockerfile}.dockerignore`) || repository.text(`${context}/.dockerignore`),
    context: files,
    target,
    args,
    use: used,
  };
  return loadProjectBuilder()(order) ?? unbuilt;
}

/** kubelab decodes such files, but Docker and Python do not. */
function filesInUtf16(
  { dockerfile, context }: Match,
  { contents }: ContextFiles,
  { files }: Repository,
): readonly string[] {
  const python = [...contents].flatMap(([path, bytes]) =>
    path.endsWith('.py') && isUtf16(bytes) ? context + path : [],
  );
  return isUtf16(files.bytes(dockerfile) ?? '') ? [dockerfile, ...python] : python;
}
