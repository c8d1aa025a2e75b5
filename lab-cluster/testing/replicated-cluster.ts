// Helps tests of clusters with several API servers or etcd members: requests that may fail, machines, leaders and endpoints.
import type { Endpoints } from '../api/core/endpoints/kind.ts';
import type { Pod } from '../api/core/pod/types.ts';
import type { Status } from '../api/shared/errors/status.ts';
import type { ApiRequest, ApiResponse } from '../api/shared/requests/request.ts';
import type { ClusterOptions } from '../index.ts';
import type { MachineChange } from '../cluster/faults/switches.ts';
import { bootedCluster } from './boot.ts';
import { ClusterClient } from './cluster-client.ts';

export const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';
export const PODS = '/api/v1/namespaces/default/pods';

export class ReplicatedCluster extends ClusterClient {
  constructor(options: ClusterOptions) {
    super(bootedCluster({ workers: 2, ...options }));
    this.run(12);
  }

  /** Sends all requests at the same instant, and waits for their responses. */
  askAll(requests: readonly ApiRequest[]): readonly ApiResponse[] {
    const responses = new Map<ApiRequest, ApiResponse>();
    for (const request of requests)
      this.cluster.apply({ type: 'api', request }, (output) => output.type === 'api' && void responses.set(request, output.response));
    while (responses.size < requests.length) this.cluster.step();
    return requests.map((request) => responses.get(request) as ApiResponse);
  }

  /** `201`, or the code with the message of the error. */
  outcome(request: ApiRequest): string {
    const [{ code, body, raw }] = this.askAll([request]) as [ApiResponse];
    return code < 400 ? String(code) : `${code} ${raw?.text ?? (body as Status).message}`;
  }

  write(name: string): string {
    return this.outcome({ method: 'POST', path: CONFIG_MAPS, body: { metadata: { name } } });
  }

  deploy(name: string, replicas: number): void {
    const labels = { app: name };
    const template = { metadata: { labels }, spec: { containers: [{ name, image: 'nginx' }] } };
    this.post('/apis/apps/v1/namespaces/default/deployments', {
      metadata: { name },
      spec: { replicas, selector: { matchLabels: labels }, template },
    });
  }

  readyPods(): readonly string[] {
    const isReady = ({ status }: Pod): boolean =>
      status.conditions?.some((each) => each.type === 'Ready' && each.status === 'True') === true;
    return this.list<Pod>(PODS).flatMap((pod) => (isReady(pod) ? [pod.metadata.name] : []));
  }

  change(change: MachineChange, ...machines: readonly string[]): void {
    for (const machine of machines) this.cluster.apply({ type: 'machine', machine, change });
  }

  /** The machine whose instance leads. */
  leaderOf(component: string): string | undefined {
    return this.cluster.picture().components.find(({ name, standing }) => name.startsWith(component) && standing === 'leader')?.host;
  }

  apiAddresses(): readonly string[] {
    return this.get<Endpoints>('/api/v1/namespaces/default/endpoints/kubernetes').subsets?.[0]?.addresses?.map(({ ip }) => ip) ?? [];
  }
}
