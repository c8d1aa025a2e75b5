// Measures the model of an application for many objects in one namespace. It prints the CPU seconds of each case as
// JSON.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { createApplication } from '../../manifests/application/application.ts';
import { applicationOf } from '../../manifests/application/testing.ts';
import { cpuSeconds } from './measure.ts';

/** Ten objects. `NAME` is the name of the application, and `USED` what its references say. */
const TEMPLATE = `
{apiVersion: apps/v1, kind: Deployment, metadata: {name: NAME}, spec: {selector: {matchLabels: {app: NAME}}, template: {metadata: {labels: {app: NAME, tier: web}},
  spec: {serviceAccountName: USED, volumes: [{name: data, persistentVolumeClaim: {claimName: USED}}], containers: [{name: web, image: nginx,
  envFrom: [{configMapRef: {name: USED}}], volumeMounts: [{name: data, mountPath: /data}],
  env: [{name: PEER_URL, value: "http://USED:80"}, {name: KEY, valueFrom: {secretKeyRef: {name: USED, key: key}}}]}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: NAME}, spec: {selector: {app: USED, tier: web}, ports: [{port: 80}]}}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: NAME}, spec: {defaultBackend: {service: {name: USED, port: {number: 80}}}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: NAME}, data: {MODE: fast}}
---
{apiVersion: v1, kind: Secret, metadata: {name: NAME}, stringData: {key: value}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: NAME}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: NAME}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: NAME}, roleRef: {kind: ClusterRole, name: view}, subjects: [{kind: ServiceAccount, name: USED}]}
---
{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: NAME}, spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: USED}}}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: NAME}, spec: {maxUnavailable: 1, selector: {matchLabels: {app: USED}}}}`;

const CASES = { right: 'store', misspelt: 'stoore', absent: 'unrelated' };
const text = JSON.stringify(
  applicationOf(TEMPLATE.replaceAll('NAME', 'name-x').replaceAll('USED', 'used-x'), { scope: 'cluster' }).around
    .objects,
);

function objectsOf(count: number, used: string): readonly KubeObject[] {
  return Array.from({ length: count / 10 }, (_, index) => index).flatMap(
    (index) =>
      JSON.parse(text.replaceAll('name-x', `store-${index}`).replaceAll('used-x', `${used}-${index}`)) as KubeObject[],
  );
}

/** The mean of several runs, each with new objects, because the model remembers what it has read of an object. */
function secondsOf(runs: number, count: number, used: string, asked: number): number {
  let total = 0;
  for (let run = 0; run < runs; run++) {
    const objects = objectsOf(count, used);
    const before = cpuSeconds();
    const application = createApplication({ objects, scope: run % 2 === 0 ? 'files' : 'cluster' });
    for (const object of objects.slice(0, asked)) {
      if (asked < count) application.linksOf(object);
      else void [application.mistakesOf(object), application.assumptionsOf(object)];
    }
    total += cpuSeconds() - before;
  }
  return total / runs;
}

// Misspelt references cost most.
const cases = Object.entries(CASES).filter(([name]) => !process.argv.includes('quick') || name === 'misspelt');
const figures = cases.map(([name, used]) => {
  // The first runs only let the compiler work.
  secondsOf(2, 1000, used, 1000);
  return [
    name,
    {
      small: secondsOf(4, 1000, used, 1000),
      large: secondsOf(2, 10_000, used, 10_000),
      few: secondsOf(6, 1000, used, 10),
    },
  ];
});
console.log(JSON.stringify(Object.fromEntries(figures)));
