// The faults that a story can plant, each with what a right answer says about it.
import type { ObservedName } from '../../../base/causes/catalogue.ts';

export type StoryKind = 'Deployment' | 'StatefulSet' | 'DaemonSet' | 'Job' | 'Pod';

/** Fields of the pod's spec and of its container `app`. Lists of objects add to those that are there. */
export interface PodPart {
  readonly pod?: Readonly<Record<string, unknown>>;
  readonly app?: Readonly<Record<string, unknown>>;
}

export interface PlantedFault extends PodPart {
  /** Breaks something outside the template. The story then replaces the pods. */
  readonly command?: string;
  /** Default: the user applies the manifest without the fault. */
  readonly repair?: string;
  readonly causes: readonly ObservedName[];
  readonly says: RegExp;
  readonly notFor?: readonly StoryKind[];
  /** Until then, a healthy pod could look the same. */
  readonly seconds?: number;
}

export const SERVE = 'trap "exit 0" TERM; sleep 36000 & wait';
export const shell = (script: string): { readonly command: readonly string[] } => ({ command: ['sh', '-c', script] });
export const helper = (name: string, script: string, more?: object): object => ({
  name,
  image: 'busybox:1.36',
  ...shell(script),
  ...more,
});
export const sidecar = (name: string, script: string, more?: object): object =>
  helper(name, script, { restartPolicy: 'Always', ...more });
export const mounted = (name: string, source: object): PodPart => ({
  pod: { volumes: [{ name, ...source }] },
  app: { volumeMounts: [{ name, mountPath: `/${name}` }] },
});

const FAILING_PROBE = { exec: shell('test -f /tmp/up'), periodSeconds: 10, failureThreshold: 1 };
const CRASH = ['container-crashes', 'evidence-deleted'] as const;

export const FAULTS: Readonly<Record<string, PlantedFault>> = {
  wrongTag: { app: { image: 'nginx:does-not-exist' }, causes: ['image-not-pulled'], says: /nginx:does-not-exist/ },
  neverPulled: {
    pod: { containers: [helper('local', SERVE, { image: 'shop/local:1', imagePullPolicy: 'Never' })] },
    causes: ['image-not-pulled'],
    says: /local.*Never/,
  },
  missingConfigMap: {
    app: { envFrom: [{ configMapRef: { name: 'extras' } }] },
    repair: 'kubectl create configmap extras --from-literal=A=b',
    causes: ['container-not-started'],
    says: /extras/,
  },
  missingKey: {
    app: { env: [{ name: 'SIZE', valueFrom: { configMapKeyRef: { name: 'settings', key: 'size' } } }] },
    causes: ['container-not-started'],
    says: /key.* size/,
  },
  missingSecret: {
    ...mounted('keys', { secret: { secretName: 'keys' } }),
    repair: 'kubectl create secret generic keys --from-literal=a=b',
    causes: ['volume-not-mounted'],
    says: /keys/,
  },
  missingClaim: {
    ...mounted('late', { persistentVolumeClaim: { claimName: 'late' } }),
    causes: ['unschedulable'],
    says: /\blate\b/,
  },
  missingAccount: {
    pod: { serviceAccountName: 'robot' },
    repair: 'kubectl create serviceaccount robot',
    causes: ['pods-refused'],
    says: /robot/,
    notFor: ['Pod'],
  },
  wrongSelector: { pod: { nodeSelector: { disk: 'ssd' } }, causes: ['no-node'], says: /disk|selector/ },
  tooLarge: { app: { resources: { requests: { cpu: '64' } } }, causes: ['no-node'], says: /cpu/ },
  rootUser: { app: { securityContext: { runAsNonRoot: true } }, causes: ['runs-as-root'], says: /runAsNonRoot/ },
  crash: {
    app: shell('sleep 2; echo out of order; exit 7'),
    causes: CRASH,
    says: /container app ended with exit code 7/,
  },
  endsAtOnce: {
    app: shell('sleep 2'),
    causes: ['container-completes'],
    says: /container app exited normally/,
    notFor: ['Job'],
  },
  outOfMemory: {
    app: { ...shell('sleep 2; tail /dev/zero'), resources: { limits: { memory: '32Mi' } } },
    causes: ['out-of-memory'],
    says: /OOMKilled.*32Mi/,
  },
  missingProgram: {
    app: { command: ['serve-shop'] },
    causes: ['program-missing', 'container-not-started'],
    says: /serve-shop/,
  },
  readiness: {
    app: { readinessProbe: FAILING_PROBE },
    causes: ['probe-fails'],
    says: /readiness probe failed/,
    notFor: ['Job'],
  },
  liveness: {
    app: { livenessProbe: FAILING_PROBE },
    causes: ['probe-fails'],
    says: /liveness probe failed/,
    notFor: ['Job'],
  },
  startup: {
    app: { startupProbe: FAILING_PROBE },
    causes: ['probe-fails'],
    says: /startup probe failed/,
    notFor: ['Job'],
  },
  initCrash: {
    pod: { initContainers: [helper('check', 'sleep 5; exit 2')] },
    causes: CRASH,
    says: /check ended with exit code 2/,
  },
  initWaits: {
    pod: { initContainers: [helper('check', 'until test -f /tmp/up; do sleep 60; done')] },
    causes: ['init-container-waits'],
    says: /init container check/,
    seconds: 340,
  },
  sidecarCrash: {
    pod: { initContainers: [sidecar('proxy', 'sleep 8; exit 3')] },
    causes: CRASH,
    says: /proxy ended with exit code 3/,
    notFor: ['Job'],
  },
  sidecarUnready: {
    pod: { initContainers: [sidecar('proxy', SERVE, { readinessProbe: FAILING_PROBE })] },
    causes: ['probe-fails'],
    says: /proxy.*readiness probe failed/,
    notFor: ['Job'],
  },
  sidecarUnstarted: {
    pod: { initContainers: [sidecar('proxy', SERVE, { startupProbe: FAILING_PROBE })] },
    causes: ['probe-fails'],
    says: /proxy.*startup probe failed/,
  },
  hookFails: {
    app: { lifecycle: { postStart: { exec: shell('sleep 1; exit 1') } } },
    causes: ['hook-fails'],
    says: /postStart/i,
  },
  deletedConfigMap: {
    command: 'kubectl delete configmap settings',
    repair: 'kubectl create configmap settings --from-literal=COLOR=red',
    causes: ['container-not-started'],
    says: /settings/,
  },
  fullQuota: {
    command: 'kubectl create quota cap --hard=pods=0',
    repair: `kubectl patch quota cap -p '{"spec":{"hard":{"pods":"50"}}}'`,
    causes: ['pods-refused'],
    says: /quota/,
    notFor: ['Pod'],
  },
  podSecurity: {
    command: 'kubectl label namespace default pod-security.kubernetes.io/enforce=restricted',
    repair: 'kubectl label namespace default pod-security.kubernetes.io/enforce-',
    causes: ['pods-refused'],
    says: /PodSecurity/,
    notFor: ['Pod'],
  },
  taintedNodes: {
    command: 'kubectl taint nodes --all team=ops:NoSchedule',
    repair: 'kubectl taint nodes --all team-',
    causes: ['unschedulable', 'no-node'],
    says: /taint/,
  },
};
