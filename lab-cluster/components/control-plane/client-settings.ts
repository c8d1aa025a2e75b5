// The kubeconfigs and the port of the controller manager and of the scheduler.
import { readKubeconfig } from '../client/credentials/kubeconfig.ts';
import type { ComponentSocket } from '../node/runtime/component-types.ts';
import type { ClientSettings } from './running/api-connection.ts';
import { installedClient } from './running/installed-starts.ts';
import { isInstalledAs } from './running/program-files.ts';
import { listen } from './serving.ts';
import { fail, fileOf, keyPairOf, type Start } from './start.ts';

const NO_CONFIGURATION =
  'invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable';

/** `own`: the name of the file that the installer writes for this program. */
export function clientOf(start: Start, path: string, own: string, prefix = ''): ClientSettings {
  if (path === '') fail(NO_CONFIGURATION);
  const master = start.flags.text('master') ?? '';
  if (master === '' && isInstalledAs(start.open(path), own)) return installedClient(start, path);
  const read = readKubeconfig((file) => start.open(file)?.text(), path);
  if (!read.ok) fail(prefix + read.problem);
  const value = { ...read.value, server: master || read.value.server };
  return { credentials: () => ({ ok: true, value }), isAsInstalled: false, usesServiceAccounts: true };
}

export function checkElection({ flags }: Start): void {
  const [lease = 15_000, renewal = 10_000] = [
    flags.durationMs('leader-elect-lease-duration'),
    flags.durationMs('leader-elect-renew-deadline'),
  ];
  if (flags.bool('leader-elect') !== false && lease <= renewal)
    fail("couldn't create leader elector: leaseDuration must be greater than renewDeadline");
}

/** The port for probes, with the files by which it checks its clients. */
export function delegatingSocket(start: Start, usualPort: number, own: string): ComponentSocket {
  const socket = listen(start, usualPort);
  keyPairOf(start, 'tls-cert-file', 'tls-private-key-file');
  for (const [step, times] of [
    ['authentication', 2],
    ['authorization', 1],
  ] as const) {
    const path = start.flags.text(`${step}-kubeconfig`) ?? '';
    if (path !== '') clientOf(start, path, own, `failed to get delegated ${step} kubeconfig: `.repeat(times));
  }
  fileOf(start, 'client-ca-file', (problem) => `unable to load client CA provider: ${problem}`);
  fileOf(
    start,
    'requestheader-client-ca-file',
    (problem) => `unable to create request header authentication config: ${problem}`,
  );
  return socket;
}
