// Tests the flows of many small actions, which follow one another in one cluster.
import { expect, test } from 'vitest';
import type { ClusterOptions } from '../../index.ts';
import { readFlow } from '../../testing/explanations/flow-outline.ts';
import { Readings } from '../../testing/explanations/readings.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { CLIENT, pod } from '../../testing/fixtures/flow-actions.ts';
import { flowProblems } from '../../testing/fixtures/flow-problems.ts';
import { apply, playLean, workload } from '../../testing/fixtures/flow-scenarios.ts';

interface Session {
  readonly options?: ClusterOptions;
  readonly setup: string;
  readonly actions: readonly string[];
}

const patch = (object: string, change: object): string =>
  `kubectl patch ${object} -p '${JSON.stringify(change)}' --type=merge`;
const fromClient = (command: string): string => `kubectl exec client -- ${command} || true`;
const job = (name: string, command: string, spec: string): string =>
  apply(`apiVersion: batch/v1\nkind: Job\nmetadata: {name: ${name}}
spec: {${spec}, template: {spec: {restartPolicy: Never, nodeName: node-1, containers: [{name: main, image: "nginx:1.27", command: ${command}}]}}}`);
const affinity = (kind: string, rule: string, term: string): string =>
  `affinity: {${kind}: {${rule}DuringSchedulingIgnoredDuringExecution: [${term}]}}`;
const besidePods = (app: string): string =>
  `{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: ${app}}}}`;
const egress = (rules: string): string =>
  apply(`apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: fence}
spec: {podSelector: {matchLabels: {run: client}}, policyTypes: [Egress], egress: [${rules}]}`);

const HOST_PORT = 'image: nginx, ports: [{containerPort: 80, hostPort: 80}]';

const SESSIONS: Readonly<Record<string, Session>> = {
  rules: {
    setup: 'kubectl create namespace shop',
    actions: [
      'kubectl create serviceaccount robot',
      'kubectl create rolebinding team --role=reader --serviceaccount=default:robot',
      'kubectl create role reader --verb=get --resource=pods',
      'kubectl delete role reader',
      'kubectl label namespace shop pod-security.kubernetes.io/enforce=baseline',
      apply(
        'apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: fast}\nprovisioner: example.com/disks',
      ),
      apply(`apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: cups.example.com}
spec: {group: example.com, scope: Namespaced, names: {kind: Cup, plural: cups},
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}`),
    ],
  },
  requests: {
    setup: `kubectl create configmap old; kubectl config set-credentials guest --token=expired
${apply('apiVersion: v1\nkind: ConfigMap\nmetadata: {name: held, finalizers: [example.com/hold]}')}`,
    actions: [
      'kubectl --user=guest delete --raw /api/v1/namespaces/default/pods/web || true',
      'kubectl get configmaps -A -l team=a',
      'kubectl get configmap absent || true',
      'kubectl create configmap new --dry-run=server',
      'kubectl create configmap old || true',
      `${patch('configmap old', { data: 1 })} || true`,
      'kubectl delete configmap/old namespace/default || true',
      'kubectl delete configmap held --wait=false',
      patch('configmap held', { metadata: { finalizers: null } }),
      `set +e\n${apply('apiVersion: v1\nkind: Service\nmetadata: {name: outer}\nspec: {ports: [{port: 80}]}', 'apiVersion: batch/v1beta1\nkind: CronJob\nmetadata: {name: old}')}`,
    ],
  },
  containers: {
    setup: apply(
      pod(
        'app',
        `image: busybox, command: [sleep, "999"], envFrom: [{secretRef: {name: login}}, {configMapRef: {name: extra, optional: true}}],
        resources: {requests: {cpu: 100m}}, securityContext: {readOnlyRootFilesystem: true},
        lifecycle: {postStart: {sleep: {seconds: 1}}, preStop: {exec: {command: ["false"]}}}`,
      ),
    ),
    actions: [
      'kubectl create secret generic login --from-literal=A=b; sleep 15',
      'kubectl exec app -- touch /a || true',
      `kubectl patch pod app --subresource=resize -p '{"spec":{"containers":[{"name":"main","resources":{"requests":{"cpu":"700m"}}}]}}'`,
      'kubectl debug app --image=busybox -c debugger -- sleep 99',
      'kubectl delete pod app --grace-period=3',
      apply(pod('large', 'image: nginx, resources: {requests: {cpu: 64}}', 'nodeName: node-1')),
    ],
  },
  placements: {
    setup: apply(pod('web', HOST_PORT)),
    actions: [
      apply(
        pod('port', HOST_PORT),
        pod(
          'apart',
          'image: nginx',
          affinity('podAntiAffinity', 'preferred', `{weight: 9, podAffinityTerm: ${besidePods('web')}}`),
        ),
        pod('lonely', 'image: nginx', affinity('podAffinity', 'required', besidePods('absent'))),
      ),
      'kubectl cordon node-1',
      apply(
        pod(
          'picky',
          'image: redis, imagePullPolicy: Never',
          affinity(
            'nodeAffinity',
            'preferred',
            '{weight: 1, preference: {matchExpressions: [{key: gpu, operator: Exists}]}}',
          ),
        ),
      ),
    ],
  },
  rollouts: {
    options: { workers: 1 },
    setup: apply(
      workload('Deployment', 'web', 'image: "nginx:1.27"', 'strategy: {type: Recreate}'),
      workload('StatefulSet', 'db', 'image: "nginx:1.27"', 'replicas: 2, updateStrategy: {type: OnDelete}'),
      workload('DaemonSet', 'agent', 'image: "nginx:1.27"'),
    ),
    actions: [
      'kubectl label statefulset db team=a',
      'kubectl set env statefulset/db A=b',
      'kubectl delete pod db-0',
      'kubectl rollout restart daemonset/agent',
      'kubectl rollout pause deployment/web; sleep 1; kubectl set env deployment/web A=b',
      'kubectl rollout resume deployment/web; sleep 10; kubectl rollout undo deployment/web',
    ],
  },
  jobs: {
    setup: job('long', '[nginx, -g, "daemon off;"]', 'parallelism: 2'),
    actions: [
      patch('job long', { spec: { parallelism: 1 } }),
      patch('job long', { spec: { suspend: true } }),
      job(
        'parts',
        '[sh, -c, "exit $JOB_COMPLETION_INDEX"]',
        'completionMode: Indexed, completions: 2, parallelism: 2, backoffLimitPerIndex: 0',
      ),
    ],
  },
  packets: {
    options: { addons: true },
    setup: `${CLIENT}kubectl run web --image=nginx; kubectl expose pod web --port=80`,
    actions: [
      'kubelab packet pod/web --from pod/client',
      fromClient('wget -T2 -qO- absent.example'),
      fromClient('wget -T2 -qO- web/absent'),
      fromClient('wget -T2 -qO- web:81'),
      fromClient('wget -T2 -qO- example.com'),
      'kubectl port-forward svc/web 8080:80 & p=$!; sleep 2; curl -s localhost:8080; kill $p',
      `${egress('')}sleep 2; ${fromClient('wget -T2 -qO- web')}`,
      `${egress('{to: [{podSelector: {}}]}, {ports: [{port: 53, protocol: UDP}]}')}sleep 2; ${fromClient('wget -T2 -qO- web.default')}`,
    ],
  },
  nodes: {
    setup: `kubectl cordon node-2\n${apply(workload('DaemonSet', 'agent', 'image: nginx', '', 'nodeSelector: {disk: ssd}'))}`,
    actions: [
      'kubectl uncordon node-2',
      'kubectl label node node-2 team=a',
      'kubectl label node node-1 disk=ssd',
      apply(pod('other', 'image: nginx', 'schedulerName: own')),
    ],
  },
  services: {
    setup: 'kubectl run web --image=nginx; kubectl expose pod web --port=80 --type=NodePort',
    actions: [
      patch('service web', { spec: { externalTrafficPolicy: 'Local' } }),
      patch('service web', { spec: { type: 'ClusterIP', ports: [{ port: 81, targetPort: 8080 }] } }),
      'kubectl delete service web',
      apply(`apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: office}
spec: {podSelector: {}, ingress: [{from: [{ipBlock: {cidr: 10.0.0.0/8, except: [10.1.0.0/16]}}]}]}`),
      'kubectl delete networkpolicy office',
    ],
  },
  pod: {
    setup: `kubectl create configmap conf --from-literal=color=blue\n${apply(
      pod(
        'app',
        `image: busybox, command: [sleep, "999"], volumeMounts: [{name: c, mountPath: /conf}],
        env: [{name: COLOR, valueFrom: {configMapKeyRef: {name: conf, key: color}}}]`,
        'volumes: [{name: c, configMap: {name: conf}}]',
      ),
    )}`,
    actions: [
      patch('configmap conf', { data: { color: 'red' } }),
      'kubectl logs app --previous || true',
      'kubectl delete configmap conf',
      'kubectl delete pod app --wait=false',
      'kubectl delete pod app --wait=false',
      'kubectl delete pod app --force',
      'kubelab fault apply kill kube-apiserver',
    ],
  },
};

test.each(Object.entries(SESSIONS))(
  'tells each action of the session about %s',
  async (name, { options, setup, actions }) => {
    const readings = new Readings(bootedCluster({ workers: 2, ...options })).run(`${setup}\nsleep 20`);
    for (const action of actions) readings.run(`${action}\nsleep 6`).flow();
    await readings.expectGolden(import.meta.dirname, `sessions/${name}`);
    readings.run('sleep 30').expectSameFlows();
  },
);

test('tells the flow around the last span of each kind', async () => {
  const { cluster } = playLean({ action: 'kubectl run web --image=nginx' });
  const spans = cluster.spans(0, cluster.nowUs, 5000, false);
  const texts = ['request', 'serve', 'watch', 'reconcile', 'decide', 'sync', 'runtime', 'life'].map((kind) => {
    const { flow, outline } = readFlow(cluster, spans.findLast((span) => span.kind === kind)?.id ?? 0);
    expect(flowProblems(cluster, flow), outline).toEqual([]);
    const withoutDetails = outline.replace(/^ .*\n/gm, '');
    return `# ${kind}: ${withoutDetails}`;
  });
  await expect(texts.join('\n')).toMatchFileSnapshot(`${import.meta.dirname}/testdata/sessions/around-spans.txt`);
});
