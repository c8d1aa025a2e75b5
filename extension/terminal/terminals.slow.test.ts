// Tests the terminals of the simulated computer in a window: their shell, their history, and the files that they change
// and open.
import { existsSync, readdirSync, symlinkSync } from 'node:fs';
import { expect, test } from 'vitest';
import { scenariosIn, withUser } from '../test/stand-in/scenario.ts';
import { EndOfLine, Range } from '../test/stand-in/values.ts';

const scenario = scenariosIn(import.meta.dirname);
const files = { 'a.txt': 'one\n', 'b.txt': 'two\n', 'docs/c.txt': 'three\n' };

scenario(
  'shell',
  'a terminal starts the cluster, and gets a new shell with each new one',
  { files, hasCluster: false },
  async (user) => {
    await user.does('opens a terminal, and types at once', () => {
      user.window.terminals.openProfile('kubelab.terminal');
      user.terminal.pty?.handleInput?.('echo early\r');
    });
    await user.runs('openKubelabTerminal');
    await user.types('stty size; kubectl get nodes -o name; ls');
    for (const [columns, rows] of [
      [150, 1],
      [0, 30],
      [90, 0],
    ] as const)
      user.terminal.pty?.setDimensions?.({ columns, rows });
    await user.types("stty size; printf '\\033]52;c;aGk=\\007done\\n'");
    expect(user.terminal.raw).not.toContain('\x1b]');
    await user.runs('stop');
    await user.does('presses a key', () => user.terminal.pty?.handleInput?.('x'));
    expect(user.app.lab.state).toBeNull();
    await user.types('');
    await user.types('stty size');
    await user.runs('reset');
    await user.types('exit');
    await user.runs('openKubelabTerminal', user.uri('docs'));
    await user.types('ls; history');
    await user.types('(sleep 2; touch late) & sleep 2; touch later');
    await user.does('closes the terminal', () => user.terminal.dispose());
    await user.waits(3);
    expect(readdirSync(user.uri('docs').fsPath)).toEqual(['c.txt']);
  },
);

scenario(
  'no-cluster',
  'a terminal says that no cluster runs if the start fails',
  { hasCluster: false, hasFolder: false },
  async (user) => {
    user.window.changeSetting('kubelab.workers', -1);
    await user.runs('openKubelabTerminal');
    user.window.changeSetting('kubelab.workers', 1);
    await user.runs('stop');
    await user.does('lets a lesson type', () => user.app.terminals.run('pwd\nls'));
    await user.waits(1);
    await user.does('closes all terminals', () => user.app.terminals.close());
  },
);

scenario(
  'history',
  'the history keeps the last 500 lines, without empty and repeated ones',
  { files },
  async (user) => {
    user.workspaceState.set('terminalHistory', [7, ...Array.from({ length: 498 }, (_, index) => `echo ${index}`)]);
    user.window.files.folders = [user.uri('docs'), user.uri('')];
    await user.opens('a.txt');
    await user.runs('openKubelabTerminal');
    await user.does('presses the up key', () => user.terminal.pty?.handleInput?.('\x1b[A\r'));
    for (const line of ['true', 'true', 'for n in 1\r\rdo :; done']) await user.quietly(() => user.types(line));
    const history = user.workspaceState.get('terminalHistory') as readonly string[];
    expect([history.length, history[0], ...history.slice(-4)]).toEqual([
      500,
      'echo 1',
      'echo 497',
      'true',
      'for n in 1',
      'do :; done',
    ]);
    await user.closesTab();
    await user.runs('openKubelabTerminal');
    await user.does('lets a lesson type into the newest terminal', () => user.app.terminals.run('ls'));
    await user.does('closes the terminal of shop', () => user.app.terminals.close(user.uri('')));
    expect(user.window.terminals.all.map(({ exitStatus }) => exitStatus !== undefined)).toEqual([true, false]);
  },
);

scenario(
  'real-files',
  'commands see unsaved text, change open documents, and use the trash',
  { files },
  async (user) => {
    await user.runs('undoFileChanges');
    await user.opens('a.txt');
    await user.runs('openKubelabTerminal');
    await user.types('cat a.txt; echo saved > a.txt');
    user.seesText();
    await user.replaces('saved', 'unsaved');
    await user.types('cat a.txt; rm a.txt');
    await user.replaces('unsaved', 'newer');
    await user.types("printf 'crlf\\r\\n' >> a.txt");
    expect([user.read('a.txt'), user.editor.document.isDirty]).toEqual(['newer\r\ncrlf\r\n', false]);
    await user.replaces('newer', 'newest');
    await user.types('echo lf > a.txt');
    expect(user.read('a.txt')).toBe('lf\n');
    await user.types('rm b.txt');
    await user.runs('undoFileChanges');
    expect(user.read('b.txt')).toBe('two\n');
    user.window.files.hasTrash = false;
    await user.types('rm b.txt');
    user.window.files.hasTrash = true;
    user.window.env.remoteName = 'ssh-remote';
    await user.types('rm -r docs; mkdir new');
    await user.types('kubelab undo-files');
    expect([user.read('.kubelab-trash/b.txt'), user.read('docs/c.txt')]).toEqual(['two\n', 'three\n']);
    await user.types('rm -r *');
    await user.answers('Remove Files').types('rm -r *');
    await user.writes('a.txt', 'new\n');
    symlinkSync(user.uri('.kubelab-trash').fsPath, user.uri('docs').fsPath, 'junction');
    await user.runs('undoFileChanges');
  },
);

scenario(
  'edit',
  'vi opens a real file or a copy, and waits until its tab is closed',
  { files: { ...files, empty: '' } },
  async (user) => {
    await user.runs('openKubelabTerminal');
    await user.types('vi a.txt; cat a.txt');
    await user.replaces('one', 'edited');
    await user.saves();
    await user.opens('b.txt');
    await user.waits(1);
    await user.closesTab('a.txt');
    await user.waits(1);
    user.window.documents.defaultEol = EndOfLine.CRLF;
    await user.types('touch /tmp/nul; vi /tmp/nul; od -c /tmp/nul');
    user.editor.document.edit([{ range: new Range(0, 0, 0, 0), newText: 'ä\n' }]);
    await user.saves();
    await user.closesTab();
    await user.waits(1);
    expect(readdirSync(user.installation.path('global-storage/edited'))).toEqual([]);
    await user.types("printf 'a\\r\\nb\\r\\n' > crlf; vi crlf");
    expect(user.editor.document.getText()).toBe('a\r\nb\r\n');
    await user.closesTab();
    await user.waits(1);
    user.window.isTrusted = false;
    await user.types('echo withheld > docs/c.txt; vi docs/c.txt; echo too late');
    user.seesText();
    await user.quietly(() => user.runs('reset'));
    await user.closesTab();
    await user.waits(1);
  },
);

scenario(
  'virtual-folder',
  'a terminal changes a virtual workspace through the file system of the editor',
  { files },
  async (user) => {
    // A junction needs no special rights on Windows.
    symlinkSync(user.uri('docs').fsPath, user.uri('link').fsPath, 'junction');
    user.window.files.folders = [user.uri('').with({ scheme: 'vscode-vfs' })];
    await user.runs('openKubelabTerminal');
    await user.types('cat a.txt docs/c.txt; mkdir new; mv a.txt new/; echo 2 > b.txt');
    expect([user.read('new/a.txt'), user.read('b.txt'), existsSync(user.uri('a.txt').fsPath)]).toEqual([
      'one\n',
      '2\n',
      false,
    ]);
    await user.writes('b.txt', 'from outside\n');
    await user.types('cat b.txt; mkdir empty');
    expect(readdirSync(user.uri('empty').fsPath)).toEqual([]);
  },
);

test('the keys of bash are taken from VS Code only while a simulated shell is active', () =>
  withUser({ files }, async (user) => {
    const { terminals, screen } = user.window;
    await user.runs('openKubelabTerminal');
    const [own, real] = [user.terminal, terminals.window.createTerminal({ name: 'bash' })];
    for (const terminal of [real, own, real, own])
      await user.does('goes to a terminal', () => terminals.activate(terminal));
    expect(screen.lines.flatMap((line) => /shellIsActive = (\w+)/.exec(line)?.[1] ?? [])).toEqual([
      'true',
      'false',
      'true',
    ]);
  }));
