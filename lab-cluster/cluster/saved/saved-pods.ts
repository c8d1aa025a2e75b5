// Gives the pods of a continued cluster the addresses and restart counts that their stored status has.
// Simplified: a real reboot changes both. But the user has only reloaded the editor, and has rebooted no node.
import type { Pod } from '../../api/core/pod/types.ts';
import type { Micros } from '../../base/sim/sim.ts';
import type { SavedData } from '../../components/etcd/saved-data.ts';
import type { SavedVolumes } from '../../unix/files/saved-entries.ts';
import { reserveAddress } from '../../components/network/cni.ts';
import { resumeContainers } from '../../components/node/kubelet/resumed-containers.ts';
import type { Machines } from '../wiring/machines.ts';
import { EMPTY_DIR } from './saved-volumes.ts';

/** The name of an empty saved file. In a state without it, the pods get new addresses. */
export const SAME_PODS = 'same pods';

/** The parts of a saved state that concern pods. */
interface SavedParts {
  readonly timeUs: Micros;
  readonly etcd: SavedData;
  readonly files: Readonly<Record<string, string>>;
  readonly volumes: SavedVolumes;
}

/** Call this before any process starts. */
export function loadPods({ nodes }: Machines, { etcd: { keys }, files, volumes, timeUs }: SavedParts): void {
  const keepsAddresses = SAME_PODS in files;
  const byName = new Map(nodes.map((node) => [node.name, node]));
  for (const { key, value } of keys) {
    // An encrypted value is a text, which has none of these fields.
    const { metadata, spec, status } = ((key.startsWith('/registry/pods/') && value) || {}) as Partial<Pod>;
    const node = byName.get(spec?.nodeName ?? '');
    if (node === undefined || metadata === undefined || spec === undefined) continue;
    if (status?.phase !== 'Running' && status?.phase !== 'Pending') continue;
    // The kubelet knows a static pod by another UID than its mirror pod has.
    const uid = metadata.annotations?.['kubernetes.io/config.mirror'] ?? metadata.uid;
    resumeContainers(
      node,
      uid,
      { spec, status, hasFilesIn: (name) => `${EMPTY_DIR}${uid}/${name}` in volumes },
      timeUs,
    );
    if (keepsAddresses && status.podIP !== undefined && spec.hostNetwork !== true)
      reserveAddress(node, `${metadata.namespace}/${metadata.name}/${uid}`, status.podIP);
  }
}
