// Situations about default backends, and about Services that are missing or do not answer.
import { PROVIDER, type Situation } from '../situation.ts';

/** Each backend gets a path of its own on shop.example, and one request. */
function onePathEach(...backends: readonly string[]): Pick<Situation, 'ingresses' | 'requests'> {
  const placeOf = (backend: string): string => `shop.example/${backend.replace(':', '/')}/`;
  return {
    ingresses: [{ name: 'shop', rules: backends.map((each) => `${placeOf(each)} ${each}`) }],
    requests: backends.map((each) => `http://${placeOf(each)}`),
  };
}

const BROKEN_RULES = {
  ingresses: [
    {
      name: 'shop',
      rules: ['shop.example/ a', 'shop.example/missing missing', 'shop.example/port b:81', 'shop.example/empty empty'],
    },
    { name: 'blog', rules: ['blog.example/ empty'] },
    { name: 'fallback', defaultBackend: 'empty' },
  ],
  requests: [
    'http://shop.example/missing',
    'http://shop.example/port',
    'http://shop.example/empty',
    'http://blog.example/',
    'http://other.example/',
  ],
};

export const BACKEND_SITUATIONS: readonly Situation[] = [
  {
    name: 'a default backend in an Ingress of its own',
    ingresses: [
      { name: 'fallback', defaultBackend: 'a' },
      { name: 'shop', rules: ['shop.example/cart b', 'shop.example/missing missing'] },
    ],
    requests: [
      'http://blog.example/x',
      'https://blog.example/x',
      'http://shop.example/',
      'http://shop.example/cart',
      'http://shop.example/missing',
    ],
  },
  {
    name: 'a default backend beside rules',
    ingresses: [{ name: 'shop', defaultBackend: 'a', rules: ['shop.example/cart b'] }],
    requests: ['http://shop.example/cart', 'http://shop.example/', 'http://blog.example/'],
  },
  { name: 'a missing Service, and one in another namespace', ...onePathEach('a', 'missing', 'd') },
  {
    name: 'ports by number, by name, by targetPort, and missing ones',
    ...onePathEach('a:80', 'a:http', 'a:8080', 'a:81', 'a:web'),
  },
  { name: 'broken rules and Services without endpoints', ...BROKEN_RULES },
  { name: 'broken rules with allowEmptyServices', options: [`${PROVIDER}.allowEmptyServices=true`], ...BROKEN_RULES },
  { name: 'a closed port', ...onePathEach('closed') },
  { name: 'an ExternalName Service', ...onePathEach('alias:http') },
  {
    name: 'an ExternalName Service with allowExternalNameServices',
    options: [`${PROVIDER}.allowExternalNameServices=true`],
    ...onePathEach('alias:http'),
  },
  {
    name: 'a port that suggests HTTPS, with a plain backend',
    ...onePathEach('port-443:443', 'named-https', 'named-https-web'),
  },
  { name: 'service.serversscheme', ...onePathEach('scheme-http:443', 'scheme-https', 'misspelt') },
  {
    name: 'the headers that a backend gets',
    compares: 'headers',
    ingresses: [{ name: 'shop', rules: ['shop.example/ a'] }],
    requests: [
      'http://shop.example/',
      'http://shop.example:8000/',
      'https://shop.example/',
      'http://shop.example/ with X-Forwarded-For: 192.0.2.7',
      'http://shop.example/ with X-Forwarded-Proto: https',
    ],
  },
];
