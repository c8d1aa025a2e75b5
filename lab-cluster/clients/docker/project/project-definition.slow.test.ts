// Tests what the build of a project's image finds out, and that no limit of the simulation stops it.
import { expect, test } from 'vitest';
import type { ImageDefinition } from '../../../components/node/images/image-definition.ts';
import { buildProjectImage } from './project-definition.ts';
import type { ProjectOrder } from './project-order.ts';

const FILES = {
  '/plain.py': 'import time\ntime.sleep(999)',
  '/modern.py': 'async def main(): pass',
  '/server.js': 'import x from "a100"; app.listen(process.env.PORT || 4000)',
  '/crlf.sh': '#!/bin/sh\r\nsleep 9\r\n',
  '/site.conf': 'server { root /srv; }',
  '/outside.conf': 'proxy_pass https://shop.example.com/;',
  '/edit.sh': 'sed -i s/a/b/ /etc/nginx/nginx.conf',
  '/pod.yaml': 'port: 1234',
  '/site/a.html': '',
};
const USE = { hasOwnCommand: false, hasHiddenSettings: false, probedPaths: ['/health', '/ok.txt'] };

function built(text: string, more: Partial<ProjectOrder> = {}): ImageDefinition | undefined {
  const context = { contents: new Map(Object.entries(FILES)), unread: ['/site/index.html'] };
  const names = { origin: { name: 'me/a:1', dockerfile: 'Dockerfile' }, repository: 'me/a' };
  return buildProjectImage({
    ...names,
    text: `FROM ${text}`,
    ignoreText: '',
    context,
    target: undefined,
    args: {},
    use: USE,
    ...more,
  });
}

test.each([
  ['nginx\nCOPY dist /usr/share/nginx/html\nCMD ["/usr/sbin/nginx", "-g", "daemon off;"]', 'server'],
  ['--platform=linux/arm64 nginx:${V}-alpine\nRUN chown -R nginx /var/cache/nginx\nONBUILD RUN x', 'server'],
  ['node AS a\nRUN exit 1\nFROM nginx\nCOPY --from=a /dist /www', 'server'],
  ['nginx\nRUN exit 1', 'placeholder'],
  ['nginx\nCOPY outside.conf /etc/nginx/', 'placeholder'],
  ['nginx\nCOPY site.conf /etc/nginx/', 'server'],
  ['nginx\nUSER unknown', 'placeholder'],
  ['nginx\nCOPY --parents site.conf /etc/nginx/', 'placeholder'],
  ['nginx\nCOPY edit.sh /docker-entrypoint.d/', 'placeholder'],
  ['nginx\nCOPY crlf.sh /docker-entrypoint.d/', 'server'],
  ['httpd\nCOPY site.conf conf/httpd.conf', 'placeholder'],
  ['python\nCOPY *.py /\nCMD ["python", "plain.py"]', 'command'],
  ['python\nCOPY *.py /\nCMD ["python", "modern.py"]', 'placeholder'],
  ['python\nCOPY *.py /\nCMD python modern.py 2>/dev/null; sleep 999', 'placeholder'],
  ['python\nCOPY *.py /\nRUN pip install flask\nCMD ["python", "plain.py"]', 'placeholder'],
  ['python\nWORKDIR /a\nCOPY *.py .\nRUN pip install flask\nCMD ["python", "typo.py"]', 'command'],
  ['python\nCMD ["python", "plain.py"]', 'placeholder'],
  ['node\nCOPY server.js .\nCMD ["node", "dist/main.js"]', 'placeholder'],
  ['alpine\nCMD ["/built-by-ci"]', 'placeholder'],
  ['alpine\nCOPY crlf.sh /\nENTRYPOINT ["/crlf.sh"]', 'command'],
  ['alpine\nRUN while true; do sleep 1; done', 'placeholder'],
  ['alpine\nRUN while true; do :; done', 'placeholder'],
  ['$BASE', 'placeholder'],
  ['nginx\nNONSENSE', undefined],
])('FROM %j runs: %s', (text, expected) => {
  expect(built(text)?.project?.runs).toBe(expected);
});

test.each([
  ['alpine\nCMD ["/ledger"]', true],
  ['scratch\nCMD ["/ledger"]', true],
  ['nginx\nENTRYPOINT []\nCMD ["/ledger"]', true],
  ['alpine\nENTRYPOINT ["/ledger"]', undefined],
  ['node\nCMD ["node", "a.js"]', undefined],
  ['ghcr.io/acme/base\nCMD ["serve"]', undefined],
])('FROM %j is known to lack an entry point: %s', (text, expected) => {
  expect(built(text)?.project?.lacksEntrypoint).toBe(expected);
});

test('a command of the pod was not tried, so it gets a placeholder', () => {
  expect(built('python', { use: { ...USE, hasOwnCommand: true } })?.project?.runs).toBe('placeholder');
});

test('a placeholder keeps the settings of its target, with the arguments of the build', () => {
  const text = 'golang AS a\nARG A=1\nENV B=$A\nWORKDIR /a\nENTRYPOINT ["x"]\nCMD ["y"]\nFROM nginx';
  const expected = {
    env: { B: '2' },
    workingDir: '/a',
    tools: expect.arrayContaining(['sleep']),
    project: { command: ['x', 'y'] },
  };
  expect(built(text, { target: 'A', args: { A: '2' } })).toMatchObject(expected);
  expect(built(text, { target: 'b' })).toBeUndefined();
});

test.each([
  ['golang', 0, undefined],
  ['me/base', undefined, undefined],
  ['mcr.microsoft.com/dotnet/aspnet:8.0\nUSER $APP_UID', undefined, undefined],
  ['alpine\nRUN adduser -D -u 7 app\nUSER app\nCMD ["/x"]', 7, 'app'],
  ['gcr.io/distroless/static:nonroot\nCMD ["/x"]', 65_532, undefined],
])('FROM %j has the user %s, named %s', (text, uid, name) => {
  const image = built(text);
  expect([image?.user?.uid, image?.userName]).toEqual([uid, name]);
});

test.each([
  ['scratch\nCOPY x /', true],
  ['gcr.io/distroless/java17', true],
  ['gcr.io/distroless/java17:debug', false],
  ['scratch\nCOPY --from=busybox /bin /bin', false],
  ['scratch\nCOPY tools /bin', false],
  ['golang', false],
])('FROM %j lacks a shell: %s', (text, expected) => {
  expect(built(`${text}\nCMD ["/x"]`)?.lacks?.['sh'] === '').toBe(expected);
});

test.each([
  ['me/jre\nEXPOSE 4000 53/udp', [4000], [], true],
  ['me/jre\nEXPOSE 81', [81], [8080, 4000], false],
  ['me/base\nENV PORT=80 DB_PORT=82', [80], [82, 4000], true],
  ['me/base\nCMD gunicorn --bind 0.0.0.0:81', [81], [4000], true],
  ['me/base\nCMD wait-for --port 5432', [], [5432, 4000], false],
])('FROM %j has the ports %j, and perhaps %j', (text, ports, otherPorts, hasFixedPorts) => {
  expect(built(text)?.project).toMatchObject({ ports, otherPorts, hasFixedPorts });
});

test.each([
  ['COPY dist /srv', ['/srv/index.html', '/srv/ok.txt']],
  ['COPY site /srv', ['/srv/a.html', '/srv/index.html']],
  ['COPY site/a.html /srv/', ['/srv/a.html']],
])('after %s, nginx has the pages %j', (line, expected) => {
  const { files = {} } = built(`nginx\nCOPY site.conf /etc/nginx/conf.d/\n${line}`) ?? {};
  expect(Object.keys(files).filter((path) => path.startsWith('/srv'))).toEqual(expected);
});

test.each([
  ['node:22-alpine\nRUN npm ci', true],
  ['node:22-alpine\nRUN npm ci && apk add git', false],
  ['node:22-alpine\nRUN ./scripts/install-deps', false],
  ['node:22-alpine\nRUN make deps', false],
  ['node:22\nRUN npm ci', false],
  [`node:22-alpine@sha256:${'a'.repeat(64)}\nRUN npm ci`, true],
])('FROM %j lacks bash: %s', (text, expected) => {
  expect(built(`${text}\nCMD ["node", "main.js"]`)?.project?.probablyLacks?.['bash'] !== undefined).toBe(expected);
});

test.each([
  ['RUN apk add git', true],
  ['COPY site.conf /etc/nginx/nginx.conf', false],
  ['CMD ["/own-server"]', false],
])('a placeholder for nginx-unprivileged with %j must write to /tmp: %s', (step, expected) => {
  const { conditions = [] } = built(`nginxinc/nginx-unprivileged:1.27-alpine\nUSER root\n${step}\nUSER 101`) ?? {};
  expect(conditions.some(({ when }) => when.cannotWrite?.startsWith('/tmp/'))).toBe(expected);
});
