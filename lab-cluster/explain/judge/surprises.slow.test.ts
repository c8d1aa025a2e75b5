// Tests what "why" says about pods and workloads with a past. Each case is a script in a cluster of its own.
import { expect, test } from 'vitest';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

const create = (apiVersion: string, kind: string, spec: string, name = 'web'): string =>
  `echo '{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: ${name}, labels: {app: web}}, spec: {${spec}}}' | kubectl apply -f -`;
const app = (fields = ''): string => `containers: [{name: app, image: "nginx:1.27", ${fields}}]`;
const runs = (script: string): string => `command: [sh, -c, "${script}"]`;
const pod = (spec: string, name?: string): string => create('v1', 'Pod', spec, name);
const workload = (kind: string, fields = '', spec = app()): string =>
  `${create('apps/v1', kind, `selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {${spec}}}, ${fields}`)}; sleep 40`;
const job = (fields: string, spec: string, policy = 'Never'): string =>
  create('batch/v1', 'Job', `template: {spec: {restartPolicy: ${policy}, ${spec}}}, ${fields}`);
const cronJob = (policy: string, spec: string): string =>
  create(
    'batch/v1',
    'CronJob',
    `schedule: "* * * * *", concurrencyPolicy: ${policy}, jobTemplate: {spec: {template: {spec: {restartPolicy: Never, ${spec}}}}}`,
  );
const image = (kind: string, tag: string): string => `kubectl set image ${kind}/web app=nginx:${tag}; sleep 50`;
const budget = (flag: string): string => `kubectl create pdb web --selector=app=web --${flag}; sleep 20`;
const configured = (mount: string): string => `kubectl create cm site --from-literal=a=1
  ${workload('Deployment', '', `volumes: [{name: v, configMap: {name: site}}], ${app(`volumeMounts: [{name: v, mountPath: /a, ${mount}}]`)}`)}`;
const push = (text: string): string =>
  `printf 'FROM nginx\nENV V=${text}\n' > Dockerfile; docker build -t ${OWN} .; docker push ${OWN}`;

const OWN = 'registry.lab.example/public/shop:1';
const BAD = 'does-not-exist';
const BAD_APP = `containers: [{name: app, image: "nginx:${BAD}"}]`;
const SIDECAR = `initContainers: [{name: logs, image: busybox, restartPolicy: Always, ${runs('exec sleep 3600')}}]`;
const HOOKED = `${pod(app(`lifecycle: {postStart: {exec: {${runs('until test -f /tmp/up; do sleep 5; done')}}}}`))}; sleep 180`;
const ON_NODE = `nodeSelector: {kubernetes.io/hostname: node-1}, ${app()}`;
const DRAINED = `${workload('Deployment', '', ON_NODE)}; ${budget('min-available=1')}; kubectl drain node-1 --ignore-daemonsets --timeout=20s`;
const DELETE = 'kubectl delete pod -l app=web --wait=false';
const EDIT = `kubectl patch cm site -p '{"data":{"a":"2"}}'`;
const UP = `exec: {${runs('test -f /tmp/up')}}`;
const RAISED = `kubectl create quota cap --hard=pods=1; ${workload('Deployment', 'replicas: 2')}; sleep 200; kubectl patch quota cap -p '{"spec":{"hard":{"pods":"5"}}}'`;
const CLAIM = '{metadata: {name: d}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}';
const RECREATE = 'strategy: {type: Recreate}';
const RELABELLED = `kubectl label node node-1 disk=ssd; ${pod(`nodeSelector: {disk: ssd}, ${app()}`)}; sleep 20; kubectl label node node-1 disk-`;
const RESTART_KUBELET = 'ssh node-1 sudo systemctl restart kubelet; sleep 30';
const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const MOUNTING = `volumes: [{name: v, persistentVolumeClaim: {claimName: web}}], ${app('volumeMounts: [{name: v, mountPath: /a}]')}`;
const AUTOSCALED = `${workload('Deployment', '', app('resources: {requests: {cpu: 50m}}'))}; kubectl autoscale deploy web --max=3`;
const ROLE_ELSEWHERE = `kubectl create ns shop; kubectl create sa web; kubectl create role read -n shop --verb=get --resource=pods
  kubectl create rolebinding web --role=read --serviceaccount=default:web`;
const claim = (mode: string, fields = ''): string =>
  create('v1', 'PersistentVolumeClaim', `accessModes: [${mode}], resources: {requests: {storage: 1Gi}}, ${fields}`);
const volume = (fields = ''): string =>
  create(
    'v1',
    'PersistentVolume',
    `accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /d}, ${fields}`,
    'disk',
  );
const role = (rule: string, subject = 'serviceaccount=default:web'): string =>
  `echo '{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: web}, rules: [{verbs: [get], ${rule}}]}' | kubectl apply -f -
  kubectl create sa web; kubectl create rolebinding web --role=web --${subject}; sleep 5`;
const AS_WEB = '--as=system:serviceaccount:default:web';
const near = (label: string): string =>
  `{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {${label}}}}`;

/** The script, the object, what the verdict and the answer say, and what they must not say. */
type Case = readonly [script: string, object: string, says: RegExp, lacks?: RegExp];

const CASES: Readonly<Record<string, Case>> = {
  'the crash in the deleted pod of a Job': [
    `${job('backoffLimit: 2', app(runs('echo no database; exit 7')), 'OnFailure')}; sleep 900`,
    'jobs/web',
    /^broken .*deleted pod.*exit code 7.*no database.*each restart/s,
  ],
  'the failed container of a Job, and not its sidecar': [
    `${job('backoffLimit: 0', `${SIDECAR}, ${app(runs('sleep 3; exit 7'))}`)}; sleep 90`,
    'jobs/web',
    /container app ended with exit code 7/,
    /137/,
  ],
  'a completed pod whose sidecar was killed': [
    `${pod(`restartPolicy: Never, ${SIDECAR}, ${app(runs('true'))}`)}; sleep 90`,
    'pods/web',
    /^works .*has completed/,
  ],
  'a deleted pod that counts against a Job': [
    `${job('backoffLimit: 0', app(runs('sleep 99')))}; sleep 20; kubectl delete pods --all; sleep 9`,
    'jobs/web',
    /was deleted before it finished/,
    /podFailurePolicy/,
  ],
  'a deadline that passed before the pod had a node': [
    `${job('activeDeadlineSeconds: 20', `nodeSelector: {a: b}, ${app(runs('true'))}`)}; sleep 40`,
    'jobs/web',
    /FailedScheduling/,
    /Raise activeDeadline/,
  ],
  'a helper that keeps a Job from ending': [
    `${job('', `containers: [{name: app, image: busybox}, {name: proxy, image: busybox, ${runs('until test -f /x; do sleep 60; done')}}]`)}; sleep 400`,
    'jobs/web',
    /^broken .*proxy.*restartPolicy: Always/s,
  ],
  'a second container that only takes longer': [
    `${job('', `containers: [{name: app, image: busybox}, {name: slow, image: busybox, ${runs('sleep 90')}}]`)}; sleep 40`,
    'jobs/web',
    /^waiting /,
  ],
  'a CronJob that replaces each run': [
    `${cronJob('Replace', app(runs('sleep 100')))}; sleep 200`,
    'cronjobs/web',
    /Replace, and its Job was deleted unfinished/,
  ],
  'the skipped runs of a CronJob': [
    `${cronJob('Forbid', app(runs('sleep 150')))}; sleep 200`,
    'cronjobs/web',
    /delayed or skipped/,
  ],
  'the old Job that blocks a corrected CronJob': [
    `${cronJob('Forbid', BAD_APP)}; sleep 90; ${cronJob('Forbid', app(runs('true')))}`,
    'cronjobs/web',
    /earlier template.*kubectl delete job/s,
    /image name/,
  ],
  'the old pod of a corrected StatefulSet': [
    `${workload('StatefulSet', 'replicas: 2')}; ${image('sts', BAD)}; ${image('sts', '1.28')}`,
    'statefulsets/web',
    /^broken .*kubectl delete pod web-1/s,
    /undo|image name/,
  ],
  'the old pod of a corrected ReplicaSet': [
    `${workload('ReplicaSet', '', BAD_APP)}; ${image('rs', '1.28')}`,
    'replicasets/web',
    /only for new pods.*kubectl delete pod/s,
  ],
  'an old pod by its own limit': [
    ['2Mi', '3Mi']
      .map((limit) => workload('StatefulSet', '', app(`resources: {limits: {memory: ${limit}}}`)))
      .join('; '),
    'pods/web-0',
    /^[^\n]*2Mi/,
    /^[^\n]*3Mi/,
  ],
  OnDelete: [
    `${workload('DaemonSet', 'updateStrategy: {type: OnDelete}')}; ${image('ds', '1.28')}`,
    'daemonsets/web',
    /^waiting .*OnDelete/,
    /Desired state/,
  ],
  'a partition': [
    `${workload('StatefulSet', 'replicas: 2, updateStrategy: {rollingUpdate: {partition: 1}}')}; ${image('sts', '1.28')}`,
    'statefulsets/web',
    /^waiting .*1 pod without.*partition is 1/,
  ],
  'a paused template that would fail': [
    `${workload('Deployment')}; kubectl rollout pause deploy/web; ${workload('Deployment', '', app('envFrom: [{secretRef: {name: gone}}]'))}`,
    'deployments/web',
    /paused; a new pod would fail/,
    /resume/,
  ],
  minReadySeconds: [
    `${workload('StatefulSet', 'replicas: 2, minReadySeconds: 900')}; sleep 700`,
    'statefulsets/web',
    /^waiting .*minReadySeconds/,
  ],
  'a rollback past a revision that failed too': [
    `${workload('Deployment', RECREATE)}; ${image('deploy', BAD)}; ${image('deploy', `${BAD}-2`)}`,
    'deployments/web',
    /--to-revision=1/,
  ],
  'a workload that never worked, without a rollback': [
    `${workload('Deployment', RECREATE, app(runs('sleep 2; exit 1')))}; ${image('deploy', BAD)}`,
    'deployments/web',
    /^broken /,
    /undo/,
  ],
  'a fault before a valid edit, without a rollback': [
    `${workload('Deployment')}; ${image('deploy', BAD)}; kubectl set env deploy/web A=1; sleep 30`,
    'deployments/web',
    /^broken /,
    /undo/,
  ],
  'a raised quota': [RAISED, 'deployments/web', /^waiting .*has not tried again/],
  'a pod name that a StatefulSet finds taken': [
    `kubectl run web-0 --image=nginx; ${workload('StatefulSet')}; sleep 200`,
    'statefulsets/web',
    /^broken .*web-0.*does not own/s,
    /is creating/,
  ],
  'a DaemonSet whose nodes were tainted': [
    `${workload('DaemonSet')}; kubectl taint nodes --all a=b:NoSchedule; sleep 9`,
    'daemonsets/web',
    /a=b:NoSchedule.*still has 3 pods/s,
    /has no pods/,
  ],
  'a node that a DaemonSet skips': [
    `kubectl taint node node-2 a=b:NoSchedule; ${workload('DaemonSet')}`,
    'daemonsets/web',
    /^works .*node-2 \(no toleration for a=b/s,
  ],
  'a budget for a pod without a workload': [
    `${pod(app())}; ${budget('max-unavailable=1')}`,
    'poddisruptionbudgets/web',
    /allows no eviction.*belongs to none/,
  ],
  'a budget that refuses a drain': [
    DRAINED,
    'poddisruptionbudgets/web',
    /^waiting .*refuses the eviction.*needs 1 ready pod and has 1/,
  ],
  'a node whose drain is blocked': [DRAINED, 'nodes/node-1', /^waiting .*not drained: PodDisruptionBudget web/],
  'a postStart hook that waits': [HOOKED, 'pods/web', /^broken .*postStart hook of container app/],
  'a postStart hook that holds up a deletion': [
    `${HOOKED}; ${DELETE}; sleep 180`,
    'pods/web',
    /^broken .*Terminating.*postStart/,
    /SIGTERM/,
  ],
  'a preStop hook': [
    `${pod(app('lifecycle: {preStop: {sleep: {seconds: 25}}}'))}; sleep 20; ${DELETE}; sleep 5`,
    'pods/web',
    /^waiting .*preStop/s,
    /has sent/,
  ],
  'an owner that waits for a slow pod': [
    `${workload('Deployment', '', `terminationGracePeriodSeconds: 300, ${app('command: [sleep, 1d]')}`)}; kubectl delete deploy web --cascade=foreground --wait=false; sleep 99`,
    'deployments/web',
    /^waiting .*SIGTERM.*ignores it/s,
  ],
  'a startup probe that still has time': [
    `${pod(app(`startupProbe: {${UP}, failureThreshold: 30}`))}; sleep 200`,
    'pods/web',
    /^waiting .*startup probe failed without any output/,
  ],
  'a probe that has not run': [
    `${pod(app(`readinessProbe: {${UP}, initialDelaySeconds: 900}`))}; sleep 700`,
    'pods/web',
    /^waiting /,
    /Check/,
  ],
  'a startup probe after an old readiness failure': [
    `${pod(app(`startupProbe: {${UP}, initialDelaySeconds: 20}, readinessProbe: {exec: {${runs('false')}}}`))}
    sleep 15; kubectl exec web -- touch /tmp/up; sleep 99; kubectl exec web -- sh -c 'kill 1'; sleep 99`,
    'pods/web',
    /startup probe failed/,
    /readiness/,
  ],
  'a file that is mounted with subPath': [
    `${configured('subPath: a')}; ${EDIT}`,
    'deployments/web',
    /old file.*subPath.*rollout restart/s,
  ],
  'a changed ConfigMap in a volume': [
    `${configured('')}; ${EDIT}`,
    'deployments/web',
    /^works .*nothing restarts the program/s,
  ],
  'a ConfigMap that only got a label': [
    `${configured('subPath: a')}; kubectl label cm site a=b`,
    'deployments/web',
    /^works /,
    /changed/,
  ],
  'a tag that was pushed again': [
    `${push('1')}; kubectl create deploy web --image=${OWN}; sleep 30; ${push('2')}`,
    'deployments/web',
    /runs an old image.*IfNotPresent/,
  ],
  'a tag that was pushed once': [
    `${push('1')}; kubectl create deploy web --image=${OWN}; sleep 30`,
    'deployments/web',
    /1 of 1 pod ready/,
    /old image/,
  ],
  'an autoscaler that overrides replicas': [
    `${workload('Deployment')}; kubectl autoscale deploy web --min=3 --max=5; sleep 60`,
    'deployments/web',
    /overrides the number.*New size: 3/,
  ],
  'a pod that a taint has evicted': [
    `${pod(ON_NODE)}; sleep 20; kubectl taint node node-1 a=b:NoExecute; sleep 20`,
    'pods/web',
    /does not exist.*NoExecute taint/,
  ],
  'a pod that has left its workload': [
    `${workload('StatefulSet')}; kubectl delete sts web --cascade=orphan`,
    'pods/web-0',
    /no owner/,
  ],
  'a ready pod that its liveness probe is stopping': [
    `${pod(app(`command: [sleep, 1d], livenessProbe: {${UP}, periodSeconds: 2}`))}; sleep 25`,
    'pods/web',
    /^broken .*is restarting.*liveness probe/,
  ],
  'a nodeName that no node has': [
    `${pod(`nodeName: nope, ${app()}`)}; sleep 9`,
    'pods/web',
    /no node has that name/,
    /kubelet/,
  ],
  'the claim that a StatefulSet leaves behind': [
    `${workload('StatefulSet', `replicas: 2, volumeClaimTemplates: [${CLAIM}]`)}; kubectl create svc clusterip web --clusterip=None; kubectl scale sts web --replicas=1; sleep 30`,
    'statefulsets/web',
    /None of its pods mounts PersistentVolumeClaim d-web-1/,
  ],
  'a raised quota after the advised command': [
    `${RAISED}; eval "$(kubelab why deploy/web | grep -o 'kubectl annotate.*')"; sleep 15`,
    'deployments/web',
    /^works .*2 of 2/,
  ],
  'a warning about a ready pod': [
    `${pod(app(`livenessProbe: {${UP}, failureThreshold: 99}`))}; sleep 60`,
    'pods/web',
    /warning Unhealthy.*does not know more/,
  ],
  'a pod whose node has lost its label': [
    `${RELABELLED}; sleep 30`,
    'pods/web',
    /^works .*fails when the kubelet there restarts/s,
  ],
  'such a pod after a restart of the kubelet': [
    `${RELABELLED}; ${RESTART_KUBELET}`,
    'pods/web',
    /^broken .*NodeAffinity.*each time that it starts/s,
  ],
  'a matching pod after a restart of the kubelet': [
    `${pod(ON_NODE)}; sleep 20; ${RESTART_KUBELET}`,
    'pods/web',
    /^works /,
  ],
  'an empty term of a node affinity': [
    `${pod(`affinity: {nodeAffinity: {${REQUIRED}: {nodeSelectorTerms: [{}]}}}, ${app()}`)}; sleep 9`,
    'pods/web',
    /empty term matches no node/,
    /label a node/,
  ],
  'an affinity to two different pods': [
    `kubectl run a --image=nginx; kubectl run b --image=nginx -l tier=db; ${pod(`affinity: {podAffinity: {${REQUIRED}: [${near('run: a')}, ${near('tier: db')}]}}, ${app()}`)}; sleep 9`,
    'pods/web',
    /run=a and tier=db.*all of them at once/,
    /Start that pod/,
  ],
  'the pod that holds a ReadWriteOncePod claim': [
    `${claim('ReadWriteOncePod')}; ${pod(MOUNTING, 'first')}; sleep 20; ${pod(MOUNTING)}; sleep 9`,
    'pods/web',
    /Pod first uses the claim web/,
  ],
  'a zonal volume that conflicts with the spread': [
    `${claim('ReadWriteOnce', 'storageClassName: zonal')}; ${pod(MOUNTING, 'first')}; sleep 20
    ${pod(`topologySpreadConstraints: [{maxSkew: 1, whenUnsatisfiable: DoNotSchedule, topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {app: web}}}], ${MOUNTING}`)}; sleep 9`,
    'pods/web',
    /Its volume ties it.*Raise maxSkew/s,
  ],
  'a hostPath volume on two nodes': [
    `${create('v1', 'PersistentVolume', 'storageClassName: own, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /srv}')}
    ${claim('ReadWriteOnce', 'storageClassName: own')}; ${pod(`nodeName: node-1, ${MOUNTING}`, 'a')}; ${pod(`nodeName: node-2, ${MOUNTING}`, 'b')}; sleep 30`,
    'persistentvolumeclaims/web',
    /node-1 and node-2 see different data/,
    /can share it/,
  ],
  'a claim that has no data to lose': [
    `${claim('ReadWriteOnce', 'storageClassName: gold')}; sleep 9`,
    'persistentvolumeclaims/web',
    /loses no data/,
    /back it up/,
  ],
  'a binding whose role is in another namespace': [
    ROLE_ELSEWHERE,
    'rolebindings/web',
    /For access in shop, create the RoleBinding there/,
  ],
  'the account of such a binding': [ROLE_ELSEWHERE, 'serviceaccounts/web', /no role of its own.*gives it nothing/s],
  'a binding for an account that does not exist': [
    'kubectl create sa web; kubectl create rolebinding read --clusterrole=view --serviceaccount=default:robot; kubectl get pods --as=system:serviceaccount:default:web',
    'serviceaccounts/web',
    /may not list pods.*ServiceAccount robot, which does not exist/s,
  ],
  'a strict budget whose pods are not ready': [
    `${workload('Deployment', '', `nodeSelector: {kubernetes.io/hostname: node-1}, ${app(`readinessProbe: {${UP}}`)}`)}; ${budget('min-available=1')}
    kubectl drain node-1 --ignore-daemonsets --timeout=20s`,
    'nodes/node-1',
    /readiness probe failed/,
    /Run at least/,
  ],
  'a quota whose count is behind': [
    `kubectl create quota web --hard=pods=1; sleep 5; ${pod(app())}; kubectl patch quota web --subresource=status -p '{"status":{"used":{"pods":"0"}}}'`,
    'resourcequotas/web',
    /^waiting .*they use 1 of 1 pods/,
  ],
  'a probe whose pipe hides a missing program': [
    `${pod(`containers: [{name: app, image: alpine, command: [sleep, 1d], readinessProbe: {exec: {${runs('curl localhost | head -1')}}}}]`)}; sleep 400`,
    'pods/web',
    /has no curl.*exit code of head/,
  ],
  'the delay after an ignored failure': [
    `${job('parallelism: 2, completions: 2, podFailurePolicy: {rules: [{action: Ignore, onExitCodes: {operator: In, values: [137]}}]}', app('command: [sleep, "900"]'))}
    sleep 20; kubectl delete $(kubectl get pods -o name | head -1) --now --wait=false; sleep 7`,
    'jobs/web',
    /1 of 2 pods.*still delays/,
  ],
  'the files that count against a memory limit': [
    `${pod(`volumes: [{name: v, emptyDir: {medium: Memory}}], ${app(`${runs('dd if=/dev/zero of=/a/big bs=1M count=60')}, resources: {limits: {memory: 32Mi}}, volumeMounts: [{name: v, mountPath: /a}]`)}`)}; sleep 60`,
    'pods/web',
    /OOMKilled.*Files in \/a count/s,
  ],
  'a file that is too large for the simulation': [
    `${pod(`restartPolicy: Never, ${app(runs('dd if=/dev/zero of=/big bs=64M count=5'))}`)}; sleep 60`,
    'pods/web',
    /^assumed .*256 MiB/s,
  ],
  'the free volume that the default class passes over': [
    `${volume()}; ${claim('ReadWriteOnce')}; sleep 20`,
    'persistentvolumeclaims/web',
    /disk, which lacks its class standard.*storageClassName: ""/s,
    /Nothing is wrong/,
  ],
  'the free volume beside a provisioned one': [
    `${volume()}; ${claim('ReadWriteOnce')}; ${pod(MOUNTING)}; sleep 40`,
    'persistentvolumeclaims/web',
    /^works .*disk lacks its class standard/s,
  ],
  'a free volume of another class': [
    `${volume('storageClassName: fast')}; ${claim('ReadWriteOnce', 'storageClassName: ""')}; sleep 20`,
    'persistentvolumeclaims/web',
    /disk has the class fast.*storageClassName: "fast"/s,
  ],
  'a pod whose claim was created just before the volume that it names': [
    `${claim('ReadWriteOnce', 'volumeName: disk, storageClassName: ""')}; ${pod(MOUNTING)}; ${volume()}; sleep 1`,
    'pods/web',
    /^waiting /,
  ],
  'a lost claim whose volume is back, in another class': [
    `${claim('ReadWriteOnce', 'volumeName: disk')}; kubectl annotate pvc web pv.kubernetes.io/bind-completed=yes; sleep 40; ${volume()}; sleep 20`,
    'persistentvolumeclaims/web',
    /^works .*is bound/,
  ],
  'a key that is in a Secret instead of the ConfigMap': [
    `kubectl create cm site --from-literal=a=1; kubectl create secret generic login --from-literal=token=hidden
    ${pod(app('env: [{name: T, valueFrom: {configMapKeyRef: {name: site, key: token}}}]'))}; sleep 40`,
    'pods/web',
    /is in Secret login.*secretKeyRef/s,
    /Add the key|hidden/,
  ],
  'a file of variables under one key': [
    `echo A=1 > site.env; kubectl create cm site --from-file=site.env; ${pod(app('envFrom: [{configMapRef: {name: site}}]'))}; sleep 30`,
    'pods/web',
    /site.env of ConfigMap site becomes one variable/,
  ],
  'the subPath of an empty volume': [
    `${pod(`volumes: [{name: v, emptyDir: {}}], ${app('volumeMounts: [{name: v, mountPath: /a, subPath: a}]')}`)}; sleep 30`,
    'pods/web',
    /\/a is a folder/,
  ],
  'an account that is bound as a user': [
    `${role('apiGroups: [""], resources: [pods]', 'user=web')}; kubectl get pod a ${AS_WEB}`,
    'serviceaccounts/web',
    /a User called web.*kind: ServiceAccount/s,
  ],
  'a refusal, without widening a rule for all resources': [
    `${role('apiGroups: [apps], resources: ["*"]')}; kubectl get pod a ${AS_WEB}`,
    'serviceaccounts/web',
    /Add a rule .*resources: \[pods\]/,
  ],
  'the group core in a rule for all resources': [
    role('apiGroups: [core, apps], resources: ["*"]'),
    'roles/web',
    /may fail: no API group is called core/,
  ],
  'the refused request of the account that has a role': [
    `${role('apiGroups: [""], resources: [pods]')}; kubectl delete pod a ${AS_WEB}`,
    'roles/web',
    /was refused.*lacks the verb delete/,
  ],
  'that a bare pod must be created again': [
    `${pod(`volumes: [{name: v, emptyDir: {}}], ${app(runs('true'))}`)}; sleep 90`,
    'pods/web',
    /created again. That destroys the data/,
  ],
  'a wrong image, which a bare pod can change': [`${pod(BAD_APP)}; sleep 60`, 'pods/web', /^broken/, /created again/],
};

test.each(Object.entries(CASES))('explains %s', (_, [script, object, says, lacks = /^$/]) => {
  const cluster = bootedCluster({ kubernetes: '1.34' });
  const runner = new ScriptRunner(cluster);
  const { stderr } = runner.run(script);
  const verdict = cluster.why(object.startsWith('nodes/') ? object : object.replace('/', '/default/'))?.verdict;
  const answer = `${verdict} ${runner.run(`kubelab why ${object}`).output}`;
  expect(answer, stderr).toMatch(says);
  expect(answer).not.toMatch(lacks);
});

test('explains an autoscaler that measures a foreign pod', () => {
  const runner = new ScriptRunner(bootedCluster({ kubernetes: '1.34', addons: true }));
  runner.run(`${pod(app(), 'debug')}; ${AUTOSCALED}; sleep 90`);
  expect(runner.run('kubelab why hpa/web').output).toContain('the selector of Deployment web also matches Pod debug');
});

test('explains an autoscaler in a cluster without a metrics server', () => {
  const runner = new ScriptRunner(bootedCluster({ kubernetes: '1.34', preset: 'kubeadm', addons: true }));
  runner.run(`${AUTOSCALED}; sleep 90`);
  expect(runner.run('kubelab why hpa/web').output).toContain('the cluster has no metrics server');
});

test('explains a local volume for an unknown node, in a cluster with its own controller manager', () => {
  const runner = new ScriptRunner(bootedCluster({ kubernetes: '1.34', preset: 'kubeadm', addons: true }));
  const term = '{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [absent]}]}';
  const settings = 'provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer';
  runner.run(`echo '{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: local}, ${settings}}' | kubectl apply -f -
    ${volume(`storageClassName: local, nodeAffinity: {required: {nodeSelectorTerms: [${term}]}}`)}
    ${claim('ReadWriteOnce', 'storageClassName: local')}; ${pod(MOUNTING)}; sleep 60`);
  expect(runner.run('kubelab why pod/web').output).toContain('PersistentVolume disk: kubernetes.io/hostname In absent');
});
