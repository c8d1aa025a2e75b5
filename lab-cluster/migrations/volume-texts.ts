// Up to 0.39, a state kept the files of each disk in one JSON text, and left out the files of disks with over 8 MiB.
// This takes the files out of those texts, and notes which ones are known to be lost.
import { isPlainObject } from '../api/shared/object/plain-object.ts';
import { base64OfLatin } from '../base/text/base64.ts';
import {
  inTreeOrder,
  type LostFiles,
  type SavedEntry,
  type SavedFiles,
  type SavedVolumes,
} from '../unix/files/saved-entries.ts';
import { migrateNodeSettings, withEtcdTools } from './node-files.ts';

type Fields = Readonly<Record<string, unknown>>;

interface OldState {
  readonly files: Readonly<Record<string, string>>;
  /** From the snapshot that holds the state. See `withLostFiles`. */
  readonly lostFiles?: LostFiles;
}

interface MigratedTexts extends OldState {
  readonly volumes: SavedVolumes;
}

const KUBELET_CONFIGURATION = '/var/lib/kubelet/config.yaml';
const KUBEADM_PATH = /^\/etc\/kubernetes\/|^\/var\/lib\/kubelet\/pki\/|\/\.kube\/config$/;
/** Releases without `pki/dates` wrote descriptions in place of etcd's certificates. Their base64 begins like this. */
const DESCRIPTION = base64OfLatin('kubelab simulates this file');

export function migrateVolumeTexts(state: OldState): MigratedTexts {
  const files = { ...state.files };
  const volumes: Record<string, SavedFiles> = {};
  for (const [name, text] of Object.entries(state.files)) {
    if (name.startsWith('node/')) {
      volumes[name] = inTreeOrder(nodeFiles(entriesIn(JSON.parse(text)), state));
      delete files[name];
    } else if (name.startsWith('disk/') || name.startsWith('emptyDir/')) {
      const { files: entries, ...facts } = JSON.parse(text) as { readonly files?: unknown };
      if (entries !== undefined) volumes[name] = inTreeOrder(entriesIn(entries));
      files[name] = JSON.stringify(facts);
    }
  }
  return { files, volumes, lostFiles: state.lostFiles ?? lostInNotes(state) ?? 'unknown' };
}

/**
 * A snapshot listed the disks that it had left out in `tooLarge`. Without that list, it also lacked all emptyDir
 * volumes.
 */
export function withLostFiles({ tooLarge, ...snapshot }: Fields): Fields {
  const { state } = snapshot;
  return tooLarge !== undefined && isPlainObject(state)
    ? { ...snapshot, state: { ...state, lostFiles: tooLarge } }
    : snapshot;
}

/** The stored state of a bookmark had that list in the editor's notes. */
function lostInNotes({ files }: OldState): readonly string[] | undefined {
  return (JSON.parse(files['editor'] ?? '{}') as { readonly tooLarge?: readonly string[] }).tooLarge;
}

/** A list of changes from the installed files began with an empty path. Still earlier releases saved whole disks. */
function nodeFiles(entries: SavedFiles, { files }: OldState): SavedFiles {
  const isWhole = entries[0]?.[0] !== '';
  const isDescription = (entry: SavedEntry): boolean => KUBEADM_PATH.test(entry[0]) && entry[6].includes(DESCRIPTION);
  const real = entries.filter((entry) => entry[0] !== '' && ('pki/dates' in files || !isDescription(entry)));
  const kept = migrateNodeSettings(isWhole ? withEtcdTools(real) : real);
  // Those releases installed only this file, so no other one can have been deleted.
  const isDeleted = isWhole && !entries.some(([path]) => path === KUBELET_CONFIGURATION);
  return isDeleted ? [...kept, [KUBELET_CONFIGURATION, 0, 0, 0, 0, 'deleted', '']] : kept;
}

function entriesIn(value: unknown): SavedFiles {
  const isEntry = (entry: unknown): boolean =>
    Array.isArray(entry) && typeof entry[0] === 'string' && typeof entry[6] === 'string';
  if (!Array.isArray(value) || !value.every(isEntry))
    throw new Error('it is damaged: the files of a volume must be a list of entries');
  return value as SavedFiles;
}
