// Remembers who changed the files of containers, so that a program which reads one can name that cause. No decision
// depends on it. Files are matched by their volume and their path in it, without following symbolic links.
import { slot } from '../../base/sim/machine.ts';
import type { Micros, Sim, SpanId } from '../../base/sim/sim.ts';
import { cleanPath } from '../../base/text/clean-path.ts';
import { toBytes, toText } from '../../unix/bytes.ts';
import type { Bytes } from '../../unix/open-file.ts';
import { FilledVolume, podVolumes } from './pod-volumes.ts';
import type { CriMount } from './runtime/cri.ts';
import type { RunRecord } from './runtime/run-types.ts';

/** It comes from a user's command, or from a version of a ConfigMap or Secret. */
export type FileChange = { readonly atUs: Micros } & ({ readonly span: SpanId } | { readonly revision: number });

/** The same for all containers that share the file. */
interface FilePlace {
  /** A volume, or the container for its own files. */
  readonly owner: object;
  readonly path: Bytes;
}

const SLOT = 'file changes';
const MAX_PATHS = 1000;
const MAX_USER_PATHS = 16;

export function hasFileChanges({ surroundings }: Sim): boolean {
  return surroundings.has(SLOT);
}

/** Without a change, it forgets the last one. */
export function recordFileChange(sim: Sim, { owner, path }: FilePlace, change: FileChange | undefined): void {
  const paths = changesOf(sim).get(owner);
  if (change === undefined) paths?.delete(path);
  else if (paths === undefined) changesOf(sim).set(owner, new Map([[path, change]]));
  else if (paths.set(path, change).size > MAX_PATHS) paths.delete(paths.keys().next().value ?? '');
}

export function recordUserPath(run: RunRecord, path: Bytes, span: SpanId): void {
  const [paths, text] = [(run.userPaths ??= []), toText(path)];
  const isKnown = paths.some((each) => each.path === text && each.span === span);
  if (paths.length < MAX_USER_PATHS && !isKnown && !/^\/(?:proc|sys)\//.test(text)) paths.push({ path: text, span });
}

/** The newest change of a file, or of a folder above it. */
export function lastFileChange(sim: Sim, { owner, path }: FilePlace): FileChange | undefined {
  const paths = changesOf(sim).get(owner);
  let newest: FileChange | undefined;
  for (let part = path; paths !== undefined && part !== ''; part = part.slice(0, Math.max(0, part.lastIndexOf('/')))) {
    const change = paths.get(part);
    if (change !== undefined && change.atUs > (newest?.atUs ?? -1)) newest = change;
  }
  return newest;
}

/** Undefined for a container's own file, and for one that `subPath` keeps from updates. `path` is clean. */
export function placeInVolume(
  { machine }: Sim,
  podUid: string,
  mounts: readonly CriMount[],
  path: Bytes,
): FilePlace | undefined {
  let [mount, length]: [CriMount | undefined, number] = [undefined, 0];
  for (const each of mounts) {
    const folder = cleanPath(toBytes(each.path));
    if (folder.length > length && `${path}/`.startsWith(`${folder}/`)) [mount, length] = [each, folder.length];
  }
  const found = mount && podVolumes(machine).get(`${podUid}/${mount.volume}`);
  if (mount === undefined || found === undefined) return undefined;
  if (found instanceof FilledVolume) return mount.subPath ? undefined : { owner: found, path: path.slice(length) };
  return {
    owner: found.volume,
    path: cleanPath(`/${found.path}/${toBytes(mount.subPath ?? '')}/${path.slice(length)}`),
  };
}

function changesOf({ surroundings }: Sim): WeakMap<object, Map<Bytes, FileChange>> {
  return slot(surroundings, SLOT, () => new WeakMap());
}
