// Plain sentences and quick fixes for the errors of kustomize, which bury their reason under one clause for each
// folder.
import type { Problem } from '../validation/manifest-types.ts';
import type { RenderingFailure, SourceFiles } from '../../clients/rendering/rendering.ts';
import { textAt } from './places.ts';

/** kustomize gives no reason. */
const UNREADABLE_PATCH =
  'kustomize cannot read this patch. Write a list of JSON patch operations, or valid YAML with `kind` and `metadata.name`. It needs both even with a `target`.';

export function kustomizeAdvice(
  { message, origin }: RenderingFailure,
  files: SourceFiles,
): Partial<Pick<Problem, 'explanation' | 'fixes'>> {
  if (message.includes('unable to parse SM or JSON patch')) return { explanation: UNREADABLE_PATCH };
  const [, missing] =
    /operation does not apply: doc is missing (?:path|key): "?(\/[^\s"`]*)"?: missing value/.exec(message) ?? [];
  if (missing !== undefined) return { explanation: `The patched object has no \`${missing}\`.` };
  if (origin === undefined) return {};
  const { start } = origin.place;
  const written = textAt(files, origin.place);
  if (
    /^[\w./"'-]+$/.test(written) &&
    message.includes('unmarshal string into Go struct field Kustomization.patches of type types.Patch')
  )
    return {
      explanation: `Since kustomize 5, write this patch as \`path: ${written}\`.`,
      fixes: [{ title: 'Add `path:`', changes: [{ start, end: start, text: 'path: ' }] }],
    };
  if (
    message.includes(`resources from '${written}': evalsymlink failure`) &&
    message.endsWith('no such file or directory')
  )
    return { explanation: `The file or folder \`${written}\` does not exist.` };
  return {};
}

/** kustomize wraps the reason in the path of each folder on the way. */
export function shortKustomizeError(message: string): string {
  const [, missing] = /accumulating resources from\s'([^']*)': evalsymlink failure/.exec(message) ?? [];
  if (missing !== undefined) return `kustomize fails: ${missing} does not exist.`;
  const [, patch] = /failed to get the patch file from path\((.*?)\): evalsymlink failure/.exec(message) ?? [];
  if (patch !== undefined) return `kustomize fails: ${patch} does not exist.`;
  return message.replace(/^accumulating resources: .* path '[^']*': /, 'kustomize fails: ');
}
