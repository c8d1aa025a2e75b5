// Reads boxes again and again while a user changes one cluster. The golden files show what each command changes in
// them.
import { test } from 'vitest';
import type { BoxAddress } from '../../pictures/inside/box-types.ts';
import { Readings } from '../../testing/explanations/readings.ts';
import { pod } from '../../testing/fixtures/flow-actions.ts';
import { apply, CLAIM, workload } from '../../testing/fixtures/flow-scenarios.ts';
import { barePod, EDIT, POD_STATES, PodBoxLab, SERVICE, SOURCES } from '../../testing/fixtures/pod-boxes.ts';

interface Session {
  /** The boxes are read after each. */
  readonly scripts: readonly string[];
  readonly boxes: readonly BoxAddress[];
  /** Chooses the parts of the boxes. */
  readonly only?: RegExp;
  /** At the end, the boxes are also read at these seconds of the past. */
  readonly past?: readonly number[];
}

const pods = (...names: string[]): BoxAddress[] => names.map((name) => ({ kind: 'pod', name: `default/${name}` }));
const controllers = (...names: string[]): BoxAddress[] => names.map((name) => ({ kind: 'controller', name }));
const fault = (words: string, seconds: number): string => `kubelab fault apply ${words}; sleep ${seconds}`;
const nginx = (name: string, fields = '', spec = ''): string => apply(pod(name, `image: nginx, ${fields}`, spec));

const CONFIG = 'volumes: [{name: c, configMap: {name: web-config}}]';
const SCHEDULER: BoxAddress = { kind: 'scheduler', name: '' };
const LARGE = 'resources: {requests: {memory: 6Gi}}';

const SESSIONS: Readonly<Record<string, Session>> = {
  'config-edits': {
    boxes: pods('file', 'sub-path', 'variable'),
    only: /^(?:card|variable|volume|source|history$|history marks)/,
    scripts: [
      `${SOURCES}
${nginx('file', 'volumeMounts: [{name: c, mountPath: /c, readOnly: true}]', 'volumes: [{name: c, projected: {sources: [{configMap: {name: web-config, items: [{key: mode, path: m}]}}, {secret: {name: web-key}}]}}]')}
${nginx('sub-path', 'volumeMounts: [{name: c, mountPath: /mode, subPath: mode}]', CONFIG)}
${nginx(
  'variable',
  `envFrom: [{prefix: APP_, configMapRef: {name: web-config}}, {secretRef: {name: extra, optional: true}}],
  env: [{name: PLAIN, value: a}, {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]`,
)}
sleep 15; ${EDIT}; sleep 1`,
      `sleep 90; ${fault('kill-program sub-path', 5)}`,
      'kubectl delete cm web-config; sleep 5',
    ],
  },
  probes: {
    boxes: pods('web'),
    scripts: [
      `${SERVICE}\n${nginx(
        'web',
        `ports: [{name: http, containerPort: 80}], lifecycle: {postStart: {sleep: {seconds: 2}}},
        startupProbe: {exec: {command: [cat, /tmp/up]}, periodSeconds: 2, failureThreshold: 6},
        readinessProbe: {httpGet: {port: http}, periodSeconds: 2}, livenessProbe: {httpGet: {port: 80}, periodSeconds: 6}`,
      )}sleep 9`,
      `kubectl exec web -- touch /tmp/up; sleep 8; ${fault('hang-program web', 0.1)}`,
      'sleep 3',
      'sleep 20',
    ],
  },
  restarts: {
    past: [400, 12],
    boxes: pods('web'),
    only: /^(?:card|pod|history$|history marks)/,
    scripts: [
      `${nginx('web', '', 'nodeName: node-1')}sleep 10; ${fault('kill-program web', 4)}`,
      'sleep 620',
      'kubectl set image pod/web main=nginx:1.28; sleep 30',
      fault('leak-memory web', 2),
      `kubelab fault repair all; ${fault('switch-off node-1', 3)}`,
      'kubelab fault repair all; sleep 30',
    ],
  },
  neighbours: {
    boxes: pods('web'),
    only: /^(?:card|pod|container|service|variable|history marks)/,
    scripts: [
      `${SOURCES}; ${SERVICE}; kubectl create service externalname docs --external-name=example.com
${barePod(
  'web',
  `containers: [{name: cache, image: redis, resources: {limits: {memory: 64Mi}}}, {name: storefront, image: nginx, startupProbe: {tcpSocket: {port: 80}, periodSeconds: 1},
  env: [{name: MODE, valueFrom: {configMapKeyRef: {name: web-config, key: mode}}}, {name: KEY, valueFrom: {secretKeyRef: {name: web-key, key: key}}},
  {name: TITLE, value: '$(MODE) shift'}, {name: URL, value: '$(MODE):$(KEY)'}]}]`,
)}
kubectl expose pod web --name=dns --cluster-ip=None --port=53; sleep 15`,
      fault('fail-program default/web/storefront', 1),
      `kubelab fault repair all; ${fault('leak-memory default/web/cache --within 5s', 7.5)}`,
      'kubelab fault repair all; sleep 5',
    ],
  },
  followed: {
    boxes: [
      { kind: 'controller', name: '', follows: 'deployments/default/web' },
      ...controllers('daemon-set', 'cronjob'),
    ],
    scripts: [
      `kubectl create deployment web --image=nginx; kubectl create cronjob tick --image=busybox --schedule='* * * * *'; sleep 8
${apply(workload('DaemonSet', 'agent', 'image: nginx'))}sleep 0.005`,
      'kubectl set image deployment/web nginx=ngnix; sleep 40',
      'kubectl delete deployment/web daemonset/agent; sleep 1',
    ],
  },
  deletions: {
    boxes: pods('bad-hook', 'held', 'slow', 'stubborn'),
    only: /^(?:card|history$|history marks|history main run)/,
    scripts: [
      `${nginx('bad-hook', 'lifecycle: {preStop: {exec: {command: ["false"]}}}')}
${nginx('held', '', 'schedulerName: absent')}
${apply(pod('slow', `image: busybox, command: [sh, -c, 'trap "sleep 99" TERM; sleep 999 & wait']`))}
${apply(pod('stubborn', 'image: busybox, command: [sleep, "999"], lifecycle: {preStop: {exec: {command: [sleep, "3"]}}}'))}
kubectl patch pod held -p '{"metadata":{"finalizers":["example.com/hold"]}}'
sleep 10; kubectl delete pods --all --wait=false --grace-period=8; sleep 2`,
      'sleep 10',
    ],
  },
  ports: {
    boxes: pods('local', 'edge', 'db-0'),
    only: /^(?:card|pod|container|service|volume|source)/,
    scripts: [
      `kubectl run local --image=busybox -- httpd -f -p 127.0.0.1:8080; kubectl expose pod local --port 8080
${barePod(
  'edge',
  `hostNetwork: true, volumes: [{name: logs, hostPath: {path: /var/log}}], containers: [{name: cache, image: redis},
  {name: web, image: nginx, ports: [{name: http, containerPort: 80}, {containerPort: 9113}, {containerPort: 514, protocol: UDP}]}]`,
)}
kubectl expose pod edge --port=81 --target-port=http; kubectl create service clusterip db --clusterip=None --tcp=6379
${apply(workload('StatefulSet', 'db', 'image: redis, volumeMounts: [{name: data, mountPath: /data}]', CLAIM))}sleep 40`,
      'kubectl debug db-0 --image=busybox --target=main -c debugger -- sleep 99; kubectl label pod edge app-; sleep 5',
    ],
  },
  linux: {
    boxes: [{ kind: 'pod', name: 'default/web', isLinux: true }],
    only: /^(?:card|linux)/,
    scripts: [
      barePod(
        'web',
        `securityContext: {runAsUser: 5}, containers: [{name: app, image: busybox, command: [sleep, "99"]},
        {name: own, image: acme/api, securityContext: {readOnlyRootFilesystem: true}}]`,
      ),
      'sleep 15',
    ],
  },
  start: {
    boxes: [...pods('nginx'), { kind: 'node', name: 'node-1' }],
    scripts: [
      `kubectl cordon node-2; ${POD_STATES.plain.setup}`,
      'sleep 1',
      'sleep 5; kubectl delete pod nginx --wait=false; sleep 0.05',
    ],
  },
  controllers: {
    boxes: controllers('', 'statefulset', 'job', 'endpointslice', 'disruption', 'resourcequota'),
    only: /^(?:card$|loop|watch|cache|compare|write|waiting)/,
    scripts: [
      `${SERVICE}; kubectl create pdb web --selector=app=web --min-available=1
kubectl create job once --image=busybox -- false
${apply(workload('StatefulSet', 'web', 'image: ngnix', 'replicas: 2'))}
kubectl create quota few --hard=pods=9; sleep 8`,
    ],
  },
  refusals: {
    past: [6.5],
    boxes: controllers('replicaset'),
    scripts: [
      'kubectl create quota none --hard=pods=0; sleep 1',
      'for name in a b; do kubectl create deployment $name --image=nginx; done; sleep 1',
      'kubectl label namespace default pod-security.kubernetes.io/enforce=restricted; sleep 2',
      'kubectl delete deployment a b; sleep 10',
      fault('kill kube-apiserver', 1),
    ],
  },
  scheduler: {
    boxes: [SCHEDULER],
    scripts: [
      'kubectl create priorityclass high --value=9',
      `${nginx('first', LARGE)}sleep 1`,
      `${nginx('second', LARGE)}sleep 5\n${nginx('vip', LARGE, 'priorityClassName: high')}sleep 0.05`,
      'sleep 5',
      `${nginx('third', LARGE)}sleep 1; kubectl delete pod third; sleep 1`,
      fault('kill kube-scheduler', 1),
      'kubelab fault repair all; sleep 1',
    ],
  },
};

test.each(Object.entries(SESSIONS))(
  'the boxes follow the session %s',
  async (name, { scripts, boxes, past = [], ...options }) => {
    const readings = new Readings(new PodBoxLab().cluster);
    for (const script of scripts) {
      readings.run(script);
      for (const address of boxes) readings.box(address, options);
    }
    for (const seconds of past)
      for (const address of boxes) readings.box(address, { ...options, atUs: seconds * 1_000_000 });
    await readings.expectGolden(import.meta.dirname, `sessions/${name}`);
  },
);
