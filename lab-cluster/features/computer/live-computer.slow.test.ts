// Tests the terminals of the user's computer and the programs that need one. The test plays the editor and runs the
// cluster.
import { beforeAll, describe, expect, test } from 'vitest';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { createDirectLink } from './direct-link.ts';
import { LiveComputer, type Needs } from './live-computer.ts';
import type { FileUpdate, FolderName, TerminalAnswer, TerminalChange, TerminalQuestion } from './terminal-messages.ts';

let cluster: Cluster;
beforeAll(() => {
  cluster = bootedCluster({ workers: 1 });
});

/** A computer with terminal 1 in the shared folder `shop`. */
class Editor {
  readonly computer: LiveComputer;
  /** The editor sends these with its next answer. */
  readonly updates: FileUpdate[] = [];
  readonly questions: TerminalQuestion[] = [];
  readonly events: TerminalChange[] = [];
  printed = '';
  needs: Needs | undefined;
  /** For questions other than `sync`. */
  answer: TerminalAnswer = {};
  readonly problems: string[] = [];
  readonly #posted: TerminalChange[] = [];

  constructor() {
    let number = 0;
    this.computer = new LiveComputer({
      link: createDirectLink(cluster),
      post: (_, change) => this.#posted.push(change),
      onPrinted: (text) => (this.printed += text),
      nextNumber: () => ++number,
    });
    this.computer.follow(cluster);
    this.open(1, { key: 'a', name: 'shop' });
  }

  open(terminal: number, folder?: FolderName): string {
    this.computer.open(terminal, { columns: 200, rows: 24, history: ['echo earlier'], ...(folder && { folder }) });
    return this.pass(0);
  }

  /** Returns what the terminals have shown, without styles. The cluster runs for `ms`. */
  pass(ms: number): string {
    let shown = '';
    const endUs = cluster.nowUs + ms * 1000;
    for (let quiet = 0; quiet < 2 || cluster.nowUs < endUs; quiet++) {
      if (quiet >= 2) cluster.runUntil(Math.min(endUs, cluster.nowUs + 20_000));
      this.computer.follow(cluster);
      this.needs = this.computer.run(() => true);
      if (this.needs.work !== 'none') quiet = 0;
      for (const change of this.#posted.splice(0)) {
        quiet = 0;
        if (change.type === 'output') shown += change.text;
        else if (change.type === 'question') this.#reply(change.number, change.question);
        else if (change.type !== 'paths') this.events.push(change);
      }
    }
    return shown.replace(/\x1b\[[\d;?]*[a-zA-Z]|\r/g, '');
  }

  type(keys: string, ms = 0, terminal = 1): string {
    this.computer.terminal(terminal)?.type(keys);
    return this.pass(ms);
  }

  /** Returns what stands between the typed line and the next prompt. */
  run(line: string, ms = 0, terminal = 1): string {
    return this.type(`${line}\r`, ms, terminal).replace(/^.*\n|[^\n]* \$ $/g, '');
  }

  script(text: string, ms = 0): string {
    this.computer.terminal(1)?.typeScript(text);
    return this.pass(ms);
  }

  get lines(): readonly string[] {
    return this.events.map((event) => (event.type === 'line' ? `${event.exitCode} ${event.line}` : event.type));
  }

  #reply(number: number, question: TerminalQuestion): void {
    this.questions.push(question);
    this.computer.answer(
      number,
      question.type === 'sync' ? { updates: this.updates.splice(0), problems: this.problems.splice(0) } : this.answer,
    );
  }
}

describe('a terminal', () => {
  test('runs a shell in a container while the cluster is paused, and gets its keys back', () => {
    const editor = new Editor();
    expect(editor.type('docker run --rm -it busybox\r')).toMatch(/\/ # $/);
    expect(editor.type('echo $((6 * 7)) $$\r')).toMatch(/\n42 1\n\/ # $/);
    editor.type('sleep 100\r');
    expect(editor.type('\x03')).toMatch(/\/ # $/);
    editor.type('exit 3\r');
    expect(editor.run('echo $?; docker ps -aq')).toBe('3\n');
  });

  test('greets the user, and starts in its shared folder or at home', () => {
    const editor = new Editor();
    expect(editor.open(2)).toBe('A simulated computer with kubectl (or k), helm, curl and ssh.\n~ $ ');
    editor.open(3, { key: 'a', name: 'other' });
    editor.open(4, { key: 'b', name: '../shop' });
    editor.open(5, { key: 'c', name: 'shop' });
    editor.open(6, { key: 'd', name: '.' });
    const folders = [1, 2, 3, 4, 5, 6].map((terminal) => editor.run('pwd', 0, terminal).trim());
    expect(folders).toEqual(['/root/shop', '/root', '/root/shop', '/root/shop-2', '/root/shop-3', '/root/workspace']);
  });

  test('keeps the .bashrc of the user', () => {
    const editor = new Editor();
    editor.run("echo 'echo mine' > ~/.bashrc");
    expect(editor.open(2)).toContain('\nmine\n');
  });

  test('reports each line with its exit code, and tells lessons only what commands print', () => {
    const editor = new Editor();
    editor.type('\x1b[A\r');
    expect(editor.run('printf open; false')).toBe('open\n');
    expect([editor.lines, editor.printed]).toEqual([['0 echo earlier', '1 printf open; false'], 'earlier\nopen']);
  });

  test('sends a character only when all its bytes are there', () => {
    const editor = new Editor();
    expect(editor.run("printf 'a\\342\\202'; sleep 1; printf '\\254'")).toBe('a');
    expect(editor.pass(1000)).toBe('€\nshop $ ');
  });

  test('sleeps in the time of the cluster, and says how long', () => {
    const editor = new Editor();
    editor.run('sleep 2', 500);
    expect([editor.needs, editor.lines]).toEqual([{ work: 'none', waitUs: 1_500_000 }, []]);
    editor.pass(1500);
    expect([editor.needs, editor.lines]).toEqual([{ work: 'none', waitUs: undefined }, ['0 sleep 2']]);
  });

  test.each([
    ['yes', 'flood'],
    ['while :; do :; done', 'now'],
  ])('"%s" leaves work (%s) for later, and ends with Ctrl-C', (line, work) => {
    const editor = new Editor();
    editor.run(`read; ${line}`);
    editor.computer.terminal(1)?.type('\r');
    expect(editor.computer.run(() => true).work).toBe(work);
    editor.type('\x03');
    expect(editor.lines.at(-1)).toBe(`130 read; ${line}`);
  });

  test('says once for each command that the cluster is paused', () => {
    const editor = new Editor();
    const pause = (): string => {
      editor.computer.notePause();
      return editor.pass(0);
    };
    const note = ' *  The cluster is paused. This command continues when you resume or step.\n';
    expect(pause()).toBe('');
    editor.run('printf a; sleep 1');
    expect([pause(), pause()]).toEqual([`\n${note}`, '']);
    editor.pass(1000);
    editor.run('sleep 1');
    expect(pause()).toBe(note);
  });

  test('completes the arguments of kubelab and ssh, and files that the editor has just made', () => {
    const editor = new Editor();
    editor.updates.push({ path: 'fresh.yaml', entry: '' });
    editor.type('echo fre\t\r');
    editor.type('kubelab mach\t-h\r');
    editor.type('ssh no\t-Z\r');
    expect(editor.lines).toEqual(['0 echo fresh.yaml ', '0 kubelab machine -h', '255 ssh node-1 -Z']);
  });

  test('ends its jobs when it closes, and drops its folder when nothing uses that', () => {
    const editor = new Editor();
    editor.open(2);
    editor.open(3, { key: 'b', name: 'kept' });
    editor.run('cd', 0, 3);
    editor.run('sleep 99 & touch a');
    editor.run('exit');
    expect([editor.lines.at(-1), editor.computer.terminal(1), editor.needs?.waitUs]).toEqual([
      'exit',
      undefined,
      undefined,
    ]);
    expect(editor.run('echo *; cd kept', 0, 2)).toBe('kept\n');
    editor.computer.close(3);
    expect(editor.run('echo ~/*', 0, 2)).toBe('/root/kept\n');
    expect(editor.computer.isInUse).toBe(true);
    editor.computer.close(2);
    editor.computer.close(2);
    editor.pass(0);
    expect([editor.computer.isInUse, editor.lines.filter((line) => line === 'exit').length]).toEqual([false, 3]);
  });

  test('gets the first kubeconfig back, and cannot open without a shell', () => {
    const editor = new Editor();
    editor.run('k config set-context --current --namespace=old');
    editor.computer.resetKubeconfig();
    expect(editor.run('grep -c old ~/.kube/config; rm /bin/bash /usr/bin/bash 2>/dev/null')).toBe('0\n');
    expect(() => editor.open(2)).toThrow('The simulated computer has lost its shell.');
  });

  test('switching the computer off ends its programs', () => {
    const editor = new Editor();
    editor.run('sleep 99');
    editor.computer.switchOff();
    editor.pass(0);
    expect(editor.needs?.waitUs).toBeUndefined();
  });
});

describe('a script', () => {
  test('replaces what the user has begun to type, and no command reads its later lines', () => {
    const editor = new Editor();
    editor.type('half');
    editor.script("timeout 1 cat\r\necho 'a\tb'\n", 1000);
    expect([editor.lines, editor.printed]).toEqual([['124 timeout 1 cat', "0 echo 'a\tb'"], 'a\tb\n']);
  });

  test('waits for a command that still runs, and survives the Ctrl-C that ends it', () => {
    const editor = new Editor();
    editor.run('sleep 99');
    expect(editor.script('true')).toBe(
      ' *  The new command waits for the one that still runs. Ctrl+C ends that one.\n',
    );
    editor.type('\x03');
    expect(editor.lines).toEqual(['130 sleep 99', '0 true']);
  });

  test('ends with Ctrl-C once it has begun', () => {
    const editor = new Editor();
    editor.script('sleep 99\ntrue');
    editor.type('\x03');
    expect(editor.lines).toEqual(['130 sleep 99']);
  });

  test('goes to the shell of a node at once', () => {
    const editor = new Editor();
    editor.run('ssh node-1', 200);
    expect(editor.script('hostname\nexit 3', 200)).toMatch(/\nnode-1\n.*\nConnection to node-1 closed\.\nshop \$ $/s);
    expect(editor.lines).toEqual(['3 ssh node-1']);
  });
});

describe('an editor in the terminal', () => {
  test('opens for kubectl edit after the switch, and answers while no time passes', () => {
    const editor = new Editor();
    editor.run('export KUBELAB_EDITOR=terminal; k create configmap edited --from-literal=size=small', 200);
    expect(editor.run('k edit configmap edited', 200)).toContain('size: small');
    expect(editor.type('/small\rcwlarge\x1b')).toContain('size: large');
    expect(editor.script('echo no command of vi')).toBe('Leave the editor first, then run the command again.');
    expect(editor.type(':wq\r', 200)).toBe('configmap/edited edited\nshop $ ');
    expect(editor.run('k get configmap edited -o yaml | yq .data.size', 200)).toBe('large\n');
  });

  test.each([
    ['vi', 'ia: 1\x1b:wq\r'],
    ['nano', 'a: 1\x18y\r'],
  ])('%s writes a file on a node, and says when a pause holds its keys', (program, keys) => {
    const editor = new Editor();
    editor.run(`ssh -qt node-1 ${program} /tmp/${program}.yaml`, 200);
    editor.type(keys);
    editor.computer.notePause();
    expect(editor.pass(0)).toBe('The cluster is paused. Your keys wait until you resume it.');
    editor.pass(200);
    expect(editor.run(`ssh node-1 yq .a /tmp/${program}.yaml`, 200)).toBe('1\n');
  });

  test('leaves the alternate screen when the connection ends', () => {
    const editor = new Editor();
    editor.run('timeout 1 ssh -t node-1 vi', 200);
    editor.pass(1500);
    expect(editor.script('echo back')).toBe('echo back\nback\nshop $ ');
  });
});

describe('shared files', () => {
  test('a change names the command that made it, and a problem of the editor becomes a note', () => {
    const editor = new Editor();
    editor.problems.push('a\x1b is too large');
    expect(editor.run(' touch a ')).toBe(' *  a? is too large\n');
    expect(editor.questions.slice(-2)).toMatchObject([
      { changes: [], command: { line: '' } },
      { changes: [{ path: 'a', entry: '' }], command: { line: 'touch a' } },
    ]);
  });

  test('a script with Windows line ends gets a note', () => {
    const editor = new Editor();
    editor.updates.push({ path: 'a.sh', entry: '# a\r\n' });
    expect(editor.run('bash a.sh')).toMatch(/^ \* {2}a\.sh has Windows line ends, so bash cannot run it correctly\./);
  });

  test('vi opens a shared file after the editor has it, and takes over what the user saved', () => {
    const editor = new Editor();
    expect(editor.run('echo a > f; vi +1 f')).toBe(
      ' *  f is open in the editor. Save it and close its tab to continue.\n',
    );
    expect(editor.questions.slice(-3)).toMatchObject([
      { type: 'sync', changes: [{ path: 'f' }] },
      { type: 'editFile', folder: 'a', path: 'f', content: 'a\n' },
      { type: 'sync', changes: [] },
    ]);
    expect(editor.lines).toEqual(['0 echo a > f; vi +1 f']);
  });

  test('nano edits a copy of any other file', () => {
    const editor = new Editor();
    editor.answer = { content: 'saved\n', problems: ['the tab broke'] };
    expect(editor.run('/usr/bin/nano /tmp/new /tmp/second; echo $?; cat /tmp/new')).toMatch(
      /^[^\n]*\nnano: the tab broke\n1\nsaved\n$/,
    );
    expect(editor.questions.filter(({ type }) => type !== 'sync')).toEqual([
      { type: 'editCopy', name: 'new', content: '' },
    ]);
  });

  test.each([
    ['vim -R', 'vim: name a file, for example: vim pod.yaml'],
    ['code no/file', 'code: no/file: No such file or directory'],
    ['vi /dev/null', 'vi: /dev/null is not a regular file'],
    ['vi a </dev/null 2>&1 | cat', 'vi: this editor needs a terminal'],
    ['kubelab undo-files now', 'error: undo-files takes no arguments'],
    ['kubelab undo-files </dev/null 2>&1 | cat', 'error: undo-files needs a terminal of the editor'],
  ])('"%s" says why it fails', (line, problem) => {
    expect(new Editor().run(line)).toBe(`${problem}\n`);
  });

  test('kubelab undo-files sends pending changes first, shows the report, and fails if the editor has a problem', () => {
    const editor = new Editor();
    editor.answer = { report: ['Restored a.'] };
    expect(editor.run('touch b; kubelab undo-files; echo $?')).toBe(' *  Restored a.\n0\n');
    expect(editor.questions.slice(-3)).toMatchObject([
      { changes: [{ path: 'b' }] },
      { type: 'undo' },
      { type: 'sync' },
    ]);
    editor.answer = { problems: ['Nothing to undo.'] };
    expect(editor.run('kubelab undo-files; echo $?')).toBe(' *  Nothing to undo.\n1\n');
  });
});

test.each([
  ['crictl version >/dev/null', 'crictl runs on node-1. Choose another node with: crictl --node NAME\n'],
  ['ssh -t node-1 tty', '/dev/pts/0\nConnection to node-1 closed.\n'],
  ['ssh -qt node-1 tty', '/dev/pts/0\n'],
  ['ssh -tT node-1 tty', 'not a tty\n'],
  ['ssh -tn node-1 tty', 'not a tty\n'],
  ['ssh node-1 tty', 'not a tty\n'],
])('"%s" in a terminal', (line, shown) => {
  expect(new Editor().run(line, 300)).toBe(shown);
});

describe('a terminal on a node', () => {
  test('runs the pasted line after `ssh NODE COMMAND`', () => {
    const editor = new Editor();
    editor.type('ssh node-1 hostname\recho next\r', 200);
    expect(editor.lines).toEqual(['0 ssh node-1 hostname', '0 echo next']);
  });

  test('runs a shell in a container with crictl, and loses no key after it', () => {
    const editor = new Editor();
    editor.run('kubectl run inner --image=busybox:1.36 -- sleep 999', 4000);
    editor.run('ssh node-1', 400);
    editor.type('crictl exec -it $(crictl ps -q --name inner) sh\r', 200);
    expect(editor.type('hostname\r', 100)).toBe('hostname\ninner\n/ # ');
    editor.type('exit\r', 100);
    expect(editor.type('hostname\r', 100)).toBe('hostname\nnode-1\nroot@node-1:~# ');
  });

  test('installs and loads the drop-in that the editor of `systemctl edit` leaves', () => {
    const editor = new Editor();
    const write = `printf '#!/bin/sh\\nprintf "[Unit]\\\\nDescription=mine" > $1' > e; chmod +x e`;
    editor.run('ssh node-1', 400);
    const shown = editor.type(
      `${write}; EDITOR=./e systemctl edit kubelet; systemctl show kubelet -p Description\r`,
      200,
    );
    expect(shown).toContain('\nDescription=mine\n');
  });
});

test('saves nothing of a shared folder after its terminal has closed, not even a symbolic link', () => {
  const editor = new Editor();
  editor.run('ln -s a b; touch ~/note');
  editor.computer.close(1);
  editor.pass(0);
  expect(
    editor.computer
      .save()
      .files.map(([path]) => path)
      .filter((path) => /shop|note/.test(path)),
  ).toEqual(['/root/note']);
});
