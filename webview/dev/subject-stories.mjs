// The states in which the Architecture picture gives room to scheduling, to a 403, and to a claim's way to its disk.
import { shell } from './cluster-stories.mjs';

const apply = (...documents) => shell(`kubectl apply -f - <<'END'\n${documents.join('\n---\n')}\nEND\n`);
const container = (cpu, memory) =>
  `{name: main, image: nginx, resources: {requests: {cpu: "${cpu}", memory: ${memory}}}}`;
const deployment = (name, spec) => `apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: ${name}}
spec: {selector: {matchLabels: {app: ${name}}}, template: {metadata: {labels: {app: ${name}}}, spec: {${spec}}}}`;
const resident = (name, node, cpu, memory) =>
  deployment(name, `nodeName: node-${node}, containers: [${container(cpu, memory)}]`);
const report = (name, cpu) => apply(deployment(name, `containers: [${container(cpu, '2Gi')}]`));
const claim = (name, rest = '') => `apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: ${name}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, ${rest}}`;
const userOf = (name, claimName) => `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}}
spec: {containers: [{name: main, image: redis, volumeMounts: [{name: data, mountPath: /data}]}],
  volumes: [{name: data, persistentVolumeClaim: {claimName: ${claimName}}}]}`;

const residents = apply(
  resident('db', 1, 2, '3Gi'),
  resident('web', 1, 1, '1536Mi'),
  resident('cache', 2, 1, '5Gi'),
  resident('search', 2, 1, '1536Mi'),
  resident('shop', 3, 1, '1536Mi'),
  resident('api', 3, 0.75, '1536Mi'),
);
const reader = shell(`kubectl create serviceaccount robot
kubectl create role reader --verb=get,watch --resource=pods
kubectl patch role reader --type=json -p '[{"op":"add","path":"/rules/-","value":{"apiGroups":[""],"resources":["configmaps"],"verbs":["get"]}}]'
kubectl create rolebinding robot-reads --role=reader --serviceaccount=default:robot`);
const asRobot = (command) => [shell(`kubectl ${command} --as=system:serviceaccount:default:robot`), 'skip~2000'];
const folder = `apiVersion: v1\nkind: PersistentVolume\nmetadata: {name: archive}
spec: {capacity: {storage: 5Gi}, accessModes: [ReadWriteOnce], storageClassName: manual, hostPath: {path: /mnt/archive}}`;

export const subjectStories = [
  {
    cluster: 'workers=3',
    states: [
      { name: 'residents', do: [residents, 'skip~20000'] },
      { name: 'nofit', do: [report('export', 3), 'skip~20000'], step: 'scheduler' },
      {
        name: 'schedule',
        do: [shell('kubectl delete deployment export'), 'skip~5000', report('report', 1.5), 'skip~20000'],
        step: 'scheduler',
      },
      {
        name: 'tainted',
        do: [shell('kubectl taint node node-3 gpu=yes:NoSchedule'), report('huge', 64), 'skip~20000'],
        step: 'scheduler',
      },
    ],
  },
  {
    cluster: 'workers=3',
    states: [
      { name: 'rbac', do: [reader, ...asRobot('get pods')], refused: true, step: 'api' },
      { name: 'rbac-namespace', do: asRobot('get pod web -n kube-system'), refused: true, step: 'api' },
      { name: 'rbac-unbound', do: [shell('kubectl get nodes --as=dev'), 'skip~2000'], refused: true, step: 'api' },
      { name: 'storage', do: [apply(claim('data-db-0'), userOf('db-0', 'data-db-0')), 'skip~20000'], step: 10 },
      { name: 'storage-created', step: 'Disk driver' },
      { name: 'storage-mounted', step: 'kubelet' },
      { name: 'storage-waits', do: [apply(claim('later')), 'skip~20000'], step: 'Volume binder' },
      {
        name: 'storage-no-class',
        do: [apply(claim('fast', 'storageClassName: ssd')), 'skip~20000'],
        step: 'Volume binder',
      },
      {
        name: 'storage-static',
        do: [apply(folder, claim('old', 'storageClassName: manual'), userOf('reader', 'old')), 'skip~20000'],
        step: 'kubelet',
      },
    ],
  },
  {
    cluster: 'workers=50',
    states: [
      { name: 'filled', do: [report('fill', 3), shell('kubectl scale deployment fill --replicas=38'), 'skip~20000'] },
      { name: 'schedule-50', do: [report('report', 1.5), 'skip~20000'], step: 'scheduler' },
      { name: 'schedule-scores', step: 'scheduler', open: true },
    ],
  },
];
