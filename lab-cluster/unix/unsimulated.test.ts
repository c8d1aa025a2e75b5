// Tests the facts that a container records about the limits of the simulation.
import { expect, test } from 'vitest';
import { servers } from './servers/registry.ts';
import { runCommand } from './testing.ts';
import { keepFact, type Unsimulated } from './unsimulated.ts';

test.each([
  ['tar -cjf a /etc', ['kubelab does not simulate compression with -j']],
  ['not-simulated no tea', ['no tea']],
  ['apk add rare', ['kubelab does not simulate the package rare']],
  ['tar -xf missing; echo kubelab does not simulate tea', []],
])('%s records %j, also without output', (script, texts) => {
  const { system } = runCommand(['sh', '-c', `(${script}) >/dev/null 2>&1`]);
  expect(system.unsimulated).toEqual(texts.map((text) => ({ type: 'feature', text })));
});

test('keeps eight short facts, each once, and a placeholder', () => {
  const facts: Unsimulated[] = [];
  for (const letter of 'aabcdefghij') keepFact(facts, { type: 'feature', text: letter.repeat(999) });
  for (const _ of [1, 2]) keepFact(facts, { type: 'placeholder' });
  expect(facts.map((fact) => (fact.type === 'feature' ? fact.text.slice(299) : '!')).join('')).toBe('abcdefgh!');
});

test.each([
  ['mysqld', 'mysql -pa -e', 'OPTIMIZE TABLE a', 'SELECT `kubelab does not simulate tea`'],
  ['postgres', 'psql -U postgres -c', 'SELECT 1 UNION SELECT 2', 'SELECT "kubelab does not simulate tea"'],
  ['redis-server', 'redis-cli', 'XADD', 'kubelab does not simulate tea'],
  [
    'mongod',
    'mongosh --eval',
    'rs.status()',
    'if (!db.a.findOne()) { throw new Error("kubelab does not simulate tea") }',
  ],
])('the client of %s records a limit, but not an error with the same words', (server, client, limit, mistake) => {
  const { system, stderr } = runCommand(
    ['sh', '-c', `${server} & sleep 1; ${client} '${mistake}' >&2; ${client} '${limit}'`],
    {
      tools: servers,
      environment: { MYSQL_ROOT_PASSWORD: 'a', POSTGRES_PASSWORD: 'a' },
      files: { '/var/lib/mysql/.keep': '', '/var/lib/postgresql/data/.keep': '' },
    },
  );
  expect(stderr).toContain('simulate tea');
  expect(system.unsimulated).toMatchObject([
    { text: expect.stringMatching(/^kubelab does not simulate (?!tea)/) as unknown },
  ]);
});
