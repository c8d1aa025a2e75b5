// The fields that kustomize changes unless a configuration adds more. The gaps are kustomize's own: it does not follow
// the ServiceAccount of a ReplicaSet, for example. Models api/internal/konfig/builtinpluginconsts of kustomize.
import type { FieldSpec } from '../reading/kustomization-types.ts';
import type { Type } from '../resources.ts';

/** The fields that hold the name of an object of this type. */
export interface NameReference extends Type {
  readonly fieldSpecs?: readonly FieldSpec[];
}

export const FIELD_LISTS = [
  'namePrefix',
  'nameSuffix',
  'namespace',
  'commonLabels',
  'labels',
  'templateLabels',
  'commonAnnotations',
  'varReference',
  'images',
  'replicas',
] as const;

export type Fields = Readonly<Record<(typeof FIELD_LISTS)[number], readonly FieldSpec[]>> & {
  readonly nameReference: readonly NameReference[];
};

const RBAC = 'rbac.authorization.k8s.io';
const ADMISSION = 'admissionregistration.k8s.io';

/** `kinds` and `paths` are separated by blanks. A kind may have its group in front: `batch:Job`. */
function fields(kinds: string, paths: string): readonly FieldSpec[] {
  return kinds.split(' ').flatMap((name) => {
    const [kind = '', group = ''] = name.split(':').toReversed();
    return paths.split(' ').map((path) => (group === 'v1' ? { version: group, kind, path } : { group, kind, path }));
  });
}

function created(kinds: string, paths: string): readonly FieldSpec[] {
  return fields(kinds, paths).map((field) => ({ ...field, create: true }));
}

const POD_SPECS: Readonly<Record<string, string>> = {
  Pod: 'spec',
  PodTemplate: 'template/spec',
  CronJob: 'spec/jobTemplate/spec/template/spec',
};

function inPods(kinds: string, paths: string): readonly FieldSpec[] {
  return fields(kinds, paths).map((field) => ({
    ...field,
    path: `${POD_SPECS[field.kind ?? ''] ?? 'spec/template/spec'}/${field.path}`,
  }));
}

function inContainers(paths: string): string {
  return paths.replaceAll(/\S+/g, 'containers/$& initContainers/$&');
}

const READERS = 'v1:Pod PodTemplate Deployment ReplicaSet DaemonSet StatefulSet Job CronJob';
const RUNNERS = 'Pod Deployment ReplicationController DaemonSet StatefulSet Job CronJob';
const AFFINITIES = ['podAffinity', 'podAntiAffinity'].flatMap((kind) => [
  `affinity/${kind}/preferredDuringSchedulingIgnoredDuringExecution/podAffinityTerm/labelSelector/matchLabels`,
  `affinity/${kind}/requiredDuringSchedulingIgnoredDuringExecution/labelSelector/matchLabels`,
]);

function inTemplates(field: 'labels' | 'annotations'): readonly FieldSpec[] {
  const statefulSet = field === 'labels' ? 'apps:StatefulSet' : 'StatefulSet';
  return [
    ...created('', `metadata/${field}`),
    ...created(
      `v1:ReplicationController Deployment ReplicaSet DaemonSet ${statefulSet} batch:Job`,
      `spec/template/metadata/${field}`,
    ),
    ...created('batch:CronJob', `spec/jobTemplate/metadata/${field} spec/jobTemplate/spec/template/metadata/${field}`),
    ...(field === 'labels' ? created(statefulSet, 'spec/volumeClaimTemplates[]/metadata/labels') : []),
  ];
}

const INGRESS_ANNOTATION = String.raw`metadata/annotations/nginx.ingress.kubernetes.io\/`;

const NAME_REFERENCES: readonly NameReference[] = [
  ...['Deployment', 'ReplicationController', 'ReplicaSet', 'StatefulSet'].map((kind) => ({
    kind,
    fieldSpecs: fields('HorizontalPodAutoscaler', 'spec/scaleTargetRef/name'),
  })),
  {
    kind: 'ConfigMap',
    version: 'v1',
    fieldSpecs: [
      ...inPods(READERS, 'volumes/configMap/name volumes/projected/sources/configMap/name'),
      ...inPods(READERS, inContainers('env/valueFrom/configMapKeyRef/name envFrom/configMapRef/name')),
      ...fields('Node', 'spec/configSource/configMap'),
      ...fields('Role ClusterRole', 'rules/resourceNames'),
      ...fields('Ingress', `${INGRESS_ANNOTATION}fastcgi-params-configmap`),
    ],
  },
  {
    kind: 'Secret',
    version: 'v1',
    fieldSpecs: [
      ...inPods(READERS, 'volumes/secret/secretName volumes/projected/sources/secret/name imagePullSecrets/name'),
      ...inPods(READERS, inContainers('env/valueFrom/secretKeyRef/name envFrom/secretRef/name')),
      ...fields('Ingress', `spec/tls/secretName ${INGRESS_ANNOTATION}auth-secret ${INGRESS_ANNOTATION}auth-tls-secret`),
      ...fields('Ingress', String.raw`metadata/annotations/ingress.kubernetes.io\/auth-secret`),
      ...fields('ServiceAccount', 'imagePullSecrets/name'),
      ...fields(
        'StorageClass',
        'parameters/secretName parameters/adminSecretName parameters/userSecretName parameters/secretRef',
      ),
      ...fields('Role ClusterRole', 'rules/resourceNames'),
      ...inPods('serving.knative.dev:Service', 'containers/env/valueFrom/secretKeyRef/name'),
      ...fields('PersistentVolume', 'spec/azureFile/secretName'),
    ],
  },
  {
    kind: 'Service',
    version: 'v1',
    fieldSpecs: [
      ...fields('apps:StatefulSet', 'spec/serviceName'),
      ...fields('Ingress', 'spec/rules/http/paths/backend/service/name spec/defaultBackend/service/name'),
      ...fields('Ingress', 'spec/rules/http/paths/backend/serviceName spec/backend/serviceName'),
      ...fields('apiregistration.k8s.io:APIService', 'spec/service/name'),
      ...fields(
        `${ADMISSION}:ValidatingWebhookConfiguration ${ADMISSION}:MutatingWebhookConfiguration`,
        'webhooks/clientConfig/service',
      ),
    ],
  },
  { kind: 'Role', group: RBAC, fieldSpecs: fields(`${RBAC}:RoleBinding`, 'roleRef/name') },
  {
    kind: 'ClusterRole',
    group: RBAC,
    fieldSpecs: fields(`${RBAC}:RoleBinding ${RBAC}:ClusterRoleBinding`, 'roleRef/name'),
  },
  {
    kind: 'ServiceAccount',
    version: 'v1',
    fieldSpecs: [
      ...fields(`${RBAC}:RoleBinding ${RBAC}:ClusterRoleBinding`, 'subjects'),
      ...inPods(RUNNERS, 'serviceAccountName'),
    ],
  },
  {
    kind: 'PersistentVolumeClaim',
    version: 'v1',
    fieldSpecs: inPods(RUNNERS, 'volumes/persistentVolumeClaim/claimName'),
  },
  {
    kind: 'PersistentVolume',
    version: 'v1',
    fieldSpecs: [
      ...fields('PersistentVolumeClaim', 'spec/volumeName'),
      ...fields('ClusterRole', 'rules/resourceNames'),
    ],
  },
  {
    kind: 'StorageClass',
    group: 'storage.k8s.io',
    version: 'v1',
    fieldSpecs: [
      ...fields('PersistentVolume PersistentVolumeClaim', 'spec/storageClassName'),
      ...fields('StatefulSet', 'spec/volumeClaimTemplates/spec/storageClassName'),
    ],
  },
  {
    kind: 'PriorityClass',
    group: 'scheduling.k8s.io',
    version: 'v1',
    fieldSpecs: inPods(RUNNERS, 'priorityClassName'),
  },
  {
    kind: 'ValidatingAdmissionPolicy',
    group: ADMISSION,
    fieldSpecs: fields(`${ADMISSION}:ValidatingAdmissionPolicyBinding`, 'spec/policyName'),
  },
];

export const DEFAULT_FIELDS: Fields = {
  namePrefix: fields('', 'metadata/name'),
  nameSuffix: fields('', 'metadata/name'),
  namespace: [
    ...created('Namespace', 'metadata/name'),
    ...created('apiregistration.k8s.io:APIService', 'spec/service/namespace'),
    ...fields(
      'apiextensions.k8s.io:CustomResourceDefinition',
      'spec/conversion/webhook/clientConfig/service/namespace',
    ),
  ],
  commonLabels: [
    ...created('v1:Service v1:ReplicationController', 'spec/selector'),
    ...created('Deployment ReplicaSet DaemonSet apps:StatefulSet', 'spec/selector/matchLabels'),
    ...inPods(
      'apps:Deployment apps:StatefulSet',
      `${AFFINITIES.join(' ')} topologySpreadConstraints/labelSelector/matchLabels`,
    ),
    ...fields('batch:Job policy:PodDisruptionBudget', 'spec/selector/matchLabels'),
    ...fields('batch:CronJob', 'spec/jobTemplate/spec/selector/matchLabels'),
    ...fields('networking.k8s.io:NetworkPolicy', 'spec/podSelector/matchLabels'),
    ...fields(
      'networking.k8s.io:NetworkPolicy',
      'spec/ingress/from/podSelector/matchLabels spec/egress/to/podSelector/matchLabels',
    ),
    ...inTemplates('labels'),
  ],
  labels: [],
  templateLabels: inTemplates('labels'),
  commonAnnotations: inTemplates('annotations'),
  varReference: [
    ...inPods(
      'Pod Deployment ReplicaSet DaemonSet StatefulSet Job CronJob',
      inContainers('args command env/value volumeMounts/mountPath'),
    ),
    ...inPods('Pod Deployment ReplicaSet DaemonSet Job', 'volumes/nfs/server'),
    ...fields('CronJob', 'spec/jobTemplate/spec/template/volumes/nfs/server'),
    ...fields('Deployment', 'spec/template/metadata/annotations'),
    ...fields('Ingress', 'spec/rules/host spec/tls/hosts spec/tls/secretName'),
    ...fields('Service', 'spec/ports/port spec/ports/targetPort'),
    ...fields('StatefulSet', 'spec/volumeClaimTemplates/spec/nfs/server'),
    ...fields('PersistentVolume', 'spec/nfs/server'),
    ...fields('', 'metadata/labels metadata/annotations'),
  ],
  images: ['spec', 'spec/template/spec'].flatMap((pod) =>
    created('', `${pod}/containers[]/image ${pod}/initContainers[]/image ${pod}/volumes[]/image/reference`),
  ),
  replicas: created('Deployment StatefulSet ReplicaSet ReplicationController', 'spec/replicas'),
  nameReference: NAME_REFERENCES,
};
