// One write to an object, with the version before it and the component that sent it. It only reads the cluster.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { controllers } from '../../components/controllers/registry.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import type { StoredChange } from '../../cluster/observe/observe-store.ts';
import type { SpanId } from '../../base/sim/sim.ts';
import type { SpanRecord } from '../../base/sim/span-ring.ts';

/** The processes with several parts. Steps carry the name of the part. */
const PARTS: Readonly<Record<string, readonly string[]>> = {
  'kube-controller-manager': controllers.map(({ name }) => name),
  'cloud-controller-manager': ['service-controller', 'cloud-node-lifecycle-controller'],
  'csi-controller': ['csi-provisioner', 'csi-attacher', 'csi-resizer'],
};

/** The getters search the history, so a breakpoint asks them last. */
export class Write {
  readonly object: string;
  readonly plural: string;
  readonly revision: number;
  /** Undefined if the write deleted the object. */
  readonly after: KubeObject | undefined;
  readonly #cluster: Cluster;

  constructor(cluster: Cluster, { object, plural, revision, next }: StoredChange) {
    this.#cluster = cluster;
    this.object = object;
    this.plural = plural;
    this.revision = revision;
    this.after = next;
  }

  /** Components renew their Leases every few seconds, whatever else happens. */
  get isHeartbeat(): boolean {
    return this.plural === 'leases';
  }

  get before(): KubeObject | undefined {
    return this.#cluster.parts.store.versionsAround(this.object, this.revision).before;
  }

  /** The step of etcd's commit, or 0. */
  get commit(): SpanId {
    return (
      this.#cluster.parts.store.versionsOf(this.object).findLast(({ revision }) => revision === this.revision)?.span ??
      0
    );
  }

  /** The step that sent the request. For a write that needed none, the step that asked etcd. */
  get sender(): SpanRecord | undefined {
    const { trace } = this.#cluster.parts.kernel;
    const asked = trace.get(trace.get(this.commit)?.cause ?? 0);
    return (asked?.kind === 'serve' ? trace.get(asked.cause) : undefined) ?? asked;
  }
}

export function writesSince(cluster: Cluster, revision: number): readonly Write[] {
  return cluster.changesSince(revision).map((change) => new Write(cluster, change));
}

/** The names of all processes and of their parts. */
export function componentNames(cluster: Cluster): readonly string[] {
  const processes = cluster.parts.kernel.processes().map(({ name }) => name);
  return [
    ...processes,
    ...Object.entries(PARTS).flatMap(([process, parts]) => (processes.includes(process) ? parts : [])),
  ];
}

/**
 * The same without the controllers that the cluster's release lacks. A breakpoint may still name those, to wait for an
 * upgrade.
 */
export function presentComponents(cluster: Cluster): readonly string[] {
  const absent = controllers.filter(({ needs }) => needs !== undefined && !cluster.parts.store.release.has(needs));
  return componentNames(cluster).filter((component) => !absent.some(({ name }) => name === component));
}

/** `kubelet` stands for the kubelets of all nodes, and a process for all of its parts. */
export function isWriter(component: string, sender: SpanRecord | undefined): boolean {
  if (sender === undefined) return false;
  const [process = '', host = sender.host] = component.split('/');
  const isPart =
    Object.hasOwn(PARTS, process) && PARTS[process]?.includes(sender.component) === true && host === sender.host;
  return isPart || sender.component === component || sender.component.startsWith(`${component}/`);
}
