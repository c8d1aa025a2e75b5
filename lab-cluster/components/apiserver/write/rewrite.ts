// A step of a write that only the copy of a What if has: it changes what a client has sent, as if its file had been
// different.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Sim } from '../../../base/sim/sim.ts';
import type { Write } from './write.ts';

/** `key` is `plural/namespace/name`. Returns a new object with its defaults, or undefined to leave the write alone. */
type Rewriter = (key: string, object: KubeObject) => KubeObject | undefined;

const SLOT = 'rewriter of writes';
const CONTROLLERS = /^system:(?:kube-controller-manager$|serviceaccount:kube-system:)/;

export function setRewriter({ surroundings }: Pick<Sim, 'surroundings'>, rewriter: Rewriter): void {
  surroundings.set(SLOT, rewriter);
}

export function rewrite(write: Write): undefined {
  // The dry run of an observer has no simulation around it.
  if (write.dryRun) return;
  const rewriter = write.server.sim.surroundings.get(SLOT) as Rewriter | undefined;
  if (rewriter === undefined || write.subresource === 'status' || CONTROLLERS.test(write.user.name)) return;
  write.object = rewriter(`${write.storedKind.plural}/${write.namespace}/${write.name}`, write.object) ?? write.object;
}
