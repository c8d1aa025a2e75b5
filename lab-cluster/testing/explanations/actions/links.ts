// Cases in which work on a timer joins the flow of the action whose file, answer, load or fault it read.
import { pod, type TaughtActions, WEB } from '../../fixtures/flow-actions.ts';
import { apply, workload } from '../../fixtures/flow-scenarios.ts';

const waitsFor = (test: string): string =>
  apply(
    pod(
      'app',
      'image: nginx',
      `initContainers: [{name: wait, image: busybox, command: [sh, -c, 'until ${test}; do sleep 2; done']}]`,
    ),
  );
const PROBED = `${apply(
  workload(
    'Deployment',
    'web',
    'image: nginx, readinessProbe: {httpGet: {path: /index.html, port: 80}, periodSeconds: 3}',
    'replicas: 2',
  ),
)}kubectl expose deploy web --port=80`;
const BREAK = 'kubectl exec deploy/web -- rm /usr/share/nginx/html/index.html';
const SCALED = `${apply(workload('Deployment', 'php', 'image: registry.k8s.io/hpa-example, resources: {requests: {cpu: 200m}}'))}
kubectl expose deploy php --port=80; kubectl autoscale deploy php --max=3 --cpu-percent=50; sleep 40\n`;
const LOAD = "kubectl run load --image=busybox -- sh -c 'while sleep 0.2; do wget -q -O- http://php; done'";

const MOUNT = 'volumeMounts: [{name: data, mountPath: /data}]';
const CONFIGURED = `kubectl create configmap flags --from-literal=open=yes --from-literal=colour=red
${apply(
  pod(
    'app',
    `image: busybox, command: [sleep, "900"], ${MOUNT}, readinessProbe: {exec: {command: [sh, -c, "grep yes /data/open && test ! -e /tmp/off"]}}`,
    'volumes: [{name: data, configMap: {name: flags}}]',
  ),
)}`;
const BURN = "kubectl exec deploy/php -- sh -c 'yes > /dev/null 2>&1 &'";

export const LINK_ACTIONS: TaughtActions = {
  'a refreshed file makes a probe fail': {
    isQuick: true,
    setup: CONFIGURED,
    action: `kubectl patch configmap flags -p '{"data":{"open":"no"}}'`,
    seconds: 130,
    says: [/The file changed after.*\n.*readiness probe/],
  },
  'a refreshed file that no program reads explains no probe': {
    setup: `${CONFIGURED}sleep 10; kubectl exec app -- sh -c '(sleep 100; touch /tmp/off) > /dev/null 2>&1 &'`,
    action: `kubectl patch configmap flags -p '{"data":{"colour":"blue"}}'`,
    seconds: 150,
    says: ['The file changed after'],
    lacks: ['reported container'],
  },
  'a file in a shared volume makes another container ready': {
    setup: apply(
      pod(
        'app',
        'image: nginx, volumeMounts: [{name: data, mountPath: /usr/share/nginx/html}], readinessProbe: {httpGet: {path: /ok, port: 80}}',
        `initContainers: [{name: side, restartPolicy: Always, image: busybox, command: [sleep, "900"], ${MOUNT}}], volumes: [{name: data, emptyDir: {}}]`,
      ),
    ),
    action: 'kubectl exec app -c side -- touch /data/ok',
    says: ['reported container main as ready'],
  },
  'a busy command makes the autoscaler add pods': {
    needsAddons: true,
    setup: SCALED,
    action: BURN,
    seconds: 50,
    says: [/autoscaler scaled php from 1/],
  },
  'the end of a busy command makes the autoscaler remove pods': {
    needsAddons: true,
    setup: `${SCALED}${BURN}; sleep 30`,
    action: "kubectl exec deploy/php -- sh -c 'kill $(pidof yes)'",
    seconds: 380,
    says: [/autoscaler scaled php from 3/],
  },
  'a new Service ends the wait of an init container': {
    hasGoldenFile: true,
    needsAddons: true,
    setup: waitsFor('nslookup db.default.svc.cluster.local'),
    action: 'kubectl create service clusterip db --tcp=80',
    says: ['CoreDNS now resolves the name db', /init container wait/i, /start.* app/],
  },
  'a new server ends the wait of an init container': {
    needsAddons: true,
    setup: `kubectl create service clusterip db --tcp=80; ${waitsFor('nc -z db 80')}`,
    action: 'kubectl create deployment db --image=nginx',
    says: [/init container wait/i],
  },
  'a removed file makes a pod leave the endpoints': {
    setup: PROBED,
    action: BREAK,
    says: ['readiness probe', 'EndpointSlice'],
  },
  'a command that writes another file does not explain a failed probe': {
    setup: PROBED,
    action: `${BREAK}; kubectl exec deploy/web -- touch /tmp/note`,
    has: ['touch /tmp/note'],
    lacks: ['EndpointSlice'],
  },
  'a signal to process 1 restarts the container': {
    setup: WEB,
    action: "kubectl exec deploy/web -- sh -c 'kill 1'",
    says: ['restart'],
  },
  'a load generator makes the autoscaler add pods': {
    needsAddons: true,
    setup: SCALED,
    action: LOAD,
    seconds: 70,
    says: [/start pod load.*autoscaler scaled php.*ReplicaSet controller created.*scheduler chose.*start pod php/s],
  },
  'the end of the load makes the autoscaler remove pods': {
    needsAddons: true,
    setup: `${SCALED}${LOAD}; sleep 40`,
    action: 'kubectl delete pod load --now',
    seconds: 380,
    says: [/autoscaler.*php/i, 'ReplicaSet controller deleted', 'Pod load is gone.'],
  },
  'a repaired link brings the pods of its node back': {
    hasGoldenFile: true,
    setup: `${WEB}sleep 10; kubelab fault apply cut-link node-1; sleep 50`,
    action: 'kubelab fault repair all',
    seconds: 60,
    says: ['EndpointSlice', 'Deployment web has 3 of 3 pods ready.'],
  },
};
