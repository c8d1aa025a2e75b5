// Restores a backup of etcd, and restarts the components, as Kubernetes' documentation advises.
// Simplified: as with etcdutl's --bump-revision, the revision does not go back. Each key that differs gets a new
// revision.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { KeyValue } from '../../../components/etcd/api.ts';
import { stateOf } from '../../../components/etcd/data.ts';
import { restoreMembers } from '../../../components/etcd/restore.ts';
import type { Command } from '../../../components/etcd/state-machine.ts';
import type { Context } from '../../../base/sim/sim.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { type Backup, activeUndos, backupsOf, savedUndo, snapshot } from '../backups.ts';
import { defineFault, type Observation, type Prediction, type Window, type World } from '../fault.ts';
import { crash, instancesOf, namesOf } from '../targets.ts';

const RESTARTED = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kubelet'];
/** They change all the time, and the components write them anew. */
const ROUTINE = /^\/registry\/(leases|events|masterleases)\//;

interface Difference {
  readonly gone: readonly KeyValue[];
  readonly back: readonly KeyValue[];
  readonly reverted: readonly KeyValue[];
}

export const restoreBackup = defineFault({
  name: 'restore-backup',
  title: 'Restore an etcd backup',
  summary:
    'Replaces the data in etcd with a backup, and restarts the components. Take one with "kubelab fault backup".',
  target: 'backup',
  targets: (world) => namesOf(backupsOf(world)),
  plan(world, name, _values, memory) {
    const backup = backupsOf(world).find((each) => each.name === name);
    if (backup === undefined) return `no backup is named "${name}"`;
    const present = memory === undefined ? snapshot(world, '') : savedUndo(world, Number(memory[0]));
    if (present === undefined) return 'the content from before the restore was not saved';
    const { revision } = present;
    return {
      title: `etcd is restored from the backup ${name}`,
      badge: 'restored',
      repair: 'Undo the restore',
      action: ['restore', `the backup ${name}`],
      processes: namesOf(instancesOf(world, 'etcd')),
      variant: String(revision),
      memory: [String(revision)],
      forecast: () => forecast(backup, difference(present, backup)),
      begin(ctx) {
        if (memory === undefined) restore(world, backup, ctx);
        activeUndos(world.kernel).add(present);
        return (end) => {
          activeUndos(world.kernel).delete(present);
          restore(world, present, end);
        };
      },
      observe: (window) => observeRestore(world, revision, window),
    };
  },
});

function difference(present: Backup, wanted: Backup): Difference {
  const [have, want] = [present, wanted].map(({ keys }) => new Map(keys.map((each) => [each.key, each.modRevision])));
  return {
    gone: present.keys.filter(({ key }) => want?.has(key) !== true),
    back: wanted.keys.filter(({ key }) => have?.has(key) !== true),
    reverted: wanted.keys.filter(({ key, modRevision }) => (have?.get(key) ?? modRevision) !== modRevision),
  };
}

function restore(world: World, backup: Backup, ctx: Context): void {
  const { kernel, machines, switches } = world;
  const members = instancesOf(world, 'etcd');
  for (const { name } of members) switches.changeProcess('SIGKILL', name, ctx);
  const state = stateOf(machines.etcd)?.copy();
  if (state === undefined) return;
  const apply = (command: Command): void => void state.apply(command, kernel.nowUs, ctx);
  for (const alarm of state.alarms) apply({ op: 'alarm', alarm, isActive: false });
  const { gone, back, reverted } = difference(snapshot(world, ''), backup);
  for (const { key } of gone) apply({ op: 'txn', compare: [], success: [{ type: 'delete', key }] });
  for (const { key, value, lease } of [...back, ...reverted]) {
    if (lease !== 0) apply({ op: 'leaseGrant', id: lease, ttlSeconds: backup.ttlSeconds.get(lease) ?? 0 });
    // The store writes the revision into the metadata of its value.
    const copy =
      typeof value === 'string' ? value : { ...(value as KubeObject), metadata: { ...(value as KubeObject).metadata } };
    apply({ op: 'txn', compare: [], success: [{ type: 'put', key, value: copy, lease }] });
  }
  restoreMembers(machines.etcd, state);
  for (const { name, isSupervised } of members) if (!isSupervised) switches.changeProcess('restart', name, ctx);
  for (const { name, up } of RESTARTED.flatMap((program) => instancesOf(world, program)))
    if (up) crash(world, name, ctx);
}

function forecast({ date, revision }: Backup, { gone, back, reverted }: Difference): readonly Prediction[] {
  const line = (keys: readonly KeyValue[], words: string): readonly Prediction[] => {
    const names = keys.filter(({ key }) => !ROUTINE.test(key)).map(({ key }) => key.replace('/registry/', ''));
    return names.length === 0 ? [] : [{ text: `${words} (${names.length}): ${listed(names)}.` }];
  };
  return [
    {
      text: `etcd returns to its state at ${date}, revision ${revision}. Every write since then is lost.`,
      sign: 'restored',
    },
    ...line(gone, 'These objects disappear'),
    ...line(back, 'These deleted objects come back'),
    ...line(reverted, 'These objects return to their old state'),
    {
      text: 'The control plane and the kubelets restart. They stop the containers of pods that are gone, and start those that are back.',
    },
    { text: 'The files in volumes are not part of a backup, and stay as they are.' },
  ];
}

function observeRestore({ store }: World, since: number, { beganUs }: Window): readonly Observation[] {
  const last = store.revisionAt(beganUs);
  const changes = store.changesSince(since).filter(({ revision }) => revision <= last);
  const deleted = changes.filter(({ next }) => next === undefined).length;
  const text = `the restore deleted ${counted(deleted, 'object')} and wrote ${changes.length - deleted}, up to revision ${last}`;
  return [{ sign: 'restored', atUs: beganUs, names: [], text }];
}
