// Cases in which the flows of API requests name what decided them.
import { CLIENT, pod, type TaughtActions, WEB } from '../../fixtures/flow-actions.ts';
import { apply } from '../../fixtures/flow-scenarios.ts';

const LIMITS = apply(
  'apiVersion: v1\nkind: LimitRange\nmetadata: {name: small}\nspec: {limits: [{type: Container, default: {cpu: 200m}, defaultRequest: {cpu: 100m}, max: {cpu: 1}}]}',
);
const ROLE =
  'kubectl create role writer --verb=create --resource=configmaps; kubectl create rolebinding team --role=writer --user=jo';
const HELD = apply('apiVersion: v1\nkind: ConfigMap\nmetadata: {name: held, finalizers: [example.com/hold]}');
const DEFAULTS = 'LimitRange small added requests cpu=100m and limits cpu=200m';
const RUN = 'kubectl run app --image=nginx';

export const REQUEST_ACTIONS: TaughtActions = {
  'a deletion that is partly refused ends with both results': {
    setup: 'kubectl create configmap old',
    action: 'kubectl delete configmap/old namespace/default',
    has: ['✗ A part of your action was refused. ConfigMap old is gone.'],
  },
  'names the LimitRange, the default priority and the quota of a pod': {
    setup: `${LIMITS}kubectl create priorityclass usual --value=10 --global-default; kubectl create quota few --hard=pods=2`,
    action: RUN,
    says: [DEFAULTS, 'default PriorityClass usual set the priority to 10', 'ResourceQuota few now counts 1 of 2 pods'],
  },
  'names the LimitRange and the quota for the pods of a Deployment': {
    setup: `${LIMITS}kubectl create quota few --hard=pods=2`,
    action: 'kubectl create deployment web --image=nginx --replicas=3',
    says: [`admitted 2 pods. ${DEFAULTS}`, 'ResourceQuota few limits pods to 2, with 2 in use'],
  },
  'names the LimitRange that rejects a pod': {
    setup: LIMITS,
    action: apply(pod('app', 'image: nginx, resources: {limits: {cpu: 2}}')),
    says: ['outside the bounds of LimitRange small'],
  },
  'names the default class of a claim': {
    action: apply(
      'apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: data}\nspec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}',
    ),
    says: ['got the default StorageClass'],
  },
  'shows that Pod Security admits a Deployment and rejects its pods': {
    setup: 'kubectl label ns default pod-security.kubernetes.io/enforce=restricted',
    action: 'kubectl create deployment web --image=nginx',
    says: ['Pod Security warned', 'Namespace default enforces the Pod Security level restricted'],
  },
  'names the verb, resource and namespace of a forbidden read': {
    setup: 'kubectl create serviceaccount robot',
    action: 'kubectl get pods --as=system:serviceaccount:default:robot',
    says: ['No role allows ServiceAccount robot to list pods in namespace default'],
    lacks: ['pod default'],
  },
  'names the binding that allows a write': {
    setup: ROLE,
    action: 'kubectl create cm x --as=jo',
    says: ['RoleBinding team gives jo the Role writer'],
  },
  'explains the yes of can-i': {
    isQuick: true,
    setup: ROLE,
    action: 'kubectl auth can-i create cm --as=jo',
    says: ['yes, because RoleBinding team'],
  },
  'explains the no of can-i': {
    setup: ROLE,
    action: 'kubectl auth can-i create cm --as=jo -n kube-system',
    says: ['no, because RoleBinding team grants this only in the namespace default'],
  },
  'says what a new binding grants': {
    hasGoldenFile: true,
    action: ROLE,
    says: ['User jo may now create configmaps in namespace default'],
  },
  'says that a role alone grants nothing': {
    hasGoldenFile: true,
    action: ROLE,
    title: /Role writer/,
    says: ['no binding refers to Role writer'],
  },
  'says that a new LimitRange leaves existing pods alone': { action: LIMITS, says: ['Existing ones stay as they are'] },
  'names an immutable field': {
    setup: WEB,
    action: `kubectl patch deploy web -p '{"spec":{"selector":{"matchLabels":{"app":"new"}}}}'`,
    says: ['The field spec.selector is immutable'],
  },
  'hides the values of a rejected Secret': {
    setup: 'kubectl create secret generic login --from-literal=a=b',
    action: `kubectl patch secret login -p '{"data":{"a":"hunter2!"}}'`,
    says: ['refused'],
    lacks: ['hunter2'],
  },
  'names the finalizer that holds an object': {
    setup: HELD,
    action: 'kubectl delete cm held --wait=false',
    says: ['The finalizer example.com/hold holds it'],
  },
  'names the finalizer whose removal releases an object': {
    setup: `${HELD}kubectl delete cm held --wait=false`,
    action: `kubectl patch cm held --type=merge -p '{"metadata":{"finalizers":null}}'`,
    says: [/removed the ConfigMap.*only the finalizer example.com\/hold/],
  },
  'tells a list': {
    setup: WEB,
    action: 'kubectl get pods',
    says: ['to list pods in namespace default', 'found 3'],
    has: ['GET …/default/pods', 'changes nothing'],
    lacks: ['pod default'],
  },
  'gets a log from the kubelet': {
    setup: WEB,
    action: 'kubectl logs deploy/web',
    says: [/The kubelet on node-\d read the log of container nginx/],
    has: ['api → kubelet'],
  },
  'gets metrics from the metrics server': {
    needsAddons: true,
    setup: `${CLIENT}sleep 90`,
    action: 'kubectl top nodes',
    says: ['The metrics server reported the CPU and memory use of 3 nodes'],
    has: ['the metrics of nodes'],
  },
  'shows that a forwarded port bypasses kube-proxy': {
    setup: WEB,
    action: 'kubectl port-forward svc/web 8080:80 & p=$!; sleep 2; curl -s localhost:8080; kill $p',
    title: /^(?!request)/,
    says: ['connected to the kubelet', 'connected you to pod web'],
    has: ['no rule of kube-proxy'],
  },
};
