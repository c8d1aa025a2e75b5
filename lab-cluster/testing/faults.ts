// Manifests with a fault each, the object to ask about, and what the answer to "why?" must say.

export interface Fault {
  readonly name: string;
  /** `plural/namespace/name`. */
  readonly object: string;
  readonly manifest: string;
  /** A part of the sentence. */
  readonly says: string;
  /** A part of the facts, or of what the user can do. */
  readonly adds?: string;
}

function pod(name: string, spec: string, labels = ''): string {
  return `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}, labels: {${labels}}}\nspec: {${spec}}`;
}

function deployment(name: string, spec: string, podSpec: string, namespace = 'default'): string {
  return `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}, namespace: ${namespace}}
spec:
  selector: {matchLabels: {app: ${name}}}
  ${spec}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {${podSpec}}`;
}

const web = 'containers: [{name: web, image: "nginx:1.27", ports: [{name: http, containerPort: 80}]}]';
const busybox = (command: string): string => `containers: [{name: app, image: "busybox:1.37", command: [sh, -c, "${command}"]}]`;

export const faults: readonly Fault[] = [
  {
    name: 'a pod whose RuntimeClass names a handler that its node lacks',
    object: 'pods/default/sandboxed',
    manifest: `apiVersion: node.k8s.io/v1\nkind: RuntimeClass\nmetadata: {name: gvisor}\nhandler: runsc\n---\n${pod('sandboxed', `runtimeClassName: gvisor, ${web}`)}`,
    says: 'no runtime for "runsc" is configured',
    adds: 'Add the handler of RuntimeClass gvisor',
  },
  {
    name: 'a DaemonSet whose node selector matches no node',
    object: 'daemonsets/default/driver',
    manifest: deployment('driver', '', `nodeSelector: {gpu: present}, ${web}`).replace('Deployment', 'DaemonSet'),
    says: 'DaemonSet driver has no pods: no node has the label gpu=present.',
  },
  {
    name: 'a pod that must not run as root, with an image that does',
    object: 'pods/default/rootless',
    manifest: pod('rootless', `securityContext: {runAsNonRoot: true}, ${web}`),
    says: 'container has runAsNonRoot and image will run as root.',
    adds: 'Set securityContext.runAsUser',
  },
  {
    name: 'a pod that requests more than any node has',
    object: 'pods/default/huge',
    manifest: pod('huge', 'containers: [{name: c, image: nginx, resources: {requests: {cpu: "64"}}}]'),
    says: 'Pod huge is pending: 0/3 nodes are available: 3 Insufficient cpu.',
    adds: 'The pod requests 64 cpu, and the largest node has 4',
  },
  {
    name: 'a pod whose node selector matches no node',
    object: 'pods/default/choosy',
    manifest: pod('choosy', `nodeSelector: {disktype: ssd}, ${web}`),
    says: "Pod choosy is pending: 0/3 nodes are available: 3 node(s) didn't match Pod's node affinity/selector.",
    adds: 'no node has the label disktype=ssd',
  },
  {
    name: 'a pod with a scheduling gate',
    object: 'pods/default/gated',
    manifest: pod('gated', `schedulingGates: [{name: example.com/approved}], ${web}`),
    says: 'Pod gated is pending: its scheduling gate example.com/approved is still set.',
  },
  {
    name: 'a pod for an unknown scheduler',
    object: 'pods/default/foreign',
    manifest: pod('foreign', `schedulerName: volcano, ${web}`),
    says: 'Pod foreign is pending: no scheduler with the name volcano has looked at it.',
  },
  {
    name: 'a pod with a missing claim',
    object: 'pods/default/homeless',
    manifest: `${pod('homeless', `volumes: [{name: d, persistentVolumeClaim: {claimName: dta}}], ${web}`)}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], storageClassName: fastt, resources: {requests: {storage: 1Gi}}}`,
    says: 'Pod homeless is pending: PersistentVolumeClaim dta does not exist; data exists.',
  },
  {
    name: 'a claim of an unknown class',
    object: 'persistentvolumeclaims/default/data',
    manifest: pod('storing', `volumes: [{name: d, persistentVolumeClaim: {claimName: data}}], ${web}`),
    says: 'PersistentVolumeClaim data is pending: there is no StorageClass fastt.',
  },
  {
    name: 'a pod of such a claim',
    object: 'pods/default/storing',
    manifest: pod('sound', web, 'app: sound'),
    says: 'Pod storing is pending: its claim data is pending: there is no StorageClass fastt.',
  },
  { name: 'a healthy pod', object: 'pods/default/sound', manifest: '', says: 'Pod sound has no known problem.' },
  {
    name: 'a pod with an unknown image tag',
    object: 'pods/default/tagged',
    manifest: pod('tagged', 'containers: [{name: c, image: "nginx:nope"}]'),
    says: 'Pod tagged cannot start: the image nginx:nope of container c cannot be pulled: docker.io/library/nginx:nope: not found.',
  },
  {
    name: 'a pod with a missing ConfigMap',
    object: 'pods/default/unset',
    manifest: `${pod('unset', 'containers: [{name: c, image: nginx, envFrom: [{configMapRef: {name: app-confg}}]}]')}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: app-config}
data: {colour: blue}`,
    says: 'Pod unset cannot start: container c needs ConfigMap app-confg, which does not exist; app-config exists.',
  },
  {
    name: 'a pod with a missing key',
    object: 'pods/default/keyless',
    manifest: pod(
      'keyless',
      'containers: [{name: c, image: nginx, env: [{name: C, valueFrom: {configMapKeyRef: {name: app-config, key: color}}}]}]',
    ),
    says: 'Pod keyless cannot start: container c needs the key color, which ConfigMap app-config does not have; colour exists.',
  },
  {
    name: 'a pod with a missing Secret',
    object: 'pods/default/certless',
    manifest: pod(
      'certless',
      'volumes: [{name: tls, secret: {secretName: tls}}], containers: [{name: c, image: nginx, volumeMounts: [{name: tls, mountPath: /tls}]}]',
    ),
    says: 'Pod certless does not start: one of its volumes needs Secret tls, which does not exist.',
  },
  {
    name: 'a pod that crashes',
    object: 'pods/default/crash',
    manifest: pod('crash', busybox('echo cannot reach the database; exit 3')),
    says: 'Pod crash keeps restarting: container app ended with exit code 3; its last words were “cannot reach the database”.',
    adds: 'kubectl logs crash -c app --previous',
  },
  {
    name: 'a pod whose program ends normally',
    object: 'pods/default/brief',
    manifest: pod('brief', busybox('echo done')),
    says: "Pod brief keeps restarting: container app ended normally, but the pod's restartPolicy is Always; its last words were “done”.",
  },
  {
    name: 'a failed pod',
    object: 'pods/default/once',
    manifest: pod('once', `restartPolicy: Never, ${busybox('exit 2')}`),
    says: 'Pod once has failed: container app ended with exit code 2.',
  },
  {
    name: 'a pod with an unknown command',
    object: 'pods/default/typo',
    manifest: pod('typo', 'containers: [{name: c, image: busybox, command: [slep, "5"]}]'),
    says: 'Pod typo cannot start: container c: exec: "slep": executable file not found in $PATH.',
  },
  {
    name: 'a pod whose readiness probe fails',
    object: 'pods/default/probed',
    manifest: pod(
      'probed',
      'containers: [{name: c, image: nginx, ports: [{containerPort: 80}], readinessProbe: {httpGet: {path: /healthz, port: 80}, periodSeconds: 5}}]',
      'app: probed',
    ),
    says: 'Pod probed is not ready: container c: readiness probe failed: HTTP probe failed with statuscode: 404.',
    adds: 'GET /healthz on port 80',
  },
  {
    name: 'a pod whose liveness probe fails',
    object: 'pods/default/alive',
    manifest: pod('alive', 'containers: [{name: c, image: nginx, livenessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 2}}]'),
    says: 'the kubelet restarts container c, because liveness probe failed: Get',
  },
  {
    name: 'a pod whose init container still runs',
    object: 'pods/default/waiting',
    manifest: pod(
      'waiting',
      `initContainers: [{name: wait-for-db, image: busybox, command: [sh, -c, "echo waiting for db; sleep 3600"]}], ${web}`,
    ),
    says: 'Pod waiting does not start: its init container wait-for-db still runs.',
    adds: 'It printed last: waiting for db',
  },
  {
    name: 'a healthy pod with an init container',
    object: 'pods/default/prepared',
    manifest: pod('prepared', `initContainers: [{name: prepare, image: busybox, command: [sh, -c, "echo ready"]}], ${web}`),
    says: 'Pod prepared has no known problem.',
  },
  {
    name: 'a Service with a misspelt selector',
    object: 'services/default/shop',
    manifest: `${deployment('shop', '', web)}
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {selector: {app: shoop}, ports: [{port: 80}]}`,
    says: 'Service shop has no endpoints: no pod has the label app=shoop; app=shop exists.',
  },
  {
    name: 'a Service with an unknown port name',
    object: 'services/default/ports',
    manifest: 'apiVersion: v1\nkind: Service\nmetadata: {name: ports}\nspec: {selector: {app: shop}, ports: [{port: 80, targetPort: htp}]}',
    says: 'Service ports has no endpoints: its targetPort is htp, and no container of its pods has a port with that name; http exists.',
  },
  {
    name: 'a Service with an undeclared port number',
    object: 'services/default/numbers',
    manifest:
      'apiVersion: v1\nkind: Service\nmetadata: {name: numbers}\nspec: {selector: {app: shop}, ports: [{port: 80, targetPort: 8080}]}',
    says: 'Service numbers probably reaches no server: it sends to port 8080, but its pods declare only port 80.',
  },
  {
    name: 'a Service whose pods are not ready',
    object: 'services/default/probed',
    manifest: 'apiVersion: v1\nkind: Service\nmetadata: {name: probed}\nspec: {selector: {app: probed}, ports: [{port: 80}]}',
    says: 'Service probed has no ready endpoints: its pod probed is not ready: container c: readiness probe failed',
  },
  {
    name: 'a Deployment that exceeds a quota',
    object: 'deployments/small/many',
    manifest: `apiVersion: v1
kind: Namespace
metadata: {name: small}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: few, namespace: small}
spec: {hard: {pods: "1"}}
---
${deployment('many', 'replicas: 3', web, 'small')}`,
    says: 'Deployment many has 1 of 3 pods ready: the API server refuses its pods: exceeded quota: few, requested: pods=1, used: pods=1, limited: pods=1.',
    adds: 'kubectl describe quota -n small',
  },
  {
    name: 'a Deployment whose rollout is stuck',
    object: 'deployments/default/stuck',
    manifest: deployment('stuck', 'progressDeadlineSeconds: 30', 'containers: [{name: c, image: "nginx:nope"}]'),
    says: 'Deployment stuck is stuck in its rollout, with 0 of 1 pod ready: pod stuck-',
    adds: 'timed out progressing',
  },
  {
    name: 'an autoscaler without requests',
    object: 'horizontalpodautoscalers/default/shop',
    manifest: `apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: shop}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: shop}
  maxReplicas: 5
  metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}]`,
    says: 'HorizontalPodAutoscaler shop does not scale: failed to get cpu utilization: missing request for cpu in container web',
    adds: 'Set resources.requests.cpu of container web in the template of Deployment shop',
  },
  {
    name: 'a Deployment whose autoscaler fails',
    object: 'deployments/default/shop',
    manifest: '',
    says: 'Deployment shop is not scaled: its autoscaler shop does not scale: failed to get cpu utilization',
  },
  {
    name: 'a Job whose pods fail',
    object: 'jobs/default/import',
    manifest: `apiVersion: batch/v1
kind: Job
metadata: {name: import}
spec: {backoffLimit: 1, template: {spec: {restartPolicy: Never, ${busybox('echo no such table; exit 1')}}}}`,
    says: 'container app ended with exit code 1; its last words were “no such table”.',
    adds: 'Job has reached the specified backoff limit',
  },
  {
    name: 'an Ingress with an unknown Service',
    object: 'ingresses/default/shop',
    manifest: `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop}
spec: {defaultBackend: {service: {name: shp, port: {number: 80}}}}`,
    says: 'Ingress shop routes no requests: Service shp does not exist; shop exists.',
  },
];
