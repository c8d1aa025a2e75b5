// Tests the MongoDB server with mongosh.
import { expect, test } from 'vitest';
import { runCommand } from '../../testing.ts';
import { servers } from '../registry.ts';

function shell(
  lines: readonly string[],
  environment: Readonly<Record<string, string>> = {},
  options = '',
): { stdout: string; stderr: string } {
  const files = { '/tmp/input': `${lines.join('\n')}\n`, '/data/db/.keep': '' };
  const { stdout, stderr } = runCommand(['sh', '-c', `mongod & sleep 0.1; mongosh ${options} < /tmp/input`], {
    tools: servers,
    files,
    environment,
  });
  return { stdout, stderr };
}

test('a probe fails only if its condition is false', () => {
  const probe = (condition: string): string => `if (!(${condition})) { throw new Error("Not ready") }`;
  expect(shell([probe('db.hello().secondary || db.isMaster().ismaster')])).toEqual({ stdout: '', stderr: '' });
  expect(shell([probe('db.hello().secondary')]).stderr).toBe('Error: Not ready\n');
});

test('keeps documents, and finds and changes them', () => {
  const { stdout, stderr } = shell([
    'use shop',
    "db.items.insertMany([{ _id: 1, name: 'tea', price: 4 }, { _id: 2, name: 'cup', price: 9.5, tags: ['new'] }])",
    'db.items.find({ price: { $gt: 5 } })',
    'db.items.updateOne({ name: "tea" }, { $inc: { price: 1 }, $set: { "owner.name": "ann" } })',
    'db.items.find({}, { _id: 0, name: 1, price: 1 }).sort({ price: 1 }).limit(1)',
    'db.items.countDocuments()',
    'show collections',
    'db.items.deleteMany({})',
  ]);
  expect({ stdout, stderr }).toEqual({
    stdout: `switched to db shop
{ acknowledged: true, insertedIds: { '0': 1, '1': 2 } }
[ { _id: 2, name: 'cup', price: 9.5, tags: [ 'new' ] } ]
{
  acknowledged: true,
  insertedId: null,
  matchedCount: 1,
  modifiedCount: 1,
  upsertedCount: 0
}
[ { name: 'tea', price: 5 } ]
2
items
{ acknowledged: true, deletedCount: 2 }
`,
    stderr: '',
  });
});

test('answers a ping, and nothing else without the password', () => {
  const environment = { MONGO_INITDB_ROOT_USERNAME: 'root', MONGO_INITDB_ROOT_PASSWORD: 'secret' };
  const ping = 'db.runCommand({ ping: 1 }).ok';
  expect(shell([ping, 'db.items.find()'], environment)).toEqual({
    stdout: '1\n',
    stderr: 'MongoServerError[Unauthorized]: Command find requires authentication\n',
  });
  expect(shell(["db.adminCommand('ping')", 'db.items.find()'], environment, '-u root -p secret').stdout).toBe(
    '{ ok: 1 }\n[]\n',
  );
});

test.each([
  ['4.4.29', 'WriteResult({ "nInserted" : 1 })'],
  ['8.0.13', "{ acknowledged: true, insertedIds: { '0': 1 } }"],
])('the old insert stores a document in MongoDB %s', (version, result) => {
  const lines = ['db.fruit.insert({ _id: 1, kind: "quince" })', 'db.fruit.distinct("kind")'];
  expect(shell(lines, { MONGO_VERSION: version }).stdout).toBe(`${result}\n[ 'quince' ]\n`);
});

test.each([
  ['db.a.aggregate([])', 'kubelab does not simulate aggregate'],
  ['db.createUser({})', 'kubelab does not simulate createUser'],
  ['db.a.find({ b: { $size: 1 } })', 'kubelab does not simulate $size'],
  ['show users', 'kubelab does not simulate show'],
  ['db.a.agregate([])', 'TypeError: db.a.agregate is not a function'],
  ['db.craeteUser({})', 'TypeError: db.craeteUser is not a function'],
  ['db.a.find({ b: { $sise: 1 } })', 'MongoServerError: unknown operator: $sise'],
])('%s is reported as our limit only if MongoDB has it', (line, message) => {
  expect(shell(['db.a.insertOne({ b: [1] })', line]).stderr).toBe(`${message}\n`);
});
