// Tests that an Ingress has no tick between an edit and the moment at which its controller reads it.
import { expect, test } from 'vitest';
import { startScenario } from '../../../testing/fixtures/request-scenarios.ts';

const SETUP = `kubectl apply -f ingress-nginx.yaml; sleep 20
kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80
kubectl create ingress shop --class=nginx --rule='shop.example/*=web:80'; sleep 60`;

test('an annotation that the simulation ignores is an assumption as soon as it is stored', () => {
  const { cluster, shell } = startScenario({ options: { seed: 1, workers: 1 }, setup: SETUP });
  expect(cluster.why('ingresses/default/shop')?.assumed).toEqual([]);
  shell.run('kubectl annotate ingress shop nginx.ingress.kubernetes.io/limit-rps=5');
  expect(cluster.why('ingresses/default/shop')?.assumed).toEqual([expect.stringContaining('limit-rps')]);
});
