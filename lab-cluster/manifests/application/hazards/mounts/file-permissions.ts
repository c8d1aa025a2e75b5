// The files of a volume belong to root. Without fsGroup, another user can only do with them what everyone can.
import type { PersistentVolumeClaim } from '../../../../api/core/persistent-volume-claim/types.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { replacement } from '../../named-link.ts';
import { defineRule } from '../../rule.ts';
import type { Workload } from '../../workload.ts';
import { imageOf } from '../reading/image-facts.ts';
import { isPersistent, type Mount, mountsOf, sourceName } from '../reading/mounts.ts';
import { forContainers } from '../reading/pod-rule.ts';
import { mayBeAttached } from '../storage/claim-facts.ts';

const GROUP_READS = 0o040;
const OTHERS_READ = 0o004;

const causes = defineWording({
  needsFsGroup: ({ workload, uid }: { workload: Workload; uid: number }) => ({
    repair: replacement(
      { path: [...workload.path, 'spec', 'securityContext', 'fsGroup'] },
      uid,
      safe(`Set fsGroup: ${uid} for the pod`),
    ),
  }),
  unreadableFiles: ({ mount, mode, uid }: { mount: Mount; mode: number; uid: number }) => ({
    state: 'cannot read its files',
    because: `the files of ${sourceName(mount)} belong to root and have the mode 0${mode.toString(8)}, and the container runs as user ${uid}`,
  }),
  diskOfRoot: ({ mount, uid }: { mount: Mount; uid: number }) => ({
    state: 'cannot write to its volume',
    because: `a new disk at ${mount.at} belongs to root, and the container runs as user ${uid} without an fsGroup`,
  }),
});

export const filePermissions = defineRule<Finding>(
  forContainers(function* (placed, workload, around) {
    const common = workload.spec.securityContext;
    const own = placed.container.securityContext;
    const uid = own?.runAsUser ?? common?.runAsUser;
    if (!uid || common?.fsGroup !== undefined) return;
    // A user whom the image does not know gets the group 0.
    const mayBeInRootGroup = !(own?.runAsGroup ?? common?.runAsGroup);
    const effect = {
      name: 'volume-permission',
      outcome: 'may-fail',
      ...causes.needsFsGroup({ workload, uid }),
    } as const;
    for (const mount of mountsOf(placed, workload)) {
      const { volume, path } = mount;
      const source = volume?.secret ?? volume?.configMap;
      const mode = source?.items?.[0]?.mode ?? source?.defaultMode;
      if (mode !== undefined && (mode & (OTHERS_READ | (mayBeInRootGroup ? GROUP_READS : 0))) === 0) {
        yield { ...effect, path, ...causes.unreadableFiles({ mount, mode, uid }) };
        return;
      }
      if (!isPersistent(mount) || mount.mount.readOnly === true || volume?.persistentVolumeClaim?.readOnly === true)
        continue;
      // Another container can change the owner. The rule for image files reports the programs that they describe.
      const isShared = workload.containers.some(
        (other) => other !== placed && mountsOf(other, workload).some((one) => one.mount.name === mount.mount.name),
      );
      if (isShared || imageOf(placed.container, around).traits?.conditions?.length) continue;
      const name = volume?.persistentVolumeClaim?.claimName ?? '';
      const claims = around.named<PersistentVolumeClaim>({
        kind: 'PersistentVolumeClaim',
        namespace: workload.object.metadata.namespace,
        name,
      });
      const isDisk = (claim: PersistentVolumeClaim): boolean =>
        !claim.spec.accessModes?.includes('ReadWriteMany') && mayBeAttached(claim, around);
      if (volume !== undefined && !(claims.length > 0 && claims.every(isDisk))) continue;
      yield { ...effect, stopsPod: 'at-start', path, ...causes.diskOfRoot({ mount, uid }) };
      return;
    }
  }),
);
