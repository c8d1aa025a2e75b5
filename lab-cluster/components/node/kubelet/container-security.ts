// Translates the security context of a container for the container runtime.
// Models pkg/kubelet/kuberuntime/security_context.go, and determineEffectiveSecurityContext of
// pkg/securitycontext/util.go.
import type { Container, SecurityContext } from '../../../api/core/pod/spec/container.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { ContainerSecurity, SecurityProfile } from '../runtime/cri.ts';

/** The folder of the profiles that `localhostProfile` names. */
const SECCOMP_FOLDER = '/var/lib/kubelet/seccomp';

/** Undefined if the container has no such settings. Those of a container override those of its pod. */
export function containerSecurity(
  { spec }: Pod,
  { securityContext: own = {} }: Container,
): ContainerSecurity | undefined {
  const common = spec.securityContext ?? {};
  const seccomp = seccompProfile(own.seccompProfile ?? common.seccompProfile);
  const appArmor = appArmorProfile(own.appArmorProfile ?? common.appArmorProfile);
  const seLinux = own.seLinuxOptions ?? common.seLinuxOptions;
  const security: ContainerSecurity = {
    ...(own.privileged === true ? { isPrivileged: true } : {}),
    ...(seccomp === undefined ? {} : { seccomp }),
    ...(appArmor === undefined ? {} : { appArmor }),
    ...(seLinux === undefined ? {} : { seLinux }),
  };
  return Object.keys(security).length === 0 ? undefined : security;
}

function seccompProfile(profile: SecurityContext['seccompProfile']): SecurityProfile | undefined {
  if (profile === undefined || profile.type === 'Unconfined') return undefined;
  if (profile.type === 'RuntimeDefault') return { type: 'RuntimeDefault' };
  return { type: 'Localhost', profile: `${SECCOMP_FOLDER}/${profile.localhostProfile ?? ''}` };
}

function appArmorProfile(profile: SecurityContext['appArmorProfile']): SecurityProfile | undefined {
  if (profile === undefined) return undefined;
  if (profile.type !== 'Localhost') return { type: profile.type === 'Unconfined' ? 'Unconfined' : 'RuntimeDefault' };
  return { type: 'Localhost', profile: profile.localhostProfile ?? '' };
}
