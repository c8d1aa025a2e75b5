// The profiles of `kubectl debug`: which rights the debug container gets, and what a pod for a node shares with it.
// Models kubectl/pkg/cmd/debug/profiles.go.
import type { SecurityContext } from '../../../api/core/pod/spec/container.ts';

export interface Profile {
  /** For a container in a pod, or in the copy of a pod. */
  readonly inPod?: SecurityContext;
  readonly onNode?: SecurityContext;
  /** A pod for a node uses the node's namespaces, and with `files` it mounts the node's files at /host. */
  readonly shares?: 'namespaces' | 'files';
}

const restricted = {
  runAsNonRoot: true,
  capabilities: { drop: ['ALL'] },
  allowPrivilegeEscalation: false,
  seccompProfile: { type: 'RuntimeDefault' },
} as const;
const network = { capabilities: { add: ['NET_ADMIN', 'NET_RAW'] } };
const privileged = { privileged: true };

export const PROFILES: ReadonlyMap<string, Profile> = new Map<string, Profile>([
  ['legacy', { shares: 'files' }],
  ['general', { inPod: { capabilities: { add: ['SYS_PTRACE'] } }, shares: 'files' }],
  ['baseline', {}],
  ['restricted', { inPod: restricted, onNode: restricted }],
  ['netadmin', { inPod: network, onNode: network, shares: 'namespaces' }],
  ['sysadmin', { inPod: privileged, onNode: privileged, shares: 'files' }],
]);
