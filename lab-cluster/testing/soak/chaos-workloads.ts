// The objects of a random history, and what users do to them while parts of the cluster fail.
import type { Pod } from '../../api/core/pod/types.ts';
import type { ApiRequest, ObjectList } from '../../api/shared/requests/request.ts';
import type { Cluster } from '../../index.ts';
import type { Rng } from '../../base/sim/sim.ts';
import { pick } from './chaos-faults.ts';
import { jobManifest, serviceManifest } from '../fixtures/manifests.ts';

const CORE = '/api/v1/namespaces/default';
const APPS = '/apis/apps/v1/namespaces/default';
const MERGE_PATCH = { 'content-type': 'application/merge-patch+json' };
const IMAGES = ['nginx:1.27', 'nginx:1.28', 'httpd:2.4'];
/** Each workload is created under one of these names, so that a name can return with another uid. */
const NAMES = ['web', 'api', 'db', 'agent'];
/** A quota that the first workloads may exceed. */
const POD_QUOTA = { least: 8, most: 30 };

type Plural = 'deployments' | 'statefulsets' | 'daemonsets' | 'replicasets';

export interface WorkloadOptions {
  /** Whether claims get volumes. */
  readonly hasDisks: boolean;
  /** Whether DaemonSets may have `maxSurge`. */
  readonly maySurge: boolean;
}

/** The kinds of workloads, with the random part of their spec. */
const WORKLOADS: Readonly<
  Record<Plural, { readonly kind: string; readonly spec: (rng: Rng, options: WorkloadOptions) => object }>
> = {
  deployments: {
    kind: 'Deployment',
    spec: (rng) => ({
      replicas: 1 + rng.below(4),
      minReadySeconds: pick(rng, [0, 0, 3]),
      strategy: pick(rng, [{}, { type: 'Recreate' }, { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }]),
    }),
  },
  statefulsets: {
    kind: 'StatefulSet',
    spec: (rng) => ({
      replicas: 1 + rng.below(3),
      podManagementPolicy: pick(rng, ['OrderedReady', 'Parallel']),
    }),
  },
  daemonsets: {
    kind: 'DaemonSet',
    spec: (rng, { maySurge }) => ({
      updateStrategy: maySurge && rng.below(2) === 0 ? { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } } : {},
    }),
  },
  replicasets: { kind: 'ReplicaSet', spec: (rng) => ({ replicas: 1 + rng.below(3) }) },
};

export class ChaosWorkloads {
  readonly #cluster: Cluster;
  readonly #rng: Rng;
  readonly #options: WorkloadOptions;
  /** The kind of the workload with each name. */
  readonly #plurals = new Map<string, Plural>();
  readonly #withClaims = new Set<string>();

  constructor(cluster: Cluster, rng: Rng, options: WorkloadOptions) {
    this.#cluster = cluster;
    this.#rng = rng;
    this.#options = options;
  }

  /** Call this a moment before `createWorkloads`: a quota has no effect until its controller has written its status. */
  createQuota(): void {
    const pods = POD_QUOTA.least + this.#rng.below(POD_QUOTA.most - POD_QUOTA.least);
    this.#post(`${CORE}/resourcequotas`, { metadata: { name: 'limits' }, spec: { hard: { pods: `${pods}` } } });
  }

  createWorkloads(): void {
    const rng = this.#rng;
    for (const name of NAMES) {
      const plural = pick(rng, Object.keys(WORKLOADS) as Plural[]);
      this.#plurals.set(name, plural);
      if (plural === 'statefulsets' && this.#options.hasDisks && rng.below(4) > 0) this.#withClaims.add(name);
      this.#create(name);
      this.#post(`${CORE}/services`, serviceManifest(name, pick(rng, ['ClusterIP', 'NodePort', 'LoadBalancer'])));
      // Budgets cannot count the pods that a DaemonSet wants.
      const limit =
        plural === 'daemonsets' ? { minAvailable: 2 } : pick(rng, [{ minAvailable: '50%' }, { maxUnavailable: 1 }]);
      const spec = { selector: { matchLabels: { app: name } }, ...limit };
      this.#post('/apis/policy/v1/namespaces/default/poddisruptionbudgets', { metadata: { name }, spec });
    }
    const spec = {
      completions: 2 + rng.below(7),
      parallelism: 3,
      backoffLimit: 50,
      completionMode: pick(rng, ['NonIndexed', 'Indexed']),
    };
    this.#post('/apis/batch/v1/namespaces/default/jobs', jobManifest('tasks', 'sleep 2', spec));
  }

  /** Sends the requests of one random change. The API server may refuse them, or be down. */
  change(): void {
    const rng = this.#rng;
    const name = pick(rng, NAMES);
    const path = `${APPS}/${this.#plurals.get(name)}/${name}`;
    const changes: readonly (() => void)[] = [
      () =>
        this.#send({
          method: 'PATCH',
          path: `${path}/scale`,
          headers: MERGE_PATCH,
          body: { spec: { replicas: rng.below(7) } },
        }),
      () =>
        this.#send({ method: 'PATCH', path, headers: MERGE_PATCH, body: { spec: { template: this.#template(name) } } }),
      () =>
        this.#send({ method: 'DELETE', path, query: { propagationPolicy: pick(rng, ['Background', 'Foreground']) } }),
      () => NAMES.forEach((each) => this.#create(each)),
      () => this.#somePods(1).forEach((pod) => this.#send({ method: 'DELETE', path: `${CORE}/pods/${pod}` })),
      () => this.#somePods(4).forEach((pod) => this.#evict(pod)),
    ];
    pick(rng, changes)();
  }

  /** Makes room for the pods of all workloads. */
  raiseQuota(): void {
    this.#send({
      method: 'PATCH',
      path: `${CORE}/resourcequotas/limits`,
      headers: MERGE_PATCH,
      body: { spec: { hard: { pods: '200' } } },
    });
  }

  #create(name: string): void {
    const plural = this.#plurals.get(name) ?? 'deployments';
    const { kind, spec } = WORKLOADS[plural];
    const common = { selector: { matchLabels: { app: name } }, template: this.#template(name) };
    const storage = this.#withClaims.has(name) ? claims(this.#rng) : {};
    const body = {
      apiVersion: 'apps/v1',
      kind,
      metadata: { name },
      spec: { ...common, ...spec(this.#rng, this.#options), ...storage },
    };
    this.#post(`${APPS}/${plural}`, body);
  }

  #template(name: string): object {
    const rng = this.#rng;
    const probe = pick(rng, [
      {},
      { readinessProbe: { httpGet: { port: 80 }, initialDelaySeconds: 2, periodSeconds: 10 } },
    ]);
    const container = {
      name: 'c',
      image: pick(rng, IMAGES),
      resources: { requests: { cpu: pick(rng, ['10m', '100m']) } },
      ...probe,
    };
    const mounts = this.#withClaims.has(name) ? { volumeMounts: [{ name: 'data', mountPath: '/data' }] } : {};
    return { metadata: { labels: { app: name } }, spec: { containers: [{ ...container, ...mounts }] } };
  }

  #somePods(count: number): string[] {
    const { items } = this.#cluster.read({ method: 'GET', path: `${CORE}/pods` }).body as ObjectList<Pod>;
    return items.length === 0 ? [] : Array.from({ length: count }, () => pick(this.#rng, items).metadata.name);
  }

  #evict(name: string): void {
    this.#post(`${CORE}/pods/${name}/eviction`, { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } });
  }

  #post(path: string, body: unknown): void {
    this.#send({ method: 'POST', path, body });
  }

  #send(request: ApiRequest): void {
    this.#cluster.apply({
      type: 'api',
      request: { ...request, headers: { 'user-agent': 'kubectl', ...request.headers } },
    });
  }
}

function claims(rng: Rng): object {
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const policy = (): string => pick(rng, ['Retain', 'Delete']);
  return {
    volumeClaimTemplates: [{ metadata: { name: 'data' }, spec }],
    persistentVolumeClaimRetentionPolicy: { whenDeleted: policy(), whenScaled: policy() },
  };
}
