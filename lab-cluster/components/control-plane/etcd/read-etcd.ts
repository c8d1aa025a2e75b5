// Reads the flags and files of a member of etcd. Models server/etcdmain and server/embed. Its data directory is opened
// afterwards.
import { parseIp } from '../../../base/text/ip.ts';
import { type EtcdUrl, etcdUrlOf } from '../running/etcd-connection.ts';
import { ETCD_HEALTH } from '../running/installed-starts.ts';
import { etcdLine } from '../running/program-log.ts';
import type { EtcdStart, StartPlace } from '../running/start-types.ts';
import { bindProblem } from '../serving.ts';
import { begin, fail, fileOf, halfPair, keyPairOf, notSimulatedOf, type Start, type Wording } from '../start.ts';
import { etcdFlags } from './flags.ts';
import type { OpenedFile } from '../running/program-files.ts';

/** Simplified: the members find each other without these, so they are not checked against each other. */
const OF_MEMBERSHIP = ['--initial-cluster', '--initial-cluster-state'];

/** Without a file, Go trusts the authorities of the internet. None of them has signed a certificate of the cluster. */
const PUBLIC_AUTHORITIES: OpenedFile = { installedAt: undefined, text: () => '' };

export function etcdFailed({ sim }: StartPlace): Wording {
  return (problem) => ({ lines: [etcdLine(sim, 'fatal', 'discovery failed', problem)], exitCode: 1 });
}

export function readEtcd(place: StartPlace): EtcdStart {
  const start = begin(etcdFlags, place);
  const { flags, sim } = start;
  const state = flags.text('initial-cluster-state') ?? 'new';
  if (state !== 'new' && state !== 'existing') refuseValue('initial-cluster-state', state, 'invalid value');
  const [urls = [], peers = [], metrics = []] = [
    'listen-client-urls',
    'listen-peer-urls',
    'listen-metrics-urls',
    'advertise-client-urls',
    'initial-advertise-peer-urls',
  ].map((flag) => urlsOf(start, flag));
  const refuse = (problem: string): never =>
    fail(problem, () => ({ lines: [etcdLine(sim, 'warn', 'failed to verify flags', problem)], exitCode: 1 }));
  if (flags.operands.length > 0) refuse(`'${flags.operands[0]}' is not a valid flag`);
  const named = [...urls, ...peers, ...metrics].find(({ host }) => parseIp(host.replace(/^\[|\]$/g, '')) === undefined);
  if (named !== undefined)
    refuse(`expected IP in URL for binding (http${named.isTls ? 's' : ''}://${named.host}:${named.port})`);
  if (urls.length > 0 && flags.text('advertise-client-urls') === undefined)
    refuse('--advertise-client-urls is required when --listen-client-urls is set explicitly');
  const [heartbeat = 100, election = 1000] = [flags.number('heartbeat-interval'), flags.number('election-timeout')];
  if (election < 5 * heartbeat)
    refuse(`--election-timeout[${election}ms] should be at least as 5 times as --heartbeat-interval[${heartbeat}ms]`);
  for (const { host, port } of [...peers, ...urls, ...metrics]) {
    const isTaken = peers.some(
      (peer) => peer.port === port && [...urls, ...metrics].some((url) => url.port === port && url.host === peer.host),
    );
    const problem = isTaken
      ? `listen tcp ${host}:${port}: bind: address already in use`
      : bindProblem(start, host.replace(/^\[|\]$/g, ''), port);
    if (problem !== undefined) fail(problem);
  }
  keyPairOf(start, 'peer-cert-file', 'peer-key-file');
  fileOf(start, 'peer-trusted-ca-file');
  const [certificatePath = '', keyPath = ''] = [flags.text('cert-file'), flags.text('key-file')];
  const hasTls = urls.some(({ isTls }) => isTls);
  if (hasTls && (certificatePath === '' || keyPath === '')) fail(halfPair(certificatePath, keyPath));
  const keys = {
    certificate: hasTls ? keyPairOf(start, 'cert-file', 'key-file') : undefined,
    authorities: hasTls
      ? (fileOf(start, 'trusted-ca-file') ?? (flags.bool('client-cert-auth') === true ? PUBLIC_AUTHORITIES : undefined))
      : undefined,
  };
  const served = urls.length > 0 ? urls : [etcdUrlOf('http://127.0.0.1:2379')];
  return {
    serving: { urls: served, ...keys },
    sockets: [
      ...[...served, ...peers].map(({ host, port, isTls }) => ({
        address: host,
        port,
        ...(isTls ? { isTls } : ETCD_HEALTH),
      })),
      ...metrics.map(({ host, port, isTls }) => ({ address: host, port, ...ETCD_HEALTH, isTls })),
    ],
    notSimulated: notSimulatedOf(start).filter((flag) => !OF_MEMBERSHIP.includes(flag)),
  };
}

function urlsOf({ flags }: Start, flag: string): readonly EtcdUrl[] {
  const value = flags.text(flag) ?? '';
  return (value === '' ? [] : value.split(',')).map((text) => {
    const problem = urlProblem(text.trim());
    return problem === undefined ? etcdUrlOf(text.trim()) : refuseValue(flag, value, problem);
  });
}

function refuseValue(flag: string, value: string, problem: string): never {
  return fail(`invalid value ${JSON.stringify(value)} for flag -${flag}: ${problem}`, (line) => ({
    lines: [line],
    exitCode: 2,
  }));
}

/** Models client/pkg/types.NewURLs. */
function urlProblem(text: string): string | undefined {
  if (/^\d[^/]*:/.test(text)) return `parse "${text}": first path segment in URL cannot contain colon`;
  const [, host, path] = /^(?:https?|unixs?):\/\/([^/]*)(.*)$/.exec(text) ?? [];
  if (host === undefined) return `URL scheme must be http, https, unix, or unixs: ${text}`;
  if (!/:\d+$/.test(host)) return `URL address does not have the form "host:port": ${text}`;
  return path === '' ? undefined : `URL must not contain a path: ${text}`;
}
