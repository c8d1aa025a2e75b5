// Tests that nginx rejects a wrong configuration in a new cluster, and still starts with it in a history of generation 1.
import { expect, test } from 'vitest';
import { ScriptRunner } from '../features/computer/script-runner.ts';
import { bootedCluster } from '../testing/fixtures/boot.ts';

const SCRIPT = `kubectl create configmap site --from-literal='default.conf=server { listen 80; root /a index index.html; }'
kubectl apply -f - <<EOF
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers: [{name: main, image: "nginx:1.27", volumeMounts: [{name: site, mountPath: /etc/nginx/conf.d}]}]
  volumes: [{name: site, configMap: {name: site}}]
EOF
sleep 60
kubectl get pod web`;

test('a missing semicolon stops nginx, and the cause names its line', () => {
  const cluster = bootedCluster({ workers: 1 });
  new ScriptRunner(cluster).run(SCRIPT);
  expect(cluster.why('pods/default/web')?.because).toContain('line 1 of the key default.conf in ConfigMap site');
});

test('generation 1 keeps its history', () => {
  const cluster = bootedCluster({ workers: 1, generation: 1 });
  expect(new ScriptRunner(cluster).run(SCRIPT).output).toMatch(/1\/1 +Running +0/);
  expect(cluster.traceHash).toBe('4f8aa120e5c0227b');
});
