// Tests that the rules about quotas and LimitRanges see the pod-level resources that the API server would store.
import { expect, test } from 'vitest';
import { releaseNamed } from '../../../../api/shared/releases/release.ts';
import { objectOfManifest } from '../../manifest-object.ts';
import { Surroundings } from '../../surroundings.ts';
import { workloadOf } from '../../workload.ts';
import { admittedPod } from './admitted-pod.ts';

const metadata = { name: 'a' };
const spec = {
  restartPolicy: 'Never',
  resources: { limits: { cpu: '2', memory: '1Gi' } },
  containers: [{ name: 'a', image: 'nginx' }],
};
const POD = { apiVersion: 'v1', kind: 'Pod', metadata, spec };
const JOB = { apiVersion: 'batch/v1', kind: 'Job', metadata, spec: { template: { spec } } };
const RANGE = {
  apiVersion: 'v1',
  kind: 'LimitRange',
  metadata,
  spec: { limits: [{ type: 'Container', defaultRequest: { cpu: '100m' } }] },
};

test.each([
  ['1.36', 'before', '2'],
  ['1.37', 'after', '100m'],
])("%s sets a pod's requests %s the defaults of a LimitRange", (minor, _order, cpu) => {
  const release = releaseNamed(minor);
  const objects = [POD, JOB, RANGE].flatMap((manifest) => objectOfManifest(manifest, undefined, release) ?? []);
  const around = new Surroundings({ objects, scope: 'files', release });
  const workloads = objects.flatMap((object) => workloadOf(object) ?? []);
  const requests = { cpu, memory: '1Gi' };
  expect(workloads.map((workload) => admittedPod(workload, around).spec.resources?.requests)).toEqual([
    requests,
    requests,
  ]);
  expect(workloads[1]?.spec.resources).toEqual(spec.resources);
});
