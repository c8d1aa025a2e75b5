// The first process of a container with its namespaces, cgroup and rights. /proc and crictl use the same functions.
import type { Pod } from '../../api/core/pod/types.ts';
import { containerResources } from '../../components/node/kubelet/container-config.ts';
import { userOf } from '../../components/node/runtime/container-setup.ts';
import { SERVER_ENTRY } from '../../components/node/runtime/image-files.ts';
import { containerIsolation } from '../../components/node/runtime/isolation/container-isolation.ts';
import type { RunRecord } from '../../components/node/runtime/run-types.ts';
import { type PodFacts, reportedResources } from '../../explain/boxes/pod/pod-facts.ts';

export function firstProcessOf(
  pod: Pod,
  { container, sandbox, product, pid, nodePid }: RunRecord,
): ReturnType<PodFacts['processOf']> {
  const { id, name, config, definition: image, argv } = container;
  // A resize changes the weight.
  const resources = reportedResources(pod, name);
  const { cpuShares } = resources === undefined ? config : containerResources({ name, resources });
  const { owners, cgroup, cpuWeight, capabilities, hasSeccompFilter, securityLabel } = containerIsolation(
    product,
    sandbox,
    { ...config, cpuShares },
    id,
  );
  const isUserKnown = image.isUnlisted !== true || (config.user?.uid ?? image.user?.uid ?? image.built) !== undefined;
  const { uid } = userOf({ config, image });
  const { isPrivileged = false, appArmor, seLinux } = config.security ?? {};
  const isCustom = product.securityModule === 'AppArmor' ? appArmor?.type === 'Localhost' : seLinux?.type !== undefined;
  return {
    name: argv.find((word) => word !== SERVER_ENTRY) ?? '',
    linux: {
      namespaces: owners,
      target: pod.spec.ephemeralContainers?.find((each) => each.name === name)?.targetContainerName,
      cgroup,
      cpuWeight,
      uid: isUserKnown ? uid : undefined,
      capabilities: uid === 0 ? capabilities : [],
      isPrivileged,
      isRootReadOnly: config.isRootReadOnly === true,
      canGainRights: config.hasNoNewPrivileges !== true,
      hasSeccompFilter,
      securityModule: product.securityModule,
      securityProfile: /^unconfined$|:spc_t:/.test(securityLabel) ? 'unconfined' : isCustom ? 'custom' : 'default',
      securityLabel,
      pid: owners.pid === 'container' ? 1 : owners.pid === 'node' ? nodePid : pid,
      nodePid,
    },
  };
}
