// Tests that a seed gives the same names, addresses, nodes and ids in every release, because teachers' lessons and
// hand-ins mention them. If this fails, draw your new random numbers from a stream of their own, with `sim.child`.
// Don't change the expected text.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ScriptRunner } from '../features/computer/script-runner.ts';
import { bootedCluster } from '../testing/fixtures/boot.ts';

const SCRIPT = `sleep 30
kubectl create deployment web --image=nginx --replicas=4 > /dev/null
kubectl expose deployment web --port=80 --type=NodePort > /dev/null
kubectl create job once --image=busybox -- true > /dev/null
sleep 15
kubectl get pods -A --no-headers -o custom-columns=NAME:.metadata.name,NODE:.spec.nodeName,ADDRESS:.status.podIP
kubectl get pods -l app=web --no-headers -o custom-columns=ID:.status.containerStatuses[0].containerID
kubectl get service web --no-headers -o custom-columns=NAME:.metadata.name,ADDRESS:.spec.clusterIP,PORT:.spec.ports[0].nodePort`;

test.each([
  { preset: 'managed', kubernetes: '1.34', seed: 1 },
  { preset: 'managed', kubernetes: '1.37', seed: 7 },
  { preset: 'kubeadm', kubernetes: '1.34', seed: 7 },
  { preset: 'kubeadm', kubernetes: '1.37', seed: 1 },
] as const)('the seed $seed keeps its names, addresses and nodes on $preset $kubernetes', (options) => {
  const { output } = new ScriptRunner(bootedCluster({ ...options, addons: true })).run(SCRIPT);
  const expected = new URL(`testdata/seeds/${options.preset}-${options.kubernetes}.txt`, import.meta.url);
  expect(output).toBe(readFileSync(expected, 'utf8'));
});
