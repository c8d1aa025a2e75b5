// Tests which commands the page offers in its menus and on F1, and how it reads their conditions.
import { expect, test } from 'vitest';
import { contributes } from '../../../package.json';
import { CommandTable } from './command-table.ts';
import { holds } from './when-clause.ts';

const keys: Record<string, unknown> = { on: true, view: 'a.b', item: 'object.pods', paths: ['/x'], path: '/x' };

test.each([
  ['on', true],
  ['off', false],
  ['false', false],
  ['!off && on', true],
  ['on || off && off', true],
  ['(on || off) && off', false],
  ['view == a.b', true],
  ["view != 'a.b'", false],
  ['off != x', true],
  [String.raw`item =~ /^object\.(?!events|nodes)/`, true],
  ['!(item =~ /pods$/)', false],
  ['off =~ /undefined/', false],
  ['path in paths', true],
  ['view in paths', false],
  ['path in off', false],
])('the condition %s is %s', (clause, expected) => {
  expect(holds(clause, (key) => keys[key])).toBe(expected);
});

test.each(['', 'on &&', '(on', 'count > 1', 'path not in paths', 'on & on'])('rejects the condition "%s"', (clause) => {
  expect(() => holds(clause, () => true)).toThrow('cannot read the condition');
});

test('reads every condition of the extension', () => {
  const clauses = [...JSON.stringify(contributes).matchAll(/"(?:when|enablement)":("(?:\\.|[^"\\])*")/g)];
  expect(clauses.length).toBeGreaterThan(100);
  for (const [, clause = ''] of clauses)
    expect(() => holds(JSON.parse(clause) as string, () => undefined)).not.toThrow();
});

function createTable(): CommandTable {
  const table = new CommandTable([
    { id: 'late', title: 'Late', menus: [{ menu: 'row', group: '1_a@10' }] },
    { id: 'early', title: 'Early', palette: 'active', menus: [{ menu: 'row', group: '1_a@2' }] },
    { id: 'button', title: 'Button', palette: false, menus: [{ menu: 'row', when: 'item == pod', group: 'inline' }] },
    { id: 'end', title: 'End', enablement: 'kubelab.exam', isForExams: true },
    { id: 'unregistered', title: 'Unregistered' },
  ]);
  for (const id of ['late', 'early', 'button', 'end']) table.register(id, (argument: string) => `${id} ${argument}`);
  return table;
}

test('the list of commands follows the context, and keeps only those for exams during one', async () => {
  const table = createTable();
  const labels = (): string[] => table.palette({}).map(({ label }) => label);
  expect(labels()).toEqual(['Late']);
  await table.execute('setContext', 'active', true);
  expect(labels()).toEqual(['Late', 'Early']);
  await table.execute('setContext', 'kubelab.exam', 'exam');
  expect(labels()).toEqual(['End']);
});

test('a menu has buttons first, then groups in order, and passes its row on', async () => {
  const run = (item: string) =>
    Promise.all(
      createTable()
        .menu('row', { item }, 'web')
        .map((choice) => Promise.resolve(choice.run())),
    );
  expect(await run('pod')).toEqual(['button web', 'early web', 'late web']);
  expect(await run('node')).toEqual(['early web', 'late web']);
});

test('rejects an unknown command, and a second one with the same id', async () => {
  await expect(createTable().execute('other')).rejects.toThrow('The page has no command other.');
  expect(() => createTable().register('late', () => 1)).toThrow('already exists');
});
