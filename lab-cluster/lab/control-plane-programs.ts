// The programs of the control plane. A provider runs them as services of its machine, kubeadm in static pods.
import type { Addon } from '../addons/addon.ts';
import { NO_SETTINGS, type PodSecuritySettings, readPodSecuritySettings } from '../apiserver/admission/pod-security/configuration.ts';
import type { AuditLog } from '../apiserver/audit/audit-record.ts';
import { startApiServer } from '../apiserver/server.ts';
import type { Server } from '../apiserver/server-state.ts';
import { stampResourceVersion } from '../apiserver/storage/storage.ts';
import { createNetTransport } from '../client/net-transport.ts';
import { storageObjects } from '../cloud/csi/disk-driver.ts';
import { startControllerManager } from '../controllers/manager.ts';
import { startEtcdMember } from '../etcd/member.ts';
import { serveApiPort } from '../network/api-port.ts';
import type { ComponentContainer } from '../node/runtime/component-types.ts';
import { startScheduler } from '../scheduler/scheduler.ts';
import type { Kernel } from '../sim/kernel.ts';
import type { Sim } from '../sim/sim.ts';
import { outboundOf } from './api-outbound.ts';
import { schedulerConfiguration } from './scheduler-configuration.ts';

export const API_SERVER = 'kube-apiserver';
const ETCD_ADDRESS = 'etcd-0:2379';

/** The API server, for reads while the cluster is paused. Undefined until its program has started. */
export interface ApiServerHolder {
  latest: Server | undefined;
}

export interface Signing {
  readonly signerSeed: number;
  readonly rootCertificate?: string;
}

export interface ControlPlaneOptions {
  readonly addons: readonly Addon[];
  readonly api: ApiServerHolder;
  readonly audit: AuditLog;
  readonly signing: Signing;
  readonly compactionIntervalUs: number;
  /** Whether a second controller manager and scheduler stand by. */
  readonly hasRivals: boolean;
  readonly hasCloud: boolean;
}

export interface ControlPlaneProgram {
  readonly process: string;
  /** Called when the process begins. It needs some time before it runs the program. */
  readonly begin?: () => void;
  /** `container`: only in a static pod. */
  readonly run: (sim: Sim, container?: ComponentContainer) => void;
}

export type ControlPlanePrograms = Readonly<
  Record<'etcd' | 'kube-apiserver' | 'kube-controller-manager' | 'kube-scheduler', ControlPlaneProgram>
>;

/** Simplified: with a mistake in its file, a real API server does not start. This one goes on, so that kubectl can still mend the file. */
function podSecurityOf(container: ComponentContainer): PodSecuritySettings {
  const path = /--admission-control-config-file[= ](\S+)/.exec(container.argv.join(' '))?.[1];
  const settings = path === undefined ? NO_SETTINGS : readPodSecuritySettings(path, (file) => container.readFile(file));
  if (typeof settings !== 'string') return settings;
  container.print(`Error: the admission configuration is ignored: ${settings}`);
  return NO_SETTINGS;
}

export function controlPlanePrograms(kernel: Kernel, options: ControlPlaneOptions): ControlPlanePrograms {
  const { addons, api, audit, signing, compactionIntervalUs, hasRivals, hasCloud } = options;
  return {
    etcd: {
      process: 'etcd-0',
      run: (sim) => startEtcdMember(sim, { address: ETCD_ADDRESS, onlyFrom: [API_SERVER], stamp: stampResourceVersion }),
    },
    'kube-apiserver': {
      process: API_SERVER,
      begin: () => void (api.latest = undefined),
      run: (sim, container) => {
        api.latest = startApiServer(sim, {
          etcdAddress: ETCD_ADDRESS,
          audit,
          compactionIntervalUs,
          outbound: outboundOf(kernel, sim),
          providerObjects: hasCloud ? storageObjects : [],
          addons,
          podSecurity: container === undefined ? NO_SETTINGS : podSecurityOf(container),
        });
        serveApiPort(sim, createNetTransport(sim));
      },
    },
    'kube-controller-manager': {
      process: 'kube-controller-manager',
      run: (sim) => startControllerManager(sim, { ...signing, hasRivals }),
    },
    'kube-scheduler': {
      process: 'kube-scheduler',
      run: (sim) =>
        startScheduler(sim, { transport: createNetTransport(sim), hasRivals, configuration: () => schedulerConfiguration(sim) }),
    },
  };
}
