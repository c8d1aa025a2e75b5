// Tests which login the settings of a client give, and how much its refusal would prove.
import { parse } from 'yaml';
import { expect, test } from 'vitest';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { flowManifest, flowWorkload } from '../project/needs/testing.ts';
import { createApplication } from './application.ts';
import { allAddressesOf } from './links/address-link.ts';
import { loginAt } from './logins.ts';
import { type Workload, workloadOf } from './workload.ts';

const SERVERS = {
  postgres: ['postgres:16', 'POSTGRES_USER=shop POSTGRES_PASSWORD=pw'],
  mysql: ['mysql:8', 'MYSQL_ROOT_PASSWORD=top MYSQL_USER=shop MYSQL_PASSWORD=pw'],
  redis: ['redis:7', ''],
  mongo: ['mongo:7', 'MONGO_INITDB_ROOT_USERNAME=admin MONGO_INITDB_ROOT_PASSWORD=pw'],
  'postgres with a password file': ['postgres:16', 'POSTGRES_PASSWORD_FILE=/run/pw'],
  'postgres with a made-up password': ['postgres:16', 'POSTGRES_PASSWORD=secret'],
  'postgres with a placeholder': ['postgres:16', 'POSTGRES_PASSWORD=${PASSWORD}'],
  nginx: ['nginx:1.27', ''],
} as const;
const MADE_UP = flowManifest('Secret', 'made-up, annotations: { kubelab.example/invented: x }', 'data: { pw: eA== }');

/** The value `secret` comes from a Secret that kubelab has made up. */
function workloadText(name: string, image: string, settings: string): string {
  const env = (settings.match(/\S+/g) ?? []).map((pair) => {
    const [, variable, value] = /^(\w+)=(.*)$/.exec(pair) ?? [];
    return {
      name: variable,
      ...(value === 'secret' ? { valueFrom: { secretKeyRef: { name: 'made-up', key: 'pw' } } } : { value }),
    };
  });
  return flowWorkload(name, { image, container: `env: ${JSON.stringify(env)}` });
}

function loginOf(server: keyof typeof SERVERS, settings: string): string {
  const [image, own] = SERVERS[server];
  const objects = [workloadText('api', 'acme/api', settings), workloadText('db', image, own), MADE_UP].map(
    (text) => parse(text) as KubeObject,
  );
  const { around } = createApplication({ objects, scope: 'files' });
  const [client, database] = objects.map(workloadOf) as [Workload, Workload];
  const [address] = allAddressesOf(client, around);
  const found = address && loginAt(client, address, [database], around);
  return found === undefined
    ? 'none'
    : `${found.evidence} ${found.login.user}:${found.login.password}/${found.login.database}`;
}

test.each<[keyof typeof SERVERS, string, string]>([
  ['postgres', 'DATABASE_URL=postgres://shop:p%40ss@db:5432/orders?sslmode=disable', 'stated shop:p@ss/orders'],
  ['postgres', 'DB_HOST=db DB_USER=ann DB_PASSWORD=x DB_NAME=orders APP_NAME=shop', 'stated ann:x/orders'],
  ['postgres', 'PGHOST=db PGUSER=ann PGPASSWORD=x PGDATABASE=orders', 'stated ann:x/orders'],
  ['postgres', 'KC_DB_URL_HOST=db KC_DB_USERNAME=ann KC_DB_PASSWORD=x KC_ADMIN_PASSWORD=y', 'stated ann:x/postgres'],
  [
    'postgres',
    'SPRING_DATASOURCE_URL=jdbc:postgresql://db/a SPRING_DATASOURCE_USERNAME=u SPRING_DATASOURCE_PASSWORD=x',
    'stated u:x/a',
  ],
  ['postgres', 'CONNECTION=Host=db;Username=ann;Password=x;Database=orders', 'stated ann:x/orders'],
  ['postgres', 'DB_HOST=db DB_PASSWORD=x', 'likely shop:x/postgres'],
  ['postgres', 'DB_HOST=db POSTGRES_USER=ann POSTGRES_PASSWORD=x', 'likely ann:x/postgres'],
  ['postgres', 'DB_HOST=db', 'guessed shop:/postgres'],
  ['postgres', 'DB_URL=jdbc:postgresql://db/orders', 'guessed shop:/orders'],
  ['postgres', 'DB_HOST=db DB_USER=ann DB_PASSWORD=${FROM_VAULT}', 'none'],
  ['postgres', 'DB_HOST=db DB_USER=ann DB_PASSWORD=secret', 'none'],
  ['postgres with a made-up password', 'DB_HOST=db DB_USER=ann DB_PASSWORD=y', 'none'],
  ['postgres with a password file', 'DB_HOST=db DB_USER=ann DB_PASSWORD=x', 'guessed ann:x/postgres'],
  [
    'mysql',
    'database__connection__host=db database__connection__user=ann database__connection__password=x',
    'stated ann:x/',
  ],
  ['mysql', 'MYSQL_HOST=db MYSQL_PASSWORD=pw', 'likely shop:pw/'],
  ['mysql', 'MYSQL_HOST=db MYSQL_PASSWORD=top', 'likely root:top/'],
  ['redis', 'REDIS_URL=redis://db:6379/0', 'stated :/0'],
  ['redis', 'REDIS_URL=redis://:x@db', 'stated :x/'],
  ['redis', 'REDIS_URL=redis://ann:x@db', 'guessed ann:x/'],
  ['redis', 'APP_REDIS_HOST=db APP_PASSWORD=x DB_PASSWORD=y', 'likely :/'],
  ['redis', 'REDIS_HOST=db REDIS_PASSWORD_FILE=/run/pw', 'guessed :/'],
  ['mongo', 'MONGO_URL=mongodb://db:27017/orders', 'stated :/orders'],
  ['mongo', 'MONGO_URL=mongodb://admin:pw@db/orders', 'stated admin@orders:pw/orders'],
  ['mongo', 'MONGO_URL=mongodb://admin:pw@db/orders?authSource=admin', 'stated admin:pw/orders'],
  ['mongo', 'MONGO_URL=mongodb://admin:pw@db', 'stated admin:pw/'],
  ['postgres', "DSN=host=db;user=ann;password='x'", 'stated ann:x/postgres'],
  ['postgres', 'DB_HOST=db DB_USER=ann DB_PASSWORD=<DB_PASSWORD>', 'none'],
  ['postgres', 'DB_HOST=db DB_USER=ann DB_PASSWORD=vault:secret/data/db#password', 'none'],
  ['postgres with a placeholder', 'DB_HOST=db DB_USER=ann DB_PASSWORD=x', 'none'],
  ['redis', 'REDIS_URL=redis://db CACHE_PASSWORD=x', 'likely :/'],
  ['nginx', 'API_URL=http://ann:x@db', 'none'],
])('a client of %s with %s has the login "%s"', (server, settings, login) => {
  expect(loginOf(server, settings)).toBe(login);
});
