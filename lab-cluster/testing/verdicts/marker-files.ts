// Plants a file in each volume that outlives its pod, and looks for it later. That needs neither a running container
// nor an API server.
import type { Pod } from '../../api/core/pod/types.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { podVolumes } from '../../components/node/pod-volumes.ts';
import type { Files } from '../../unix/files/files.ts';
import { filesOf } from '../../unix/files/volume-files.ts';

export class Markers {
  readonly #cluster: Cluster;
  readonly #planted = new Set<string>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.plant();
  }

  get count(): number {
    return this.#planted.size;
  }

  /** Only in the volumes that have had none, so that a loss stays visible. */
  plant(): void {
    const fresh = markers(this.#cluster).filter(({ title }) => !this.#planted.has(title));
    for (const { title, files, file } of fresh) if (files.writeFile(file, 'kept').ok) this.#planted.add(title);
  }

  /** Those that their workloads no longer find at the same path. */
  lost(): readonly string[] {
    const found = new Set(
      markers(this.#cluster).flatMap(({ title, files, file }) => (files.readFile(file).ok ? [title] : [])),
    );
    return [...this.#planted].filter((title) => !found.has(title));
  }
}

function markers({
  parts: { application, kernel, store },
}: Cluster): readonly { title: string; files: Files; file: string }[] {
  const { around } = application.at();
  const pods = store.listAt<Pod>('pods').filter(({ metadata }) => !metadata.namespace?.startsWith('kube-'));
  return pods.flatMap((pod) => {
    const { metadata, spec } = pod;
    const machine = kernel.machines.find(({ name }) => name === spec.nodeName);
    const mounts = spec.containers.flatMap(({ volumeMounts = [] }) => volumeMounts);
    return mounts.flatMap(({ name, mountPath, subPath = '' }) => {
      const { persistentVolumeClaim: claim, hostPath } = spec.volumes?.find((volume) => volume.name === name) ?? {};
      const mounted = machine && (claim ?? hostPath) && podVolumes(machine).get(`${metadata.uid}/${name}`);
      if (mounted === undefined) return [];
      const title = `${around.topOwner(pod).metadata.name} ${claim?.claimName ?? hostPath?.path} ${mountPath}`;
      return [{ title, files: filesOf(mounted.volume, { nowS: 0 }), file: `${mounted.path}/${subPath}/marker` }];
    });
  });
}
