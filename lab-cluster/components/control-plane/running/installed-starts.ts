// What the programs find while their command line and their files are as the installer wrote them. It needs no table
// and no key.
import { USUAL_SETTINGS } from '../../apiserver/server-settings.ts';
import { readKubeconfig } from '../../client/credentials/kubeconfig.ts';
import { controllers, controllersOffByDefault } from '../../controllers/registry.ts';
import type { ComponentSocket } from '../../node/runtime/component-types.ts';
import type { ClientSettings } from './api-connection.ts';
import { etcdUrlOf } from './etcd-connection.ts';
import type { ApiServerStart, ControllerManagerStart, EtcdStart, SchedulerStart, StartPlace } from './start-types.ts';

const HEALTH_PATHS = ['/healthz', '/livez', '/readyz'];
export const ETCD_HEALTH = { isTls: false, paths: ['/health', '/livez', '/readyz', '/metrics'], otherStatus: 404 };

export function isStartAsInstalled({ container: { argv }, installedArgv, open }: StartPlace): boolean {
  const isUnchanged = (word: string, index: number): boolean => {
    const path = /=(\/etc\/.*)/.exec(word)?.[1];
    return word === installedArgv[index] && (path === undefined || open(path)?.installedAt === path);
  };
  return argv.length === installedArgv.length && argv.every(isUnchanged);
}

/** The port on which a program of Kubernetes answers probes. */
export function secureSocket(address: string, port: number): ComponentSocket {
  return { address, port, isTls: true, paths: HEALTH_PATHS, otherStatus: 403 };
}

export function installedEtcd(place: StartPlace): EtcdStart {
  const file = (flag: string) => place.open(valueOf(place, flag));
  const urls = valueOf(place, 'listen-client-urls').split(',').map(etcdUrlOf);
  return {
    sockets: [
      ...urls.map(({ host, port }) => ({ address: host, port, isTls: true })),
      { address: place.sim.machine.address, port: 2380, isTls: true },
      { address: '127.0.0.1', port: 2381, ...ETCD_HEALTH },
    ],
    notSimulated: [],
    serving: { urls, certificate: file('cert-file'), authorities: file('trusted-ca-file') },
  };
}

export function installedApiServer(place: StartPlace): ApiServerStart {
  const file = (flag: string) => place.open(valueOf(place, flag));
  return {
    sockets: [secureSocket('0.0.0.0', 6443)],
    notSimulated: [],
    settings: { ...USUAL_SETTINGS, argv: place.installedArgv },
    certificate: file('tls-cert-file'),
    clientAuthorities: file('client-ca-file'),
    etcdServers: valueOf(place, 'etcd-servers').split(','),
    etcdKeys: { certificate: file('etcd-certfile'), authorities: file('etcd-cafile') },
  };
}

export function installedControllerManager(place: StartPlace): ControllerManagerStart {
  return {
    sockets: [secureSocket('127.0.0.1', 10257)],
    notSimulated: [],
    controllers: [...controllers, ...controllersOffByDefault],
    client: installedClient(place, valueOf(place, 'kubeconfig')),
  };
}

export function installedScheduler(place: StartPlace): SchedulerStart {
  return {
    sockets: [secureSocket('127.0.0.1', 10259)],
    notSimulated: [],
    client: installedClient(place, valueOf(place, 'kubeconfig')),
  };
}

export function installedClient({ open }: StartPlace, path: string): ClientSettings {
  const file = open(path);
  let read: ReturnType<ClientSettings['credentials']> | undefined;
  return {
    credentials: () => (read ??= readKubeconfig(() => file?.text(), path)),
    isAsInstalled: true,
    usesServiceAccounts: true,
  };
}

function valueOf({ installedArgv }: StartPlace, flag: string): string {
  return installedArgv.find((word) => word.startsWith(`--${flag}=`))?.slice(flag.length + 3) ?? '';
}
