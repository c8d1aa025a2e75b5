// Situations about hosts, paths and the order of rules.
import { PROVIDER, ROUTER, type Situation } from '../situation.ts';

const onShop = (...paths: readonly string[]): readonly string[] => paths.map((path) => `http://shop.example${path}`);
const onHosts = (...hosts: readonly string[]): readonly string[] => hosts.map((host) => `http://${host}/`);

const PREFIXES = {
  ingresses: [
    {
      name: 'shop',
      rules: ['shop.example/cart a', 'shop.example/docs/ b', 'shop.example/own c ImplementationSpecific'],
    },
  ],
  requests: onShop(
    '/cart',
    '/cart/',
    '/cart/1?x=2',
    '/cartoon',
    '/car',
    '/Cart',
    '/docs',
    '/docs/',
    '/docs/1',
    '/docsy',
    '/own/1',
    '/owner',
  ),
};

export const RULE_SITUATIONS: readonly Situation[] = [
  {
    name: 'an exact host',
    ingresses: [{ name: 'shop', rules: ['shop.example/ a'] }],
    requests: onHosts(
      'shop.example',
      'SHOP.Example',
      'shop.example:8000',
      'shop.example.',
      'www.shop.example',
      'blog.example',
    ),
  },
  {
    name: 'a wildcard host',
    ingresses: [{ name: 'shop', rules: ['*.shop.example/ a'] }],
    requests: onHosts(
      'www.shop.example',
      'WWW.Shop.example:8000',
      'eu.www.shop.example',
      'shop.example',
      'myshop.example',
    ),
  },
  {
    name: 'a rule without a host',
    ingresses: [{ name: 'any', rules: ['/ a'] }],
    requests: onHosts('shop.example', '192.0.2.1'),
  },
  { name: 'prefixes', ...PREFIXES },
  { name: 'prefixes with strictPrefixMatching', options: [`${PROVIDER}.strictPrefixMatching=true`], ...PREFIXES },
  {
    name: 'exact paths',
    ingresses: [{ name: 'shop', rules: ['shop.example/cart a Exact', 'shop.example/docs/ b Exact'] }],
    requests: onShop('/cart', '/cart?x=1', '/cart/', '/cart/1', '/docs', '/docs/'),
  },
  {
    name: 'a rule without a path',
    ingresses: [{ name: 'shop', rules: ['shop.example a ImplementationSpecific', 'shop.example/cart b'] }],
    requests: onShop('/', '/other', '/cart'),
  },
  {
    name: 'router.pathmatcher',
    ingresses: [
      {
        name: 'path',
        annotations: { [`${ROUTER}.pathmatcher`]: 'Path' },
        rules: ['shop.example/cart a ImplementationSpecific', 'shop.example/docs b'],
      },
      {
        name: 'regexp',
        annotations: { [`${ROUTER}.pathmatcher`]: 'PathRegexp' },
        rules: ['shop.example/item/[0-9]+$ c ImplementationSpecific'],
      },
    ],
    requests: onShop('/cart', '/cart/1', '/docs/1', '/item/42', '/item/x', '/old/item/42'),
  },
  {
    name: 'the annotations of ingress-nginx',
    ingresses: [
      {
        name: 'regex',
        annotations: {
          'nginx.ingress.kubernetes.io/use-regex': 'true',
          'nginx.ingress.kubernetes.io/rewrite-target': '/$2',
        },
        rules: ['shop.example/cart(/|$)(.*) a ImplementationSpecific'],
      },
      {
        name: 'plain',
        annotations: {
          'nginx.ingress.kubernetes.io/rewrite-target': '/',
          'nginx.ingress.kubernetes.io/force-ssl-redirect': 'true',
        },
        rules: ['shop.example/docs b'],
      },
    ],
    requests: onShop('/cart', '/cart/1', '/docs/1'),
  },
  {
    name: 'double slashes, dots and escapes in a path',
    ingresses: [{ name: 'shop', rules: ['shop.example/cart a', 'shop.example/docs b'] }],
    requests: onShop(
      '//cart',
      '/cart//1/',
      '/cart/./1',
      '/cart/../docs/1',
      '/cart/..',
      '/%63art',
      '/cart/a%20b',
      '/cart/a%2Fb',
      '/cart?to=//x/../y',
    ),
  },
  {
    name: 'the longest rule wins',
    ingresses: [
      { name: 'first', rules: ['shop.example/ a', 'shop.example/cart/items c'] },
      { name: 'second', rules: ['shop.example/cart b'] },
    ],
    requests: onShop('/', '/cart', '/cart/items/1'),
  },
  {
    name: 'Exact against Prefix',
    ingresses: [
      {
        name: 'shop',
        rules: [
          'shop.example/ a',
          'shop.example/cart b Exact',
          'shop.example/checkout c Exact',
          'shop.example/documents b Exact',
          'shop.example/documents c',
        ],
      },
    ],
    requests: onShop('/cart', '/checkout', '/documents'),
  },
  {
    name: 'a host against a path without a host',
    ingresses: [{ name: 'shop', rules: ['shop.example/ a', '/cart b', '/a-path-that-is-longer-than-the-host c'] }],
    requests: [...onShop('/cart', '/a-path-that-is-longer-than-the-host'), 'http://blog.example/cart'],
  },
  {
    name: 'a wildcard against an exact host',
    ingresses: [{ name: 'shop', rules: ['www.shop.example/ a', '*.shop.example/ b', '*.shop.example/cart c'] }],
    requests: ['http://www.shop.example/', 'http://eu.shop.example/', 'http://www.shop.example/cart'],
  },
  {
    name: 'router.priority',
    ingresses: [
      { name: 'high', annotations: { [`${ROUTER}.priority`]: '1000' }, rules: ['shop.example/cart a'] },
      {
        name: 'low',
        annotations: { [`${ROUTER}.priority`]: '10' },
        rules: ['shop.example/docs b', 'blog.example/docs b'],
      },
      { name: 'usual', rules: ['shop.example/ c', 'shop.example/cart/items c'] },
    ],
    requests: [...onShop('/cart/items', '/docs'), 'http://blog.example/docs'],
  },
];
