// Collects the data of the picture at an instant: the objects, etcd's log, and which processes ran. Watches are always
// the present ones.
import type { CronJob } from '../../api/batch/cron-job/types.ts';
import type { Job } from '../../api/batch/job/types.ts';
import type { EndpointSlice } from '../../api/discovery/endpoint-slice/types.ts';
import type { KubeEvent } from '../../api/core/event/types.ts';
import type { KubeNode } from '../../api/core/node/types.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { ReplicaSet } from '../../api/apps/replica-set/kind.ts';
import type { Service } from '../../api/core/service/types.ts';
import type { ApiRequest } from '../../api/shared/requests/request.ts';
import { withInstances } from './control-plane-rows.ts';
import { instanceName, type Machines, memberName } from '../wiring/machines.ts';
import { LookBook } from './look-book.ts';
import { etcdAt, etcdNow } from './observe-etcd.ts';
import type { StoreObserver } from './observe-store.ts';
import type { Machine } from '../../base/sim/machine.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import type { Micros } from '../../base/sim/sim.ts';
import type { Workload } from '../../explain/view-model/loop-row.ts';
import { buildPicture } from '../../explain/view-model/picture.ts';
import type { ClusterPicture, ComponentRow } from '../../explain/view-model/picture-types.ts';
import type { ComponentTrouble } from '../../explain/judge/question.ts';
import { componentTroubles } from './component-troubles.ts';
import { processVersion } from './versions.ts';
import { shownPod } from './shown-rows.ts';
import type { ProcessState } from '../../base/sim/kernel-types.ts';

/** Manager process → its controllers, and the kinds that each of them watches. */
export type WatchedControllers = Readonly<
  Record<string, readonly { readonly name: string; readonly watches: readonly string[] }[]>
>;

export interface PictureSources {
  readonly kernel: Kernel;
  readonly machines: Machines;
  readonly observer: StoreObserver;
  readonly controllers: WatchedControllers;
  /** The words for a trouble. Without them, the picture leaves it out. */
  readonly troubleText: (trouble: ComponentTrouble) => string | undefined;
}

interface PictureOfPods {
  readonly picture: Pick<ClusterPicture, 'revision' | 'pods' | 'loops'>;
  readonly pods: readonly Pod[];
}

interface LifeChange {
  readonly process: string;
  readonly up: boolean;
  readonly atUs: Micros;
}

const WORKLOADS = ['deployments', 'statefulsets', 'daemonsets', 'replicationcontrollers'];

export class PictureMaker {
  readonly looks = new LookBook();
  readonly #sources: PictureSources;
  readonly #lives: LifeChange[] = [];
  #last: (PictureOfPods & { readonly generation: number }) | undefined;

  constructor(sources: PictureSources) {
    this.#sources = sources;
  }

  /** Call this when the user has killed or restarted a process. */
  noteLife(process: string, up: boolean, atUs: Micros): void {
    this.#lives.push({ process, up, atUs });
  }

  hostOf(process: string): string {
    return this.#sources.kernel.processes().find(({ name }) => name === process)?.machine.name ?? '';
  }

  /**
   * Whether a process, or an instance of it that stands by, ran at an instant (undefined: now). Undefined if the
   * cluster has no such process.
   */
  isUp(process: string, timeUs: Micros | undefined): boolean | undefined {
    const instances = this.#sources.kernel
      .processes()
      .filter(({ name }) => name === process || name.startsWith(`${process}/`));
    if (instances.length === 0) return undefined;
    return instances.some(({ name, up }) => (timeUs === undefined ? up : this.#lifeAt(name, timeUs).up));
  }

  /** Undefined means now. */
  at(timeUs: Micros | undefined): ClusterPicture {
    const { kernel, observer } = this.#sources;
    const revision = observer.revisionAt(timeUs);
    const pods = observer.listAt<Pod>('pods', timeUs);
    const rows = this.#withVersions(withInstances(this.#components(timeUs), this.#sources, timeUs), timeUs);
    const components = timeUs === undefined ? this.#withTroubles(rows, pods) : rows;
    const picture = buildPicture({
      release: observer.release,
      revision,
      timeUs: timeUs ?? kernel.nowUs,
      components,
      ...(timeUs === undefined
        ? etcdNow(this.#sources, revision)
        : etcdAt(this.#sources, timeUs, (atUs) => observer.revisionAt(atUs))),
      namespaces: observer.listAt('namespaces', timeUs),
      nodes: observer.listAt<KubeNode>('nodes', timeUs),
      pods,
      workloads: WORKLOADS.flatMap((plural) => [...observer.listAt<Workload>(plural, timeUs)]),
      replicaSets: observer.listAt<ReplicaSet>('replicasets', timeUs),
      jobs: observer.listAt<Job>('jobs', timeUs),
      cronJobs: observer.listAt<CronJob>('cronjobs', timeUs),
      services: observer.listAt<Service>('services', timeUs),
      endpointSlices: observer.listAt<EndpointSlice>('endpointslices', timeUs),
      events: () => observer.listAt<KubeEvent>('events', timeUs),
    });
    const shown = { ...picture, pods: picture.pods.map((row) => shownPod(observer, row, timeUs)) };
    const painted = this.looks.painted(shown, pods, (key) => observer.objectAt(key, timeUs));
    this.#last = { generation: observer.generation, picture: painted, pods };
    return painted;
  }

  /**
   * The rows of pods and loops, and the objects of those pods. They depend only on the revision, so the last picture
   * often has them.
   */
  workloadsAt(timeUs: Micros | undefined): PictureOfPods {
    const { observer } = this.#sources;
    const isKept =
      this.#last?.generation === observer.generation && this.#last.picture.revision === observer.revisionAt(timeUs);
    if (!isKept) this.at(timeUs);
    return this.#last as PictureOfPods;
  }

  #components(timeUs: Micros | undefined): readonly ComponentRow[] {
    const { kernel, controllers } = this.#sources;
    const watches = openWatches(kernel);
    return kernel.processes().flatMap((process) => {
      const { name, machine, restarts, isSupervised } = process;
      const up = wasUp(process, timeUs);
      // A process in a container is absent while its container waits for a restart. The pod shows why.
      if ((isSupervised && !up) || name === 'internet') return [];
      return {
        name,
        host: machine.name,
        up,
        restarts: timeUs === undefined ? restarts : this.#lifeAt(name, timeUs).restarts,
        watches: watches.get(name) ?? [],
        controllers: controllers[name.split('/', 1)[0] ?? ''] ?? [],
      };
    });
  }

  #withVersions(rows: readonly ComponentRow[], timeUs: Micros | undefined): readonly ComponentRow[] {
    const versions = rows.map(({ name, up }) => (up ? processVersion(this.#sources.kernel, name, timeUs) : undefined));
    const own = versions.flatMap((version) => (version?.startsWith('v') ? [version] : []));
    // On bare machines, kubeadm installs a newer patch than that of the kubelets, and that is no upgrade.
    const compared = this.#sources.machines.isBare ? own.map((version) => version.replace(/\.\d+$/, '')) : own;
    if (new Set(compared).size < 2) return rows;
    return rows.map((row, index) => ({ ...row, ...(versions[index] !== undefined && { version: versions[index] }) }));
  }

  /** A static pod cannot show its own problem while the API server is down. */
  #withTroubles(rows: readonly ComponentRow[], pods: readonly Pod[]): readonly ComponentRow[] {
    const { kernel, machines, troubleText } = this.#sources;
    const all = [...rows];
    for (const trouble of componentTroubles(
      kernel,
      pods.filter(({ metadata }) => metadata.namespace === 'kube-system'),
    )) {
      const { component, node, state } = trouble;
      const problem = troubleText(trouble);
      if (problem === undefined) continue;
      const machine = kernel.machines.find(({ name }) => name === node) as Machine;
      const name = component === 'etcd' ? memberName(machine) : instanceName(machines, component, machine);
      const at = all.findIndex((row) => row.name === name);
      const row = all[at] ?? { name, host: node, up: false, restarts: 0, watches: [], controllers: [] };
      all[at < 0 ? all.length : at] = { ...row, up: row.up && state !== 'does not start', problem };
    }
    return all;
  }

  #lifeAt(process: string, timeUs: Micros): { readonly up: boolean; readonly restarts: number } {
    const before = this.#lives.filter((life) => life.process === process && life.atUs <= timeUs);
    return { up: before.at(-1)?.up ?? true, restarts: before.filter((life) => life.up).length };
  }
}

/** Not only faults start and stop a process: systemctl, kubeadm and the kubelet do too. Undefined means now. */
function wasUp({ up, changesUs }: ProcessState, timeUs: Micros | undefined): boolean {
  const laterChanges = timeUs === undefined ? 0 : changesUs.filter((atUs) => atUs > timeUs).length;
  return laterChanges % 2 === 0 ? up : !up;
}

/** Process → the resources that it watches, found from the open requests on the network. */
export function openWatches(kernel: Kernel): ReadonlyMap<string, readonly string[]> {
  const watches = new Map<string, string[]>();
  for (const { from, request } of kernel.exchanges()) {
    const { path, query } = request as Partial<ApiRequest>;
    if (path === undefined || query?.['watch'] === undefined) continue;
    const plural = path.slice(path.lastIndexOf('/') + 1);
    const known = watches.get(from) ?? [];
    if (!known.includes(plural)) known.push(plural);
    watches.set(from, known);
  }
  return watches;
}
