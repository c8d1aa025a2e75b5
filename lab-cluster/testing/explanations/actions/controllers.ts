// Cases in which the flows of the scheduler and of the smaller controllers name the fact that decided.
import { pod, type TaughtActions, WEB } from '../../fixtures/flow-actions.ts';
import { apply, workload } from '../../fixtures/flow-scenarios.ts';

const NGINX = 'image: nginx';
const LARGE = `${NGINX}, resources: {requests: {cpu: 3}}`;
const ON_SSD = pod('fast', NGINX, 'nodeSelector: {disk: ssd}');
const OF_WEB = 'labelSelector: {matchLabels: {app: web}}';
const claim = (name: string, size: string, rest = ''): string =>
  `apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: ${name}}\nspec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: ${size}}}, ${rest}}`;
const MANUAL = 'storageClassName: manual';
const VOLUME = `apiVersion: v1\nkind: PersistentVolume\nmetadata: {name: disk}
spec: {accessModes: [ReadWriteOnce], capacity: {storage: 5Gi}, hostPath: {path: /data}, ${MANUAL}}`;
const USED_CLAIM = `${apply(claim('data', '1Gi'), pod('app', `${NGINX}, volumeMounts: [{name: d, mountPath: /d}]`, 'volumes: [{name: d, persistentVolumeClaim: {claimName: data}}]'))}sleep 20\n`;
const REQUEST = `openssl genrsa -out jane.key 2048; openssl req -new -key jane.key -subj /CN=jane -out jane.csr
kubectl apply -f - <<END
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: jane}
spec: {signerName: kubernetes.io/kube-apiserver-client, usages: [client auth], request: $(base64 -w0 jane.csr)}
END
`;
const tolerant = (name: string, rest = ''): string =>
  pod(
    name,
    NGINX,
    `nodeSelector: {kubernetes.io/hostname: node-1}, tolerations: [{key: repair, operator: Exists, effect: NoExecute, ${rest}}]`,
  );

export const CONTROLLER_ACTIONS: TaughtActions = {
  'a node label places the pod that waited for it': {
    setup: apply(ON_SSD),
    action: 'kubectl label node node-2 disk=ssd',
    says: [/chose node-2 for pod fast, because .*nodeSelector disk=ssd/],
  },
  'anti-affinity places three pods and leaves the fourth Pending': {
    action: apply(
      workload(
        'Deployment',
        'web',
        NGINX,
        'replicas: 4',
        `affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, ${OF_WEB}}]}}`,
      ),
    ),
    says: [/one of 3 pods, because .*anti-affinity/, /no node for pod .*all 3 nodes have a pod with app=web/],
  },
  'each pod without a node has its own reason': {
    isQuick: true,
    action: apply(
      ON_SSD,
      pod('huge', `${NGINX}, resources: {requests: {cpu: 64}}`),
      pod('lost', NGINX, 'volumes: [{name: d, persistentVolumeClaim: {claimName: data}}]'),
      pod('gated', NGINX, 'schedulingGates: [{name: example.com/go}]'),
    ),
    says: [
      /pod fast, because .*disk=ssd/,
      /pod huge, because none has 64 CPUs free/,
      'its claim data does not exist',
      /skipped pod gated, .*example.com\/go/,
    ],
  },
  'a placement names its toleration, preference, spread or nodeName': {
    isQuick: true,
    setup: 'kubectl taint node node-1 repair=yes:NoExecute; kubectl label node node-3 disk=ssd',
    action: apply(
      tolerant('brave'),
      pod('fixed', NGINX, 'nodeName: node-2'),
      pod(
        'picky',
        NGINX,
        'affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {matchExpressions: [{key: disk, operator: In, values: [ssd]}]}}]}}',
      ),
      workload(
        'Deployment',
        'web',
        NGINX,
        'replicas: 2',
        `topologySpreadConstraints: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, ${OF_WEB}}]`,
      ),
    ),
    says: [
      /brave, .*tolerates the taint repair=yes:NoExecute/,
      /picky, .*prefers .*disk in ssd/,
      'maxSkew 1 per zone',
      'nodeName: node-2',
    ],
  },
  'a preemption names both priorities': {
    isQuick: true,
    setup: `kubectl create priorityclass high --value=1000\n${apply(workload('Deployment', 'low', LARGE, 'replicas: 3'))}`,
    action: apply(pod('vip', LARGE, 'priorityClassName: high')),
    says: [/preempted pod low\S+ \(priority 0\) .* pod vip \(priority 1000\)/, /no node for pod low/],
  },
  'a NoExecute taint evicts each pod according to its toleration': {
    isQuick: true,
    setup: WEB + apply(tolerant('brave'), tolerant('brief', 'tolerationSeconds: 10')),
    action: 'kubectl taint node node-1 repair=yes:NoExecute',
    says: [
      /deleted pod web.*does not tolerate repair=yes:NoExecute/,
      'keeps pod brave',
      /deleted pod brief.*only 10 s/,
    ],
  },
  'a NoSchedule taint moves no pod': {
    setup: WEB,
    action: 'kubectl taint node node-1 team=a:NoSchedule',
    says: ['team=a:NoSchedule. Running pods stay'],
  },
  'a cordon moves no pod': {
    hasGoldenFile: true,
    setup: WEB,
    action: 'kubectl cordon node-1',
    says: ['cordoned. Running pods stay'],
  },
  'a removed node label moves no pod': {
    isQuick: true,
    setup: `kubectl label node node-2 disk=ssd\n${apply(ON_SSD)}`,
    action: 'kubectl label node node-2 disk-',
    says: ['moves no running pod, although node-2 lost the label disk=ssd'],
  },
  'a new selector swaps the endpoints': {
    hasGoldenFile: true,
    setup:
      'for c in blue green; do kubectl create deploy $c --image=nginx --replicas=2; done; kubectl expose deploy blue --name=web --port=80',
    action: `kubectl patch svc web -p '{"spec":{"selector":{"app":"green"}}}'`,
    says: ['2 ready pods, because the selector changed from app=blue to app=green'],
  },
  'a Service that is created right after its Deployment tells only its own part': {
    action: 'kubectl create deploy web --image=nginx --replicas=2; kubectl expose deploy web --port=80',
    says: ['listed 2 ready pods with app=web'],
    lacks: ['scheduler', 'listed no pods'],
  },
  'a Service whose selector matches nothing says so': {
    action: 'kubectl create service clusterip wbe --tcp=80',
    says: ['because no running pod matches app=wbe'],
  },
  'a certificate request waits for its approval': {
    action: REQUEST,
    says: ['CSR approver left request jane Pending'],
    has: ['kubectl certificate approve'],
  },
  'an orphaning deletion keeps the dependents': {
    setup: WEB,
    action: 'kubectl delete deploy web --cascade=orphan',
    says: [/kept ReplicaSet web.*Orphan/],
    has: ['owner reference', 'keep running'],
  },
  'a foreground deletion removes the owner last': {
    isQuick: true,
    setup: WEB,
    action: 'kubectl delete deploy web --cascade=foreground',
    says: [/deleted 3 pods, .*in the foreground.*finalizer foregroundDeletion from Deployment web/s],
  },
  'a finalizer keeps a claim that is in use': {
    setup: USED_CLAIM,
    action: 'kubectl delete pvc data --wait=false',
    says: ['kubernetes.io/pvc-protection on claim data, because pod app uses it'],
  },
  'the policy Delete removes the disk after its last pod': {
    isQuick: true,
    setup: `${USED_CLAIM}kubectl delete pvc data --wait=false`,
    action: 'kubectl delete pod app',
    says: ['removed the finalizer kubernetes.io/pvc-protection', 'its reclaim policy is Delete'],
  },
  'a larger request expands the disk': {
    setup: USED_CLAIM,
    action: apply(claim('data', '2Gi')),
    says: ['from 1Gi to 2Gi'],
  },
  'each claim says why it is bound or Pending': {
    isQuick: true,
    setup: apply(VOLUME),
    action: apply(claim('large', '9Gi', MANUAL), claim('small', '1Gi', MANUAL), claim('late', '1Gi')),
    says: [
      /large Pending, because no free volume fits it, and StorageClass manual does not exist/,
      /small to volume disk, because it offers 5Gi/,
      /late Pending.*WaitForFirstConsumer/,
    ],
  },
  'the policy Retain keeps a released volume': {
    setup: apply(VOLUME, claim('data', '1Gi', MANUAL)),
    action: 'kubectl delete pvc data',
    says: ['reclaim policy Retain'],
    has: ['claimRef'],
  },
  'a budget says how many evictions it allows': {
    isQuick: true,
    setup: WEB,
    action: 'kubectl create pdb web --selector=app=web --min-available=2',
    says: ['allows 1 eviction, because 3 of 3 pods are healthy and minAvailable is 2'],
  },
  'a quota below the use deletes nothing': {
    isQuick: true,
    setup: WEB,
    action: 'kubectl create quota few --hard=pods=2',
    says: ['3 of 2 pods for quota few, but deletes nothing'],
  },
  'a finalizer keeps a namespace Terminating': {
    isQuick: true,
    setup: `kubectl create ns team\n${apply('apiVersion: v1\nkind: ConfigMap\nmetadata: {name: held, namespace: team, finalizers: [example.com/hold]}')}`,
    action: 'kubectl delete ns team --wait=false',
    says: ['Terminating, because the finalizer example.com/hold'],
  },
  'a finished Job is deleted after its time to live': {
    action: apply(`apiVersion: batch/v1\nkind: Job\nmetadata: {name: once}
spec: {ttlSecondsAfterFinished: 5, template: {spec: {restartPolicy: Never, containers: [{name: main, image: busybox, command: ["true"]}]}}}`),
    says: ['deleted Job once, because its ttlSecondsAfterFinished of 5 s'],
  },
};
