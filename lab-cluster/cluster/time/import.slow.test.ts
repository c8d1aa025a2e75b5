// Tests the import of another cluster's objects.
import { describe, expect, test } from 'vitest';
import { TypedLab } from '../../testing/sessions/typed-lab.ts';

const FOREIGN = `
apiVersion: v1
kind: PodList
items:
- metadata:
    name: alone
    namespace: team
    uid: 0b0f
    resourceVersion: "99812"
    finalizers: [example.com/cleanup]
    ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: gone-5d8, uid: "77", controller: true}]
  spec:
    nodeName: ip-10-1-2-3
    nodeSelector: {kubernetes.io/hostname: ip-10-1-2-3}
    serviceAccountName: runner
    priority: 0
    containers: [{name: c, image: "nginx:1.27"}]
  status: {phase: Running, podIP: 100.64.3.4}
---
apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Pod, metadata: {name: waits}, spec: {containers: [{name: c, image: nginx, envFrom: [{secretRef: {name: db}}]}]}}
- {apiVersion: v1, kind: Node, metadata: {name: ip-10-1-2-3}}
- {apiVersion: example.com/v1, kind: Widget, metadata: {name: w}}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: "Bad Name"}}
- {apiVersion: v1, kind: Secret, metadata: {name: child, ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: parent, uid: "1"}]}}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: parent, uid: "1"}}
- apiVersion: v1
  kind: Service
  metadata: {name: far}
  spec: {type: NodePort, clusterIP: 172.20.0.9, clusterIPs: [172.20.0.9], ports: [{port: 80, nodePort: 8080}]}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: data, annotations: {pv.kubernetes.io/bind-completed: "yes"}}
  spec: {storageClassName: gp2, volumeName: pvc-123, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`;

describe('an import', () => {
  test('of all that kubectl prints gives running workloads with their rollout history', async () => {
    const other = await TypedLab.start({ seed: 4, workers: 4 });
    const text = other.type(`{ kubectl create namespace shop
      kubectl -n shop create deployment web --image=nginx:1.26 --replicas=2
      kubectl -n shop expose deployment web --port=80 --type=LoadBalancer
      kubectl -n shop set image deployment/web nginx=nginx:1.27
      kubectl -n shop create job once --image=busybox:1.36 -- true
      kubectl -n shop rollout status deployment/web; } >/dev/null
      kubectl get all,namespaces,nodes,configmaps,serviceaccounts,endpointslices,events,leases -A -o yaml`);
    const lab = await TypedLab.start();
    const { leftOut } = await lab.call('importObjects', { text });
    expect(leftOut.filter(({ reason }) => reason.includes('rejected'))).toEqual([]);
    lab.type('kubectl -n shop rollout status deployment/web; kubectl -n shop wait --for=condition=Complete job/once');
    expect(lab.type('kubectl -n shop get pods --no-headers | wc -l')).toBe('3');
    expect(
      lab.type(
        "kubectl -n shop rollout undo deployment/web >/dev/null; kubectl -n shop get deployment web -o jsonpath='{..image}'",
      ),
    ).toBe('nginx:1.26');
  });

  test('adapts what belongs to the other cluster, and says what it left out and why', async () => {
    const lab = await TypedLab.start();
    const { lines } = await lab.call('importObjects', { text: FOREIGN });
    expect(lines).toEqual([
      'Imported 6 of 9 objects.',
      'Left out: Widget/w: this cluster does not serve Widget in example.com/v1',
      'Left out: nodes/ip-10-1-2-3: it describes a machine of the other cluster; this cluster has its own',
      expect.stringMatching(/^Left out: configmaps\/default\/Bad Name: the API server rejected it: .*metadata.name/),
      'Note: namespaces/team, serviceaccounts/team/runner: it was added, because other objects need it',
      'Note: services/default/far: it got new node ports, because the original ones are not available here',
      'Note: persistentvolumeclaims/default/data: it gets the default storage class instead of gp2',
      'Note: pods/team/alone: its finalizers were removed, because nothing here completes them',
      'Note: pods/team/alone: its owner is not in the file, so it has none now',
      'Note: pods/team/alone: it no longer asks for a node of the other cluster',
      'Note: pods/default/waits: its pods wait for secrets/db, which the file does not have',
    ]);
    lab.type('kubectl -n team wait --for=condition=Ready pod/alone; sleep 30; kubectl get secret child');
    expect(() => lab.type('kubectl delete configmap parent; sleep 5; kubectl get secret child')).toThrow('NotFound');
  });

  test.each([
    ['', 'dump.yaml has no Kubernetes objects'],
    ['name: value', 'dump.yaml has no Kubernetes objects'],
    ['a: [', 'error parsing dump.yaml'],
  ])('rejects %j', async (text, message) => {
    const lab = await TypedLab.start({ workers: 1 });
    await expect(lab.call('importObjects', { text, source: 'dump.yaml' })).rejects.toThrow(message);
  });
});
