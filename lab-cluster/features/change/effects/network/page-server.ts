// Finds the container whose page an answer shows, behind any proxies that have passed it on.
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import type { Cluster } from '../../../../cluster/cluster-types.ts';
import { RequestEnds } from '../../../../cluster/observe/requests/request-ends.ts';
import type { LoggedRequest } from '../../../../components/network/logged-request.ts';
import type { Application } from '../../../../manifests/application/application.ts';
import { imageOf } from '../../../../manifests/application/hazards/reading/image-facts.ts';
import { listeningOf, runningContainers } from '../../../../manifests/application/listening.ts';
import { repositoryOf } from '../../../../manifests/application/successors.ts';
import { workloadOf } from '../../../../manifests/application/workload.ts';
import { requestOf } from '../../../runner/answers.ts';
import type { Answer } from '../../../runner/requests.ts';

interface PageServer {
  /** The container's workload. */
  readonly object: KubeObject;
  readonly repository: string;
  /** An image file describes the program, so the page isn't a placeholder's. */
  readonly isKnown: boolean;
}

/** Undefined if the answer isn't HTTP, or no container of a workload has surely given it. */
export function pageServerOf(answer: Answer, { parts }: Cluster, { around }: Application): PageServer | undefined {
  const { pod, endpoint, startUs, result } = behindProxies(requestOf(answer));
  const object = new RequestEnds(parts.store, startUs).ownersOf(pod).at(-1);
  const workload = object && workloadOf(object);
  if (workload === undefined || !result?.status) return undefined;
  const port = Number(endpoint.split(':').at(-1));
  const running = runningContainers(workload);
  const placed = running.find(
    (each) => running.length === 1 || listeningOf(workload, each, around).ports.includes(port),
  );
  if (placed === undefined) return undefined;
  const isKnown = imageOf(placed.container, around).definition !== undefined;
  return { object: workload.object, repository: repositoryOf(placed), isKnown };
}

/** A server whose last call has got its own HTTP status is taken for a proxy. */
function behindProxies(request: LoggedRequest): LoggedRequest {
  const call = request.calls?.at(-1);
  return call !== undefined && call.result?.status === request.result?.status ? behindProxies(call) : request;
}
