// Reads the command lines of a control plane that stands in for the real programs on the user's computer. Each function
// throws an error for a mistake, in the words of the real program.
import { releaseOf, runAs } from '../../api/shared/releases/process-release.ts';
import type { GateSwitches, Release } from '../../api/shared/releases/release.ts';
import { invariant } from '../../base/sim/invariant.ts';
import { createKernel } from '../../base/sim/kernel.ts';
import type { Sim } from '../../base/sim/sim.ts';
import type { ServerSettings } from '../apiserver/server-settings.ts';
import { type Exit, type Flags, readFlags } from '../client/settings/read-flags.ts';
import { settingsIn, settingsOf, type SettingsTable } from '../client/settings/table.ts';
import type { Controller } from '../controllers/define-controller.ts';
import { apiServerFlags } from './apiserver/flags.ts';
import { readApiServer } from './apiserver/read-api-server.ts';
import { chosenControllers } from './controller-manager/read-controller-manager.ts';
import { etcdFlags } from './etcd/flags.ts';
import type { StartPlace } from './running/start-types.ts';

export interface Computer extends Required<Pick<StartPlace, 'openLog'>> {
  readonly dateMs: number;
  /** Undefined if there is no such file. */
  readonly readFile: (path: string) => string | undefined;
  readonly print: (line: string) => void;
}

export interface CommandLine {
  readonly flags: Flags;
  /** The flags and settings that have no effect. */
  readonly ignored: readonly string[];
}

/** These take effect only in a static pod. */
const ONLY_IN_PODS =
  /^(?:etcd-(?:ca|cert|key)file|audit-log-max(?:backup|size)|encryption-provider-config-automatic-reload)$/;

export const standalone = { exitOf, apiServer, etcd, controllers };

/** What the program prints if its command line alone ends it, as with --version or an unknown flag. */
function exitOf(argv: readonly string[], release: Release): Exit | undefined {
  const read =
    argv[0] === 'etcd'
      ? readFlags(etcdFlags, argv, { version: 'simulated by kubelab' })
      : readFlags(settingsIn(apiServerFlags, release), argv, release);
  return read.type === 'exit' ? read : undefined;
}

function apiServer(
  argv: readonly string[],
  release: Release,
  computer: Computer,
): CommandLine & { readonly settings: ServerSettings; readonly featureGates: GateSwitches } {
  const sim = processAt(computer.dateMs);
  runAs(sim, release);
  const { settings, notSimulated } = readApiServer({
    sim,
    container: { argv, variable: () => '', mounted: () => undefined, print: computer.print },
    open(path) {
      const text = computer.readFile(path);
      return text === undefined ? undefined : { installedAt: undefined, text: () => text };
    },
    openOnHost: () => undefined,
    openLog: computer.openLog,
    installedArgv: [],
  });
  const flags = flagsOf(settingsIn(apiServerFlags, release), argv);
  const [issuer = settings.issuer, ...otherIssuers] = flags.list('service-account-issuer') ?? [];
  const ignored = [
    ...notSimulated.filter((flag) => flag !== '--cert-dir' && flag !== '--service-account-issuer'),
    ...otherIssuers.map((other) => `--service-account-issuer=${other}`),
    ...givenFlags(apiServerFlags, flags, (name) => ONLY_IN_PODS.test(name)),
  ];
  // Simulated components count as clients with a certificate, also without --client-ca-file.
  return {
    flags,
    ignored,
    featureGates: releaseOf(sim).switches,
    settings: { ...settings, issuer, acceptsCertificates: true },
  };
}

function etcd(argv: readonly string[]): CommandLine {
  const flags = flagsOf(etcdFlags, argv);
  return { flags, ignored: givenFlags(etcdFlags, flags, (name) => name !== 'listen-client-urls') };
}

/** `words` are as in --controllers. */
function controllers(words: readonly string[], release: Release): readonly Controller[] {
  const missing: string[] = [];
  const chosen = chosenControllers(words, release, missing);
  if (missing.length > 0) throw new Error(`kubelab does not simulate ${missing.join(', ')}`);
  return chosen;
}

function flagsOf(table: SettingsTable, argv: readonly string[]): Flags {
  const flags = readFlags(table, argv);
  if (flags.type === 'exit') throw new Error(flags.lines.join('\n'));
  return flags;
}

function givenFlags(table: SettingsTable, flags: Flags, isWanted: (name: string) => boolean): readonly string[] {
  return settingsOf(table).flatMap(({ name }) =>
    isWanted(name) && flags.text(name) !== undefined ? [`--${name}`] : [],
  );
}

/** The readers take their date and address from a process, and the cluster does not exist yet. */
function processAt(calendarMs: number): Sim {
  const kernel = createKernel({ seed: 1, calendarMs });
  let started: Sim | undefined;
  kernel.start(kernel.machine('computer', '127.0.0.1'), { name: 'kube-apiserver', run: (sim) => void (started = sim) });
  kernel.step();
  invariant(started !== undefined, () => 'the process has not started with the first event');
  return started;
}
