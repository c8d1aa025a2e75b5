// Situations about certificates, and about which routes accept TLS.
import { ROUTER, type ShortIngress, type Situation } from '../situation.ts';

const SHOP = { name: 'shop', rules: ['shop.example/ a'] };
const EVERY_WAY = [
  'http://shop.example/',
  'https://shop.example/',
  'http://shop.example/ to websecure',
  'https://shop.example/ to web',
];

const shopWith = (secretName: string): ShortIngress => ({ ...SHOP, tls: [{ hosts: ['shop.example'], secretName }] });

export const TLS_SITUATIONS: readonly Situation[] = [
  { name: 'an Ingress without tls', ingresses: [SHOP], requests: EVERY_WAY },
  {
    name: 'an Ingress with a Secret',
    ingresses: [shopWith('shop-tls')],
    requests: [...EVERY_WAY, 'https://blog.example/'],
  },
  {
    name: 'a missing Secret, followed by one that exists',
    ingresses: [
      {
        name: 'shop',
        rules: ['shop.example/ a', 'blog.example/ b'],
        tls: [
          { hosts: ['shop.example'], secretName: 'missing' },
          { hosts: ['blog.example'], secretName: 'blog-tls' },
        ],
      },
    ],
    requests: ['https://shop.example/', 'http://shop.example/', 'https://blog.example/'],
  },
  {
    name: 'a Secret for another host',
    ingresses: [shopWith('blog-tls')],
    requests: ['https://shop.example/', 'https://blog.example/'],
  },
  {
    name: 'the Secret of another Ingress',
    ingresses: [
      { name: 'shop', namespace: 'other', rules: ['shop.example/ d'] },
      { name: 'served', rules: ['served.example/ a'], tls: [{ secretName: 'shop-tls' }] },
      { name: 'blog', rules: ['blog.example/ b'] },
      { name: 'ignored', className: 'nginx', rules: ['ignored.example/ a'], tls: [{ secretName: 'blog-tls' }] },
    ],
    requests: ['https://shop.example/', 'https://blog.example/'],
  },
  {
    name: 'a wildcard certificate',
    ingresses: [{ name: 'any', rules: ['/ a'], tls: [{ hosts: ['*.shop.example'], secretName: 'wildcard-tls' }] }],
    requests: ['https://www.shop.example/', 'https://eu.www.shop.example/', 'https://shop.example/'],
  },
  {
    name: 'router.tls is true',
    ingresses: [{ ...shopWith('shop-tls'), annotations: { [`${ROUTER}.tls`]: 'true' } }],
    requests: EVERY_WAY,
  },
  {
    name: 'router.tls is false',
    ingresses: [{ ...shopWith('shop-tls'), annotations: { [`${ROUTER}.tls`]: 'false' } }],
    requests: EVERY_WAY,
  },
];
