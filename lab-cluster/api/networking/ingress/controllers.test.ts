// Tests which controller the class and the annotations of an Ingress ask for.
import { expect, test } from 'vitest';
import { controllerIn, controllerToInstall, hintedController } from './controllers.ts';
import type { Ingress } from './types.ts';

const OF_NGINX = 'nginx.ingress.kubernetes.io/rewrite-target';
const OF_TRAEFIK = 'traefik.ingress.kubernetes.io/router.tls';

test.each([
  [undefined, 'team', undefined, 'Traefik'],
  [undefined, OF_NGINX, 'ingress-nginx', 'ingress-nginx'],
  [undefined, OF_TRAEFIK, 'Traefik', 'Traefik'],
  ['nginx', OF_TRAEFIK, 'ingress-nginx', 'ingress-nginx'],
  ['traefik', OF_NGINX, 'Traefik', 'Traefik'],
  ['traefik-internal', 'team', 'Traefik', undefined],
  ['public', OF_NGINX, 'ingress-nginx', undefined],
  ['alb', OF_NGINX, undefined, undefined],
  ['nginx', 'nginx.org/rewrites', undefined, 'ingress-nginx'],
])(
  'the class %s with the annotation %s suggests %s, and the button installs %s',
  (ingressClassName, key, hinted, installed) => {
    const ingress = { metadata: { name: 'web', annotations: { [key]: 'a' } }, spec: { ingressClassName } } as Ingress;
    expect([hintedController(ingress)?.name, controllerToInstall(ingress)?.name]).toEqual([hinted, installed]);
  },
);

test.each([
  ['docker.io/traefik:v3.7.11', 'Traefik'],
  ['public.ecr.aws/docker/library/traefik', 'Traefik'],
  ['traefik:v1.7', undefined],
  ['example.com/hello-traefik:2', undefined],
  ['traefik/whoami', undefined],
  ['registry.k8s.io/ingress-nginx/controller:v1.15.1', 'ingress-nginx'],
  ['registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1', undefined],
])('the image %s runs %s', (image, name) => {
  expect(controllerIn([{ image }])?.name).toBe(name);
});
