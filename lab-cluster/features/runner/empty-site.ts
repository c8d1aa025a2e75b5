// Decides whether a web server that has no start page is at fault.
import type { Pod } from '../../api/core/pod/types.ts';
import { standInTexts } from '../../api/shared/object/stand-in.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import type { LoggedRequest } from '../../components/network/logged-request.ts';
import { isWithin } from '../../components/node/images/configured-by.ts';
import type { StartGap } from '../../components/node/runtime/gap-types.ts';
import { unlessSecret } from '../../explain/judge/request/citations.ts';
import { callOf } from '../../explain/judge/request/failed-call.ts';
import { mountAt, mountsOf } from '../../manifests/application/hazards/reading/mounts.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import type { AssumptionName } from '../../manifests/application/model-types.ts';
import { DEFAULT_ROOT } from '../../unix/servers/nginx/default-root.ts';

/** None of these means that code wasn't run. */
const OF_SETTINGS: readonly AssumptionName[] = ['despite-risk', 'stand-in', 'ignored-setting'];
/** With these directives of nginx, another program makes the pages. */
const MAKES_PAGES = /_pass$|^js_|^load_module$/;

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
  if (volume === undefined || mayGetPage(cluster, request)) return undefined;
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

/**
 * The folder in which a web server was told to look for its start page, if neither its image nor a volume has a page
 * there. A proxy that names no folder is meant to have no start page.
 */
export function absentSiteFolder(cluster: Cluster, request: LoggedRequest): string | undefined {
  const { fault } = request;
  if (fault?.type !== 'file' || fault.reason !== 'missing' || fault.path !== '/') return undefined;
  const pod = cluster.objectAt(`pods/${request.pod}`);
  const workload = pod && workloadOf(pod);
  const folder = fault.file.slice(0, fault.file.lastIndexOf('/'));
  if (pod === undefined || workload === undefined || folder === '' || folder === DEFAULT_ROOT) return undefined;
  const mounts = workload.containers.flatMap((placed) => (placed.role === 'main' ? mountsOf(placed, workload) : []));
  const hasVolume = mounts.some(({ at }) => isWithin(at, folder) || isWithin(folder, at));
  if (hasVolume || mayMakePage(cluster, request, pod as Pod)) return undefined;
  return unlessSecret(callOf(request, cluster.whySource(request.startUs)), folder);
}

/** Code that wasn't run may write the page, and a stand-in is empty only because kubelab has made it up. */
function mayGetPage(cluster: Cluster, { pod }: LoggedRequest): boolean {
  return cluster.why(`pods/${pod}`)?.assumptions?.some(({ name }) => name !== 'despite-risk') === true;
}

/** Outside the volumes, a page can only come from code that wasn't run. A stand-in or a timeout brings none. */
function mayMakePage(cluster: Cluster, request: LoggedRequest, pod: Pod): boolean {
  const { assumptions = [] } = cluster.why(`pods/${request.pod}`) ?? {};
  const gaps =
    cluster
      .whySource()
      .evidence?.(pod)
      .flatMap((container) => container.gaps) ?? [];
  const mayAnswer = (gap: StartGap): boolean =>
    gap.type === 'unread-files' ||
    (gap.type === 'directives' && gap.names?.some((name) => MAKES_PAGES.test(name)) !== false);
  return assumptions.some(({ name }) => !OF_SETTINGS.includes(name)) || gaps.some(mayAnswer);
}
