// `kubelab etcd snapshot status` and `restore`: what etcdutl does with a snapshot, for the data directory of
// `kubelab serve`.
import { randomUUID } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import path from 'node:path';
import { loadEtcdApi } from '../components/etcd-api/load-etcd-api.ts';
import { createSecret } from '../host/node/platform.ts';
import {
  CONTROL_PLANE_NODES,
  DEFAULT_PRESET,
  presets,
  DEFAULT_RUNTIME,
  type KubeObject,
  runtimeNames,
  type SavedState,
  withKeys,
  BASE_RELEASE,
  type Release,
  releaseOfVersion,
  RELEASES,
  saveRelease,
} from '../index.ts';
import { STATE_FILE } from '../host/node/disk/data-directory.ts';
import { holdDirectory } from '../host/node/disk/directory-lock.ts';
import type { Output } from '../host/node/terminal-output.ts';
import type { StateHead } from '../host/node/disk/state-format.ts';
import { StateLog } from '../host/node/disk/state-log.ts';
import { MAX_NODES } from './usage.ts';
import { expandPath } from './user-paths.ts';
import { expectedMessage } from '../base/text/internal-error.ts';

const FLAGS = {
  status: ['write-out,w='],
  restore: ['data-dir=', 'skip-hash-check', 'bump-revision=', 'mark-compacted'],
};
const SEE_HELP = "\nSee 'kubelab etcd --help' for usage.";
/** The longest string has 512 MB. */
const MAX_FILE_BYTES = 500_000_000;

/** `words` follow `kubelab etcd`. Returns the exit code. */
export async function runSnapshotCommand([group, action, ...words]: readonly string[], output: Output): Promise<0 | 1> {
  try {
    if (group !== 'snapshot' || (action !== 'status' && action !== 'restore'))
      throw new Error(`etcd takes "snapshot status FILE" or "snapshot restore FILE --data-dir DIR"${SEE_HELP}`);
    const { CommandLine, statusText, restoredContent, savedDataOf } = loadEtcdApi();
    const line = new CommandLine(words, FLAGS[action]);
    const [file, ...more] = line.all.map((word) => expandPath(word));
    if (file === undefined || more.length > 0)
      throw new Error(`snapshot ${action} requires exactly one argument${SEE_HELP}`);
    if (statSync(file).size > MAX_FILE_BYTES) throw new Error(`${file} is larger than 500 MB`);
    const bytes = readFileSync(file, 'latin1');
    if (action === 'status') output.out(statusText(bytes, line).trimEnd());
    else {
      const dir = expandPath(line.text('data-dir') ?? '');
      if (dir === '') throw new Error(`snapshot restore needs --data-dir, a new or empty directory${SEE_HELP}`);
      const etcd = savedDataOf(restoredContent(bytes, line), {
        rng: { uuid: randomUUID },
        clock: { timestamp: `${new Date().toISOString().slice(0, 19)}Z` },
      });
      await writeDirectory(dir, etcd);
      output.out(
        `Restored ${etcd.keys.length} keys at revision ${etcd.revision}. Start the cluster with: kubelab serve --data ${dir}`,
      );
    }
    return 0;
  } catch (error) {
    output.err(`error: ${expectedMessage(error)}`);
    return 1;
  }
}

async function writeDirectory(dir: string, etcd: SavedState['etcd']): Promise<void> {
  if (existsSync(dir) && readdirSync(dir).length > 0)
    throw new Error(`data-dir "${dir}" not empty or could not be read`);
  const release = holdDirectory(path.resolve(dir));
  const draft = path.join(dir, `${STATE_FILE}.restored`);
  try {
    // The number of starts selects the random names. These must differ from all that the snapshot has.
    const state = {
      timeUs: 0,
      starts: etcd.revision % 2 ** 30,
      etcd,
      volumes: {},
      files: { ...filesOf(etcd), ...saveRelease(releaseIn(etcd)) },
    };
    const log = await StateLog.create(draft, headOf(etcd), withKeys(state, { keySecret: createSecret() }));
    log.moveTo(path.join(dir, STATE_FILE));
    log.close();
  } finally {
    rmSync(draft, { force: true });
    release();
  }
}

type Node = KubeObject & {
  readonly status?: {
    readonly nodeInfo?: { readonly containerRuntimeVersion?: string; readonly kubeletVersion?: string };
  };
};

function controlPlanesOf(keys: SavedState['etcd']['keys']): readonly string[] {
  return keys.flatMap(({ key }) => /^\/registry\/minions\/(control-plane(?:-[2-7])?)$/.exec(key)?.[1] ?? []);
}

/**
 * The newest release among the API servers and kubelets. All new machines get it. Simplified: feature gates are not
 * restored.
 */
function releaseIn({ keys }: SavedState['etcd']): Release {
  const versionOf = ({ key, value }: (typeof keys)[number]): string | undefined => {
    if (key.startsWith('/registry/minions/')) return (value as Node).status?.nodeInfo?.kubeletVersion;
    return key.startsWith('/registry/pods/kube-system/kube-apiserver-')
      ? /kube-apiserver:(v[\d.]+)/.exec(JSON.stringify(value))?.[1]
      : '';
  };
  const minors = new Set(keys.map((entry) => releaseOfVersion(versionOf(entry) ?? '')?.minor));
  return RELEASES.findLast(({ minor }) => minors.has(minor)) ?? BASE_RELEASE;
}

/** Control-plane nodes may have been added or removed. */
function filesOf({ keys }: SavedState['etcd']): SavedState['files'] {
  const nodes = controlPlanesOf(keys);
  return nodes.length === 0 ? {} : { [CONTROL_PLANE_NODES]: JSON.stringify({ nodes }) };
}

/** A snapshot has only objects. Its Nodes and static pods show which machines the cluster had. */
function headOf({ keys }: SavedState['etcd']): StateHead {
  const controlPlanes = controlPlanesOf(keys);
  const numberOf = (key: string): number => Number(/^\/registry\/minions\/node[-0]?([1-9]\d*)$/.exec(key)?.[1]);
  const workers = keys.filter(({ key, value }) => numberOf(key) <= MAX_NODES && typeof value === 'object');
  const nodes = Math.max(0, ...workers.map(({ key }) => numberOf(key)));
  const version = (workers[0]?.value as Node | undefined)?.status?.nodeInfo?.containerRuntimeVersion ?? '';
  const hasOwnEtcd = keys.some(({ key }) => key.startsWith('/registry/pods/kube-system/etcd-control-plane'));
  const own = hasOwnEtcd ? (controlPlanes.join() === 'control-plane' ? 'kubeadm' : 'stacked') : 'external';
  const other = presets.find(
    ({ names }) => names && keys.some(({ key }) => key === `/registry/minions/${names.controlPlane}`),
  );
  return {
    seed: 1,
    nodes: nodes === 0 ? 3 : nodes,
    preset: controlPlanes.length > 0 ? own : (other ?? DEFAULT_PRESET).name,
    runtime: runtimeNames.find((name) => version.startsWith(name)) ?? DEFAULT_RUNTIME,
  };
}
