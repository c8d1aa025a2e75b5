// Cases in which flows name what decided a pod's start, restart and end.
import { CLIENT, DATABASE, pod, type TaughtActions } from '../../fixtures/flow-actions.ts';
import { apply, workload } from '../../fixtures/flow-scenarios.ts';

const shell = (script: string): string => `image: "busybox:1.36", command: [sh, -c, "${script}"]`;
const app = (container: string, rest?: string): string => apply(pod('app', `image: "nginx:1.27", ${container}`, rest));
const CONF = 'kubectl create cm conf --from-literal=color=blue --from-literal=size=big\n';
const EDIT = `kubectl patch cm conf -p '{"data":{"color":"red"}}'`;
const VOLUME = 'volumes: [{name: c, configMap: {name: conf}}]';
const MOUNT = 'volumeMounts: [{name: c, mountPath: /conf}]';
const ENV = 'envFrom: [{configMapRef: {name: conf}}]';
const SECRET = app('envFrom: [{secretRef: {name: creds}}]');
const LEAK = '{exec: {command: [sh, -c, "echo wrong $WORD; exit 1"]}}';

export const POD_ACTIONS: TaughtActions = {
  'the output of a probe or a hook hides the value of a Secret': {
    isQuick: true,
    setup: 'kubectl create secret generic login --from-literal=WORD=open-sesame',
    action: apply(
      ...[`readinessProbe: ${LEAK}`, `lifecycle: {postStart: ${LEAK}}`].map((check, index) =>
        pod(`app${index}`, `image: nginx, envFrom: [{secretRef: {name: login}}], ${check}`),
      ),
    ),
    seconds: 45,
    has: ['Result: wrong ***', 'keeps failing its postStart hook'],
    lacks: ['open-sesame', 'exit code 0'],
  },
  'an init container that waits for a Service holds up the main container': {
    needsAddons: true,
    action: app(
      '',
      `initContainers: [{name: wait, ${shell('until nslookup db.default.svc.cluster.local; do sleep 2; done')}}]`,
    ),
    says: ['start init container wait in pod app'],
    has: ['The main containers wait'],
    lacks: ['Start: container main'],
  },
  'sidecars and init containers start in order, each with its own arrow': {
    isQuick: true,
    action: app(
      '',
      `initContainers: [{name: log, restartPolicy: Always, ${shell('sleep 999')}}, {name: warmup, ${shell('sleep 10')}}]`,
    ),
    says: [
      /sidecar log \(1 of 2\).*init container warmup \(2 of 2\).*warmup finished with exit code 0.*container main.*has finished/s,
    ],
    has: ['start init warmup', 'Ran for: 10 s', 'already on the node (IfNotPresent)'],
  },
  'two containers share one address and a volume': {
    isQuick: true,
    action: app(`${MOUNT}}, {name: adapter, ${shell('sleep 999')}, ${MOUNT}`, 'volumes: [{name: c, emptyDir: {}}]'),
    has: ['The 2 containers share one IP address and emptyDir volume c', 'containers main and adapter'],
  },
  'a new version that exits with code 0 goes into a crash loop': {
    isQuick: true,
    setup: apply(workload('Deployment', 'worker', shell('sleep 999'))),
    action: apply(workload('Deployment', 'worker', shell('echo done'))),
    seconds: 60,
    says: ['ended with exit code 0', 'because restartPolicy is Always', /waits before each restart.*exit code 0/],
    has: ['Back-off: 10 s'],
  },
  'pods with different exit codes are different steps': {
    action: apply(
      pod('good', shell('exit 0'), 'restartPolicy: Never'),
      pod('bad', shell('exit 3'), 'restartPolicy: Never'),
    ),
    says: ['has succeeded with exit code 0', 'crashed with exit code 3', 'has failed, because restartPolicy Never'],
  },
  'an OOM kill names the limit': {
    action: apply(
      pod(
        'hog',
        'image: polinux/stress, command: [stress, --vm, "1", --vm-bytes, 250M], resources: {limits: {memory: 100Mi}}',
      ),
    ),
    says: ['ran out of memory at its limit of 100Mi'],
    has: ['checked (Always), no download'],
  },
  'a liveness probe that fails later restarts the container': {
    action: apply(
      pod(
        'live',
        `${shell('touch /tmp/ok; sleep 30; rm /tmp/ok; sleep 600')}, livenessProbe: {exec: {command: [cat, /tmp/ok]}, periodSeconds: 5}`,
      ),
    ),
    seconds: 100,
    says: [/stop container main, because its liveness probe failed 3 times in a row.*restart container main/s],
    has: ['cat /tmp/ok', 'SIGKILL after 30 s'],
  },
  'a startup probe stops the container at its own threshold': {
    action: app('startupProbe: {tcpSocket: {port: 81}, periodSeconds: 2, failureThreshold: 5}'),
    says: ['its startup probe failed 5 times in a row'],
  },
  'a readiness probe changes readiness without a restart': {
    action: apply(
      pod(
        'app',
        `${shell('touch /ok; sleep 5; rm /ok; sleep 5; touch /ok; sleep 999')}, readinessProbe: {exec: {command: [cat, /ok]}, periodSeconds: 1}`,
      ),
    ),
    says: [/not ready, because its readiness probe failed 3 times.*ready again/s],
    lacks: ['restart container'],
  },
  'a missing Secret keeps a container from starting': {
    action: SECRET,
    says: ['could not start container main, because Secret creds does not exist'],
  },
  'the missing Secret lets the pod start': {
    setup: SECRET,
    action: 'kubectl create secret generic creds --from-literal=A=hunter2',
    says: ['start pod app, because Secret creds now exists'],
    lacks: ['hunter2'],
  },
  'a missing ConfigMap keeps a volume from being mounted': {
    isQuick: true,
    action: app(MOUNT, VOLUME),
    says: [/mount volume c.*ConfigMap conf does not exist/],
  },
  'the missing ConfigMap lets the kubelet mount the volume': {
    setup: app(MOUNT, VOLUME),
    action: CONF,
    seconds: 70,
    says: ['because ConfigMap conf now exists'],
    has: ['mounts ConfigMap conf at /conf'],
  },
  'an edit of a ConfigMap changes the file, but not the variable': {
    setup: CONF + app(`${ENV}, ${MOUNT}`, VOLUME),
    action: EDIT,
    seconds: 100,
    says: [/The file changed after \d+ s\. The variable keeps its value until the pod restarts\./],
    has: ['/conf/color'],
    lacks: ['/conf/size'],
  },
  'an edit of a ConfigMap reaches neither variables nor subPath mounts': {
    isQuick: true,
    setup:
      CONF +
      app(ENV) +
      apply(pod('sub', 'image: nginx, volumeMounts: [{name: c, mountPath: /color, subPath: color}]', VOLUME)),
    action: EDIT,
    seconds: 100,
    says: [/^The variable keeps its value/m, /^A file that is mounted with subPath gets no updates\.$/m],
    lacks: ['file changed'],
  },
  'a new label reaches a downward API volume': {
    isQuick: true,
    setup: app(
      MOUNT,
      'volumes: [{name: c, downwardAPI: {items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}]}}]',
    ),
    action: 'kubectl label pod app tier=web',
    says: ['updated the files in volume c from the downward API'],
  },
  'a pod that ignores SIGTERM gets SIGKILL after its grace period': {
    setup: CLIENT,
    action: 'kubectl delete pod client',
    says: ['with SIGKILL, because it still ran after its grace period of 30 s'],
  },
  'a preStop hook counts in the time of a stop': {
    hasGoldenFile: true,
    setup: app('lifecycle: {preStop: {exec: {command: [sleep, "15"]}}}'),
    action: 'kubectl delete pod app',
    says: ['ran the preStop hook for 15 s'],
    has: ['Took: 15 s'],
  },
  'a postStart hook has its time': {
    action: app('lifecycle: {postStart: {exec: {command: [sleep, "4"]}}}'),
    says: [/postStart hook.*4\.0 s/],
  },
  'runAsNonRoot and the pull policy Never are different refusals': {
    action: apply(
      pod('root', 'image: nginx, securityContext: {runAsNonRoot: true}'),
      pod('local', 'image: redis, imagePullPolicy: Never'),
    ),
    says: ['runAsNonRoot is set and the image runs as root', 'imagePullPolicy is Never'],
  },
  'a resize needs no restart': {
    setup: app('resources: {requests: {cpu: 100m}}'),
    action: `kubectl patch pod app --subresource=resize -p '{"spec":{"containers":[{"name":"main","resources":{"requests":{"cpu":"700m"}}}]}}'`,
    says: ['resize pod app in place'],
    has: ['CPU request: 100m → 700m'],
  },
  'a debug container joins the running pod': {
    setup: app(''),
    action: 'kubectl debug app --image=busybox -c debugger -- sleep 99',
    says: ['start ephemeral container debugger in pod app'],
  },
  'a pod that overfills its emptyDir is evicted': {
    action: apply(
      pod(
        'app',
        `${shell('head -c 90000 /dev/zero > /conf/big; sleep 999')}, ${MOUNT}`,
        'volumes: [{name: c, emptyDir: {sizeLimit: 10Ki}}]',
      ),
    ),
    seconds: 40,
    says: ['evicted pod app, because it exceeded its limit for local storage'],
  },
  'a command that overfills an emptyDir leads to the eviction': {
    setup: app(MOUNT, 'volumes: [{name: c, emptyDir: {sizeLimit: 10Ki}}]'),
    action: `kubectl exec app -- sh -c 'head -c 90000 /dev/zero > /conf/big'`,
    says: ['evicted pod app'],
  },
  'the kubelet grows the file system of an expanded claim': {
    isQuick: true,
    setup: DATABASE,
    action: `kubectl patch pvc data-db-0 -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'`,
    seconds: 100,
    says: ['grew the file system of claim data-db-0 to 2Gi'],
    has: ['allowVolumeExpansion'],
  },
  'a deleted pod of a StatefulSet comes back with its name and its claim': {
    setup: DATABASE,
    action: 'kubectl delete pod db-1',
    says: [/stop pod db-1.*start pod db-1/s],
    has: ['mounts PVC data-db-1 at /data'],
    lacks: [/stop, sandbox/],
  },
  'a drained pod of a StatefulSet starts on the other node, also in the arrows': {
    setup: DATABASE,
    action: 'kubectl drain node-2 --ignore-daemonsets --delete-emptydir-data --timeout=60s',
    seconds: 90,
    has: [/kubelet on (node-[13]) had the runtime start pod db.*kubelet@\1 → runtime@\1: sandbox/s],
    lacks: [/runtime@node-2: [^;\n]*start/],
  },
};
