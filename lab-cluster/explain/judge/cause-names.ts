// Names what "why?" can observe, and says where each cause usually lies.

/**
 * `manifest`: it fails on any cluster. `program`: a container fails, and nothing in the manifests explains it.
 * `cluster`: other nodes, drivers or controllers may serve it. `gap`: the simulation cannot tell.
 */
export type CauseOrigin = 'manifest' | 'program' | 'cluster' | 'gap';

export type ObservedName = keyof typeof usualOrigins;

export const usualOrigins = {
  'access-denied': 'manifest',
  'call-fails': 'manifest',
  'certificate-denied': 'manifest',
  'claim-unbound': 'manifest',
  'condition-unmet': 'manifest',
  'config-invalid': 'manifest',
  'container-completes': 'manifest',
  'container-not-started': 'manifest',
  'device-claim-invalid': 'manifest',
  'eviction-blocked': 'manifest',
  'file-missing': 'manifest',
  'gateway-invalid': 'manifest',
  'image-not-pulled': 'manifest',
  'login-refused': 'manifest',
  'mount-hides-page': 'manifest',
  'empty-volume': 'manifest',
  'unknown-database': 'manifest',
  mistake: 'manifest',
  'name-too-long': 'manifest',
  'no-pods': 'manifest',
  note: 'manifest',
  'option-unknown': 'manifest',
  'out-of-memory': 'manifest',
  paused: 'manifest',
  'pod-failed': 'manifest',
  'pod-outdated': 'manifest',
  'pods-refused': 'manifest',
  'policy-drops-request': 'manifest',
  'port-closed': 'manifest',
  'port-taken': 'manifest',
  'probe-mismatch': 'manifest',
  'program-missing': 'manifest',
  'program-not-executable': 'manifest',
  'request-lost': 'manifest',
  'request-refused': 'manifest',
  'route-rejected': 'manifest',
  'runs-as-root': 'manifest',
  'scaled-to-zero': 'manifest',
  'start-condition': 'manifest',
  terminating: 'manifest',
  unschedulable: 'manifest',
  'update-held': 'manifest',
  'volume-not-mounted': 'manifest',
  'write-denied': 'manifest',

  'container-crashes': 'program',
  'container-keeps-running': 'program',
  'deadline-exceeded': 'program',
  'file-rejected': 'program',
  'hook-fails': 'program',
  'hook-waits': 'program',
  'init-container-waits': 'program',
  'not-ready': 'program',
  'probe-fails': 'program',
  'program-fault': 'program',
  starting: 'program',

  'access-mode-unsupported': 'cluster',
  'autoscaler-idle': 'cluster',
  'certificate-pending': 'cluster',
  'component-down': 'cluster',
  'controller-pending': 'cluster',
  'no-controller': 'cluster',
  'no-device': 'cluster',
  'no-load-balancer': 'cluster',
  'no-node': 'cluster',
  'no-provisioner': 'cluster',
  'node-not-ready': 'cluster',
  'node-lacks-feature': 'cluster',
  'node-unavailable': 'cluster',
  'retry-pending': 'cluster',

  'evidence-deleted': 'gap',
  'invented-content': 'gap',
  'not-simulated': 'gap',
  unexplained: 'gap',
} as const satisfies Readonly<Record<string, CauseOrigin>>;

/** A database has turned its client away. */
export const LOGIN_CAUSES: readonly string[] = ['login-refused', 'unknown-database'];
/** Only the answer to a request shows these. */
export const ANSWER_CAUSES = ['login-refused', 'unknown-database', 'mount-hides-page', 'empty-volume'] as const;
