// Situations about entry points: which ones a route uses, their redirects, and /ping.
import { ROUTER, type ShortIngress, type Situation } from '../situation.ts';

const REDIRECT = '--entryPoints.web.http.redirections.entryPoint';
const SHOP = { name: 'shop', rules: ['shop.example/ a'] };

function limitedTo(name: string, entryPoints: string): ShortIngress {
  return { name, annotations: { [`${ROUTER}.entrypoints`]: entryPoints }, rules: [`${name}.example/ a`] };
}

const bothSchemes = (...names: readonly string[]): readonly string[] =>
  names.flatMap((name) => [`http://${name}.example/`, `https://${name}.example/`]);

export const ENTRY_POINT_SITUATIONS: readonly Situation[] = [
  {
    name: 'router.entrypoints',
    ingresses: [limitedTo('plain', 'web'), limitedTo('secure', 'websecure'), limitedTo('both', 'web, websecure')],
    requests: bothSchemes('plain', 'secure', 'both'),
  },
  {
    name: 'an unknown entry point',
    ingresses: [limitedTo('unknown', 'http'), limitedTo('partly', 'web,https')],
    requests: bothSchemes('unknown', 'partly'),
  },
  {
    name: 'asDefault',
    options: ['--entryPoints.websecure.asDefault=true'],
    ingresses: [SHOP, limitedTo('plain', 'web')],
    requests: bothSchemes('shop', 'plain'),
  },
  {
    name: 'a redirect to an entry point',
    options: [`${REDIRECT}.to=websecure`],
    ingresses: [SHOP],
    requests: [
      'http://shop.example/cart?x=1',
      'POST http://shop.example/cart',
      'http://blog.example:8000/',
      'https://shop.example/cart',
    ],
  },
  {
    name: 'a temporary redirect to port 443',
    options: [`${REDIRECT}.to=:443`, `${REDIRECT}.scheme=https`, `${REDIRECT}.permanent=false`],
    ingresses: [SHOP],
    requests: ['http://shop.example/cart?x=1', 'POST http://shop.example/cart', 'http://shop.example:8000/'],
  },
  {
    name: 'ping, and the entry point traefik',
    ingresses: [SHOP],
    requests: [
      'http://blog.example/ping to traefik',
      'http://shop.example/ping to traefik',
      'http://shop.example/ to traefik',
      'http://blog.example/ping',
      'http://shop.example/ping',
    ],
  },
];
