// Tests what the editor says about the things that an Apply has added.
import { expect, test } from 'vitest';
import type { OfferedNeed } from '../../../lab-cluster/manifests/project/needs/need-types.ts';
import { suppliedSentences } from './supplied-text.ts';

const traefik: OfferedNeed = { kind: 'IngressClass', name: '', line: '', controller: { name: 'Traefik' } };
const nginx: OfferedNeed = {
  ...traefik,
  name: 'nginx',
  controller: { name: 'ingress-nginx', caveat: 'It was retired' },
};
const secret: OfferedNeed = { kind: 'Secret', name: 'db', line: 'the Secret db' };

test.each<[string, OfferedNeed[], string[]]>([
  ['nothing if nothing was added', [], []],
  [
    'a controller once, also if two classes need it',
    [traefik, traefik],
    ['Installed Traefik, because an Ingress needs a controller.'],
  ],
  [
    'the caveat of a controller, and then the stand-ins',
    [secret, nginx],
    [
      'Installed ingress-nginx, because an Ingress needs a controller. It was retired.',
      'kubelab simulates (≈) what a real cluster must provide: the Secret db.',
    ],
  ],
])('the editor names %s', (_name, supplied, sentences) => {
  expect(suppliedSentences(supplied)).toEqual(sentences);
});
