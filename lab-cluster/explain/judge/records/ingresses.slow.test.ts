// Tests that an Ingress rests on what its controller has recorded, and has no tick while an edit is still unread.
import { expect, test } from 'vitest';
import { startScenario } from '../../../testing/fixtures/request-scenarios.ts';

const SETUP = `kubectl apply -f ingress-nginx.yaml; sleep 20
kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80
kubectl create ingress shop --class=nginx --rule='shop.example/*=web:80'; sleep 60`;

const INGRESS = 'ingresses/default/shop';

test('an annotation that the simulation ignores is an assumption as soon as it is stored', () => {
  const { cluster, shell } = startScenario({ options: { seed: 1, workers: 1 }, setup: SETUP });
  expect(cluster.why(INGRESS)?.assumed).toEqual([]);
  shell.run('kubectl annotate ingress shop nginx.ingress.kubernetes.io/limit-rps=5');
  expect(cluster.why(INGRESS)?.assumed).toEqual([expect.stringContaining('limit-rps')]);
  shell.run('sleep 20');
  expect(cluster.why(INGRESS)?.assumed).toEqual([expect.stringContaining('limit-rps')]);
  shell.run('kubectl annotate ingress shop nginx.ingress.kubernetes.io/limit-rps-');
  expect(cluster.why(INGRESS)?.assumed).toEqual([]);
});

test('an Ingress rests on a hash that the controller cannot compute, and on its ConfigMap in any namespace', () => {
  const { cluster, shell } = startScenario({ options: { seed: 1, workers: 1 }, setup: SETUP });
  shell.run(`kubectl create secret generic logins --from-literal='auth=ann:$2y$05$abc'
kubectl annotate ingress shop nginx.ingress.kubernetes.io/auth-type=basic nginx.ingress.kubernetes.io/auth-secret=logins`);
  expect(cluster.why(INGRESS)?.assumed).toEqual([expect.stringContaining('Secret logins')]);
  shell.run(`kubectl create configmap settings --from-literal=use-gzip=true --from-literal=hsts=false
kubectl create rolebinding settings --clusterrole=view --group=system:serviceaccounts:ingress-nginx
kubectl patch deployment -n ingress-nginx ingress-nginx-controller --type=json \\
  -p '[{"op": "add", "path": "/spec/template/spec/containers/0/args/-", "value": "--configmap=default/settings"}]'
sleep 60`);
  expect(cluster.why(INGRESS)?.assumed).toEqual([
    'kubelab cannot compute a hash in Secret logins, and accepts any password for that user.',
    'kubelab ignores use-gzip in ConfigMap settings of ingress-nginx.',
  ]);
  shell.run('kubectl delete configmap settings');
  expect(cluster.why(INGRESS)?.assumed).toEqual([expect.stringContaining('Secret logins')]);
});

test('the record of the controller that has really taken the Ingress wins over the expectation', () => {
  const { cluster, shell } = startScenario({ options: { seed: 1, workers: 1 }, setup: SETUP });
  shell.run(`kubectl patch deployment -n ingress-nginx ingress-nginx-controller --type=json \\
  -p '[{"op": "add", "path": "/spec/template/spec/containers/0/args/-", "value": "--ingress-class=edge"}]'
kubectl create ingress cart --rule='cart.example/*=web:80' --annotation=kubernetes.io/ingress.class=edge \\
  --annotation=traefik.ingress.kubernetes.io/router.tls=true
sleep 60`);
  expect(cluster.why('ingresses/default/cart')?.assumed).toEqual([
    'kubelab ignores the annotation traefik.ingress.kubernetes.io/router.tls of Ingress cart.',
  ]);
});
