// Of several repairs, the model proposes the one that leaves the fewest mistakes.
import { expect, test } from 'vitest';
import { reportOf } from '../../../testing/fixtures/model-report.ts';

const SHARED_CLAIM =
  'PVC data accessModes: [ReadWriteMany], storageClassName: disk | StorageClass disk provisioner: ebs.csi.aws.com';
const MOUNT = 'mount: /data, volume: {persistentVolumeClaim: {claimName: data}}';
const reading = (name: string): string => `envFrom: [{configMapRef: {name: ${name}}}]`;

test.each([
  ['Correct the name to stores', 'Ingress a service: store | Service stoore ports: [{port: 81}] | Service stores'],
  ['Correct the name to stoore', 'Ingress a service: store | Service stoore | Service stores ports: [{port: 81}]'],
  ['Write ReadWriteOnce', `${SHARED_CLAIM} | Pod a ${MOUNT}`],
  ['Choose a class with shared storage', `${SHARED_CLAIM} | Deployment a replicas: 3, ${MOUNT}`],
  ['Create the ConfigMap in the namespace one', `Pod one/a ${reading('b')} | ConfigMap two/b | Service one/a`],
  ['Create Pod a in the namespace two', `Pod one/a ${reading('b')} | ConfigMap two/b | Service two/a`],
  ['Create Ingress a in the namespace two', 'Ingress one/a | Service two/a | Pod two/a'],
  ['pods of Deployment stores', 'Service store | Deployment stoore image: redis:7 | Deployment stores'],
  ['pods of Deployment stoore', 'Service store | Deployment stoore | Deployment stores image: redis:7'],
  [
    'Write stores instead',
    'Pod a env: {API_URL: "http://store:80"} | Service stoore ports: [{port: 81}] | Service stores',
  ],
  [
    'Set targetPort to stores',
    'Service a ports: [{port: 80, targetPort: store}] | Pod a ports: [{name: stoore, containerPort: 81}, {name: stores, containerPort: 80}]',
  ],
])('proposes "%s" for %s', (repair, manifests) => {
  expect(reportOf(manifests.split(' | '), 'mistakes')[0]).toContain(repair);
});
