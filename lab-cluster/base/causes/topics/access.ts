// The causes that concern permissions and security settings.
import type { CauseEntries } from '../entry.ts';

export const accessCauses = {
  'admin-access-denied': {
    meaning: 'A claim asks for admin access to devices in a namespace that does not allow it.',
    in: { check: true },
    title: 'The namespace forbids admin access.',
  },
  'certificate-denied': { meaning: 'A CertificateSigningRequest was denied.', in: { why: true } },
  'certificate-pending': {
    meaning: 'A CertificateSigningRequest waits for its approval or its signer.',
    in: { why: true },
    origin: 'cluster',
  },
  'command-needs-privilege': {
    meaning: 'A command needs root or a capability that its container does not have.',
    in: { check: true },
    title: 'The command lacks a privilege.',
    observedAs: 'write-denied',
  },
  'missing-role': {
    meaning: 'A binding names a role that does not exist.',
    in: { check: true },
    title: 'The role is missing.',
  },
  'missing-service-account': {
    meaning: 'A pod needs a ServiceAccount that does not exist.',
    in: { check: true },
    title: 'The ServiceAccount is missing.',
  },
  'missing-subject': {
    meaning: 'A binding names a ServiceAccount with the wrong name, namespace or kind.',
    in: { check: true },
    title: 'The binding’s subject is wrong.',
  },
  'permission-lost': {
    meaning: 'After a change, the API server refuses requests that it allowed before.',
    in: { change: true },
  },
  'pod-security-violated': {
    meaning: 'A pod does not meet the Pod Security level that its namespace enforces.',
    in: { check: true },
    title: 'Pod Security rejects the pods.',
    futureTitle: 'Pod Security will reject the pods.',
  },
  'privilege-lost': { meaning: 'A change takes a privilege away from a container.', in: { change: true } },
  'request-forbidden': {
    meaning: 'A container calls the API server without the permission or the token.',
    in: { check: true, why: 'access-denied' },
    title: 'The pod lacks a permission.',
  },
  'role-cluster-resource': {
    meaning: 'A Role or RoleBinding is meant to grant access to cluster-scoped objects.',
    in: { check: true },
    title: 'This needs a ClusterRole.',
  },
  'role-unknown-resource': {
    meaning: 'An RBAC rule has the wrong name for a resource or an object.',
    in: { check: true },
    title: 'The role’s resource is unknown.',
  },
  'role-unknown-verb': {
    meaning: 'An RBAC rule has a verb that the API server never checks.',
    in: { check: true },
    title: 'The role has an unknown verb.',
  },
  'role-wrong-group': {
    meaning: 'An RBAC rule has a resource from another API group.',
    in: { check: true },
    title: 'The role has the wrong API group.',
  },
  'root-with-run-as-non-root': {
    meaning: 'A container with runAsNonRoot would run as root, or as a non-numeric user.',
    in: { check: true, why: 'runs-as-root' },
    title: 'The container may not run as root.',
  },
} as const satisfies CauseEntries;
