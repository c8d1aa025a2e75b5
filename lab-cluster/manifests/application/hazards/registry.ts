// Lists the rules that find what is valid, but will fail or can hang.
import type { Finding } from '../model-types.ts';
import type { Rule } from '../rule.ts';
import { deviceAdminAccess } from './access/device-admin-access.ts';
import { forbiddenKubectl } from './access/forbidden-kubectl.ts';
import { namespacedBinding } from './access/namespaced-binding.ts';
import { roleRules } from './access/role-rules.ts';
import { autoscalerWithoutRequest } from './capacity/autoscaler-without-request.ts';
import { blockingBudget } from './capacity/blocking-budget.ts';
import { fixedReplicas } from './capacity/fixed-replicas.ts';
import { impossibleNode } from './capacity/impossible-node.ts';
import { limitRangeConflict } from './capacity/limit-range-conflict.ts';
import { onePodPerNode } from './capacity/one-pod-per-node.ts';
import { quotaConflict } from './capacity/quota-conflict.ts';
import { releaseLabel } from './capacity/release-label.ts';
import { resourceAmounts } from './capacity/resource-amounts.ts';
import { busyboxLookup } from './commands/busybox-lookup.ts';
import { commandInOneString } from './commands/command-in-one-string.ts';
import { flagAsCommand } from './commands/flag-as-command.ts';
import { invalidImage } from './commands/invalid-image.ts';
import { misreadSchedule } from './commands/misread-schedule.ts';
import { missingProgram } from './commands/missing-program.ts';
import { mistypedRegistry } from './commands/mistyped-registry.ts';
import { needsShell } from './commands/needs-shell.ts';
import { ownCode } from './commands/own-code.ts';
import { shellArguments } from './commands/shell-arguments.ts';
import { shortDeadline } from './commands/short-deadline.ts';
import { unpullableImage } from './commands/unpullable-image.ts';
import { wrongLifetime } from './commands/wrong-lifetime.ts';
import { imageConditions } from './image-conditions.ts';
import { backendProtocol } from './ingress/backend-protocol.ts';
import { nginxNames, nginxSnippets, nginxValues } from './ingress/nginx-annotations.ts';
import { nginxPaths, nginxRewrite } from './ingress/nginx-paths.ts';
import { tlsHosts } from './ingress/tls-hosts.ts';
import { annotationsOfNginx, ignoredByTraefik, patternsOfTraefik } from './ingress/traefik.ts';
import { mistypedAnnotation } from './mistyped-annotation.ts';
import { filePermissions } from './mounts/file-permissions.ts';
import { imageSubPath } from './mounts/image-sub-path.ts';
import { misplacedMount } from './mounts/misplaced-mount.ts';
import { mountedProgram } from './mounts/mounted-program.ts';
import { readOnlyWrite } from './mounts/read-only-write.ts';
import { blockedCall, blockedIngress } from './network/blocked-call.ts';
import { blockedDns } from './network/blocked-dns.ts';
import { closedPort } from './network/closed-port.ts';
import { closedUpstream } from './network/closed-upstream.ts';
import { ignoredPolicy } from './network/ignored-policy.ts';
import { nodePortRange } from './network/node-port-range.ts';
import { nodeResolver } from './network/node-resolver.ts';
import { plainUpstream } from './network/plain-upstream.ts';
import { policyRules } from './network/policy-rules.ts';
import { sharedPort } from './network/shared-port.ts';
import { takenAddress } from './network/taken-address.ts';
import { impatientProbe } from './probes/impatient-probe.ts';
import { peerDeadlock } from './probes/peer-deadlock.ts';
import { probeTarget } from './probes/probe-target.ts';
import { missingPrivilege } from './security/missing-privilege.ts';
import { podSecurityLevel } from './security/pod-security-level.ts';
import { rootUser } from './security/root-user.ts';
import { bypassedScheduler } from './storage/bypassed-scheduler.ts';
import { claimTwice } from './storage/claim-twice.ts';
import { sharedDisk } from './storage/shared-disk.ts';
import { unbindableClaim } from './storage/unbindable-claim.ts';
import { damagedValue } from './variables/damaged-value.ts';
import { damagedVariable } from './variables/damaged-variable.ts';
import { serviceLinkClash } from './variables/service-link-clash.ts';
import { unexpandedVariable } from './variables/unexpanded-variable.ts';
import { unwrittenEnvFile } from './variables/unwritten-env-file.ts';
import { withdrawnTag } from './withdrawn-tag.ts';

/** For pods, in the order in which they would meet the mistakes: admission, scheduling, start, work, update. */
export const hazardRules: readonly Rule<Finding>[] = [
  podSecurityLevel,
  limitRangeConflict,
  quotaConflict,
  impossibleNode,
  bypassedScheduler,
  claimTwice,
  invalidImage,
  mistypedRegistry,
  unpullableImage,
  withdrawnTag,
  unwrittenEnvFile,
  imageSubPath,
  rootUser,
  resourceAmounts,
  flagAsCommand,
  commandInOneString,
  shellArguments,
  missingProgram,
  ownCode,
  mountedProgram,
  misplacedMount,
  imageConditions,
  needsShell,
  missingPrivilege,
  readOnlyWrite,
  filePermissions,
  sharedPort,
  wrongLifetime,
  busyboxLookup,
  unexpandedVariable,
  serviceLinkClash,
  damagedVariable,
  probeTarget,
  impatientProbe,
  peerDeadlock,
  nodeResolver,
  blockedCall,
  closedUpstream,
  plainUpstream,
  forbiddenKubectl,
  shortDeadline,
  misreadSchedule,
  sharedDisk,
  onePodPerNode,
  releaseLabel,
  fixedReplicas,
  tlsHosts,
  nginxPaths,
  annotationsOfNginx,
  ignoredByTraefik,
  patternsOfTraefik,
  nginxRewrite,
  nginxSnippets,
  nginxValues,
  nginxNames,
  backendProtocol,
  namespacedBinding,
  deviceAdminAccess,
  roleRules,
  autoscalerWithoutRequest,
  blockingBudget,
  blockedIngress,
  blockedDns,
  ignoredPolicy,
  policyRules,
  closedPort,
  takenAddress,
  nodePortRange,
  unbindableClaim,
  damagedValue,
  mistypedAnnotation,
];
