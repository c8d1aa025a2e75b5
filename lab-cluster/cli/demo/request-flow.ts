// Applies a manifest to a new cluster, sends one HTTP request to it, and returns both flows.
import type { Flow } from '../../pictures/flow-types.ts';
import { applyManifests } from '../../clients/kubectl/apply.ts';
import { readObjects } from '../../clients/kubectl/read-objects.ts';
import { RestMapper } from '../../clients/kubectl/resources.ts';
import {
  bootToIdle,
  type Cluster,
  ClusterApi,
  CONNECTION_STREAM,
  createCluster,
  flowOf,
  outsidePorts,
  type PacketWalk,
} from '../../index.ts';

const LIMIT_US = 600_000_000;
/** A cluster also counts as idle while a server prepares its answer. */
const ROUND_TRIP_US = 1_000_000;

/** The manifest needs a workload behind a load balancer. Throws an error if it is rejected, or if no pod answers. */
export async function requestFlows(source: string, text: string): Promise<readonly Flow[]> {
  const cluster = createCluster({});
  if (!bootToIdle(cluster)) throw new Error('the cluster did not start');
  const api = new ClusterApi(cluster);
  const { objects, errors } = readObjects(text, source);
  const outcomes = await applyManifests(api, new RestMapper(api), objects, { source, namespace: 'default' });
  const problems = [...errors, ...outcomes.flatMap(({ ok, lines }) => (ok ? [] : lines))];
  if (problems.length > 0) throw new Error(problems.join('\n'));
  cluster.runToIdle(LIMIT_US);
  const roots = cluster
    .episodes(objects.length)
    .map(({ root }) => root)
    .reverse();
  const applied = flowOf(cluster, roots[0] ?? 0, { file: { name: source, roots }, hasEnded: true });
  return [{ ...applied, title: `kubectl apply -f ${source}` }, httpFlow(cluster)];
}

function httpFlow(cluster: Cluster): Flow {
  const [visit] = outsidePorts(cluster.parts);
  if (visit === undefined) throw new Error('no Service can be reached from outside the cluster');
  const host = visit.to.port === 80 ? visit.to.address : `${visit.to.address}:${visit.to.port}`;
  const walks: PacketWalk[] = [];
  cluster.onPacket((walk) => walks.push(walk));
  const connection = { isPending: true };
  cluster.apply({ type: 'visit', session: 1, visit }, () => (connection.isPending = false));
  const endUs = cluster.nowUs + ROUND_TRIP_US;
  while (connection.isPending && cluster.nowUs < endUs) cluster.step();
  const bytes = `GET / HTTP/1.1\r\nHost: ${host}\r\nConnection: close\r\n\r\n`;
  cluster.apply({ type: 'send', session: 1, messages: [{ type: 'data', stream: CONNECTION_STREAM, bytes }] });
  cluster.runUntil(cluster.nowUs + ROUND_TRIP_US);
  const walk = walks.at(-1);
  if (walk?.reply?.result !== 'received') throw new Error(`the request to ${host} failed. ${walk?.verdict ?? ''}`);
  return { ...flowOf(cluster, walk.span), title: `GET http://${host}/` };
}
