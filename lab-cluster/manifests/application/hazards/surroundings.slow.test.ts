// Tests the rules about a workload and what surrounds it: capacity, storage, access and the network.
import { describe, expect, test } from 'vitest';
import { createApplication } from '../application.ts';
import { applicationOf } from '../testing.ts';
import { deployment, hazardsIn, job, manifest, OWN_IMAGE, pod, sentencesIn, service } from './testing.ts';

type Case = readonly [string, string | readonly string[], ...string[]];

function check(cases: readonly Case[]): void {
  test.each(cases)('%s', (_, documents, ...expected) => {
    expect(hazardsIn([documents].flat())).toEqual(expected);
  });
}

const SHOP = deployment(OWN_IMAGE);
const replicas = (count: number): string => deployment(OWN_IMAGE, '', `replicas: ${count}`);
const sized = (resources: string, more = ''): string => deployment(`${OWN_IMAGE}, resources: {${resources}}${more}`);
const quota = (hard: string): string => manifest('v1', 'ResourceQuota', 'team', `spec: {hard: {${hard}}}`);

describe('capacity', () => {
  const range = (item: string): string =>
    manifest('v1', 'LimitRange', 'usual', `spec: {limits: [{type: Container, ${item}}]}`);
  const budget = (bound: string): string =>
    manifest('policy/v1', 'PodDisruptionBudget', 'shop', `spec: {${bound}, selector: {matchLabels: {app: shop}}}`);
  const target = 'scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: shop}';
  const autoscaler = manifest('autoscaling/v2', 'HorizontalPodAutoscaler', 'shop', `spec: {maxReplicas: 3, ${target}}`);
  const node = (name: string): string => manifest('v1', 'Node', name, 'spec: {}');
  const onHostPort = (count: number): string =>
    deployment(`${OWN_IMAGE}, ports: [{containerPort: 80, hostPort: 80}]`, '', `replicas: ${count}`);
  const term = '{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: shop}}}';
  const apart = (count: number): string =>
    deployment(
      OWN_IMAGE,
      `affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [${term}]}}`,
      `replicas: ${count}`,
    );
  check([
    ['two replicas with anti-affinity leave a node of a usual cluster free', apart(2)],
    ['three replicas with anti-affinity can block the update', apart(3), 'no-room-for-update can-hang strategy fixed'],
    [
      '500 CPUs are meant as thousandths',
      sized('requests: {cpu: 500}'),
      'wrong-unit may-fail resources.requests.cpu fixed',
    ],
    [
      'memory without a unit is bytes',
      sized('limits: {memory: 512}'),
      'wrong-unit fails resources.limits.memory fixed',
    ],
    [
      'a heap must fit the limit',
      sized('limits: {memory: 1Gi}', ', args: [-Xmx2g]'),
      'memory-limit-too-small may-fail resources.limits.memory',
    ],
    ['a smaller heap fits', sized('limits: {memory: 1Gi}', ', args: [-Xmx512m]')],
    [
      'a default limit can be below the request',
      [range('default: {cpu: 200m}'), sized('requests: {cpu: 700m}')],
      'limit-range-violated fails resources.requests.cpu fixed',
    ],
    [
      'a limit must be within the maximum',
      [range('max: {cpu: 1}'), sized('limits: {cpu: 2}')],
      'limit-range-violated fails resources',
    ],
    ['the defaults of a LimitRange satisfy a quota', [quota('limits.cpu: 4'), range('default: {cpu: 200m}'), SHOP]],
    ['a quota needs the limit that it counts', [quota('limits.cpu: 4'), SHOP], 'quota-needs-resources fails resources'],
    [
      'a wrong unit gets one warning, also for an image with a known need',
      pod(
        'image: "elasticsearch:8.15.0", env: [{name: ES_JAVA_OPTS, value: -Xms1g}, {name: discovery.type, value: single-node}], resources: {limits: {memory: 512m}}',
      ),
      'wrong-unit fails resources.limits.memory fixed',
    ],
    [
      'the only label of a selector gets no quick fix',
      SHOP.replaceAll('{app: shop}', '{chart: shop-0.1.0}'),
      'release-label-is-immutable can-hang selector.matchLabels.chart',
    ],
    ['replicas must fit the quota', [quota('pods: 2'), replicas(3)], 'quota-has-no-room fails replicas'],
    ['a full quota blocks the update', [quota('pods: 1'), SHOP], 'no-room-for-update can-hang strategy fixed'],
    ['an autoscaler needs a request', [autoscaler, SHOP], 'autoscaler-needs-request fails metrics[0]'],
    ['a limit is also a request', [autoscaler, sized('limits: {cpu: 1}')]],
    [
      'a budget for all pods allows no eviction',
      [budget('minAvailable: 1'), SHOP],
      'budget-allows-no-eviction can-hang minAvailable fixed',
    ],
    [
      'a percentage is rounded up',
      [budget('minAvailable: 80%'), replicas(3)],
      'budget-allows-no-eviction can-hang minAvailable fixed',
    ],
    ['a spare replica can be evicted', [budget('minAvailable: 1'), replicas(2)]],
    ['two replicas with a host port leave a node of a usual cluster free', onHostPort(2)],
    [
      'the control plane of k3s has no taint',
      pod(OWN_IMAGE, 'nodeSelector: {node-role.kubernetes.io/control-plane: "true"}'),
    ],
    [
      'a copied autoscaler still has the old target',
      [
        autoscaler,
        autoscaler.replace('{name: shop}', '{name: blog}'),
        sized('limits: {cpu: 1}'),
        deployment(`${OWN_IMAGE}, resources: {limits: {cpu: 1}}`, '', '', 'blog'),
      ],
      'two-autoscalers fails scaleTargetRef fixed',
    ],
    ['a host port can block the update', onHostPort(1), 'no-room-for-update can-hang strategy fixed'],
    [
      'the control plane has a taint',
      pod(OWN_IMAGE, 'nodeSelector: {node-role.kubernetes.io/control-plane: ""}'),
      'no-node-fits may-fail nodeSelector.node-role.kubernetes.io/control-plane fixed',
    ],
    [
      'the version of a chart cannot be in a selector',
      SHOP.replaceAll('{app: shop}', '{app: shop, helm.sh/chart: shop-0.1.0}'),
      'release-label-is-immutable can-hang selector.matchLabels.helm.sh/chart fixed',
    ],
  ]);

  test('in a cluster, the number of nodes decides whether host ports fit', () => {
    expect(hazardsIn([node('a'), node('b'), onHostPort(1)], 'cluster')).toEqual([]);
    expect(hazardsIn([node('a'), node('b'), onHostPort(3)], 'cluster')).toEqual([
      'more-replicas-than-nodes may-fail ports[0]',
    ]);
  });

  test('in a cluster, two autoscalers of one workload stop each other', () => {
    const second = autoscaler.replace('{name: shop}', '{name: second}');
    const documents = [autoscaler, second, sized('limits: {cpu: 1}')];
    expect(hazardsIn(documents, 'cluster')).toEqual([
      'two-autoscalers fails scaleTargetRef',
      'two-autoscalers fails scaleTargetRef',
    ]);
    expect(hazardsIn(documents)).toEqual([]);
  });

  test('a quota of pods is compared with the replicas', () => {
    expect(sentencesIn([quota('pods: 2'), replicas(3)])).toEqual([
      expect.stringMatching(
        /^ResourceQuota \S+ allows only 2 pods, and it asks for 3\. Ask for less, or raise the quota$/,
      ),
    ]);
  });

  test('a quota that is too small does not break the pods that already run', () => {
    const { around } = applicationOf([quota('pods: 2'), replicas(3)].join('\n---\n'), { scope: 'cluster' });
    const objects = around.objects.map((one) => ({
      ...one,
      metadata: { ...one.metadata, resourceVersion: '1' },
      status: { updatedReplicas: 3 },
    }));
    const application = createApplication({ objects, scope: 'cluster' });
    expect(objects.flatMap((one) => application.mistakesOf(one))).toMatchObject([
      { name: 'quota-has-no-room', outcome: 'can-hang' },
    ]);
  });

  test('a memory limit in thousandths gets the unit Mi', () => {
    expect(sentencesIn([sized('limits: {memory: 512m}')])).toEqual([
      'm means thousandths, so the memory limit 512m is 0.512 bytes. Write 512Mi',
    ]);
  });

  test('a quota needs limits on an init container too', () => {
    const workload = deployment(
      `${OWN_IMAGE}, resources: {limits: {cpu: 50m}}`,
      `initContainers: [{name: prepare, ${OWN_IMAGE}}]`,
    );
    expect(sentencesIn([quota('limits.cpu: 4'), workload])).toEqual([
      'ResourceQuota team needs limits.cpu on every container, and init container prepare does not set that. Set limits.cpu in its resources, or add a LimitRange with defaults',
    ]);
  });
});

describe('storage', () => {
  const claim = (mode: string, more = ''): string =>
    manifest(
      'v1',
      'PersistentVolumeClaim',
      'data',
      `spec: {accessModes: [${mode}], resources: {requests: {storage: 1Gi}}${more}}`,
    );
  const user = (own = '', image = OWN_IMAGE): string =>
    deployment(
      `${image}, volumeMounts: [{name: data, mountPath: /data}]`,
      'volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]',
      own,
    );
  check([
    [
      'the old pod holds a disk for one node',
      [claim('ReadWriteOnce'), user()],
      'disk-blocks-update can-hang strategy fixed',
    ],
    [
      'two workloads cannot share a disk across nodes',
      [claim('ReadWriteOnce'), user('strategy: {type: Recreate}'), user().replaceAll(': shop', ': blog')],
      'disk-shared-by-replicas can-hang volumes[0].persistentVolumeClaim.claimName',
    ],
    [
      'a new disk belongs to root',
      [claim('ReadWriteOnce'), user('strategy: {type: Recreate}', `${OWN_IMAGE}, securityContext: {runAsUser: 1000}`)],
      'volume-permission may-fail volumeMounts[0] fixed',
    ],
    ['a shared volume allows a rolling update', [claim('ReadWriteMany'), user()]],
    ['a folder of a node is not attached', [claim('ReadWriteOnce', ', storageClassName: local-path'), user()]],
    [
      'replicas cannot share a disk for one pod',
      [claim('ReadWriteOncePod'), user('replicas: 2')],
      'disk-shared-by-replicas fails volumes[0].persistentVolumeClaim.claimName',
    ],
    [
      'two servers cannot share their data',
      [claim('ReadWriteMany'), user('replicas: 2', 'image: neo4j')],
      'data-folder-shared fails replicas fixed',
    ],
    [
      'the volume must hold the data',
      [claim('ReadWriteMany'), user('', 'image: couchdb')],
      'data-outside-volume may-fail volumeMounts[0].mountPath fixed',
    ],
    [
      'an empty class turns provisioning off',
      claim('ReadWriteOnce', ', storageClassName: ""'),
      'claim-cannot-bind may-fail storageClassName fixed',
    ],
    [
      'nodeName bypasses a class that waits for the scheduler',
      [
        manifest(
          'storage.k8s.io/v1',
          'StorageClass',
          'late',
          'provisioner: ebs.csi.aws.com, volumeBindingMode: WaitForFirstConsumer',
        ),
        claim('ReadWriteOnce', ', storageClassName: late'),
        user().replace('volumes:', 'nodeName: node-1, volumes:'),
      ],
      'claim-cannot-bind may-fail nodeName fixed',
    ],
    ['a shared volume without a class may exist elsewhere', claim('ReadWriteMany', ', storageClassName: ""')],
    [
      'a disk is not for many nodes',
      claim('ReadWriteMany', ', storageClassName: gp3'),
      'claim-cannot-bind may-fail accessModes[0] fixed',
    ],
  ]);
});

describe('access', () => {
  const RBAC = 'rbac.authorization.k8s.io/v1';
  const role = (groups: string, resources: string, verbs = 'get'): string =>
    manifest(RBAC, 'Role', 'reader', `rules: [{apiGroups: [${groups}], resources: [${resources}], verbs: [${verbs}]}]`);
  const binding = manifest(
    RBAC,
    'RoleBinding',
    'reader',
    'roleRef: {kind: Role, name: reader}, subjects: [{kind: ServiceAccount, name: default}]',
  );
  const ofCluster = (text: string): readonly string[] =>
    [text, binding].map((one) => one.replace('kind: Role,', 'kind: ClusterRole,'));
  const kubectl = (line: string): string => job(`${OWN_IMAGE}, command: [sh, -c, "kubectl ${line}"]`);
  check([
    ['each resource needs one fitting group', role('"", apps', 'pods, deployments')],
    ['a custom group can have any resource', role('example.com', 'deployments, pod')],
    ['v1 is no group', role('v1', 'pods'), 'role-wrong-group fails rules[0].apiGroups fixed'],
    ['resources are plural', role('""', 'pods, Service'), 'role-unknown-resource may-fail rules[0].resources[1] fixed'],
    ['the subresource is log', role('""', 'pods/logs'), 'role-unknown-resource fails rules[0].resources[0] fixed'],
    ['read is no verb', role('""', 'pods', 'read'), 'role-unknown-verb may-fail rules[0].verbs[0] fixed'],
    ['a Role cannot grant nodes', role('""', 'nodes'), 'role-cluster-resource fails rules[0].resources[0]'],
    ['a Role can allow binding a ClusterRole', role('rbac.authorization.k8s.io', 'clusterroles', 'bind')],
    ['a RoleBinding cannot grant nodes', ofCluster(role('""', 'nodes')), 'role-cluster-resource may-fail roleRef'],
    [
      'a RoleBinding can allow binding a ClusterRole',
      ofCluster(role('rbac.authorization.k8s.io', 'clusterroles', 'bind')),
    ],
    ['get allows one pod', [role('""', 'pods'), binding, kubectl('get pod shop -o name')]],
    [
      'get does not allow a list',
      [role('""', 'pods'), binding, kubectl('get pods')],
      'request-forbidden may-fail command[2]',
    ],
    [
      'logs need their subresource',
      [role('""', 'pods'), binding, kubectl('logs shop')],
      'request-forbidden may-fail command[2]',
    ],
    [
      'a RoleBinding is for one namespace',
      [role('""', 'pods', 'list'), binding, kubectl('get po -A')],
      'request-forbidden may-fail command[2]',
    ],
  ]);

  test('a wrong group is named with the right one', () => {
    expect(sentencesIn([role('""', 'deployments')])).toEqual([
      'the rule has apiGroups [""], and deployments are in apps. Write "apps"',
    ]);
  });
});

describe('network', () => {
  const NETWORKING = 'networking.k8s.io/v1';
  const policy = (rules: string): string =>
    manifest(NETWORKING, 'NetworkPolicy', 'fence', `spec: {podSelector: {}, ${rules}}`);
  const caller = (spec = ''): string =>
    deployment(`${OWN_IMAGE}, env: [{name: SHOP_URL, value: "http://shop"}]`, spec, '', 'agent');
  const ingress = (name: string, backend: string): string => {
    const path = `{path: /, pathType: Prefix, backend: {service: {name: ${backend}, port: {number: 80}}}}`;
    return manifest(
      NETWORKING,
      'Ingress',
      name,
      `spec: {ingressClassName: nginx, rules: [{http: {paths: [${path}]}}]}`,
    );
  };
  check([
    [
      'two servers cannot share a port',
      pod('image: nginx}, {name: second, image: nginx'),
      'port-taken fails containers[1].image',
    ],
    [
      'Sentinel does not take the port of Redis',
      pod('image: redis}, {name: second, image: redis, command: [redis-sentinel]'),
    ],
    [
      'the node does not know Services',
      [service('shop'), caller('hostNetwork: true')],
      'node-resolver may-fail hostNetwork fixed',
    ],
    [
      'egress rules must allow DNS',
      [SHOP, policy('egress: [{to: [{podSelector: {}}]}]')],
      'egress-blocks-dns may-fail egress fixed',
    ],
    ['DNS needs UDP', [SHOP, policy('egress: [{ports: [{port: 53}]}]')], 'egress-blocks-dns may-fail egress[0] fixed'],
    ['a policy without rules is meant to block all', [SHOP, policy('policyTypes: [Egress]')]],
    [
      'a policy sees the port of the pod',
      [SHOP, service('shop', 'port: 80, targetPort: 3000'), policy('ingress: [{ports: [{port: 80}]}]')],
      'policy-has-service-port fails ingress[0].ports[0].port fixed',
    ],
    [
      'a rule that allows everything also allows the port of the pod',
      [SHOP, service('shop', 'port: 80, targetPort: 3000'), policy('ingress: [{ports: [{port: 80}]}, {}]')],
    ],
    [
      'the ingress controller is in another namespace',
      policy('ingress: [{from: [{podSelector: {matchLabels: {app.kubernetes.io/name: ingress-nginx}}}]}]'),
      'policy-misses-peer may-fail ingress[0].from[0].podSelector fixed',
    ],
    [
      'a default deny blocks a call',
      [SHOP, service('shop'), caller(), policy('ingress: []')],
      'policy-blocks-call may-fail env[0].value',
    ],
    [
      'a rule for the namespace allows it',
      [SHOP, service('shop'), caller(), policy('ingress: [{from: [{podSelector: {}}]}]')],
    ],
    [
      'a rule for the namespace blocks an Ingress',
      [SHOP, service('shop'), ingress('front', 'shop'), policy('ingress: [{from: [{podSelector: {}}]}]')],
      'policy-blocks-call may-fail rules[0].http.paths[0].backend',
    ],
    [
      'two Ingresses cannot share a path, even to the same Service',
      [ingress('one', 'shop'), ingress('two', 'shop')],
      'route-taken may-fail rules[0].http.paths[0].path',
    ],
    [
      'two Ingresses cannot share a path',
      [ingress('one', 'shop'), ingress('two', 'blog')],
      'route-taken may-fail rules[0].http.paths[0].path',
    ],
  ]);
});
