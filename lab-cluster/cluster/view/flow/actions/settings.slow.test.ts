// Tests the flows of actions whose point is a setting, or something that does not happen.
import { CLIENT, pod, testActions, WEB } from '../../../../testing/fixtures/flow-actions.ts';
import { apply, workload } from '../../../../testing/fixtures/flow-scenarios.ts';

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

testActions({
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
    says: ['not encrypted', 'No pod refers to Secret login'],
    lacks: ['quince'],
  },
  'a Secret that a pod names is not unused': {
    setup: apply(pod('app', `${SLEEPER}, envFrom: [{secretRef: {name: login, optional: true}}]`)),
    action: SECRET,
    says: ['etcd stored the Secret'],
    lacks: ['No pod refers'],
  },
  'labelling several pods is one action, and restarts nothing': {
    setup: WEB,
    action: 'kubectl label pods --all team=a',
    says: ['Only the metadata of 3 pods changed'],
  },
  'nothing replaces a pod without an owner': {
    setup: CLIENT,
    action: 'kubectl delete pod client',
    says: ['No controller owns pod client'],
  },
  'run --rm is one action': {
    action: 'kubectl run once --image=busybox --rm -i --restart=Never -- sleep 3',
    says: [/start pod once.*succeeded.*because of --rm.*is gone/s],
  },
  'a start tells requests, the downward API and the user': {
    action: LOCKED,
    has: ['requests, 250m CPU;', 'fills NODE', 'user 7 and group 6'],
  },
  'a command inherits the securityContext': {
    setup: LOCKED,
    action: 'kubectl exec app -- touch /a',
    says: ['user 7 and group 6, with a read-only root file system'],
  },
  'a policy names its peers': {
    setup: CLIENT,
    action: apply(`apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: few}\nspec: {podSelector: {}, egress: [{}],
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
    setup: apply(`apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: cups.example.com}
spec: {group: example.com, scope: Namespaced, names: {kind: Cup, plural: cups},
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}`),
    action: apply('apiVersion: example.com/v1\nkind: Cup\nmetadata: {name: tea}'),
    says: ['No controller acts on Cup tea'],
  },
  'a list names its selector': { setup: CLIENT, action: 'kubectl get pods -l run=other', says: ['that match run=other, and found none'] },
});
