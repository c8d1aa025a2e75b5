// The program in the container of kube-proxy: reads its flags and files, writes its log, and starts the proxier.
// Models cmd/kube-proxy/app/server.go.
import { installedRelease, runAs } from '../../../api/shared/releases/process-release.ts';
import { releaseOfVersion } from '../../../api/shared/releases/release.ts';
import type { Transport } from '../../client/client.ts';
import { findServer } from '../../client/credentials/handshake.ts';
import { gateNotes } from '../../client/settings/feature-gates.ts';
import { reportNotSimulated } from '../../client/settings/not-simulated.ts';
import type { Sim } from '../../../base/sim/sim.ts';
import { logValue } from '../component-configuration.ts';
import type { ComponentContainer } from '../runtime/component-types.ts';
import { type KubeProxyOptions, startKubeProxy } from './kube-proxy.ts';
import { planProxy, type ProxyPlan } from './start-plan.ts';

const FOLDER = '/var/lib/kube-proxy';
/**
 * Simplified: without a `clusterCIDR`, rules are written for this range. Upstream leaves them out, with the same
 * effect.
 */
const EVERYWHERE = '0.0.0.0/0';

/** The latest kube-proxy of each machine that could not find its API server. */
const disconnected = new WeakMap<Sim['machine'], Sim>();

/** Whether the machine's kube-proxy runs without an API server, so that it will never write any rules. */
export function isProxyDisconnected(machine: Sim['machine']): boolean {
  return disconnected.get(machine)?.isAlive() === true;
}

/** `installed`: the files of its ConfigMap as the presets write them, by their name. */
export function runKubeProxy(
  sim: Sim,
  transport: Transport,
  container: ComponentContainer,
  installed: Readonly<Record<string, string>>,
): void {
  const { argv, readFile, print, ended } = container;
  const [, month, day, time] =
    /^\d+-(\d+)-(\d+)T([\d:.]+)/.exec(sim.clock.calendar.microTimestamp(sim.clock.nowUs)) ?? [];
  const log = (level: 'I' | 'E', place: string, text: string): void =>
    print(`${level}${month}${day} ${time}       1 ${place}] ${text}`);
  const release = releaseOfVersion(container.imageTag) ?? installedRelease(sim).withDefaultGates;
  runAs(sim, release);
  const plan = usualPlan(sim, container, installed) ?? planProxy(argv, readFile, release);
  if (typeof plan === 'string') {
    log('E', 'run.go:72', `"command failed" err=${logValue(plan)}`);
    return ended(sim.startedBy, 1);
  }
  if (plan.type === 'exit') {
    for (const line of plan.lines) print(line);
    return ended(sim.startedBy, plan.exitCode);
  }
  const { settings, warning, ignored, server } = plan;
  runAs(sim, plan.release);
  if (warning !== undefined)
    log('I', 'options.go:498', `"Using lenient decoding as strict decoding failed" err=${logValue(warning)}`);
  reportNotSimulated(sim, plan.notSimulated, print);
  if (ignored.length > 0) print(`kubelab: with --config, kube-proxy ignores ${ignored.join(', ')}, as a real one does`);
  const problem = addressProblem(sim, server);
  if (problem !== undefined) {
    disconnected.set(sim.machine, sim);
    const error = `failed to list *v1.Service: Get "${server}/api/v1/services": ${problem}`;
    return log('E', 'reflector.go:205', `"Failed to watch" err=${logValue(error)}`);
  }
  log('I', 'server.go:219', `"Successfully retrieved NodeIPs" NodeIPs=["${sim.machine.address}"]`);
  log('I', 'server_linux.go:132', `"Using ${settings.mode} Proxier"`);
  if (!plan.namesMode && release.has('ExplicitProxyMode'))
    print(
      'kubelab: a real kube-proxy warns that no mode is set, because the default will change from iptables to nftables',
    );
  const advice = adviceFor(plan);
  if (advice !== undefined) log('E', 'server_linux.go:193', `"${advice.note}"`);
  log('I', 'server.go:527', `"Version info" version="${release.version}"`);
  log('I', 'config.go:200', '"Starting service config controller"');
  log('I', 'config.go:106', '"Starting endpoint slice config controller"');
  startKubeProxy(sim, {
    nodeName: plan.hostname || sim.machine.name,
    transport,
    settings,
    advice,
    exit(ctx, message) {
      log('I', 'node.go:197', message);
      ended(ctx, 1);
    },
    clusterCidr: plan.clusterCidr || EVERYWHERE,
  });
}

function adviceFor({ release, settings }: ProxyPlan): KubeProxyOptions['advice'] {
  if (settings.mode !== 'ipvs' || !release.has('IpvsDeprecated')) return undefined;
  return {
    reason: 'IPVSDeprecation',
    note: "The ipvs proxier is now deprecated and may be removed in a future release. Please use 'nftables' instead.",
  };
}

/** With the installed flags and files kube-proxy parses nothing, so that a cluster starts fast. */
function usualPlan(
  sim: Sim,
  { argv, readFile, imageTag }: ComponentContainer,
  installed: Readonly<Record<string, string>>,
): ProxyPlan | undefined {
  const [configuration = '', kubeconfig = ''] = ['config.conf', 'kubeconfig.conf'].map((name) =>
    readFile(`${FOLDER}/${name}`),
  );
  const serverLine = /(?<=server: )\S+/;
  const release = installedRelease(sim);
  const isUsual =
    imageTag === release.version &&
    argv.slice(1).join(' ') === `--config=${FOLDER}/config.conf --hostname-override=${sim.machine.name}` &&
    configuration === installed['config.conf'] &&
    kubeconfig.replace(serverLine, '') === installed['kubeconfig.conf']?.replace(serverLine, '');
  if (!isUsual) return undefined;
  const [clusterCidr = '', server = ''] = [
    /(?<=clusterCIDR: )\S+/.exec(configuration)?.[0],
    serverLine.exec(kubeconfig)?.[0],
  ];
  const ofRelease = { release, namesMode: release.has('ExplicitProxyMode'), notSimulated: gateNotes(release) };
  return {
    type: 'start',
    ...ofRelease,
    settings: { mode: 'iptables' },
    hostname: '',
    clusterCidr,
    server,
    ignored: [],
  };
}

/**
 * Simplified: it checks the server's address once, and not its certificate. kube-proxy always sends its requests as its
 * usual user.
 */
function addressProblem({ machine }: Sim, server: string): string | undefined {
  if (server === '') return undefined;
  const [, host, port = '443'] = /^https:\/\/([\w.-]+)(?::(\d{1,5}))?\/?$/.exec(server) ?? [];
  if (host === undefined) return 'the server must be an https URL';
  const found = findServer(machine, host, Number(port));
  return found.ok ? undefined : found.problem;
}
