// Tests when a database server is sent to the folder in which an earlier release has left its data.
import { expect, test } from 'vitest';
import { settingsForEarlierData } from './data-folders.ts';

const [TABLES, RECORD] = ['kubelab-tables.json', 'kubelab-setup.json'];
const UNCHANGED = { variables: {}, options: [] };
const postgres = { server: ['postgres'], data: { folder: '{-D|PGDATA}', earlierFolder: '/earlier' } };
const listing = (folders: Readonly<Record<string, readonly string[]>>) => (folder: string) => folders[folder] ?? [];

test.each([[[]], [[RECORD]]])('a server finds the earlier tables if the folder of its pod has only %j', (names) => {
  const settings = settingsForEarlierData(postgres, '/chosen', listing({ '/earlier': [TABLES], '/chosen': names }));
  expect(settings).toEqual({ variables: { PGDATA: '/earlier' }, options: [] });
});

test.each([
  ['there are no earlier tables', { '/earlier': ['lost+found'] }],
  ['the tables have a record of their first start', { '/earlier': [TABLES, RECORD] }],
  ['that folder has tables too', { '/earlier': [TABLES], '/chosen': [TABLES, RECORD] }],
])('a server uses the folder of its pod if %s', (_, folders) => {
  expect(settingsForEarlierData(postgres, '/chosen', listing(folders))).toEqual(UNCHANGED);
});

test('MariaDB finds its earlier tables, although its image file has no section on data', () => {
  const { options } = settingsForEarlierData(
    { server: ['mariadbd'] },
    undefined,
    listing({ '/var/lib/mysql': [TABLES] }),
  );
  expect(options).toEqual(['--datadir=/var/lib/mysql']);
});
