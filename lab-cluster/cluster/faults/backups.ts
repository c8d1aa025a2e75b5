// Backups of etcd that the user takes for the fault `restore-backup`. They are outside the cluster, so no fault can
// damage them.
import type { KeyValue } from '../../components/etcd/api.ts';
import { stateOf } from '../../components/etcd/data.ts';
import { slot } from '../../base/sim/machine.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import type { World } from './fault.ts';
import { instancesOf } from './targets.ts';

export interface Backup {
  readonly name: string;
  readonly revision: number;
  readonly date: string;
  readonly keys: readonly KeyValue[];
  /** By the IDs of the leases that keys are attached to. */
  readonly ttlSeconds: ReadonlyMap<KeyValue['lease'], number>;
}

/** The name among a cluster's saved files. */
export const BACKUPS = 'etcd backups';
/** The same for the contents to which the repairs of restores return. */
export const UNDOS = 'etcd before restores';

const SLOT = 'backups';
const MAX_BACKUPS = 50;
const LAST_KEY = '\uffff';

export function backupsOf({ kernel }: Pick<World, 'kernel'>): readonly Backup[] {
  return (kernel.surroundings.get(SLOT) as readonly Backup[] | undefined) ?? [];
}

/** The contents of etcd from before the restores that are active faults. */
export function activeUndos(kernel: Kernel): Set<Backup> {
  return slot(kernel.surroundings, 'active undos', () => new Set());
}

/** One of those that the cluster's saved state has brought along. */
export function savedUndo({ kernel }: World, revision: number): Backup | undefined {
  return (kernel.surroundings.get(UNDOS) as readonly Backup[] | undefined)?.find((undo) => undo.revision === revision);
}

/** The present content of etcd. */
export function snapshot({ kernel, machines }: World, name: string): Backup {
  const state = stateOf(machines.etcd);
  const range = state?.store.range('', LAST_KEY);
  const keys = range?.ok === true ? range.value.items : [];
  const ttlSeconds = new Map(keys.map(({ lease }) => [lease, state?.lessor.get(lease)?.ttlSeconds ?? 0]));
  return {
    name,
    revision: state?.store.revision ?? 0,
    date: kernel.calendar.timestamp(kernel.nowUs),
    keys,
    ttlSeconds,
  };
}

/** Undefined if the backup can be taken. */
export function backupProblem(world: World, name: string): string | undefined {
  const backups = backupsOf(world);
  if (!/^\w[\w.-]{0,62}$/.test(name))
    return `a backup name can have up to 63 letters, digits, "-", "_" and ".", not "${name}"`;
  if (backups.some((backup) => backup.name === name)) return `a backup named "${name}" already exists`;
  if (backups.length >= MAX_BACKUPS) return `the cluster has ${MAX_BACKUPS} backups, which is the limit`;
  return instancesOf(world, 'etcd').some(({ up }) => up)
    ? undefined
    : 'cannot take a backup, because no etcd member is running';
}

export function takeBackup(world: World, name: string): boolean {
  if (backupProblem(world, name) !== undefined) return false;
  slot<Backup[]>(world.kernel.surroundings, SLOT, () => []).push(snapshot(world, name));
  return true;
}

type SavedBackup = Omit<Backup, 'ttlSeconds'> & {
  readonly ttlSeconds: readonly (readonly [KeyValue['lease'], number])[];
};

/** A backup never changes, and a saved cluster asks for its text at each flush. */
const texts = new WeakMap<Backup, string>();

export function saveBackups(kernel: Kernel): Readonly<Record<string, string>> {
  return { ...fileOf(BACKUPS, backupsOf({ kernel })), ...fileOf(UNDOS, [...activeUndos(kernel)]) };
}

function fileOf(name: string, backups: readonly Backup[]): Readonly<Record<string, string>> {
  const saved = backups.map((backup) => {
    const text =
      texts.get(backup) ?? JSON.stringify({ ...backup, ttlSeconds: [...backup.ttlSeconds] } satisfies SavedBackup);
    texts.set(backup, text);
    return text;
  });
  return saved.length === 0 ? {} : { [name]: `[${saved.join(',')}]` };
}

export function loadBackups(kernel: Kernel, files: Readonly<Record<string, string>>): void {
  const read = (text = '[]'): Backup[] =>
    (JSON.parse(text) as readonly SavedBackup[]).map((backup) => ({
      ...backup,
      ttlSeconds: new Map(backup.ttlSeconds),
    }));
  kernel.surroundings.set(SLOT, read(files[BACKUPS]));
  kernel.surroundings.set(UNDOS, read(files[UNDOS]));
}
