// Decides whether an API server reaches a member of etcd: the URL, and the certificates of both sides. The errors are
// those of gRPC.
import type { Machine } from '../../../base/sim/machine.ts';
import { certificateProblem } from '../../../base/x509/verify.ts';
import { clusterPkiOf } from '../../kubeadm/pki/cluster-pki.ts';
import { haveInstalledCertificatesExpired, isInstalledAs, type OpenedFile } from './program-files.ts';

export interface EtcdUrl {
  readonly isTls: boolean;
  readonly host: string;
  readonly port: number;
}

/** For a member, `authorities` verify its clients. Without them it accepts all. */
export interface EtcdKeys {
  readonly certificate: OpenedFile | undefined;
  readonly authorities: OpenedFile | undefined;
}

export interface EtcdServing extends EtcdKeys {
  readonly urls: readonly EtcdUrl[];
}

export const ETCD_PORT = 2379;
const SERVING = 'etcdServing';

export function announceEtcd({ kernel }: Machine, serving: EtcdServing): void {
  kernel.set(SERVING, serving);
}

/** Undefined for a member that runs in no static pod, or has never started. */
export function announcedEtcd({ kernel }: Machine): EtcdServing | undefined {
  return kernel.get(SERVING) as EtcdServing | undefined;
}

/** A text without a scheme counts as HTTPS. */
export function etcdUrlOf(text: string): EtcdUrl {
  const [, scheme, host = '', port = 0] = /^(?:(\w+):\/\/)?([^/]*?)(?::(\d+))?\/?$/.exec(text) ?? [];
  return { isTls: scheme !== 'http', host: host === 'localhost' ? '127.0.0.1' : host, port: Number(port) };
}

export interface EtcdDial {
  readonly from: Machine;
  /** The machine at the URL, if it has a member. */
  readonly to: Machine | undefined;
  readonly url: EtcdUrl;
  readonly keys: EtcdKeys;
}

export function etcdDialProblem(dial: EtcdDial, dateMs: number): string | undefined {
  const { from, to, url, keys } = dial;
  const serving = to && announcedEtcd(to);
  const host = url.host === to?.name ? to.address : url.host;
  const urls = serving?.urls ?? (to === undefined ? [] : [{ isTls: true, host, port: ETCD_PORT }]);
  const listener = urls.find((each) => each.port === url.port && (each.host === host || each.host === '0.0.0.0'));
  if (listener === undefined)
    return `transport: Error while dialing: dial tcp ${host}:${url.port}: connect: connection refused`;
  if (!url.isTls) return listener.isTls ? 'error reading server preface: EOF' : undefined;
  if (!listener.isTls) return 'transport: authentication handshake failed: EOF';
  const trusts = ({ authorities }: EtcdKeys): boolean => isInstalledAs(authorities, 'pki/etcd/ca.crt');
  const isUsualClient = trusts(keys) && isInstalledAs(keys.certificate, 'pki/apiserver-etcd-client.crt');
  const isUsualMember =
    serving === undefined || (trusts(serving) && isInstalledAs(serving.certificate, 'pki/etcd/server.crt'));
  return isUsualClient && isUsualMember && !haveInstalledCertificatesExpired(from, dateMs)
    ? undefined
    : tlsProblem(dial, serving, dateMs);
}

/** Simplified: a member outside a static pod has a valid certificate of the installed authority. */
function tlsProblem(
  { from, url: { host }, keys }: EtcdDial,
  serving: EtcdServing | undefined,
  dateMs: number,
): string | undefined {
  const trusted = keys.authorities?.text() ?? '';
  const authorities =
    serving === undefined ? clusterPkiOf(from).authority('etcd/ca').certificate : serving.authorities?.text();
  const unknown = trusted.includes(authorities?.trim() ?? '')
    ? undefined
    : 'x509: certificate signed by unknown authority';
  const ofMember = serving
    ? certificateProblem(serving.certificate?.text() ?? '', { authorities: trusted, dateMs, use: 'server', host })
    : unknown;
  if (ofMember !== undefined)
    return `transport: authentication handshake failed: tls: failed to verify certificate: ${ofMember}`;
  if (authorities === undefined) return undefined;
  const ofClient =
    keys.certificate && certificateProblem(keys.certificate.text(), { authorities, dateMs, use: 'client' });
  if (keys.certificate !== undefined && ofClient === undefined) return undefined;
  const alert = ofClient?.includes('expired') === true ? 'expired certificate' : 'certificate required';
  return `error reading server preface: remote error: tls: ${alert}`;
}
