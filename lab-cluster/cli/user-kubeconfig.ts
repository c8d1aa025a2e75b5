// Adds the entries of a server to the user's kubeconfig while the server runs.
import { readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import path from 'node:path';
import { parse } from 'yaml';
import { decodeText, encodeLike, EncodingError } from '../base/text/file-text.ts';
import type { Serving } from '../host/gateway.ts';
import { isAlive } from '../host/node/disk/directory-lock.ts';
import { addCluster, hasNoEntries, type ClusterAccess, type Owner, removeCluster } from './kubeconfig-merge.ts';
import { changeLocked } from './locked-file.ts';

/**
 * Authorities of the clusters that this process serves. The process number alone cannot tell whether an entry of this
 * process is stale.
 */
const served = new Set<string>();

/** What a server has added to a kubeconfig. It is plain data, so that another thread can remove it. */
export interface KubeconfigEntries {
  readonly file: string;
  readonly name: string;
  readonly access: ClusterAccess;
  /** The whole file with these entries, and what it should be without them. */
  readonly written: Uint8Array;
  readonly afterwards: Uint8Array | 'remove';
}

/**
 * Adds the server's entries to `file`. Closing the server removes them. `complain` receives the reason if that fails.
 */
export async function shareKubeconfig(
  serving: Serving,
  file: string,
  complain: (problem: string) => void,
  onAdded?: (entries: KubeconfigEntries) => void,
): Promise<Serving> {
  const shared = path.resolve(file);
  // With `--data DIR --kubeconfig DIR/kubeconfig`, the requested file is the server's own kubeconfig, which is already
  // complete.
  if (shared === serving.kubeconfig) return serving;
  const entries = await addTo(shared, accessIn(serving.kubeconfig)).catch(async (error: unknown) => {
    await serving.close();
    throw error;
  });
  onAdded?.(entries);
  return {
    ...serving,
    kubeconfig: shared,
    close: async () => {
      await removeEntries(entries).catch((error: Error) =>
        complain(`${error.message}; the entries of this cluster are still in it`),
      );
      await serving.close();
    },
  };
}

async function addTo(file: string, access: ClusterAccess): Promise<KubeconfigEntries> {
  let name = '';
  let written: Buffer = Buffer.alloc(0);
  let afterwards: Buffer | 'remove' = 'remove';
  await changeLocked(file, (present) =>
    about(file, () => {
      const bytes = present ?? Buffer.alloc(0);
      const added = addCluster(decodeText(bytes, file), access, isRunning);
      name = added.name;
      written = Buffer.from(encodeLike(bytes, added.text));
      if (present !== undefined) afterwards = Buffer.from(encodeLike(bytes, added.afterwards));
      return written;
    }),
  );
  served.add(access.authority);
  return { file, name, access, written, afterwards };
}

export async function removeEntries({ file, name, access, written, afterwards }: KubeconfigEntries): Promise<void> {
  served.delete(access.authority);
  await changeLocked(file, (present) =>
    about(file, () => {
      if (present === undefined) return undefined;
      if (present.equals(written)) return afterwards === 'remove' ? afterwards : Buffer.from(afterwards);
      const rest = removeCluster(decodeText(present, file), name, access);
      if (rest === undefined) return undefined;
      return afterwards === 'remove' && hasNoEntries(rest) ? 'remove' : Buffer.from(encodeLike(present, rest));
    }),
  );
}

/** Puts the file's name in front of an error message. */
function about<T>(file: string, act: () => T): T {
  try {
    return act();
  } catch (error) {
    if (error instanceof EncodingError)
      throw new Error(`${file} cannot be read: ${error.reason}. The file was not changed`);
    throw new Error(`${file} ${error instanceof Error ? error.message : String(error)}. The file was not changed`);
  }
}

/** Reads the access data from the kubeconfig that the server has written. */
function accessIn(file: string): ClusterAccess {
  const { clusters, users } = parse(decodeText(readFileSync(file), file)) as OwnKubeconfig;
  return {
    server: clusters[0].cluster.server,
    authority: clusters[0].cluster['certificate-authority-data'],
    certificate: users[0].user['client-certificate-data'],
    key: users[0].user['client-key-data'],
    owner: { pid: String(process.pid), host: hostname() },
  };
}

interface OwnKubeconfig {
  readonly clusters: readonly [
    { readonly cluster: { readonly server: string; readonly 'certificate-authority-data': string } },
  ];
  readonly users: readonly [
    { readonly user: { readonly 'client-certificate-data': string; readonly 'client-key-data': string } },
  ];
}

/**
 * True if the process that owns an entry still runs. Processes of another host or container cannot be checked, so they
 * count as running.
 */
function isRunning({ pid, host }: Owner, authority: string): boolean {
  if (host !== hostname()) return true;
  if (Number(pid) === process.pid) return served.has(authority);
  return isAlive(Number(pid));
}
