// Decides whether a web server that has no start page is at fault, if the page would have to come from a volume.
import type { Pod } from '../../api/core/pod/types.ts';
import { standInTexts } from '../../api/shared/object/stand-in.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import type { LoggedRequest } from '../../components/network/logged-request.ts';
import { mountAt, mountsOf } from '../../manifests/application/hazards/reading/mounts.ts';
import { workloadOf } from '../../manifests/application/workload.ts';

/**
 * `always`: nothing ever fills the volume. `at-first`: it is a new disk, which the user may fill by hand.
 * Undefined if the volume has its page on a real cluster, for all we know.
 */
export function whenSiteIsEmpty(cluster: Cluster, request: LoggedRequest): 'always' | 'at-first' | undefined {
  const { fault } = request;
  const pod = cluster.objectAt(`pods/${request.pod}`);
  const workload = pod && workloadOf(pod);
  if (fault?.type !== 'file' || pod === undefined || workload === undefined) return undefined;
  const mounts = workload.containers.flatMap((placed) => (placed.role === 'main' ? mountsOf(placed, workload) : []));
  const volume = mountAt(fault.file, mounts)?.volume;
  // Code that wasn't run may write the page, and a stand-in is empty only because kubelab has made it up.
  if (
    volume === undefined ||
    cluster.why(`pods/${request.pod}`)?.assumptions?.some(({ name }) => name !== 'despite-risk')
  )
    return undefined;
  if (volume.emptyDir !== undefined) return 'always';
  const claimName = volume.persistentVolumeClaim?.claimName;
  const claim = cluster.objectAt(`persistentvolumeclaims/${pod.metadata.namespace}/${claimName}`);
  if (claim === undefined || standInTexts(claim).length > 0) return undefined;
  const { around } = cluster.parts.application.at();
  const users = around
    .ofKind<Pod>('Pod')
    .filter(({ spec }) => spec.volumes?.some((each) => each.persistentVolumeClaim?.claimName === claimName));
  return users.every((user) => around.topOwner(user) === around.topOwner(pod)) ? 'at-first' : undefined;
}
