// Tests that a try names the cause of an error that only a request reveals.
import path from 'node:path';
import { expect, test } from 'vitest';
import { flowManifest, flowService, flowWorkload, mounting } from '../../manifests/project/needs/testing.ts';
import { triedFiles } from './testing.ts';

function variables(values: Readonly<Record<string, string>>, prefix = ''): string {
  return `env: ${JSON.stringify(Object.entries(values).map(([name, value]) => ({ name: prefix + name, value })))}`;
}

function exposed(name: string, fields: Parameters<typeof flowWorkload>[1]): readonly string[] {
  return [flowWorkload(name, fields), flowService(name, name, 'type: NodePort, ports: [{ port: 80 }]')];
}

function blog(name: string, login: Readonly<Record<string, string>>): readonly string[] {
  return exposed(name, {
    image: 'wordpress',
    container: variables({ HOST: 'db', PASSWORD: 'first123', ...login }, 'WORDPRESS_DB_'),
  });
}

test('fails for a refused login, an unknown database and a hidden page, and passes their twins', async () => {
  const root = 'mountPath: /usr/share/nginx/html';
  const report = await triedFiles({
    'app.yaml': [
      flowWorkload('db', {
        image: 'mysql:8.0',
        container: variables({ MYSQL_ROOT_PASSWORD: 'first123', MYSQL_DATABASE: 'blog' }),
      }),
      flowService('db', 'db', 'ports: [{ port: 3306 }]'),
      ...blog('right', { USER: 'root', NAME: 'blog' }),
      ...blog('user', {}),
      ...blog('password', { USER: 'root', NAME: 'blog', PASSWORD: 'other456' }),
      ...blog('name', { USER: 'root' }),
      flowManifest('ConfigMap', 'cfg', 'data: { config.js: "var a=1" }'),
      ...exposed('single', mounting('configMap: { name: cfg }', `${root}/config.js, subPath: config.js`)),
      ...exposed('hidden', mounting('configMap: { name: cfg }', root)),
      ...exposed('empty', mounting('emptyDir: {}', root)),
    ],
  });
  expect(report.outcome).toBe('failed');
  expect(Object.fromEntries(report.workloads.map(({ name, result }) => [name, result]))).toEqual({
    db: 'works',
    right: 'works',
    single: 'works',
    empty: 'broken',
    user: 'broken',
    password: 'broken',
    name: 'broken',
    hidden: 'broken',
  });
  const lines = report.causes.map(
    ({ type, text, advice, places }) => `${type} at ${places[0]?.line}: ${text} → ${advice}\n`,
  );
  await expect(lines.join('')).toMatchFileSnapshot(path.join(import.meta.dirname, 'testdata', 'bad-answers.txt'));
  expect(JSON.stringify(report)).not.toMatch(/first123|other456/);
});

test('asks about a site whose folder is in no image or volume, but not about a server without a start page', async () => {
  const site = (name: string, directives: string, mount = ''): readonly string[] => [
    flowManifest('ConfigMap', name, `data: { default.conf: "server { listen 80; ${directives} }" }`),
    ...exposed(name, {
      container: `volumeMounts: [{ name: files, mountPath: /etc/nginx/conf.d }, ${mount}]`,
      pod: `volumes: [{ name: files, configMap: { name: ${name} } }]`,
    }),
  ];
  const report = await triedFiles({
    'app.yaml': [
      ...site('typo', 'root /usr/share/nginx/htlm;'),
      ...site('tried', 'root /srv/www; location / { try_files $uri $uri/ =404; }'),
      ...site('uploads', 'root /srv/shop; client_max_body_size 5m;'),
      ...site('php', 'root /srv/php; location / { fastcgi_pass right:80; }'),
      ...site('files-only', 'root /usr/share/nginx/html; location / { try_files $uri =404; }'),
      ...site('right', 'root /usr/share/nginx/html;'),
      ...site('proxy', 'location /api/ { proxy_pass http://right/; }'),
      ...site('assets', 'root /site;', '{ name: files, mountPath: /site/assets }'),
    ],
  });
  expect(report.outcome).toBe('not-judged');
  expect(report.causes.map(({ text }) => text)).toEqual([
    'In the simulation, the request to http://typo/ fails (404 Not Found): the server looks for its start page in /usr/share/nginx/htlm, but neither its image nor a volume has one there.',
    'In the simulation, the request to http://tried/ fails (404 Not Found): the server looks for its start page in /srv/www, but neither its image nor a volume has one there.',
    'In the simulation, the request to http://uploads/ fails (404 Not Found): the server looks for its start page in /srv/shop, but neither its image nor a volume has one there.',
  ]);
});
