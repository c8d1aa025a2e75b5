// Gives the pods of a continued cluster the addresses and restart counts that their stored status has.
// Simplified: a real reboot changes both. But the user has only reloaded the editor, and has rebooted no node.
import type { Pod } from '../../api/core/pod/types.ts';
import type { SavedData } from '../../components/etcd/saved-data.ts';
import { reserveAddress } from '../../components/network/cni.ts';
import { keepRestartCounts } from '../../components/node/kubelet/restart-counts.ts';
import type { Machines } from '../wiring/machines.ts';

/** The name of an empty saved file. States of earlier releases lack it, so their histories replay as they ran. */
export const SAME_PODS = 'same pods';

/** Call this before any process starts. */
export function loadPods({ nodes }: Machines, { keys }: SavedData): void {
  const byName = new Map(nodes.map((node) => [node.name, node]));
  for (const { key, value } of keys) {
    // An encrypted value is a text, which has none of these fields.
    const { metadata, spec, status } = ((key.startsWith('/registry/pods/') && value) || {}) as Partial<Pod>;
    const node = byName.get(spec?.nodeName ?? '');
    if (node === undefined || metadata === undefined || (status?.phase !== 'Running' && status?.phase !== 'Pending')) continue;
    // The kubelet knows a static pod by another UID than its mirror pod has.
    const uid = metadata.annotations?.['kubernetes.io/config.mirror'] ?? metadata.uid;
    keepRestartCounts(node, uid, status);
    if (status.podIP !== undefined && spec?.hostNetwork !== true)
      reserveAddress(node, `${metadata.namespace}/${metadata.name}/${uid}`, status.podIP);
  }
}
