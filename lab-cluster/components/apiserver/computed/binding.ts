// bindings: the deprecated path of pods/binding, where the body names the pod. Models LegacyBindingREST of
// pkg/registry/core/pod/storage.
import { bindings } from '../../../api/core/binding/kind.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { finished } from '../../../base/sim/task.ts';
import type { ResourceCall } from '../call.ts';
import { readBody } from '../encoding/decode.ts';
import { type Answer, refusal } from '../rest/read.ts';
import type { Server } from '../server-state.ts';
import { bind } from '../subresources/binding.ts';
import { defineComputed } from './computed.ts';

export const binding = defineComputed({ kind: bindings, operations: { create: bindNamed } });

function bindNamed(call: ResourceCall, server: Server): Task<Answer> {
  const body = readBody(call.request, { kind: 'Binding' });
  if (!body.ok) return finished(refusal(call, body.status));
  const metadata = isPlainObject(body.value.value) ? body.value.value['metadata'] : undefined;
  const name = isPlainObject(metadata) && typeof metadata['name'] === 'string' ? metadata['name'] : '';
  return bind({ ...call, route: { ...call.route, kind: pods, name, subresource: 'binding' } }, server, call);
}
