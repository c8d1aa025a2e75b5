// Applies a patch on the client, for dry runs and --overrides. It uses the API server's code.
import type { Result } from '../../../api/shared/errors/status.ts';
import { jsonPatch } from '../../../components/apiserver/patch/json-patch.ts';
import { mergePatch } from '../../../components/apiserver/patch/merge-patch.ts';
import { strategicMergePatch } from '../../../components/apiserver/patch/strategic-merge-patch.ts';
import { fail } from '../cli/errors.ts';
import { isMap, type JsonMap, stringAt } from '../values.ts';

export type PatchType = 'strategic-merge' | 'merge' | 'json' | 'apply';

/** By the value of `--type` and `--override-type`. */
export const PATCH_TYPES: ReadonlyMap<string, PatchType> = new Map([
  ['json', 'json'],
  ['merge', 'merge'],
  ['strategic', 'strategic-merge'],
]);

export function patchLocally(object: JsonMap, type: PatchType, patch: unknown): JsonMap {
  if (type === 'json' ? !Array.isArray(patch) : !isMap(patch))
    fail(type === 'json' ? 'a JSON patch must be a list of operations' : 'a merge patch must be a map of fields');
  if (type === 'merge') return mergePatch(object, patch) as JsonMap;
  const kind = { apiVersion: stringAt(object, 'apiVersion') ?? '', kind: stringAt(object, 'kind') ?? '' };
  const result: Result<unknown> = type === 'json' ? jsonPatch(object, patch) : strategicMergePatch(kind, object, patch);
  if (!result.ok) return fail(result.status.message ?? 'the patch cannot be applied');
  return isMap(result.value) ? result.value : fail('the patch must result in a map of fields');
}
