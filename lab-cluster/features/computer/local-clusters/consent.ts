// Asks the user before a cluster is discarded.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { listed } from '../../../base/text/phrases.ts';
import { printable } from '../../../base/text/printable.ts';
import type { Cluster, LoggedInput } from '../../../cluster/cluster-types.ts';
import { atExit } from '../../../unix/at-exit.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { type Context, fail } from './context.ts';

export const YES = {
  type: 'boolean',
  short: 'y',
  help: 'Discard the running cluster without a question. Only kubelab has this flag.',
} as const;

/** The field managers of the cluster's own components and add-ons. */
const SYSTEM_MANAGER =
  /^(?:kube-|(?:kubeadm|kubelet|before-first-apply|minikube|storage-provisioner|clusterrole-aggregation-controller|api-priority-and-fairness.*)$)/;

/** Fails unless the user agrees, or has nothing to lose. `action` begins the question. */
export function* confirmDiscard({ process, link, terminal }: Context, action: string): Task<void> {
  const { cluster } = link;
  const isLocal = cluster.parts.machines.local !== undefined;
  const isUntouched =
    link.owner?.options.resume === undefined && cluster.inputs.every(onlyReads) && cluster.inputsEndUs === undefined;
  if (process.environment.get('KUBELAB_YES') === '1' || (isUntouched && !isLocal)) return;
  const objects = usersObjects(cluster);
  const loss = `${action}${objects.length === 0 ? '' : `, including ${printable(listed(objects))}`}.`;
  if (terminal === undefined) {
    // A script that has cleaned up can delete its cluster.
    if (isLocal && objects.length === 0) return;
    fail(
      `${loss} There is no terminal to ask in, so nothing has changed. To agree, add --yes or run: export KUBELAB_YES=1`,
    );
  }
  // A background job would take a line that is meant for the shell.
  if (process.group !== terminal.foreground)
    fail(`${loss} A background job cannot ask, so nothing has changed. To agree, add --yes`);
  // The next pasted line is not an answer.
  const release = atExit(process, terminal.holdTypedAhead());
  terminal.show(toBytes(`${loss}\nContinue? [y/N] `));
  const answer = yield* terminal.read();
  release();
  // Ctrl+D does not end the line.
  if (!answer.endsWith('\n')) terminal.show('\n');
  if (!/^y(?:es)?$/i.test(answer.trim())) fail('Cancelled. The cluster has not changed.');
  if (link.cluster !== cluster) fail('Another cluster has started since the question. Run the command again.');
}

function onlyReads({ input }: LoggedInput): boolean {
  if (input.type === 'api' || input.type === 'open') return input.request.method === 'GET';
  return (
    ['close', 'clock', 'action-end'].includes(input.type) || (input.type === 'registry' && input.change === 'built')
  );
}

/** The objects that the user has created or changed, such as `deployment/web`, the newest first. */
export function usersObjects({ parts: { store }, revision }: Cluster): readonly string[] {
  return (store.keysAt(revision) ?? [])
    .toSorted((a, b) => b.createRevision - a.createRevision)
    .flatMap(({ value }) => {
      const { kind, metadata } = value as Partial<KubeObject>;
      if (kind === undefined || metadata === undefined || kind === 'Event' || kind === 'Lease') return [];
      const { managedFields = [], name, namespace = '' } = metadata;
      // An object without any field, such as an empty ConfigMap, has no manager.
      const isPlain =
        managedFields.length === 0 &&
        name !== 'default' &&
        !/^(?:$|kube-|local-path-storage|ingress-nginx|traefik$)/.test(namespace);
      const isWritten = managedFields.some(
        ({ manager = '', subresource }) => subresource !== 'status' && !SYSTEM_MANAGER.test(manager),
      );
      return isPlain || isWritten ? `${kind.toLowerCase()}/${name}` : [];
    });
}
