// Actions whose point is a setting, or something that does not happen.
import { CLIENT, pod, type TaughtActions, WEB } from '../../fixtures/flow-actions.ts';
import { apply, workload } from '../../fixtures/flow-scenarios.ts';

const SLEEPER = 'image: busybox, command: [sleep, "3600"]';
const SECRET = 'kubectl create secret generic login --from-literal=word=quince';
const LOCKED = apply(
  pod(
    'app',
    `${SLEEPER}, securityContext: {runAsUser: 7, readOnlyRootFilesystem: true}, resources: {requests: {cpu: 250m}},
    env: [{name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]`,
    'securityContext: {runAsUser: 5, runAsGroup: 6}',
  ),
);
const MANUAL_SERVICE = apply('apiVersion: v1\nkind: Service\nmetadata: {name: outer}\nspec: {ports: [{port: 80}]}');
const LOCAL_CLAIM = apply(
  'apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: near}\nprovisioner: kubernetes.io/no-provisioner\nvolumeBindingMode: WaitForFirstConsumer',
  `apiVersion: v1\nkind: PersistentVolume\nmetadata: {name: disk}\nspec: {storageClassName: near, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, local: {path: /tmp},
    nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-2]}]}]}}}`,
  'apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: data}\nspec: {storageClassName: near, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}',
);
const CLAIM_USER = apply(
  pod('app', 'image: nginx', 'volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]'),
);
const NEAR_QUOTA = `kubectl create quota few --hard=requests.cpu=1\n${apply(workload('Deployment', 'web', 'image: nginx, resources: {requests: {cpu: 500m}}', 'replicas: 1'))}`;

export const SETTING_ACTIONS: TaughtActions = {
  'a Service without a selector reaches nothing': {
    action: MANUAL_SERVICE,
    says: ['no selector and no endpoints'],
    lacks: ['no known problem'],
  },
  'a Service without a selector can have endpoints': {
    action: 'kubectl label service kubernetes team=a',
    says: ['Service kubernetes leads to the endpoint'],
  },
  'a new pod exceeds the whole quota': {
    setup: NEAR_QUOTA,
    action: 'kubectl set resources deploy web --requests=cpu=1500m',
    seconds: 40,
    says: ['alone exceeds the quota for requests.cpu'],
    has: ['ReplicaSets want: 2 (1 old, 1 new)'],
  },
  'a new pod fits the quota only without the old one': {
    setup: NEAR_QUOTA,
    action: 'kubectl set resources deploy web --requests=cpu=1',
    says: ['needs room for one more pod'],
  },
  'a limit in the output of a probe is a sentence of its own': {
    action: apply(pod('app', 'image: acme/shop:1, readinessProbe: {exec: {command: [ls, /var/ready]}}')),
    seconds: 70,
    says: ['directory. kubelab: '],
    lacks: ['them..'],
  },
  'an assumed workload has its ready count': {
    isQuick: true,
    action: 'kubectl create deploy shop --image=acme/shop:1',
    says: ['has 1 of 1 pod ready, but is only assumed to work'],
  },
  'a container starts without an optional source': {
    action: apply(pod('app', `${SLEEPER}, envFrom: [{configMapRef: {name: extra, optional: true}}]`)),
    has: ['optional ConfigMap extra, which did not exist'],
  },
  'a local volume decides the node': {
    hasGoldenFile: true,
    setup: LOCAL_CLAIM,
    action: CLAIM_USER,
    has: ['nodeAffinity of volume disk (kubernetes.io/hostname in node-2)'],
  },
  'a claim outlives its pod': {
    setup: LOCAL_CLAIM + CLAIM_USER,
    action: 'kubectl delete pod app',
    says: ['The data on claim data is kept'],
  },
  'a finished pod keeps its log': {
    setup: 'kubectl run once --image=busybox --restart=Never -- echo hi',
    action: 'kubectl logs once',
    has: ['This pod has finished'],
  },
  'a policy that drops a packet names the peers that it allows': {
    needsAddons: true,
    setup:
      WEB +
      CLIENT +
      apply(
        'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: door}\nspec: {podSelector: {}, ingress: [{from: [{podSelector: {matchLabels: {team: a}}}]}]}',
      ),
    action: 'kubectl exec client -- wget -T 2 -qO- web',
    has: ['only from team=a'],
  },
  'a quota counts each resource of a pod': {
    setup: 'kubectl create quota few --hard=pods=2,requests.cpu=1',
    action: LOCKED,
    says: ['1 of 2 pods and 250m of 1 requests.cpu'],
  },
  'the verdict names a failed hook during the back-off': {
    options: { kubernetes: '1.34' },
    action: apply(pod('app', 'image: nginx, lifecycle: {postStart: {exec: {command: ["false"]}}}')),
    seconds: 60,
    says: [/keeps restarting: .* its postStart hook failed/],
  },
  'a new Secret is unused and not encrypted': {
    action: SECRET,
    says: ['not encrypted', 'Secret login is stored, but no pod refers to it'],
    lacks: ['quince'],
  },
  'a Secret that a pod names is not unused': {
    hasGoldenFile: true,
    setup: apply(pod('app', `${SLEEPER}, envFrom: [{secretRef: {name: login, optional: true}}]`)),
    action: SECRET,
    says: ['etcd stored the Secret'],
    lacks: ['No pod refers'],
  },
  'labelling several pods is one action, and restarts nothing': {
    setup: WEB,
    action: 'kubectl label pods --all team=a',
    says: [/Only the metadata of pods .* changed, so no pod restarts/],
  },
  'nothing replaces a pod without an owner': {
    setup: CLIENT,
    action: 'kubectl delete pod client',
    says: ['Pod client is gone for good: no controller replaces it'],
  },
  'run --rm is one action': {
    action: 'kubectl run once --image=busybox --rm -i --restart=Never -- sleep 3',
    says: [/start pod once.*succeeded.*then deleted pod once.*is gone/s],
  },
  'a start tells requests, the downward API and the user': {
    action: LOCKED,
    has: ['requests, 0.25 CPUs;', 'fills NODE', 'user 7 and group 6'],
  },
  'a command inherits the securityContext': {
    setup: LOCKED,
    action: 'kubectl exec app -- touch /a',
    says: ['user 7 and group 6, with a read-only root file system'],
  },
  'a policy names its peers': {
    setup: CLIENT,
    action:
      apply(`apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: few}\nspec: {podSelector: {}, egress: [{}],
      ingress: [{from: [{podSelector: {matchLabels: {a: b}}, namespaceSelector: {}}], ports: [{port: 80}]}]}`),
    says: ['only ingress from pods with a=b in any namespace on 80/TCP and all egress'],
  },
  'a Service gains a node port': {
    setup: WEB,
    action: `kubectl patch service web -p '{"spec":{"type":"NodePort"}}'`,
    has: [/now has the node port 3\d{4}/, 'keeps its cluster IP'],
  },
  'a refused part of a file comes before the effects of the rest': {
    setup: 'kubectl create service nodeport one --tcp=80 --node-port=30001',
    action: apply(
      'apiVersion: v1\nkind: Service\nmetadata: {name: two}\nspec: {type: NodePort, ports: [{port: 80, nodePort: 30001}]}',
      workload('Deployment', 'app', SLEEPER),
    ),
    says: [/Another Service already has.*created a ReplicaSet.*A part of your action was refused/s],
  },
  'a new image for a pod is no crash': {
    setup: 'kubectl run app --image=nginx:1.27',
    action: 'kubectl set image pod/app app=nginx:1.28',
    says: ['Pod app is running and ready'],
    lacks: ['✗'],
  },
  'a new image that ends is one': {
    setup: 'kubectl run app --image=nginx:1.27',
    action: 'kubectl set image pod/app app=busybox',
    has: ['✗ Pod app'],
  },
  'a custom resource without an operator is only stored': {
    isQuick: true,
    setup:
      apply(`apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: cups.example.com}
spec: {group: example.com, scope: Namespaced, names: {kind: Cup, plural: cups},
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}`),
    action: apply('apiVersion: example.com/v1\nkind: Cup\nmetadata: {name: tea}'),
    says: ['Cup tea is stored. No controller acts on that kind'],
  },
  'a list names its selector': {
    setup: CLIENT,
    action: 'kubectl get pods -l run=other',
    says: ['that match run=other, and found none'],
  },
};
