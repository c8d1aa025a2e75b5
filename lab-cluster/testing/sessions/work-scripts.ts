// Work whose commands name generated objects, so that its inputs fail in a simulator that draws other names.
import type { LabOptions } from '../../host/protocol.ts';

export interface WorkScript {
  readonly name: string;
  readonly options: LabOptions;
  /** A bookmark follows each step but the last. */
  readonly steps: readonly string[];
}

const POD = '$(kubectl get pods -l app=web -o name | head -1)';
const VOLUME = '$(kubectl get pvc data -o jsonpath={.spec.volumeName})';
const WEB = 'kubectl create deployment web --image=nginx:1.27 --replicas=2; kubectl rollout status deployment/web';
const RELABEL = `kubectl label ${POD} app=quarantine --overwrite`;
const DEBUG = `kubectl debug ${POD} --image=busybox:1.36 -- sleep 3600`;
const DRAIN = `kubectl drain $(kubectl get ${POD} -o jsonpath={.spec.nodeName}) --ignore-daemonsets --delete-emptydir-data --force`;
const RETAIN = `kubectl patch pv ${VOLUME} -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'`;
const IN_VOLUME = `kubectl exec db -- sh -c "echo ${POD} >> /data/note"`;
const ON_NODE = `ssh node-2 "echo ${POD} >> /tmp/note"`;

const database = (volume: string): string => `kubectl apply -f - <<END
apiVersion: v1
kind: Pod
metadata: { name: db }
spec:
  terminationGracePeriodSeconds: 1
  containers: [{ name: db, image: "busybox:1.36", command: [sleep, "9999"], volumeMounts: [{ name: data, mountPath: /data }] }]
  volumes: [{ name: data, ${volume} }]
END
kubectl wait --for=condition=Ready pod/db --timeout=60s`;
const ON_CLAIM = `kubectl apply -f - <<END
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
END
${database('persistentVolumeClaim: { claimName: data }')}`;
const ON_HOST = database('hostPath: { path: /srv/data, type: DirectoryOrCreate }');
const CHANGED_DEFAULTS = `kubectl label clusterrole cluster-admin reviewed=yes; kubectl -n kube-system scale deployment coredns --replicas=1
kubectl -n kube-system delete deployment metrics-server; kubectl create secret generic db --from-literal=pod=${POD}`;

const faults = (...orders: string[]): string => orders.map((order) => `kubelab fault apply ${order}`).join('\n');
const work = (name: string, options: LabOptions, ...steps: (readonly string[])[]): WorkScript => ({
  name,
  options,
  steps: steps.map((lines, at) => [...(at === 0 ? [WEB] : []), ...lines].join('\n')),
});
const [kubeadm, newer, members] = [{ preset: 'kubeadm' }, { kubernetes: '1.37' }, { etcdMembers: 3 }];
const mixed = (storage: string): (readonly string[])[] => [
  [storage, IN_VOLUME, faults('stop-dns')],
  [
    'kubelab fault repair all',
    RELABEL,
    DEBUG,
    IN_VOLUME,
    ON_NODE,
    'sleep 3',
    faults('cut-link node-1 --to control-plane'),
  ],
];

export const workScripts: readonly WorkScript[] = [
  work('managed-1.34', {}, ...mixed(`${ON_CLAIM}\n${RETAIN}`)),
  work('kubeadm-1.34', kubeadm, ...mixed(ON_HOST)),
  work('managed-1.37', newer, ...mixed(`${ON_CLAIM}\n${RETAIN}`)),
  work('kubeadm-1.37', { ...kubeadm, ...newer }, ...mixed(ON_HOST)),
  work('retained-volume', {}, [ON_CLAIM, IN_VOLUME], [RETAIN], ['kubectl delete pod db; kubectl delete pvc data']),
  work('drained-nodes', { workers: 3 }, [DRAIN], [DRAIN]),
  work(
    'restored-backup',
    {},
    ['kubelab fault backup early', RELABEL],
    [faults('restore-backup early'), 'sleep 20'],
    [DEBUG],
  ),
  work('lost-quorum', members, [RELABEL, faults('stop-leader')], [faults('lose-quorum')]),
  work('node-off', {}, [ON_NODE, faults('switch-off node-2'), 'sleep 60'], [RELABEL, faults('kill kube-scheduler')]),
  work(
    'changed-defaults',
    {},
    [CHANGED_DEFAULTS, 'sleep 10'],
    [DEBUG, 'sleep 3', faults('stop-registry', 'expire-certificate kubelet/node-1')],
  ),
  work('relabelled-pod', {}, [RELABEL]),
  work('debug-container', newer, [DEBUG]),
  work('bad-network', {}, [RELABEL, faults('slow-link node-1', 'lose-packets node-2 --for 10m')]),
  work('bad-disks', {}, [RELABEL, faults('slow-disk node-1', 'fill-disk node-2'), 'sleep 90']),
  work('wrong-clock', {}, [DEBUG, 'sleep 3', faults('shift-clock node-1 --by 2h', 'unplug node-2')]),
  work('overload', {}, [RELABEL, 'sleep 3', faults('overload', 'pause kube-controller-manager')]),
  work('corrupt-log', members, [RELABEL, faults('corrupt-log etcd-2')]),
  work('stopped-etcd', kubeadm, [RELABEL, 'sleep 3', faults('pause kube-scheduler', 'stop-member')]),
  work('stopped-kubelet', kubeadm, [DRAIN, ON_NODE, 'ssh node-1 sudo systemctl stop kubelet']),
  work('scratch-volume', {}, [database('emptyDir: {}'), IN_VOLUME, `kubectl delete ${POD}`]),
];
