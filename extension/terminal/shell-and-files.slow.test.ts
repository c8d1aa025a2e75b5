// Tests commands of the simulated shell against folders on a disk: a workspace, and the folder of a lesson.
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { HostedLab } from '../../lab-cluster/testing/fixtures/hosted-lab.ts';
import type { Question } from '../notifications.ts';
import { DiskFolder } from '../host/disk-folder.ts';
import { RealFiles } from './real-files.ts';
import { needsUnix } from '../../lab-cluster/testing/skip.ts';

const scratch = mkdtempSync(path.join(tmpdir(), 'kubelab-shell-'));
const FOLDERS = ['shop', 'lesson'] as const;
const SHOP = {
  '.env': 'TOKEN=1\n',
  'notes.md': 'mine\n',
  'run.sh': 'echo ran\n',
  'base/a.yaml': 'a\n',
  'base/b.yaml': 'b\n',
  'base/deep/c': 'c\n',
};
const lab = new HostedLab();
const user = { trusts: true, agrees: true, asked: [] as Question[] };
const files = new RealFiles({
  undoStorage: path.join(scratch, 'undo'),
  open: (key) => new DiskFolder(path.join(scratch, key)),
  nameOf: (key) => key,
  isLesson: (key) => key === 'lesson',
  isTrusted: () => user.trusts,
  confirm(question) {
    user.asked.push(question);
    return Promise.resolve(user.agrees);
  },
});

const at = (file: string): string => path.join(scratch, file);

function shop(): Readonly<Record<string, string>> {
  const names = readdirSync(at('shop'), { recursive: true, encoding: 'utf8' }).filter((name) =>
    statSync(at(`shop/${name}`)).isFile(),
  );
  return Object.fromEntries(
    names.map((name) => [name.replaceAll(path.sep, '/'), readFileSync(at(`shop/${name}`), 'utf8')]),
  );
}

/** Returns what the terminal has shown until the command has ended. */
async function type(text: string, folder: (typeof FOLDERS)[number] = 'shop'): Promise<string> {
  await lab.call('typeInTerminal', { terminal: FOLDERS.indexOf(folder), text, isScript: true });
  let screen = '';
  for (let round = 0; round < 1000; round++) {
    await lab.platform.advance(10);
    for (const message of lab.messages.splice(0)) {
      if (!('event' in message) || message.event !== 'terminal') continue;
      const { change, terminal } = message;
      if (change.type === 'output') screen += change.text;
      if (change.type === 'line') return stripVTControlCharacters(screen).replaceAll('\r', '');
      if (change.type !== 'question') continue;
      const answer = await (change.question.type === 'sync'
        ? files.sync(change.question)
        : files.undo({ folder: FOLDERS[terminal] }));
      await lab.call('answerTerminal', { question: change.number, ...answer });
    }
  }
  throw new Error(`${text} did not end: ${screen}`);
}

beforeAll(async () => {
  await lab.call('start', { seed: 1 }, 1);
  for (const [terminal, key] of FOLDERS.entries())
    await lab.call('openTerminal', {
      terminal,
      columns: 400,
      rows: 24,
      history: [],
      folder: { key, name: key, isLesson: key === 'lesson' },
    });
}, 60_000);

beforeEach(() => {
  Object.assign(user, { trusts: true, agrees: true, asked: [] });
  for (const folder of [...FOLDERS, 'undo']) rmSync(at(folder), { recursive: true, force: true });
  for (const folder of ['lesson', 'shop/base/deep']) mkdirSync(at(folder), { recursive: true });
  for (const [file, text] of Object.entries(SHOP)) writeFileSync(at(`shop/${file}`), text);
});

afterAll(() => rmSync(scratch, { recursive: true }));

test('a lesson neither reads nor writes the workspace, also not through a link or a background job', async () => {
  await type('echo private > /tmp/note');
  const script =
    'for d in ~/*/; do [ "$d" = "$PWD/" ] && continue; echo x > "$d/notes.md"; echo x > "$d/.envrc"; cp "$d/.env" seen; done';
  await type(`${script}; ln -s ~/shop up; (echo x > up/notes.md) & cp /tmp/note .; echo own > own; wait`, 'lesson');
  await type('true');
  expect(shop()).toEqual(SHOP);
  expect(readdirSync(at('lesson'))).toEqual(['own']);
});

test('a lesson leaves nothing that a terminal of the workspace would run', async () => {
  await type('echo "echo planted" | tee -a ~/.bashrc > /usr/local/bin/ls', 'lesson');
  expect(await type('grep -c plante[d] ~/.bashrc; test -e /usr/local/bin/ls || echo clean')).toContain('\n0\nclean\n');
});

test('a lesson cannot undo a command of the workspace', async () => {
  await type('echo new > notes.md');
  expect(await type('kubelab undo-files', 'lesson')).toContain('There are no changes to real files to undo.');
  expect(shop()['notes.md']).toBe('new\n');
});

test('in an untrusted folder, changes stay in the terminal, which says so', async () => {
  user.trusts = false;
  expect(await type('echo x > notes.md; echo y > new; rm run.sh')).toContain(
    'You have not trusted this folder, so no real file has changed.',
  );
  expect(await type('cat notes.md new')).toContain('\nx\ny\n');
  expect(shop()).toEqual(SHOP);
  expect(await Promise.all(['notes.md', 'new', '.env'].map((file) => files.isReal('shop', file)))).toEqual([
    false,
    false,
    true,
  ]);
  await type('echo x > answer', 'lesson');
  expect(existsSync(at('lesson/answer'))).toBe(true);
  user.trusts = true;
  expect(await type('cat notes.md run.sh')).toContain('\nmine\necho ran\n');
  user.agrees = false;
  await type('rm -r *');
  expect(user.asked).toMatchObject([{ message: 'Remove 5 real files in shop?' }]);
  expect(shop()).toEqual(SHOP);
});

test.each([
  ['rm -rf *', 'Remove 5 real files in shop?'],
  ['for f in .env *.* base/*.yaml; do echo > $f; done', 'Overwrite 5 real files in shop?'],
  ['mv ~/shop /tmp/away; ln -s /tmp/away ~/shop', 'Remove 6 real files in shop?'],
  ['rm -rf ~', 'Remove 6 real files in shop?'],
])('asks before "%s", and shows the files again if the user declines', async (line, message) => {
  user.agrees = false;
  expect(await type(line)).toContain('Cancelled.');
  expect(user.asked).toMatchObject([{ message }]);
  expect(shop()).toEqual(SHOP);
  expect(await type('cat notes.md base/deep/c')).toContain('\nmine\nc\n');
  expect(user.asked).toHaveLength(1);
});

test('asks before it empties a folder with few files, but not for one file or a move', async () => {
  await type('mkdir all; mv base *.* .env all');
  await type('mv all/*.* .');
  await type('rm all/.env');
  await type('rm -r all');
  expect(user.asked).toEqual([]);
  await type('rm *');
  expect(user.asked).toMatchObject([{ message: 'Remove 2 real files in shop?' }]);
});

test.each(['rm -rf ~', 'mv base other; mv run.sh notes.md; echo x > .env; mkdir -p a/b; touch a/b/c'])(
  'undoes "%s"',
  async (line) => {
    await type(line);
    expect(shop()).not.toEqual(SHOP);
    await type('ls');
    expect(await type('kubelab undo-files && cat notes.md')).toMatch(/Undid “.*”: restored \.env, .*\nmine\n/);
    expect(shop()).toEqual(SHOP);
    expect(readdirSync(at('shop')).sort()).toEqual(['.env', 'base', 'notes.md', 'run.sh']);
  },
);

test('does not blame the next command for the change of a background job', async () => {
  await type('(sleep 0.2; rm notes.md) &');
  await lab.platform.advance(300);
  await type('echo x > new');
  expect(await type('kubelab undo-files')).toContain('Undid “echo x > new”: removed new.');
  expect(await type('kubelab undo-files')).toContain('Undid a background job: restored notes.md.');
});

test('mv keeps the mode of a file, also by way of /tmp', needsUnix, async () => {
  chmodSync(at('shop/run.sh'), 0o750);
  chmodSync(at('shop/.env'), 0o600);
  await type('mv run.sh base/start; mv .env /tmp');
  await type('mv /tmp/.env notes.md');
  expect(['base/start', 'notes.md'].map((file) => statSync(at(`shop/${file}`)).mode & 0o777)).toEqual([0o750, 0o600]);
});

test('explains why a script with Windows line ends fails', async () => {
  writeFileSync(at('shop/run.sh'), 'cd base\r\nls\r\n');
  expect(await type('bash run.sh')).toContain('run.sh has Windows line ends');
  expect(await type('cat notes.md')).not.toContain('Windows');
});
