// Tests the warnings about the command with which an image of the project starts.
import { expect, test } from 'vitest';
import { ImageCatalogue } from '../../../components/node/images/image-catalogue.ts';
import { applicationOf } from '../../application/testing.ts';
import { imagesOfProject, podManifest, type ProjectTexts, serviceManifest } from './testing.ts';

function mistakesOf(texts: ProjectTexts, manifests: string): readonly string[] {
  const built = imagesOfProject({ 'build.sh': 'docker build -t acme/web:1 .', ...texts }, manifests).definitions();
  const model = applicationOf(manifests.replace(/^---\n/, ''), { images: new ImageCatalogue(built) });
  return model.around.objects.flatMap((object) => model.mistakesOf(object).map(({ name }) => name));
}

test.each([
  ['CMD /bin/bash', '', true],
  ['ENTRYPOINT ["sh"]', '', true],
  ['CMD /bin/bash', 'stdin: true', false],
  ['CMD /bin/bash', 'args: [sleep, infinity]', false],
  ['CMD bash /start.sh', '', false],
  ['ENTRYPOINT ["/start.sh"]\nCMD ["bash"]', '', false],
])('an image with %j and the fields {%s} ends at once: %s', (start, fields, ends) => {
  const Dockerfile = `FROM eclipse-temurin:21-alpine\nRUN apk add bash\n${start}`;
  expect(mistakesOf({ Dockerfile }, podManifest('web', `image: "acme/web:1", ${fields}`))).toEqual(
    ends ? ['container-ends-at-once'] : [],
  );
});

test('a guessed Dockerfile with only a shell is not blamed', () => {
  expect(
    mistakesOf({ Dockerfile: 'FROM alpine\nRUN apk add bash\nCMD bash' }, podManifest('web', 'image: "other/web:2"')),
  ).toEqual([]);
});

test.each<[string, string, ProjectTexts, boolean]>([
  ['["npm", "run", "dev"]', 'vite', {}, true],
  ['yarn dev', 'tsc && ng serve --port 5173', {}, true],
  ['npm run dev', 'vite', { 'vite.config.ts': 'export default { plugins: [] }' }, true],
  ['npm run dev', 'vite', { 'vite.config.ts': 'export default { server: { host: true } }' }, false],
  ['npm run dev', 'vite --host', {}, false],
  ['npm run dev -- --host 0.0.0.0', 'vite', {}, false],
  ['npm run dev', 'vite build && node server.js', {}, false],
  ['npm start', 'vite', {}, false],
  ['npm run dev', 'vite', { 'package.json': '{' }, false],
])('CMD %s with the script %j and the files %j listens only locally: %s', (command, dev, more, isLocal) => {
  const Dockerfile = `FROM node:22\nWORKDIR /app\nCOPY . .\nRUN npm install\nEXPOSE 5173\nCMD ${command}`;
  const manifests =
    podManifest('web', 'image: "acme/web:1", ports: [{containerPort: 5173}]') + serviceManifest('web', 5173);
  const texts = { Dockerfile, 'package.json': JSON.stringify({ scripts: { dev } }), ...more };
  expect(mistakesOf(texts, manifests)).toEqual(isLocal ? ['loopback-only'] : []);
});

test.each([
  ['vite', true],
  ['vite --host', true],
  ['vite --host --port 3000', false],
  ['next dev', false],
])('a Service for port 3000 before the script %j gets a warning: %s', (dev, isWarned) => {
  const Dockerfile = 'FROM node:22\nWORKDIR /app\nCOPY . .\nRUN npm install\nEXPOSE 5173\nCMD npm run dev';
  const manifests =
    podManifest('web', 'image: "acme/web:1", ports: [{containerPort: 3000}]') + serviceManifest('web', 3000);
  expect(mistakesOf({ Dockerfile, 'package.json': JSON.stringify({ scripts: { dev } }) }, manifests)).toHaveLength(
    Number(isWarned),
  );
});

test.each([
  ['bash', ['command-not-in-image']],
  ['sh', []],
])('an image from Alpine that the pod starts with %s gets the warnings %j', (shell, expected) => {
  const Dockerfile = 'FROM node:22-alpine\nRUN npm ci\nCMD ["node", "main.js"]';
  const pod = podManifest('web', `image: "acme/web:1", command: [${shell}, -c, "node main.js"]`);
  expect(mistakesOf({ Dockerfile }, pod)).toEqual(expected);
});
