// Finds what some manifests need and the running cluster lacks, without their repository. It sends no request, so it
// leaves no trace.
import { flattenLists } from '../../clients/kubectl/apply.ts';
import type { KubeApi } from '../../clients/kubectl/kube-api.ts';
import type { Need } from '../../manifests/project/needs/need-types.ts';
import { loadTry } from '../../features/try/load-try.ts';
import type { Cluster } from '../../index.ts';
import { hasStandIn } from './offered-needs.ts';

export async function lackingNeeds(
  cluster: Cluster,
  api: KubeApi,
  objects: readonly unknown[],
  namespace: string,
): Promise<readonly Need[]> {
  const { images } = cluster.parts.application.at(undefined).around;
  const needs = loadTry().needsAlone({
    manifests: flattenLists(objects),
    namespace,
    images,
    kubernetes: cluster.parts.store.release,
  });
  return needs.length === 0 ? [] : loadTry().missingNeeds(api, needs.filter(hasStandIn));
}
