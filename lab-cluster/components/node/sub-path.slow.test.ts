// Tests when a file that is mounted with subPath stops following its volume.
import { expect, test } from 'vitest';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

const POD = `apiVersion: v1
kind: Pod
metadata: { name: web }
spec:
  volumes: [{ name: v, configMap: { name: c } }]
  containers:
    - name: web
      image: nginx:1.27
      volumeMounts: [{ name: v, mountPath: /one, subPath: k }, { name: v, mountPath: /all }]
`;

test('a subPath file keeps the content of its container start, even if it is first read after a change', () => {
  const runner = new ScriptRunner(bootedCluster({ workers: 1 }), { files: { 'pod.yaml': POD } });
  const readAfter = (script: string) =>
    runner.run(`(${script}) >/dev/null; sleep 120; kubectl exec web -- cat /one /all/k`, 600_000).output;
  runner.run('kubectl create cm c --from-literal=k=old; kubectl apply -f pod.yaml; sleep 20');
  expect(readAfter(`kubectl patch cm c -p 'data: {k: new}'`)).toBe('oldnew');
  expect(readAfter('kubectl set image pod/web web=nginx:1.28')).toBe('newnew');
});
