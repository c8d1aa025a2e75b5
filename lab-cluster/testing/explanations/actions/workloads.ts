// Cases in which the flows of actions on workloads name the fact that decided.
import { DATABASE, pod, type TaughtActions, WEB } from '../../fixtures/flow-actions.ts';
import { apply, workload } from '../../fixtures/flow-scenarios.ts';

const NGINX = 'image: "nginx:1.27"';
const NEW_IMAGE = 'kubectl set image deploy/web "*=nginx:1.28"';
const BAD_IMAGE = 'kubectl set image deploy/web "*=ngnix:1.28"';
const web = (rest: string): string => apply(workload('Deployment', 'web', NGINX, rest));
const db = (rest: string): string => apply(workload('StatefulSet', 'db', NGINX, `replicas: 3, ${rest}`));
const agent = (podRest = ''): string => apply(workload('DaemonSet', 'agent', NGINX, '', podRest));
const jobSpec = (script: string, rest = '', policy = 'Never'): string =>
  `{template: {spec: {restartPolicy: ${policy}, terminationGracePeriodSeconds: 1, containers: [{name: main, image: busybox, command: [sh, -c, "${script}"]}]}}, ${rest}}`;
const job = (name: string, script: string, rest: string, policy?: string): string =>
  `apiVersion: batch/v1\nkind: Job\nmetadata: {name: ${name}}\nspec: ${jobSpec(script, rest, policy)}`;
const cronJob = (script: string, rest: string): string =>
  apply(
    `apiVersion: batch/v1\nkind: CronJob\nmetadata: {name: tick}\nspec: {schedule: "* * * * *", jobTemplate: {spec: ${jobSpec(script)}}, ${rest}}`,
  );
const service = (name: string): string =>
  `apiVersion: v1\nkind: Service\nmetadata: {name: ${name}}\nspec: {selector: {app: ${name}}, ports: [{port: 80}]}`;
const inNamespace = (namespace: string): string[] => [
  `apiVersion: v1\nkind: Namespace\nmetadata: {name: ${namespace}}`,
  ...[workload('Deployment', 'web', NGINX, 'replicas: 2'), service('web')].map((text) =>
    text.replace('{name: web}', `{name: web, namespace: ${namespace}}`),
  ),
];
const SERVED = ['front', 'cart', 'stock', 'search'];

export const WORKLOAD_ACTIONS: TaughtActions = {
  'a file with five Deployments counts all ReplicaSets and pods': {
    action: apply(...[...SERVED, 'worker'].map((name) => workload('Deployment', name, NGINX)), ...SERVED.map(service)),
    says: ['created 5 ReplicaSets', 'created 5 pods for 5 ReplicaSets'],
    has: ['4 Services'],
  },
  'equal names in two namespaces are two apps': {
    isQuick: true,
    action: apply(...inNamespace('dev'), ...inNamespace('prod')),
    says: ['created 2 ReplicaSets', 'created 4 pods for 2 ReplicaSets'],
  },
  'Recreate stops all old pods first': {
    setup: web('replicas: 3, strategy: {type: Recreate}'),
    action: NEW_IMAGE,
    says: [
      /down to 0, because the strategy is Recreate.*deleted 3 pods.*the last old pod has stopped.*created 3 pods/s,
    ],
  },
  'a rollout of ten pods names its pace and minReadySeconds': {
    setup: web('replicas: 10, minReadySeconds: 10, strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 1}}'),
    action: NEW_IMAGE,
    seconds: 80,
    says: [
      'the image changed to nginx:1.28',
      'maxUnavailable is 1',
      '9 more pods, up to 2 at a time, each ready for 10 s (minReadySeconds)',
    ],
  },
  'a rollout to a bad image keeps the old pods, and times out': {
    setup: web('replicas: 3, progressDeadlineSeconds: 40'),
    action: BAD_IMAGE,
    seconds: 60,
    says: ['kept 3 old pods, because 1 new pod is not available and maxUnavailable is 0', 'no progress for 40 s'],
  },
  'an undo reuses the ReplicaSet, and removes only the bad pod': {
    setup: `${WEB}sleep 10; ${BAD_IMAGE}`,
    action: 'kubectl rollout undo deploy/web',
    says: ['reused the ReplicaSet of revision 1', '1 outdated pod is not available'],
    lacks: ['created pod'],
  },
  'a quota that demands requests refuses the pods, not the Deployment': {
    isQuick: true,
    setup: 'kubectl create quota q --hard=requests.cpu=2',
    action: web('replicas: 2'),
    says: ['created a ReplicaSet', 'refused'],
    has: ['requests.cpu'],
  },
  'a restart is a change of the template': {
    setup: WEB,
    action: 'kubectl rollout restart deploy/web',
    says: ['new restartedAt annotation', 'one at a time (maxSurge 1, maxUnavailable 0)'],
  },
  'a pod without its label is released and replaced': {
    isQuick: true,
    setup: WEB,
    action: 'kubectl label $(kubectl get pods -o name | head -1) app-',
    says: [/released pod .*no longer match app=web.*it had 2 and wants 3/s, 'EndpointSlice'],
  },
  'an upgrade of template and replicas tells each write': {
    setup: 'helm install hello charts/greeter',
    action: 'helm upgrade hello charts/greeter --set greeting=Hi --set replicas=3',
    seconds: 40,
    says: [/old ReplicaSet up to 3.*new ReplicaSet, because the template’s .*down to 2/s],
    lacks: ['3 → 0'],
  },
  'scaling during a rollout is proportional': {
    hasGoldenFile: true,
    setup: WEB,
    action: `${NEW_IMAGE}; sleep 1; kubectl scale deploy web --replicas=5`,
    says: ['replicas changed to 5 during a rollout'],
    lacks: ['5 → 0'],
  },
  'a rollout keeps its story when a scale overlaps it': {
    setup: WEB,
    action: `${NEW_IMAGE}; sleep 1; kubectl scale deploy web --replicas=5`,
    title: /^set image/,
    says: ['the image changed to nginx:1.28'],
    lacks: ['5 → 0'],
  },
  'a paused Deployment rolls nothing out': {
    setup: `${WEB}sleep 5; kubectl rollout pause deploy/web`,
    action: NEW_IMAGE,
    says: ['rolled nothing out, because the Deployment is paused'],
    has: ['[Waiting'],
    lacks: ['✗'],
  },
  'a resumed Deployment rolls out all changes together': {
    hasGoldenFile: true,
    setup: `${web('revisionHistoryLimit: 0')}sleep 5; kubectl rollout pause deploy/web; ${NEW_IMAGE}; kubectl set env deploy/web MODE=fast`,
    action: 'kubectl rollout resume deploy/web',
    says: [/resumed the rollout.*image and variable MODE changed.*revisionHistoryLimit is 0/s],
  },
  'a label on a Deployment starts no rollout': {
    setup: WEB,
    action: 'kubectl label deploy web team=shop',
    says: ['no rollout, because the pod template did not change'],
  },
  'a Deployment reverts the size of its ReplicaSet': {
    setup: WEB,
    action: 'kubectl scale $(kubectl get rs -o name) --replicas=5',
    says: ['down to 3, because the Deployment owns it', 'deleted 2 pods'],
  },
  'a ReplicaSet keeps its pods when its template changes': {
    setup: apply(workload('ReplicaSet', 'web', NGINX)),
    action: 'kubectl set image rs/web main=nginx:1.28',
    says: ['uses its template only for new pods'],
  },
  'a ReplicaSet adopts a matching pod, and deletes the surplus': {
    isQuick: true,
    setup: apply(workload('ReplicaSet', 'web', NGINX)),
    action: apply(pod('web', NGINX)),
    says: [/adopted pod web, because its labels match app=web.*it had 2 and wants 1/s],
  },

  'a StatefulSet updates from the highest ordinal down': {
    setup: DATABASE,
    action: 'kubectl set image sts/db main=nginx:1.28',
    seconds: 60,
    says: [/deleted pod db-2, because the image changed.*same name and its claim data-db-2.*in order: db-1 and db-0/s],
  },
  'a smaller StatefulSet keeps its claims': {
    isQuick: true,
    setup: DATABASE,
    action: 'kubectl scale sts db --replicas=1',
    says: ['deleted pod db-2, the highest ordinal, but kept its storage'],
  },
  'a deleted StatefulSet leaves its claims': {
    isQuick: true,
    setup: DATABASE,
    action: 'kubectl delete sts db',
    says: ['left 3 claims in place'],
  },
  'an update stops at the partition': {
    isQuick: true,
    setup: db('updateStrategy: {rollingUpdate: {partition: 2}}'),
    action: 'kubectl set image sts/db main=nginx:1.28',
    says: ['left 2 pods on the old template, because the partition is 2'],
  },
  'OnDelete replaces no pod': {
    setup: db('updateStrategy: {type: OnDelete}'),
    action: 'kubectl set image sts/db main=nginx:1.28',
    says: ['the update strategy is OnDelete'],
  },
  'a broken pod blocks the later ordinals': {
    isQuick: true,
    action: apply(workload('StatefulSet', 'db', 'image: ngnix', 'replicas: 3')),
    says: ['creates no further pod until db-0 is ready'],
  },
  'a DaemonSet skips a tainted node': {
    isQuick: true,
    setup: 'kubectl taint node node-1 gpu:NoSchedule',
    action: agent(),
    says: ['skipped node-1, because it has the taint gpu:NoSchedule', '2 nodes had none'],
  },
  'a DaemonSet leaves a node that loses its label': {
    isQuick: true,
    setup: `kubectl label node node-1 disk=ssd\n${agent('nodeSelector: {disk: ssd}')}`,
    action: 'kubectl label node node-1 disk-',
    says: ['node-1 does not match the nodeSelector disk=ssd'],
  },
  'a DaemonSet updates node by node': {
    setup: agent(),
    action: 'kubectl set image ds/agent main=nginx:1.28',
    says: ['the image changed to nginx:1.28', '2 more pods, one at a time (maxUnavailable 1)'],
  },

  'a Job retries until its backoffLimit': {
    hasGoldenFile: true,
    action: apply(job('check', 'exit 1', 'backoffLimit: 1')),
    seconds: 40,
    says: [/backed off.*1 more pod.*as failed, because 2 pods failed and backoffLimit is 1/s],
  },
  'restarts count towards the backoffLimit': {
    isQuick: true,
    action: apply(job('check', 'exit 1', 'backoffLimit: 2', 'OnFailure')),
    seconds: 50,
    says: ['as failed, because the restarts used up the backoffLimit of 2'],
  },
  'a failed Job is not folded into a complete one': {
    action: apply(job('fill', 'sleep 2', 'backoffLimit: 0'), job('convert', 'sleep 6; exit 1', 'backoffLimit: 0')),
    says: ['marked Job fill as complete', 'marked Job convert as failed'],
  },
  'a Job runs its completions two at a time': {
    action: apply(job('work', 'sleep 5', 'completions: 6, parallelism: 2')),
    seconds: 50,
    says: [/6 completions and parallelism is 2.*4 more pods, up to 2 at a time.*complete, because 6 pods succeeded/s],
  },
  'a Job ends at its deadline': {
    action: apply(job('work', 'sleep 100', 'activeDeadlineSeconds: 10')),
    says: [/deleted pod .*longer than 10 s \(activeDeadlineSeconds\).*as failed/s],
  },
  'a suspended Job creates no pod': {
    action: apply(job('work', 'true', 'suspend: true')),
    says: ['no pod, because the Job is suspended'],
  },
  'Forbid skips runs': {
    isQuick: true,
    action: cronJob('sleep 150', 'concurrencyPolicy: Forbid'),
    seconds: 260,
    says: ['skipped a run, because the last Job still runs and concurrencyPolicy is Forbid'],
    lacks: ['does not work'],
  },
  'Replace deletes the running Job': {
    isQuick: true,
    action: cronJob('sleep 150', 'concurrencyPolicy: Replace'),
    seconds: 150,
    says: [/deleted Job .* concurrencyPolicy is Replace/, 'collector deleted pod', '2 more Jobs'],
  },
  'a history limit deletes finished Jobs': {
    action: cronJob('true', 'successfulJobsHistoryLimit: 1'),
    seconds: 90,
    says: ['successfulJobsHistoryLimit is 1'],
  },
  'a suspended CronJob starts no Job': { action: cronJob('true', 'suspend: true'), says: ['the CronJob is suspended'] },

  'an autoscaler needs requests': {
    needsAddons: true,
    setup: `${WEB}sleep 40`,
    action: 'kubectl autoscale deploy web --max=5 --cpu-percent=50',
    seconds: 40,
    says: ['a container has no CPU request'],
  },
  'an autoscaler overrides a manual size above its maximum': {
    needsAddons: true,
    setup: `${WEB}kubectl autoscale deploy web --max=4 --cpu-percent=50`,
    action: 'kubectl scale deploy web --replicas=8',
    says: ['from 8 to 4, because maxReplicas is 4'],
  },
  'an autoscaler enforces its minimum': {
    needsAddons: true,
    setup: WEB,
    action: 'kubectl autoscale deploy web --min=4 --max=5 --cpu-percent=50',
    says: ['from 3 to 4, because minReplicas is 4'],
  },
  'an idle workload at its minimum does not wait for the stabilization window': {
    hasGoldenFile: true,
    needsAddons: true,
    setup: `${apply(workload('Deployment', 'web', `${NGINX}, resources: {requests: {cpu: 200m}}`))}sleep 60`,
    action: 'kubectl autoscale deploy web --max=5 --cpu-percent=50',
    says: [/kept web at 1 pod.*the target is 50%/],
    lacks: ['stabilization'],
  },
  'an autoscaler scales down only after its stabilization window': {
    needsAddons: true,
    setup: `${apply(workload('Deployment', 'web', `${NGINX}, resources: {requests: {cpu: 200m}}`, 'replicas: 3'))}sleep 60`,
    action: 'kubectl autoscale deploy web --max=5 --cpu-percent=50',
    seconds: 340,
    says: [/stabilization window of 300 s.*from 3 to 1.*CPU is at \d% and the target is 50%/s],
  },
};
