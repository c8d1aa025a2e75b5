// Builds a kustomization into documents that know where each of their fields was written.
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import type { RenderedDocument, Rendering, RenderingFailure, SourceFiles } from '../../rendering/rendering.ts';
import { build } from './build.ts';
import { type BuildOptions, Context } from './context.ts';
import { attempt, BuildFailure } from './failure.ts';
import type { Resource } from './resources.ts';
import { valueOf } from './tree/nodes.ts';
import { originOf, originsIn } from './tree/origins.ts';

export interface OverlayRendering extends Rendering {
  /** The lines that kustomize prints on standard error, such as those about deprecated fields. */
  readonly warnings: readonly string[];
}

/** `folder` is absolute, and has the kustomization. */
export function renderOverlay(
  files: SourceFiles,
  folder: string,
  options: Omit<BuildOptions, 'draft'> = {},
): OverlayRendering {
  const ctx = new Context(files, options);
  const built = attempt(() => build(ctx, folder));
  const { warnings } = ctx;
  const unknown = ctx.unknown.map(failureOf);
  if (built instanceof BuildFailure)
    return { documents: [], failures: ctx.isCertain(built) ? [failureOf(built)] : [], unknown, warnings };
  return { documents: built.map(documentOf), failures: [], unknown, warnings };
}

function failureOf({ message, spot, lacks }: BuildFailure): RenderingFailure {
  return { message, origin: spot && originOf(spot), ...(lacks && { lacks }) };
}

function documentOf({ node, source }: Resource): RenderedDocument {
  const text = yamlText(valueOf(node));
  return { text, source, originOf: originsIn(text, node) };
}
