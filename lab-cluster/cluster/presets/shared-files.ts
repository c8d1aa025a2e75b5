// The files that all control-plane nodes must have in common. Models `kubeadm init --upload-certs` and
// `kubeadm join --control-plane`.
import { KEY_SLOT } from '../../api/core/service-account/token.ts';
import { ADDON_RECORD } from '../../components/apiserver/bootstrap/install-addons.ts';
import { slot } from '../../base/sim/machine.ts';
import { createRng } from '../../base/sim/rng.ts';
import type { Machines } from '../wiring/machines.ts';
import { PKI_DATES } from '../saved/saved-certificates.ts';

/**
 * Creates the key that signs tokens, unless a saved cluster has one, and gives it to all nodes. Call this before any
 * process starts.
 */
export function createSharedFiles(machines: Machines, seed: number): void {
  slot(machines.controlPlane.disk, KEY_SLOT, () => createRng(seed, KEY_SLOT).uuid());
  shareFiles(machines);
}

/** Copies the files of the oldest node to the others. */
export function shareFiles({ controlPlane, controlPlanes }: Machines): void {
  for (const name of [KEY_SLOT, ADDON_RECORD, PKI_DATES]) {
    const content = controlPlane.disk.get(name);
    if (content !== undefined) for (const { disk } of controlPlanes) disk.set(name, content);
  }
}
