// Tests what the model of an application learns from the Dockerfiles of a project.
import { expect, test } from 'vitest';
import { ImageCatalogue } from '../../components/node/images/image-catalogue.ts';
import { applicationOf, mistakeLines } from './testing.ts';
import { imagesOfProject, podManifest, serviceManifest } from '../project/images/testing.ts';

const OWN_CODE = 'me/base\nEXPOSE 3000\nCMD ["/shop"]';
const PORT = 'ports: [{containerPort: 8080}]';
const PROBE = 'readinessProbe: {tcpSocket: {port: 8080}}';
const NON_ROOT = 'securityContext: {runAsNonRoot: true}';
const COPY = 'nginx\nCOPY site.conf /etc/nginx/conf.d/';

function inputOf(dockerfile: string, fields: string, port: number): Parameters<typeof applicationOf> {
  const manifests =
    podManifest('web', `image: me/web, ${fields}`) +
    serviceManifest('web', port) +
    podManifest('backend', 'image: nginx') +
    serviceManifest('backend', 80);
  const texts = {
    'web/Dockerfile': `FROM ${dockerfile}`,
    'web/site.conf': 'server { listen 8080; }',
    'web/proxy.conf': 'server { location / { proxy_pass http://backend:81; } }',
    'web/app.js': 'listen(Number(process.env.PORT) || 3009)',
    'web/job.py': 'os.getenv("PORT", "5001")',
    'web/.env': '',
    'web/main.go': 'Listen(":8080")',
  };
  return [manifests, { images: new ImageCatalogue(imagesOfProject(texts, manifests).definitions()) }];
}

test.each([
  ['nginx:1.27\nEXPOSE 80', PORT, 8080, 'it sends to port 8080, but nginx (from web/Dockerfile) listens on 80'],
  ['nginx', PROBE, 80, 'the probe checks port 8080, but nginx (from web/Dockerfile) listens on port 80'],
  [`${COPY}\nRUN rm /etc/nginx/conf.d/default.conf`, '', 80, 'listens on 8080'],
  [COPY.replace('site', 'proxy'), '', 80, 'the configuration of nginx (from web/Dockerfile) has port 81'],
  [OWN_CODE, PORT, 8080, 'it sends to port 8080, but web/Dockerfile names only port 3000'],
  [OWN_CODE, PROBE, 3000, 'the probe checks port 8080, but web/Dockerfile names port 3000'],
  [
    'python\nRUN pip install django\nCMD python manage.py runserver',
    '',
    8000,
    'Write runserver 0.0.0.0:8000 in web/Dockerfile',
  ],
  ['me/base\nCOPY app.js .', PORT, 8080, 'but the code that web/Dockerfile copies names only port 3009'],
  ['me/base\nCOPY job.py .', PORT, 8080, 'names only port 5001'],
  ['golang', NON_ROOT, 80, 'the image me/web (from web/Dockerfile) starts as root'],
  ['node\nUSER node', NON_ROOT, 80, 'the image me/web (from web/Dockerfile) names its user (node)'],
  ['nginx\nUSER 1000', '', 80, '(the image is from web/Dockerfile)'],
  [
    'scratch\nCOPY app /\nCMD ["/app"]',
    'livenessProbe: {exec: {command: [cat, a]}}',
    80,
    '(from web/Dockerfile) has no command cat',
  ],
])('warns about FROM %j with %j', (dockerfile, fields, port, expected) => {
  expect(mistakeLines(...inputOf(dockerfile, fields, port))).toEqual([expect.stringContaining(expected)]);
});

test.each([
  [`${COPY}\nEXPOSE 80\nCMD ["nginx", "-g", "daemon off;"]`, PROBE, 8080],
  [COPY.replace('site', 'generated'), PORT, 8080],
  [OWN_CODE, `${PORT}, env: [{name: PORT, value: "8080"}]`, 8080],
  [OWN_CODE, `${PORT}, envFrom: [{secretRef: {name: elsewhere}}]`, 8080],
  [OWN_CODE, `${PORT}, args: [other]`, 8080],
  [`${OWN_CODE}\nCOPY main.go .`, PORT, 8080],
  [`${OWN_CODE}\nENV BACKEND_URL=http://backend:81`, NON_ROOT, 3000],
  ['me/base\nCOPY main.go .', 'ports: [{containerPort: 1}]', 8080],
  ['me/base\nCOPY app.js .', `${PORT}, env: [{name: PORT, value: "8080"}]`, 8080],
  ['me/base\nCOPY app.js .', '', 3009],
  ['me/base\nCOPY app.js job.py ./', PORT, 8080],
  ['me/base\nCOPY app.js .env ./', PORT, 8080],
  ['golang\nUSER 1000', NON_ROOT, 80],
])('accepts FROM %j with %j', (dockerfile, fields, port) => {
  expect(mistakeLines(...inputOf(dockerfile, fields, port))).toEqual([]);
});

test.each([
  ['nginx', ['kubelab built me/web from web/Dockerfile, and assumes that your build has this name and tag']],
  [
    'nginx\nCOPY dist /www',
    [
      'kubelab built me/web from web/Dockerfile without the copy of dist (line 2), and assumes that the real build works',
    ],
  ],
  [OWN_CODE, ['kubelab cannot run the code in me/web (web/Dockerfile: /shop, port 3000), and assumes that it works']],
  [
    'nginx\nRUNN x',
    ['kubelab did not build me/web, which may come from web/Dockerfile, and assumes that it can be pulled and works'],
  ],
])('says what is assumed about FROM %j', (dockerfile, expected) => {
  const application = applicationOf(...inputOf(dockerfile, '', 80));
  const podAndService = application.around.objects.filter(({ metadata }) => metadata.name === 'web');
  expect(podAndService.map((each) => application.assumptionsOf(each).map(({ text }) => text))).toEqual([
    expected,
    expected,
  ]);
});

test('a variable of the Dockerfile links the pod to a Service', () => {
  const application = applicationOf(...inputOf(`${OWN_CODE}\nENV BACKEND_URL=http://backend`, '', 3000));
  const links = application.around.objects
    .flatMap((object) => application.linksOf(object))
    .filter(({ role }) => role === 'calls');
  expect(links.map(({ wants }) => wants.name)).toEqual(['backend']);
});
