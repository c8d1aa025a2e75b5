// Tests what vi shows, and how it uses its terminal and files. `testing/vim/` compares its commands with Vim.
import { describe, expect, test } from 'vitest';
import { LEAVE_ALTERNATE_SCREEN } from '../../../base/text/alternate-screen.ts';
import { toBytes } from '../../bytes.ts';
import { runCommand } from '../../testing.ts';
import { EditorRun } from '../testing.ts';

const TEXT = 'kind: Pod\nspec:\n  replicas: 2 # two\n';

function vim(text = TEXT, more: Readonly<Record<string, string>> = {}, ...words: readonly string[]): EditorRun {
  return new EditorRun(['vim', ...words, 'a.yaml'], { files: { '/tmp/a.yaml': text, '/root/.viminfo': '', ...more } });
}

const lastRow = (run: EditorRun): string => run.rows.at(-1)?.replace(/ {2,}/g, ' | ') ?? '';

describe('the screen', () => {
  test('shows the file in colours, its size and the position', () => {
    const run = vim(TEXT, {}, '+3');
    expect(run.rows.slice(0, 4)).toEqual(['kind: Pod', 'spec:', '  replicas: 2 # two', '~']);
    expect(lastRow(run)).toBe('"a.yaml" 3L, 36B | 3,3 | All');
    expect(run.output).toContain('\x1b[0;36mreplicas\x1b[0;35m:\x1b[m \x1b[0;31m2\x1b[m \x1b[0;94m# two');
  });

  test('says how to leave at the first start only', () => {
    const run = new EditorRun(['sh', '-c', 'vi a; vi a']);
    expect(lastRow(run)).toBe('i types, Esc stops typing. Then :wq saves and leaves, :q! discards.');
    expect(lastRow(run.type(':q<CR>'))).toBe('"a" [New] | 0,0-1 | All');
  });

  test('draws only the changed rows, and all rows after a resize', () => {
    const run = vim().type('j');
    expect(run.type('x').output.match(/\[\d+H/g)).toEqual(['[2H']);
    run.act(() => run.terminal.resize(12, 5));
    expect(run.rows.slice(0, 4)).toEqual(['kind: Pod', 'pec:', '  replicas:', '2 # two']);
  });

  test('shows numbers, tabs, wide characters and control characters', () => {
    const run = vim(toBytes('\t日本\x1b[2J \n')).type(':set nu list<CR>$');
    expect(run.rows[0]).toBe('  1 ^I日本^[[2J $');
    expect(run.output).toContain('\x1b[1;16H');
  });

  test.each([
    ['i', '-- INSERT -- | 1,1 | All'],
    ['<C-V>jl', '-- VISUAL BLOCK -- | 2x2 | 2,2 | All'],
    ['x:q<CR>', 'E37: No write since last change (add ! to override) | 1,1 | All'],
    [':set tabstob=2<CR>', 'E518: Unknown option: tabstob=2 | 1,1 | All'],
    [':vsplit<CR>', 'kubelab does not simulate :vsplit | 1,1 | All'],
    [':set mouse=a<CR>', 'kubelab does not simulate the option mouse=a | 1,1 | All'],
    ['gq', 'kubelab does not simulate the command gq | 1,1 | All'],
    [':w /no/b<CR>', '"/no/b" E212: Can\'t open file for writing | 1,1 | All'],
    ['yy999999999p', 'E1240: Resulting text too long | 1,1 | All'],
    ['/\\(a*\\)*b<CR>', 'kubelab does not simulate patterns that repeat a choice or a repetition'],
  ])('answers %s on the last row', (keys, shown) => {
    expect(lastRow(vim().type(keys))).toBe(shown);
  });

  test('names the line of ~/.vimrc that fails, and applies the others', () => {
    const run = vim(TEXT, { '/root/.vimrc': '" mine\ninoremap jk <Esc>\nautocmd FileType yaml setlocal nu\n' });
    expect(run.rows.slice(-3)).toEqual([
      'line    2:',
      'kubelab does not simulate :inoremap',
      'Press ENTER or type command to continue',
    ]);
    expect(run.type('<CR>').rows[0]).toBe('  1 kind: Pod');
  });
});

describe('the terminal', () => {
  test.each(['TERM', 'KILL', 'HUP'] as const)('is restored after the signal %s', (signal) => {
    const run = vim().type('ix');
    run.signal(signal);
    expect([run.output.endsWith(LEAVE_ALTERNATE_SCREEN), run.terminal.isRaw, run.file('a.yaml')]).toEqual([
      true,
      false,
      TEXT,
    ]);
  });

  test('keeps the indent of a paste, also if its end mark arrives in two pieces', () => {
    const run = vim('a:\n').type('A<PasteStart><CR>  b:<CR>    c: 1\x1b[2').type('01~<Esc>ZZ');
    expect([run.file('a.yaml'), run.exitCode]).toEqual(['a:\n  b:\n    c: 1\n', 0]);
  });

  test('goes to the shell for :! and Ctrl-Z, and comes back', () => {
    const run = new EditorRun(['bash']).type('vim a<CR>').type('ihello<Esc>:w<CR>:!rev %<CR>');
    expect(run.rows.slice(0, 3)).toEqual(['olleh', '', 'Press ENTER or type command to continue']);
    expect(run.type('<CR>').type('<C-Z>').output).toMatch(/Stopped +vim a/);
    expect(run.type('fg<CR>').rows.slice(0, 2)).toEqual(['hello', '~']);
    expect(run.type(':q<CR>echo $((6*7))<CR>').output).toContain('42\r\n');
  });

  test('lets Ctrl-C end a macro that calls itself', () => {
    const run = vim().type('qalh@aq');
    run.act(() => ['@a', '\x03'].forEach((keys) => run.terminal.type(keys)));
    expect(run.type(':q<CR>').exitCode).toBe(0);
  });

  test('is not needed for commands, and vi ends without it', () => {
    const result = runCommand(['sh', '-c', 'vim -c %s/2/3/ -c wq a; cat a; vi a'], {
      files: { '/a': TEXT },
      toolkit: 'gnu',
    });
    const warnings = 'Vim: Warning: Output is not to a terminal\nVim: Warning: Input is not from a terminal\n';
    const stderr = `${warnings}${warnings}Vim: Error reading input, exiting...\nVim: Finished.\n`;
    expect(result).toMatchObject({ stdout: TEXT.replace('2', '3'), stderr, exitCode: 1 });
  });
});

describe('files', () => {
  test.each(['xa\r\nb\r\n', 'x\xe9\xff\0\n', toBytes('x😀e\u0301\n')])('keeps the bytes of %j', (text) => {
    expect(vim(text).type('xZZ').file('a.yaml')).toBe(text.slice(1));
  });

  test('writes with -R only after !', () => {
    const run = vim(TEXT, {}, '-R').type('dG:wq<CR>');
    expect([run.exitCode, run.file('a.yaml')]).toEqual([undefined, TEXT]);
    expect(run.type(':wq!<CR>').file('a.yaml')).toBe('');
  });

  test('changes 100,000 lines, and undoes that', () => {
    const text = 'a: 1\nb: 2\n'.repeat(50_000);
    const run = vim(text).type(':g/a/d<CR>').type('').type(':%s/2/3/<CR>:w b<CR>uuZZ').type('');
    expect([run.file('b') === 'b: 3\n'.repeat(50_000), run.file('a.yaml') === text, run.exitCode]).toEqual([
      true,
      true,
      0,
    ]);
  });
});
