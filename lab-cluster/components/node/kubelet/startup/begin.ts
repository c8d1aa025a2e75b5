// The first moment of a kubelet: it reads its flags and files, writes what it finds to the journal, and ends or
// connects.
import { machineRelease, runAs } from '../../../../api/shared/releases/process-release.ts';
import type { Release } from '../../../../api/shared/releases/release.ts';
import type { Context, Sim } from '../../../../base/sim/sim.ts';
import type { Transport } from '../../../client/client.ts';
import { gateNotes } from '../../../client/settings/feature-gates.ts';
import { reportNotSimulated } from '../../../client/settings/not-simulated.ts';
import { ApiConnection } from '../../api-connection.ts';
import { logValue } from '../../component-configuration.ts';
import { daemonFailed } from '../../decisions.ts';
import { printToJournal, writeJournal } from '../../journal.ts';
import { CONFIGURATION_FILE } from '../../pod-volumes.ts';
import { pauseFlags } from '../../systemd/installed-units.ts';
import type { KubeletOptions } from '../options.ts';
import type { KubeletConfiguration } from '../settings.ts';
import { forgetTrouble, reportTrouble } from '../trouble.ts';
import { CLIENT_CA_FILE, installedSettings } from './installed-configuration.ts';
import { KUBECONFIG, kubeletMachine } from './kubelet-machine.ts';
import { type KubeletMachine, planStart, type StartPlan } from './start-plan.ts';
import { requestCertificate } from './tls-bootstrap.ts';

export interface Begun {
  /** The given options, with what the flags and files say. */
  readonly options: KubeletOptions;
  readonly settings: KubeletConfiguration;
}

const USUAL_FLAGS = [
  '--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf',
  `--kubeconfig=${KUBECONFIG}`,
  `--config=${CONFIGURATION_FILE}`,
];

/** Ends the span `start`. Undefined if the kubelet has ended. */
export function begin(sim: Sim, given: KubeletOptions, start: Context): Begun | undefined {
  const machine = kubeletMachine(sim);
  const print = (line: string): void => printToJournal(sim, 'kubelet', () => line);
  runAs(sim, machine.release);
  forgetTrouble(sim.machine);
  const plan =
    usualPlan(given.argv, machine, machineRelease(sim.machine)) ??
    planStart(given.argv, machine, (level, place, message, error) =>
      writeJournal(sim, 'kubelet', level, place, () => `"${message}" err=${logValue(error)}`),
    );
  if (typeof plan === 'string') {
    failStart(sim, given, plan, start);
    return undefined;
  }
  sim.trace.end(start);
  if (plan.type === 'exit') {
    for (const line of plan.lines) print(line);
    given.exit(plan.exitCode, start);
    return undefined;
  }
  const { nodeName, settings, labels } = plan;
  const { version } = plan.release;
  runAs(sim, plan.release);
  writeJournal(sim, 'kubelet', 'I', 'server.go:529', () => `"Kubelet version" kubeletVersion="${version}"`);
  reportNotSimulated(sim, plan.notSimulated, print);
  const options: KubeletOptions = Object.assign({}, given, {
    nodeName,
    version,
    transport: connect(sim, given, plan, start),
    trustsApiServer: trustsCluster(settings, machine),
    registerLabels: labels,
    givenFields: plan.fields,
    taints: [...(given.taints ?? []), ...settings.registerWithTaints],
    ...(settings.providerID !== '' && { providerId: settings.providerID }),
  });
  return { options, settings };
}

/** Ends the span `start`, from which `why` learns the error, and the process. */
export function failStart(sim: Sim, { exit }: KubeletOptions, error: string, start: Context): void {
  const code = error.startsWith('panic: ') ? 2 : 1;
  if (code === 2) printToJournal(sim, 'kubelet', () => error);
  else writeJournal(sim, 'kubelet', 'E', 'run.go:72', () => `"command failed" err=${logValue(error)}`);
  sim.trace.end(start, { ...daemonFailed({ at: 'program', error }), code: 1 });
  exit(code, start);
}

/** A kubelet that is as installed reads nothing, so that a cluster starts fast. */
function usualPlan(argv: readonly string[], machine: KubeletMachine, release: Release): StartPlan | undefined {
  const { socket, hostname, hasSwap, isAsInstalled } = machine;
  const flags = argv.slice(1).filter((word) => word !== `--container-runtime-endpoint=unix://${socket}`);
  const isUsual =
    machine.release.version === release.version &&
    flags.join(' ') === [...USUAL_FLAGS, ...pauseFlags(release)].join(' ');
  if (hasSwap || !isUsual || ![CONFIGURATION_FILE, CLIENT_CA_FILE, KUBECONFIG].every(isAsInstalled)) return undefined;
  const settings = installedSettings(socket);
  return {
    type: 'start',
    release,
    nodeName: hostname,
    settings,
    labels: {},
    access: { type: 'installed' },
    notSimulated: gateNotes(release),
  };
}

function connect(sim: Sim, { transport }: KubeletOptions, { access, nodeName }: StartPlan, start: Context): Transport {
  if (access.type === 'installed') return transport;
  const onCheck = (problem: string | undefined): void =>
    reportTrouble(sim, 'kubelet_node_status.go:107', 'Unable to register node with API server', problem);
  const connection = new ApiConnection(
    sim,
    transport,
    access.type === 'kubeconfig' ? access.credentials : undefined,
    onCheck,
  );
  if (access.type === 'none')
    reportTrouble(sim, 'server.go:647', 'Standalone mode, no API client', 'it has no flag --kubeconfig');
  if (access.type === 'bootstrap')
    sim.spawn(requestCertificate(sim, { ...access, nodeName, transport, connection }, start));
  return connection;
}

/**
 * Simplified: the API server's client certificate counts as valid if the file has the authority that the machine has in
 * ca.crt.
 */
function trustsCluster({ authentication }: KubeletConfiguration, { read }: KubeletMachine): boolean {
  const path = authentication.x509.clientCAFile;
  if (path === '' || path === CLIENT_CA_FILE) return path !== '';
  const authority = read(CLIENT_CA_FILE);
  return authority === undefined || read(path)?.includes(authority.trim()) === true;
}
