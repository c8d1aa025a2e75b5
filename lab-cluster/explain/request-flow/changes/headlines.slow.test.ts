// Tests the headlines of actions that follow one another in a cluster with five broken bystanders.
import { expect, test } from 'vitest';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { BYSTANDERS, CLIENT, pod, WEB } from '../../../testing/fixtures/flow-actions.ts';
import { apply } from '../../../testing/fixtures/flow-scenarios.ts';

interface PrintedFlow {
  readonly id: number;
  readonly headline: string;
  readonly steps: readonly {
    readonly actor: string;
    readonly afterMs: number;
    readonly failed: boolean;
    readonly sentence: string;
  }[];
}

const policy = (name: string, spec: string): string =>
  apply(`apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: ${name}}\nspec: {${spec}}`);
const TO_WEB = 'podSelector: {matchLabels: {app: web}}';

function messyCluster(setup: string, { addons = false } = {}) {
  const shell = new ScriptRunner(bootedCluster({ workers: 2, addons }));
  shell.run(`${BYSTANDERS}\n${setup}\nsleep 30`);
  const read = (id: number | '' = ''): PrintedFlow =>
    JSON.parse(shell.run(`kubelab flow ${id} --format json`).output) as PrintedFlow;
  const act = (command: string, seconds = 5): PrintedFlow => {
    shell.run(`${command}\nsleep ${seconds}`);
    return read();
  };
  const says = (command: string, headline: string | RegExp): void =>
    expect.soft(act(command).headline, command).toMatch(headline);
  return { shell, read, act, says };
}

test('a rollout leads with its change, folds its opening, and leaves the bystanders out', () => {
  const { shell, act } = messyCluster(WEB);
  const flow = act('kubectl set image deployment/web nginx=nginx:1.28', 20);
  expect(flow).toMatchObject({
    headline: 'Deployment web replaced its 3 pods, because the image changed to nginx:1.28.',
    changes: [{ about: 'pods', type: 'replaced', objects: ['deployments/default/web'], before: 3, after: 3 }],
    routineSteps: 3,
  });
  expect(JSON.stringify(flow)).not.toMatch(/stray|"failed":true/);
  expect(flow.steps.at(-1)?.sentence).toContain('Deployment web has 3 of 3 pods ready');
  expect(shell.run('kubelab flow').output).toMatch(
    /set image web\n +│ Deployment web replaced.*\n.*\n.*and etcd stored it.\n.*--all.*\n.*Deployment controller/,
  );
  expect(shell.run('kubelab flow --all').output).toContain('through four gates');
  expect(act('kubectl scale deployment stray-crash --replicas=2', 20).headline).toMatch(
    /^As before, Deployment stray-crash/,
  );
});

test('a slow stop delays no other step, and the old problems of deleted pods do not end the flow', () => {
  const { act } = messyCluster(`${WEB}${CLIENT}kubectl create deployment api --image=nginx:1.27 --replicas=3`);
  const { steps, headline } = act('kubectl delete pods --all', 20);
  const times = steps
    .slice(0, -1)
    .flatMap(({ actor, afterMs }) => (/Endpoint|ReplicaSet/.test(actor) ? [afterMs] : []));
  expect(times.length).toBeGreaterThan(1);
  expect(Math.max(...times)).toBeLessThan(15_000);
  expect(headline).toBe(
    '4 workloads replaced 8 pods. Pods client and stray-huge are gone for good: no controller replaces them.',
  );
  expect(steps.at(-1)?.failed).toBe(false);
});

test('a lost node and its return end with the workloads that had been working', () => {
  const { act } = messyCluster(WEB);
  const lost = act(
    `kubelab fault apply switch-off $(kubectl get pod stray-typo-0 -o jsonpath='{.spec.nodeName}')`,
    380,
  );
  expect(lost.headline).toMatch(/is NotReady, because its heartbeats stopped. Deployment web replaced/);
  for (const { steps } of [lost, act('kubelab fault repair all', 30)])
    expect(steps.at(-1)?.sentence).not.toContain('stray');
});

test('a raised quota gets the pod that it let in, and the earlier flow stays stuck', () => {
  const { act, read } = messyCluster('kubectl create namespace shop; kubectl -n shop create quota cap --hard=pods=1');
  const stuck = act('kubectl -n shop create deployment till --image=nginx --replicas=2', 20);
  const raised = act(`kubectl -n shop patch quota cap -p '{"spec":{"hard":{"pods":"5"}}}'`, 60);
  expect(raised.headline).toContain('Deployment till went from 1 pod to 2. Namespace shop is now limited to 5 pods.');
  expect(read(stuck.id).headline).toBe(stuck.headline);
});

test('an ending keeps its cause after a later action has removed the containers', () => {
  const { act, read } =
    messyCluster(`${WEB}kubectl create configmap conf --from-literal=A=b; kubectl set env deploy/web --from=configmap/conf
kubectl run own --image=busybox -- httpd -f -p 8080`);
  const flows = [
    act(`kubectl patch configmap conf -p '{"data":{"A":"c"}}'`),
    act('kubectl expose pod own --port=80', 70),
    act('kubectl run db --image=postgres:16', 30),
    act(`kubectl run loud --image=busybox -- sh -c 'echo no luck; exit 3'`, 30),
  ];
  expect(flows.map(({ steps }) => steps.at(-1)?.sentence).join()).toMatch(
    /old values.*8080.*POSTGRES_PASSWORD.*no luck/,
  );
  act('kubectl delete pods --all --grace-period=1', 70);
  for (const { id, steps } of flows) expect.soft(read(id).steps.at(-1)?.sentence).toBe(steps.at(-1)?.sentence);
});

test('says who may reach whom after a change of a policy or a label', () => {
  const { says } = messyCluster(
    `${WEB}${CLIENT}kubectl create namespace prod; kubectl -n prod run job --image=nginx:1.27`,
    {
      addons: true,
    },
  );
  const rules =
    '[{from: [{namespaceSelector: {matchLabels: {ok: a}}}, {podSelector: {matchLabels: {ok: a}}}], ports: [{port: 80}]}]';
  says(
    policy('some', `${TO_WEB}, ingress: ${rules}`),
    'Now none of your other pods may reach web, under NetworkPolicy some.',
  );
  says('kubectl label namespace prod ok=a', 'Now job in namespace prod may reach web on port 80');
  says('kubectl label pod client ok=a', 'Now client may reach web on port 80');
  says('kubectl label namespace prod ok-', 'Now job in namespace prod may not reach web');
  says(policy('shut', 'podSelector: {matchLabels: {run: client}}, policyTypes: [Egress]'), 'DNS is blocked for client');
  says(
    policy('open', `${TO_WEB}, ingress: [{}]`),
    'Now job in namespace prod may reach web, under the NetworkPolicies open and some, which add up.',
  );
});

test('says which permissions have changed, and which role nearly matched', () => {
  const { says } = messyCluster(`kubectl create role dev --verb=get --resource=pods --resource-name=other
kubectl create clusterrole machines --verb=list --resource=nodes`);
  says(
    'kubectl create rolebinding one --role=dev --user=ann',
    'User ann may now get pods named other in namespace default.',
  );
  says('kubectl get pod web --as=ann', /^Refused \(403.*Role dev allows this only for the objects in resourceNames/);
  says('kubectl create rolebinding two --role=dev --user=ann', 'No permission has changed');
  says('kubectl delete rolebinding one', 'No permission has changed');
  says('kubectl delete rolebinding two', 'User ann may no longer get pods');
  says('kubectl create rolebinding three --clusterrole=machines --user=ann', /^(?!.*may now).*nodes/);
});

test('says which data is lost with a container, a pod or a claim', () => {
  const stored = (name: string, volume: string): string =>
    pod(name, 'image: redis, volumeMounts: [{name: data, mountPath: /data}]', `volumes: [{name: data, ${volume}}]`);
  const claim =
    'apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: disk}\nspec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}';
  const { says, act } = messyCluster(
    apply(claim, stored('safe', 'persistentVolumeClaim: {claimName: disk}'), stored('cache', 'emptyDir: {}')),
  );
  says('kubectl exec cache -- touch /data/kept /tmp/note', '/tmp/note is in the container’s own file system');
  says('kubectl set image pod/cache main=redis:7', /same pod. Any change to \/tmp\/note is lost/);
  const replaced = act(apply(stored('cache', 'emptyDir: {}')).replace('apply', 'replace --force'));
  expect(replaced.headline).toMatch(
    /created again, as a new pod. Any data of redis, and any change to \/data\/kept is lost: an emptyDir/,
  );
  expect(replaced.steps.map(({ sentence }) => sentence).join()).toMatch(
    /stop pod cache.*then created pod cache again.*start pod cache/,
  );
  says('kubectl delete pod safe', /replaces it. The data on claim disk is kept.$/);
  says('kubectl delete pvc disk', 'The data of claim disk is lost');
});

test('names the reason of many evictions once, and keeps the loss within 30 words', () => {
  const { act } = messyCluster(`${WEB}${CLIENT}`);
  const { headline } = act(
    `kubectl taint node $(kubectl get pod client -o jsonpath='{.spec.nodeName}') a=b:NoExecute`,
    40,
  );
  expect(headline).toMatch(/^A NoExecute taint evicted pods from node-\d\. (?!.*NoExecute).*client is gone for good/);
  expect(headline.split(' ').length).toBeLessThanOrEqual(30);
});

test('tells the downtime of Recreate, and stops the old pods before the new ones are created', () => {
  const { act } = messyCluster(
    `${WEB}kubectl patch deploy web -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'`,
  );
  const { headline, steps } = act('kubectl set image deploy/web nginx=nginx:1.28', 20);
  expect(headline).toContain('With the strategy Recreate, no pod ran in between.');
  const stop = steps.findIndex(({ sentence }) => sentence.includes('stop pod'));
  expect(steps[stop]?.afterMs).toBeLessThanOrEqual(steps[stop + 1]?.afterMs ?? 0);
});

test('leads with the point of a broken route, a refusal and a stopped component', () => {
  const { says } = messyCluster(
    'kubectl create namespace safe; kubectl label namespace safe pod-security.kubernetes.io/enforce=baseline',
  );
  says('kubectl create ingress door --rule=a.example/=absent:80', /^Ingress door routes no requests/);
  says('kubectl -n safe run root --image=nginx --privileged', /level baseline\. .*privileged\.$/);
  const homeless = ['ConfigMap', 'Secret'].map(
    (kind) => `{apiVersion: v1, kind: ${kind}, metadata: {name: a, namespace: absent}}`,
  );
  says(
    apply(pod('fine', 'image: nginx'), ...homeless),
    /ConfigMap a and 1 more. Namespace absent does not exist. Pod fine/,
  );
  says(
    'kubelab fault apply kill kube-scheduler',
    'You stopped the scheduler. While no scheduler works, new pods get no node.',
  );
  says('kubelab fault apply pause kube-controller-manager', 'nothing is scaled');
});
