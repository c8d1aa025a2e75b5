// Builds a kustomization that the user is still typing, for the warnings and the picture. It goes on after errors.
import type { SourceFiles } from '../../rendering/rendering.ts';
import type { JsonMap } from '../values.ts';
import { build } from './build.ts';
import { type BuildOptions, Context } from './context.ts';
import { attempt, BuildFailure } from './failure.ts';
import { allIdsOf, idOf, setMetadata } from './resources.ts';
import { valueOf } from './tree/nodes.ts';

export interface DraftObject {
  /** Its name has neither affixes nor a hash. */
  readonly manifest: JsonMap;
  readonly source: string;
  /** Its number among the manifests of the file. Undefined for a generated object. */
  readonly index: number | undefined;
  readonly otherNames: readonly string[];
  readonly hashedName: string | undefined;
  /** Its content is not known, because a step has failed. */
  readonly isUnsure: boolean;
}

export function buildDraft(
  files: SourceFiles,
  folder: string,
  draft: NonNullable<BuildOptions['draft']>,
): { readonly objects: readonly DraftObject[]; readonly lacksObjects: boolean } {
  // The user may build with any restriction, and a file outside the folder is no reason to hide the warnings.
  const ctx = new Context(files, { draft, readsAnyFile: true });
  const built = attempt(() => build(ctx, folder));
  if (built instanceof BuildFailure) return { objects: [], lacksObjects: true };
  const objects = built.map((resource): DraftObject => {
    const { node, source, index, isHashed, isUnsure = false, plainName = '' } = resource;
    const hashedName = isHashed === true ? idOf(resource).name : undefined;
    const otherNames = [...new Set(allIdsOf(resource).map(({ name }) => name))].filter(
      (name) => name !== plainName && name !== hashedName,
    );
    setMetadata(resource, 'name', plainName, node.spot);
    return { manifest: valueOf(node) as JsonMap, source, index, otherNames, hashedName, isUnsure };
  });
  return { objects, lacksObjects: ctx.lacksObjects };
}
