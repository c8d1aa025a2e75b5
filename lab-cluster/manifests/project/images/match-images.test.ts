// Tests which Dockerfile each image gets.
import { expect, test } from 'vitest';
import { contextFiles, guessedContext } from './build-context.ts';
import type { ImageCorrections } from './match-images.ts';
import { matchText } from './match-text.ts';
import { imagesOfProject, podManifest, type ProjectTexts, repositoryOf } from './testing.ts';

/**
 * `dockerfiles`: `PATH[,PORT]`, where `D` stands for Dockerfile. `images`: `IMAGE[,PORT[,POD]]`. A doubtful match ends
 * with `?`.
 */
function matched(dockerfiles: string, images: string, more: ProjectTexts = {}, corrections?: ImageCorrections): string {
  const split = (text: string): string[][] => text.split(' ').map((word) => word.split(','));
  const texts = split(dockerfiles).map(([path = '', port = '']) => [
    path.replace(/\bD\b/, 'Dockerfile'),
    `FROM nginx\nCOPY . .\nEXPOSE ${port}`,
  ]);
  const pods = split(images).map(([image, port, name], at) =>
    podManifest(name ?? `p${at}`, `image: "${image}", ports: [${port ? `{containerPort: ${port}}` : ''}]`),
  );
  const { matches } = imagesOfProject({ ...Object.fromEntries(texts), ...more }, pods.join(''), corrections);
  return split(images)
    .map(([image]) => matches.find((match) => match.image === image))
    .map((match) =>
      match === undefined ? '-' : match.dockerfile.slice(6).replace('Dockerfile', 'D') + (match.isDoubtful ? '?' : ''),
    )
    .join(' ');
}

test.each([
  ['web/D,80 api/D', 'me/web:1,8080 me/shop-api', 'web/D api/D'],
  ['src/OrderService/D src/users/docker/D', 'me/orders me/userservice', 'src/OrderService/D src/users/docker/D'],
  ['D.worker cron.D D', 'me/shop-worker me/shop:cron-v2 me/shop', 'D.worker cron.D D'],
  ['web/D.dev web/D.alpine web/D', 'me/web', 'web/D'],
  ['web/D web/D.prod', 'me/web', 'web/D.prod'],
  ['web/D,3000 web/D.prod,80', 'me/web,3000', 'web/D'],
  ['one/api/D two/api/D', 'me/two-api', 'two/api/D'],
  ['one/api/D two/api/D', 'me/api', 'one/api/D?'],
  ['api/D user-api/D', 'me/shop-user-api', 'user-api/D'],
  ['api/D', 'me/api them/weather-api', 'api/D api/D?'],
  ['api/D', 'me/one-api me/two-api', 'api/D? api/D?'],
  ['api/D', 'me/one-api,,pod me/two-api,,pod', 'api/D api/D'],
  ['cart/D pay/D,80', 'me/x,,cart me/y,81,pay', 'cart/D pay/D?'],
  ['client/D,80 server/D', 'me/x-frontend,80 x-backend', 'client/D server/D'],
  ['client/D server/D', 'them/kafka-ui', '-'],
  [
    'billing/D,80 shop-mail/D,81 signalling-server/D,82',
    'me/billing-x,80 me/mail,81 me/x-signalling,82',
    'billing/D shop-mail/D signalling-server/D',
  ],
  ['D,80', 'me/notes,80,notes', 'D'],
  ['auth/D,80', 'me/notes,80,notes', 'auth/D?'],
  ['auth/D,80', 'notes,80', 'auth/D'],
  ['D,80', 'me/notes,81', 'D?'],
  ['D', 'me/notes', 'D'],
  ['D,80', 'me/notes,80 them/tool', 'D -'],
  ['D,80 web/D', 'notes,80 me/web', 'D web/D'],
  ['D,80', 'notes,80 localhost:5000/other,80', 'D? D?'],
  ['ci/D', 'them/tool', '-'],
  ['D.api D.web,3000', 'me/api them/tool', 'D.api -'],
  ['nginx/D loki/D postgres/D', 'nginx nginx:1.999 grafana/loki hub.corp/library/postgres', '- - - -'],
  ['D', 'ngnix', '-'],
  ['web/.devcontainer/D web/D.md', 'web', '-'],
])('with %s, the images %s get %s', (dockerfiles, images, expected) => {
  expect(matched(dockerfiles, images)).toBe(expected);
});

const builds = (...lines: readonly string[]): ProjectTexts => ({
  'build.sh': lines.map((line) => `docker build -t ${line}\n`).join(''),
});
const compose = (services: string): ProjectTexts => ({ 'compose.yaml': `services: {${services}}` });

test.each<[string, string, ProjectTexts, string]>([
  ['a build wins over a name', 'me/a:2', builds('$OWNER/a:1 b'), 'b/D'],
  ['the owner decides', 'me/x', builds('you/x a', 'me/x b'), 'b/D'],
  ['the tag decides', 'me/x:one me/x:two-5', builds('me/x:one a', 'me/x:two-$N b'), 'a/D b/D'],
  ['one name for two Dockerfiles is doubtful', 'me/x', builds('me/x a', 'me/x b'), 'a/D?'],
  ['a script wins over compose', 'x', { ...builds('x b'), ...compose('s: {image: x, build: a}') }, 'b/D'],
  ['a variant for development loses', 'x', builds('x -f a/Dockerfile.dev .', 'x b'), 'b/D'],
  ['compose does not deploy such a variant', 'me/shop-a', compose('a: {build: {dockerfile: a/Dockerfile.dev}}'), 'a/D'],
  [
    'it does under the exact name',
    'x:1',
    compose('a: {image: "x:1", build: {dockerfile: a/Dockerfile.dev}}'),
    'a/D.dev',
  ],
  ['a service of compose is a name', 'me/notes-cart', compose('cart: {build: b}'), 'b/D'],
  ['a package is a name', 'me/cart', { 'b/package.json': '{"name": "@me/cart"}' }, 'b/D'],
  ['a misspelt name stays a mistake', 'notes-wbe', builds('notes-web a'), '-'],
  ['a base is not built', 'them/a', { 'a/Dockerfile': 'FROM them/a:$V' }, '-'],
  ['an official name can be an own one', 'redis:mine nginx:mine', builds('redis:mine a', 'nginx b'), 'a/D -'],
])('%s', (_, images, texts, expected) => {
  expect(matched('a/D a/D.dev b/D', images, texts)).toBe(expected);
});

test.each<[string, string, ProjectTexts, number]>([
  ['Never', 'nginx', {}, 1],
  ['Never', 'site', builds('nginx site'), 1],
  ['Never', 'site', {}, 0],
  ['IfNotPresent', 'nginx', builds('nginx nginx'), 0],
])(
  'nginx with the pull policy %s, a Dockerfile from nginx in %s, and %j has %i matches',
  (policy, folder, more, count) => {
    const pod = podManifest('web', `image: nginx, imagePullPolicy: ${policy}`);
    expect(imagesOfProject({ [`${folder}/Dockerfile`]: 'FROM nginx\nCOPY . .', ...more }, pod).matches).toHaveLength(
      count,
    );
  },
);

test('the configuration corrects and removes matches, but only inside the repository', () => {
  const [a, b, outside] = ['/shop/a', '/shop/b', '/other'].map((folder) => ({ dockerfile: `${folder}/Dockerfile` }));
  const corrections = { 'me/a': b, 'me/a:2': a, 'me/b': false, nginx: a, 'me/c': outside } as ImageCorrections;
  expect(matched('a/D b/D', 'me/a:1 me/a:2 me/b nginx me/c', {}, corrections)).toBe('b/D a/D - a/D -');
});

test('a stage with the name of the image is its target, or else the one for production', () => {
  const text = ['mail', 'production', 'test'].map((name) => `FROM me/base AS ${name}\nCMD ["${name}"]\n`).join('');
  const { definitions } = imagesOfProject(
    { Dockerfile: text },
    podManifest('a', 'image: me/mail') + podManifest('b', 'image: me/shop'),
  );
  expect(definitions().map(({ project }) => project?.command)).toEqual([['mail'], ['production']]);
});

test('each match has a sentence, and malformed manifests have none', () => {
  const texts = {
    ...builds('x a'),
    ...Object.fromEntries(['a', 'b', 'd'].map((name) => [`${name}/Dockerfile`, 'FROM nginx'])),
  };
  const pods = ['x', 'b', 'z', '[1]'].map((image, at) => podManifest(`p${at}`, `image: ${image}, env: 3`)).join('');
  expect(imagesOfProject(texts, `${pods}---\nkind: Pod`).matches.map((match) => matchText(match, '/shop'))).toEqual([
    'x is built from a/Dockerfile (see build.sh)',
    'b is built from b/Dockerfile (guessed from names and ports)',
    'z may come from d/Dockerfile, so it is only assumed',
  ]);
});

test.each([
  ['COPY . .', '/shop/web'],
  ['COPY --chown=1 ["web/pack*.json", "./"]', '/shop'],
  ['COPY --from=a web/package.json .', '/shop/web/docker'],
  ['COPY ../package.json .', '/shop/web/docker'],
])('with %s, the context is %s', (line, expected) => {
  const repository = repositoryOf({ 'web/docker/Dockerfile': line, 'web/package.json': '' });
  expect(guessedContext('/shop/web/docker/Dockerfile', repository)).toBe(expected);
});

test.each([
  [1, 39],
  [30_000, 8],
])('of many files with %i bytes, a build reads %i, configuration first and never .env', (size, count) => {
  const many = Object.fromEntries(Array.from({ length: 500 }, (_, at) => [`f${at}`, 'x'.repeat(size)]));
  const texts = { '.env': 'A=1', big: 'x'.repeat(40_000), ...many, 'z/z/a.conf': 'a', Dockerfile: 'COPY . .' };
  const { contents, unread } = contextFiles('/shop/Dockerfile', '/shop', repositoryOf(texts));
  expect([contents.size, contents.get('/z/z/a.conf'), unread.slice(0, 2)]).toEqual([count, 'a', ['/.env', '/big']]);
});

test.each([
  ['', true],
  ['env: [{name: PORT, value: "1"}, {name: A, valueFrom: {}}]', true],
  ['env: [{name: PORT, valueFrom: {}}]', false],
  ['envFrom: [{}]', false],
])('with %j, the ports are fixed: %s', (fields, expected) => {
  const { definitions } = imagesOfProject(
    { Dockerfile: 'FROM me/base\nENV PORT=3000' },
    podManifest('a', `image: shop, ${fields}`),
  );
  expect(definitions()[0]?.project?.hasFixedPorts).toBe(expected);
});

test.each(['prod.env', '.npmrc', 'tls.key', 'id_rsa', 'credentials.json', 'k8s/secret.yaml'])(
  'a build does not read %s',
  (path) => {
    expect(
      contextFiles('/shop/Dockerfile', '/shop', repositoryOf({ [path]: 'a', Dockerfile: 'COPY . .' })).unread,
    ).toEqual([`/${path}`]);
  },
);

test('a match is exact only with the full name of a build, or with a correction', () => {
  const texts = { 'build.sh': 'docker build -t me/web:1 .', Dockerfile: 'FROM nginx' };
  const pods = ['docker.io/me/web:1', 'me/web:2', 'you/web:1', 'me/own'].map((image, at) =>
    podManifest(`p${at}`, `image: "${image}"`),
  );
  const { matches } = imagesOfProject(texts, pods.join(''), { 'me/own': { dockerfile: '/shop/Dockerfile' } });
  expect(matches.map(({ isExact }) => isExact)).toEqual([true, undefined, undefined, true]);
});
