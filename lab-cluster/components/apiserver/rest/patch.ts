// PATCH in all its types: three that describe changes, and apply, which describes the desired state.
import type { Result } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { finished } from '../../../base/sim/task.ts';
import { patchTypeOf, readPatch, unknownPatchType } from '../patch/patch.ts';
import type { ResourceCall } from '../call.ts';
import { warn } from '../pipeline.ts';
import type { Server } from '../server-state.ts';
import type { Wanted } from '../write/write.ts';
import { apply } from './apply.ts';
import { parseWriteQuery } from './options.ts';
import { patchedObject } from './patched-object.ts';
import { type Answer, refusal } from './read.ts';
import { change } from './update.ts';

export const APPLY = 'application/apply-patch+yaml';

export function patch(call: ResourceCall, server: Server): Task<Answer> {
  if (patchTypeOf(call.request) === APPLY) return apply(call, server);
  const unknown = unknownPatchType(call.request);
  return unknown === undefined ? patchByInstructions(call, server) : finished(refusal(call, unknown));
}

function patchByInstructions(call: ResourceCall, server: Server): Task<Answer> {
  const query = parseWriteQuery(call.request.query, 'PatchOptions');
  if (!query.ok) return finished(refusal(call, query.status));
  const applyPatch = readPatch(call.route.kind, call.request, query.value.fieldValidation, call.release);
  const want = (existing: KubeObject): Result<Wanted> => {
    const patched = applyPatch(existing);
    if (!patched.ok) return patched;
    for (const text of patched.value.warnings) warn(call, text);
    return patchedObject(call, existing, patched.value.object);
  };
  return change(call, server, query.value, want);
}
