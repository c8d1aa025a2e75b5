// Situations about the address that Traefik writes into the status of an Ingress.
import { PROVIDER, ROUTER, type Situation } from '../situation.ts';

function withEndpoint(name: string, ...settings: readonly string[]): Situation {
  return {
    name: `the address with ${name}`,
    options: settings.map((each) => `${PROVIDER}.ingressendpoint.${each}`),
    compares: 'status',
    ingresses: [
      { name: 'shop', rules: ['shop.example/ a'] },
      { name: 'missing-service', rules: ['blog.example/ missing'] },
      { name: 'invalid-annotation', annotations: { [`${ROUTER}.priority`]: 'high' }, rules: ['invalid.example/ a'] },
      { name: 'other-class', className: 'nginx', rules: ['other.example/ a'] },
    ],
    requests: ['http://shop.example/'],
  };
}

export const STATUS_SITUATIONS: readonly Situation[] = [
  withEndpoint('no option'),
  withEndpoint('a published LoadBalancer Service', 'publishedservice=default/balancer'),
  withEndpoint('a published NodePort Service', 'publishedservice=default/node-port'),
  withEndpoint('a published ClusterIP Service', 'publishedservice=default/a'),
  withEndpoint('a published ClusterIP Service that has externalIPs', 'publishedservice=default/external-ip'),
  withEndpoint('a published Service that does not exist', 'publishedservice=default/missing'),
  withEndpoint('the option ip', 'ip=192.0.2.30'),
  withEndpoint('the option hostname', 'hostname=ingress.example'),
];
