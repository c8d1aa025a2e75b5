// Says how other users of the computer could get into a served cluster, and how to prevent it.
import { readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import type { KeyRisk } from '../index.ts';
import { STATE_FILE } from '../host/node/disk/data-directory.ts';

const KEY_RISKS: Readonly<Record<KeyRisk, string>> = {
  guessable:
    'the keys of this saved cluster can be guessed, so another user of this computer can become its administrator',
  shared:
    'the keys of this cluster are in a session file, so another user of this computer with that file can become its administrator',
};

export const PLAIN_ETCD_WARNING =
  "etcd's port has no TLS and no password, so another user of this computer can become the cluster's administrator. " +
  'With --etcd-tls, clients need a certificate';

export function keyWarning(risk: KeyRisk): string {
  return `${KEY_RISKS[risk]}. Start once with --new-keys to replace them: tokens and certificates that the cluster has issued then end`;
}

export function refusedCallWarning(port: number): string {
  return (
    `the cluster wants to call port ${port} of this computer, for a webhook or an APIService. Nothing was sent, because it has ` +
    `objects from a session file or import. To allow it, start with --allow-ports ${port}`
  );
}

/**
 * kubelab creates its files for their owner alone, but a copy can have other modes. Windows has access lists instead.
 */
export function modeWarnings(dir: string): readonly string[] {
  if (process.platform === 'win32') return [];
  const allows = (file: string, bits: number): boolean =>
    ((statSync(file, { throwIfNoEntry: false })?.mode ?? 0) & bits) !== 0;
  const advice = `so they can become the cluster's administrator. Run: chmod -R go-rwx '${dir}'`;
  if (allows(dir, 0o002)) return [`other users of this computer can replace the keys in ${dir}, ${advice}`];
  if (!allows(dir, 0o011)) return [];
  const open = readdirSync(dir).filter(
    (name) => (name === STATE_FILE || name.endsWith('.key')) && allows(path.join(dir, name), 0o044),
  );
  return open.length === 0
    ? []
    : [`other users of this computer can read ${open.sort().join(', ')} in ${dir}, ${advice}`];
}
