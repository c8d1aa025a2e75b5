// Finds what starts the containers of a pod: the handler that its RuntimeClass names.
// Models pkg/kubelet/runtimeclass/runtimeclass_manager.go, and GetOrCreateUserNamespaceMappings of pkg/kubelet/userns.
import type { Pod } from '../../../api/core/pod/types.ts';
import { runtimeClasses } from '../../../api/node/runtime-class/kind.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { runtimeOf } from '../runtime/products/registry.ts';
import type { Kubelet } from './kubelet-state.ts';

/** An empty name stands for the runtime's own choice. */
type FoundHandler = { readonly ok: true; readonly name: string } | { readonly ok: false; readonly problem: string };

export function* findHandler({ client, sim }: Kubelet, { spec }: Pod, ctx: Context): Task<FoundHandler> {
  let name = '';
  if (spec.runtimeClassName !== undefined && spec.runtimeClassName !== '') {
    const found = yield* client.get(ctx, runtimeClasses, undefined, spec.runtimeClassName);
    if (!found.ok) return { ok: false, problem: found.status.message ?? '' };
    name = found.value.handler ?? '';
  }
  if (spec.hostUsers === false && !runtimeOf(sim.machine).supportsUserNamespaces) {
    const what = name === '' ? 'runtime' : `RuntimeClass handler "${name}"`;
    return { ok: false, problem: `can't set \`spec.hostUsers: false\`, ${what} does not support user namespaces` };
  }
  return { ok: true, name };
}
