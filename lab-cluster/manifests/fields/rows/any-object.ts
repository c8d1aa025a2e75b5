// The rows that serve every kind: its type, name, namespace, labels and annotations.
import { listed } from '../../../base/text/phrases.ts';
import { kindKeyOf } from '../../application/surroundings.ts';
import type { Row, Sentences } from '../field-types.ts';
import { type Field, sizeOf } from '../field.ts';
import { label } from '../words/selectors.ts';
import { entryOf, evenIfEmpty, row, rowsOf } from './define.ts';

/** Each continues `A Deployment …` and `Deployment web …`. */
const PURPOSES = {
  Pod: 'runs one or more containers together on one node',
  Deployment: 'keeps copies of a pod running, and updates them',
  ReplicaSet: 'keeps a set number of copies of a pod running',
  ReplicationController: 'keeps a set number of copies of a pod running',
  StatefulSet: 'runs pods that each keep their name, and can have their own storage',
  DaemonSet: 'runs one copy of a pod on every suitable node',
  Job: 'runs pods until their work is done',
  CronJob: 'starts a Job on a schedule',
  Service: 'is one stable address in front of changing pods',
  Ingress: 'sends HTTP requests from outside to Services, by host and path',
  IngressClass: 'says which controller serves the Ingresses that ask for it',
  NetworkPolicy: 'says which connections some pods may accept or make',
  EndpointSlice: 'lists addresses behind a Service',
  Endpoints: 'lists the addresses behind the Service with the same name',
  ConfigMap: 'holds settings that pods can read as variables or files',
  Secret: 'holds passwords, keys or other sensitive data',
  Namespace: 'groups objects, so that their names don’t clash with others',
  PersistentVolumeClaim: 'asks for storage that can outlive a pod',
  PersistentVolume: 'is a piece of storage that a claim can use',
  StorageClass: 'describes a type of storage that claims can ask for',
  ServiceAccount: 'is an identity that pods can use to call the Kubernetes API',
  Role: 'lists permissions in one namespace, which a binding can then grant',
  ClusterRole: 'lists permissions that a binding can grant, in a namespace or everywhere',
  RoleBinding: 'grants the permissions of a role in one namespace',
  ClusterRoleBinding: 'grants the permissions of a ClusterRole in the whole cluster',
  HorizontalPodAutoscaler: 'adds and removes pods as the load changes',
  PodDisruptionBudget: 'limits how many pods a node drain may evict at once',
  ResourceQuota: 'limits what a whole namespace may use',
  LimitRange: 'sets defaults and bounds for each container, pod or claim in a namespace',
  PriorityClass: 'says how important the pods that use it are',
  CustomResourceDefinition: 'adds a new kind of object to the API',
  Gateway: 'asks for an entry point that routes can attach to',
  GatewayClass: 'says which controller runs the Gateways that ask for it',
  HTTPRoute: 'says where a Gateway sends HTTP requests',
};

function kindSentences(f: Field): Sentences | undefined {
  let purpose = entryOf(PURPOSES, kindKeyOf(f.object));
  let article = /^(?:[AEIOU]|HTTP)/.test(f.kind) ? 'An' : 'A';
  if (kindKeyOf(f.object) === 'Service') {
    if (f.at('/spec/clusterIP') === 'None') purpose = 'is one stable name for changing pods';
    if (sizeOf(f.at('/spec/selector')) === 0) purpose = 'is a stable name for addresses that are listed separately';
    if (f.at('/spec/type') === 'ExternalName') purpose = 'is an alias for another DNS name';
    if (purpose !== PURPOSES.Service) article = 'This';
  }
  return purpose === undefined ? undefined : [`${article} ${f.kind} ${purpose}.`, `${f.owner} ${purpose}.`];
}

function nameSentences(f: Field): Sentences {
  const first = Number(f.at('/spec/ordinals/start') ?? 0);
  const notes = {
    Deployment: `Its pods will have names such as ${f.text}-66d47686b4-8jnkd.`,
    StatefulSet: `Its pods get numbered names, starting with ${f.text}-${first}.`,
    Service: `Pods in the same namespace can reach it by the name ${f.text}.`,
    Namespace: `Objects go in here when they say namespace: ${f.text}.`,
  };
  const users = f.others('reference');
  const used = `${listed(users, 3)} ${users.length === 1 ? 'refers' : 'refer'} to it by this name.`;
  // Kubernetes shortens the names of pods that would be too long.
  const own = f.text.length > 40 && f.kind === 'Deployment' ? undefined : entryOf(notes, kindKeyOf(f.object));
  const note = own ?? (users.length > 0 ? used : `Use this name to find the ${f.kind} with kubectl.`);
  return [note, `This ${f.kind} is called ${f.text}. ${note}`];
}

const LEVELS = {
  privileged: 'allows everything',
  baseline: 'forbids the known ways to gain privileges',
  restricted: 'demands hardened pods that don’t run as root',
};

function labelSentences(f: Field): Sentences {
  const mode = f.kind === 'Namespace' ? /^pod-security\.kubernetes\.io\/(\w+)$/.exec(f.key)?.[1] : undefined;
  const action = entryOf({ enforce: 'Reject', warn: 'Warn about', audit: 'In the audit log, mark' }, mode ?? '');
  const level = entryOf(LEVELS, f.text);
  if (action !== undefined && level !== undefined)
    return [
      f.text === 'privileged'
        ? 'This level allows every pod.'
        : `${action} new pods that break the ${f.text} standard.`,
      `${f.owner} uses the Pod Security Standard ${f.text} in the mode ${mode}. That standard ${level}.`,
    ];
  const hasPods = (f.at('/spec/template') ?? f.at('/spec/jobTemplate')) !== undefined;
  const isOnlyOwn = hasPods && kindKeyOf(f.object) === f.kind;
  return [
    isOnlyOwn
      ? `This labels the ${f.kind} itself, not its pods.`
      : `Label the ${f.kind}, so that you and other tools can find it.`,
    `${f.owner} has the label ${label(f)}, so kubectl get ${kindKeyOf(f.object).toLowerCase()} -l ${label(f)} finds it.${isOnlyOwn ? ' Its pods get their labels from the template.' : ''}`,
  ];
}

const ANNOTATIONS = {
  'kubernetes.io/change-cause': 'kubectl rollout history shows this text as the reason for the change.',
  'kubernetes.io/ingress.class': 'This is the older way to choose an ingress controller.',
  'nginx.ingress.kubernetes.io/rewrite-target': 'This asks ingress-nginx to rewrite the path of each request.',
  'cert-manager.io/cluster-issuer': 'This asks cert-manager for a certificate from the named ClusterIssuer.',
  'cert-manager.io/issuer': 'This asks cert-manager for a certificate from the named Issuer.',
  'prometheus.io/scrape': 'This tells Prometheus whether to collect metrics here, if it’s set up to read this.',
  'prometheus.io/port': 'This tells Prometheus the port of the metrics, if it’s set up to read this.',
  'prometheus.io/path': 'This tells Prometheus the path of the metrics, if it’s set up to read this.',
};

/** The value never appears, because an annotation can hold a copy of a Secret. */
export function annotationSentences(f: Field, holder: string): Sentences {
  const known = entryOf(ANNOTATIONS, f.key);
  return [
    known ?? 'This annotation is a note for tools or people. Selectors ignore it.',
    `The annotation ${f.key} is on ${holder}. ${known ?? 'It has an effect only if a program looks for it.'}`,
  ];
}

export const anyObjectRows: readonly Row[] = rowsOf(
  ['*'],
  [
    row('apiVersion', ['kube-apiserver'], 'none', (f) => {
      const [version, group] = f.text.split('/').reverse();
      const api = group === undefined ? 'the core API' : `the API group ${group}`;
      return [
        `Use version ${version} of ${api}.`,
        `${f.owner} is written for version ${version} of ${api}. That decides which fields it can have.`,
      ];
    }),
    row('kind', ['kube-apiserver'], 'card', kindSentences),
    row('metadata.name', ['kube-apiserver'], 'name', nameSentences),
    row('metadata.namespace', ['kube-apiserver'], 'card', (f) =>
      f.object.metadata.namespace === undefined
        ? [
            `This is ignored, because the ${f.kind} is cluster-wide.`,
            `${f.owner} is cluster-wide, so it has no namespace.`,
          ]
        : [
            `Put it in the namespace ${f.text}${f.see('name')}.`,
            `${f.owner} goes into the namespace ${f.text}, which must exist first. Add -n ${f.text} to see it with kubectl.`,
          ],
    ),
    evenIfEmpty(row('metadata.labels.*', [], 'card', labelSentences)),
    evenIfEmpty(row('metadata.annotations.*', [], 'card', (f) => annotationSentences(f, f.owner))),
  ],
);
