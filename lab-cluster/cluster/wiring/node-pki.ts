// Gives a cluster its authorities, and its nodes their certificates and kubeconfigs. It computes no key: that waits for
// a reader.
import { KEY_SLOT } from '../../api/core/service-account/token.ts';
import { type Machine, slot } from '../../base/sim/machine.ts';
import { createRng } from '../../base/sim/rng.ts';
import { setServerFinder, shareServerFinder } from '../../components/client/credentials/handshake.ts';
import { API_PORT, PRESET_NETWORK } from '../../components/kubeadm/installed/cluster-configuration.ts';
import { ClusterPki, clusterPkiOf, setClusterPki } from '../../components/kubeadm/pki/cluster-pki.ts';
import {
  controlPlanePki,
  installedPair,
  kubeletPki,
  type PkiFiles,
} from '../../components/kubeadm/pki/installed-pki.ts';
import { certificateProfiles, type NodeNames } from '../../components/kubeadm/pki/profiles.ts';
import { datesAt, PKI_DATES } from '../saved/saved-certificates.ts';
import type { NetworkSources } from './cluster-network.ts';
import type { Signing } from './control-plane-programs.ts';
import type { Machines } from './machines.ts';
import { serverFinder } from './server-finder.ts';

/** Call this after a saved state was loaded, and before any node starts. */
export function setUpPki(
  { kernel, machines }: NetworkSources,
  { signerSeed, keySecret, rootCertificate }: Signing,
): void {
  const { createdMs, renewedMs } = datesAt(
    machines.controlPlane.disk.get(PKI_DATES),
    kernel.calendar.dateUs(kernel.nowUs) / 1000,
  );
  for (const { disk } of machines.controlPlanes) disk.set(PKI_DATES, `${createdMs} ${renewedMs}`);
  const tokenKey = (): string =>
    keySecret === undefined
      ? slot(machines.controlPlane.disk, KEY_SLOT, () => createRng(signerSeed, KEY_SLOT).uuid())
      : `${keySecret}/${KEY_SLOT}`;
  const pki = new ClusterPki({ signerSeed, keySecret, createdMs, renewedMs, tokenKey });
  const apiServer = (machine: Machine): string => {
    const node = namesOf(machines, machine);
    return installedPair(pki, node, 'apiserver', certificateProfiles(node).apiserver).certificate;
  };
  setClusterPki(machines.laptop, pki);
  setServerFinder(
    machines.laptop,
    serverFinder(machines, { authority: () => pki.authority('ca').certificate, apiServer, rootCertificate }),
  );
  for (const machine of machines.controlPlanes) sharePki(machines, machine);
}

export function sharePki({ laptop }: Machines, machine: Machine): void {
  setClusterPki(machine, clusterPkiOf(laptop));
  shareServerFinder(laptop, machine);
}

export function pkiFiles(machines: Machines, machine: Machine): PkiFiles {
  const [pki, node] = [clusterPkiOf(machines.laptop), namesOf(machines, machine)];
  if (machines.workers.includes(machine)) return kubeletPki(pki, node);
  return { ...kubeletPki(pki, node), ...controlPlanePki(pki, { ...node, hasMember: machines.etcd.includes(machine) }) };
}

function namesOf({ loadBalancer, controlPlane, workers }: Machines, machine: Machine): NodeNames {
  const front = loadBalancer ?? (workers.includes(machine) ? controlPlane : undefined);
  const { serviceSubnet } = PRESET_NETWORK;
  return {
    nodeName: machine.name,
    advertiseAddress: machine.address,
    endpoint: front && `${front.address}:${API_PORT}`,
    serviceSubnet,
  };
}
