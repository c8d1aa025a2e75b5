// Lists what a saved snapshot has and an opened cluster lacks.
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Snapshot } from '../../cluster/time/snapshots/snapshot.ts';
import type { Cluster } from '../../index.ts';

/** Components keep writing these. */
const RUNNING =
  /^\/registry\/(?:events|leases|masterleases|endpointslices|services\/endpoints|ranges)\/|^compact_rev_key$/;

export function lostFromSnapshot({ state, faults = [] }: Snapshot, cluster: Cluster): readonly string[] {
  const opened = cluster.save();
  const objects = new Map(opened?.etcd.keys.map(({ key, value }) => [key, value as KubeObject]));
  const lostObjects = state.etcd.keys.filter(({ key, value }) => {
    const { metadata } = value as Partial<KubeObject>;
    if (RUNNING.test(key) || metadata === undefined || metadata.deletionTimestamp !== undefined) return false;
    const own = objects.get(key);
    return (
      own === undefined ||
      contentOf(own) !== contentOf(value as KubeObject) ||
      ![own.metadata.uid, ''].includes(metadata.uid)
    );
  });
  const lostFiles = Object.entries(state.volumes).flatMap(([name, entries]) => {
    const own = new Map(opened?.volumes[name]?.map(([path, , , , , , content]) => [path, content]));
    return entries.filter(([path, , , , , , content]) => own.get(path) !== content).map(([path]) => `${name}:${path}`);
  });
  const active = cluster.faults.active.map(({ kind }) => kind.name);
  const lostFaults = faults.filter(({ fault }) => !active.includes(fault));
  return [...lostObjects.map(({ key }) => key), ...lostFiles, ...lostFaults.map(({ title }) => title)];
}

function contentOf({
  metadata: { labels },
  status: _,
  ...content
}: KubeObject & { readonly status?: unknown }): string {
  return JSON.stringify([labels, content]).replace(/"\d{4}-[\d-]+T[\d:.]+Z"|"resourceVersion":"\d+"/g, '');
}
