// Tests `kubelab shell` with scripts, with a user who types, and with wrong arguments.
import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { PassThrough } from 'node:stream';
import { afterAll, describe, expect, test } from 'vitest';
import { type Screen, type ScreenListener, screenOf } from '../host/node/shell-streams.ts';
import { parseArguments } from './arguments.ts';
import { shell } from './shell.ts';

const root = mkdtempSync(path.join(tmpdir(), 'kubelab-shell-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

function written(name: string, content: string | Uint8Array): string {
  const file = path.join(root, name);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, content);
  return file;
}

async function kubelab(
  words: readonly string[],
  screen?: Screen,
): Promise<{ code: number; stdout: string; stderr: string }> {
  const args = parseArguments(['shell', '--nodes', '1', ...words]);
  if (args.command !== 'shell') return { code: 1, stdout: '', stderr: args.command === 'wrong' ? args.problem : '' };
  const printed = { stdout: '', stderr: '' };
  const output = {
    out: (line: string) => void (printed.stdout += line),
    err: (line: string) => void (printed.stderr += `${line}\n`),
  };
  const code = await shell(args, output, {
    write: (stream, bytes) => void (printed[stream] += bytes),
    isClosed: () => printed.stdout.includes('enough'),
    screen: () => screen,
  });
  return { code, ...printed };
}

describe('a script', () => {
  test('runs in simulated time with copies of the files, keeps both streams apart, and gives its exit code', async () => {
    written('app/deep/.bytes', new Uint8Array([0, 255, 10]));
    written('app/.git/HEAD', '');
    const folder = path.dirname(written('app/nodes.sh', '#!/bin/sh\nkubectl get nodes -o name\n'));
    symlinkSync(root, path.join(folder, 'outside'), 'junction');
    const script = written(
      'a.sh',
      'ls -A\r\nsleep 60; ./nodes.sh\r\ncat deep/.bytes; rm -r deep; touch new; echo no >&2; exit 7\r\n',
    );
    expect(await kubelab([script, '--preset', 'kubeadm', '--files', folder])).toEqual({
      code: 7,
      stdout: 'deep\nnodes.sh\nnode/control-plane\nnode/node-1\n\0\xff\n',
      stderr: `warning: "${path.join(folder, 'outside')}" is not copied, because it is a link\nno\n`,
    });
    expect(readdirSync(folder).sort()).toEqual(['.git', 'deep', 'nodes.sh', 'outside']);
  });

  test('gets nodes of the chosen size', async () => {
    const script = written('size.sh', 'kubectl get node node-1 -o jsonpath={.status.capacity}; ssh node-1 nproc');
    const { stdout } = await kubelab([script, '--node-cpus', '2', '--node-memory', '1.5Gi']);
    expect(stdout).toMatch(/"cpu":"2".*"memory":"1536Mi".*\}2\n$/);
  });

  test("runs the images that the course's repository describes, also from one of its labs", async () => {
    written('course/.git/HEAD', '');
    written('course/.kubelab/images/demo.yaml', 'image: teacher/demo\nports: [80]\npage: Described\n');
    const script = written(
      'course/labs/one/run.sh',
      'kubectl run demo --image=teacher/demo; sleep 30; kubectl exec demo -- curl -s localhost',
    );
    expect(await kubelab([script, '--files', path.dirname(script)])).toMatchObject({
      stdout: expect.stringContaining('Described'),
      stderr: '',
    });
  });

  test('names the flag that allows downloads, and rejects wrong addresses', async () => {
    const script = written('download.sh', 'kubectl apply -f https://files.test/a.yaml');
    expect((await kubelab([script])).stderr).toContain(
      'To download from the real files.test, start kubelab with --allow-downloads.',
    );
    expect((await kubelab([script, '--allow-address', 'a.test'])).stderr).toBe(
      '--allow-address needs --allow-downloads',
    );
    expect((await kubelab([script, '--allow-address', 'a.test:443'])).stderr).toContain(
      'without a port, not "a.test:443"',
    );
  });

  test('is stopped when nothing reads its output any more', async () => {
    expect(await kubelab([written('b.sh', 'while true; do echo enough; sleep 1; done')])).toEqual({
      code: 124,
      stdout: 'enough\n',
      stderr: 'The script was stopped, because it has lost the reader of its output.\n',
    });
  });
});

test('wrong arguments get one sentence, before a cluster starts', async () => {
  const large = written('large/file', '');
  truncateSync(large, 16_000_001);
  const [missing, binary] = [path.join(root, 'missing'), written('binary', '\0')];
  const cases = [
    [['a.sh', 'b.sh'], 'name one script, not also "b.sh"'],
    [[missing], `error: the script "${missing}" does not exist\n`],
    [[binary], `error: "${binary}" is not a script: it has binary data\n`],
    [['--files', binary], `error: --files takes a folder, and "${binary}" is none\n`],
    [
      ['--files', path.dirname(large)],
      `error: "${path.dirname(large)}" is too large: its files have more than 16 MB together\n`,
    ],
  ] as const;
  for (const [words, stderr] of cases) expect(await kubelab(words)).toEqual({ code: 1, stdout: '', stderr });
});

test('a user types, resizes the window, ends a command with Ctrl-C, and gets the terminal back', async () => {
  let [shown, columns, isTaken] = ['', 80, false];
  let listener: ScreenListener | undefined;
  const steps: [shown: string, act: () => void][] = [
    ['$ ', () => listener?.onKeys('cat note; k get nodes -o name; sleep 1000\r')],
    ['copied\r\nnode/node-1\r\n', () => listener?.onKeys('\x03')],
    ['$ ', () => ((columns = 50), listener?.onResize(), listener?.onKeys('stty size\r'))],
    ['24 50\r\n', () => listener?.onKeys('exit 3\r')],
  ];
  const react = (): void => {
    if (!isTaken || steps[0] === undefined || !shown.includes(steps[0][0])) return;
    shown = '';
    steps.shift()?.[1]();
  };
  const screen: Screen = {
    size: () => ({ columns, rows: 24 }),
    draw: (text) => ((shown += text), queueMicrotask(react)),
    take: (given) => ((listener = given), (isTaken = true), queueMicrotask(react), () => (isTaken = false)),
  };
  const { code } = await kubelab(['--files', path.dirname(written('typed/note', 'copied\n'))], screen);
  expect({ code, isTaken, left: steps.length }).toEqual({ code: 3, isTaken: false, left: 0 });
});

test('the real terminal gets no command for its clipboard, and leaves raw mode and the screen of an editor at the end', () => {
  const modes: boolean[] = [];
  const input = Object.assign(new PassThrough(), {
    setRawMode: (isRaw: boolean): unknown => (modes.push(isRaw), input),
  });
  const output = new PassThrough({ encoding: 'utf8' });
  const screen = screenOf(input as unknown as NodeJS.ReadStream, output as unknown as NodeJS.WriteStream);
  const before = process.listenerCount('SIGTERM');
  const giveBack = screen.take({ onKeys() {}, onResize() {}, onEnd() {} });
  screen.draw('\x1b[?1049ha\x1b]52;c;aGk=\x07b');
  giveBack();
  expect(output.read()).toBe('\x1b[?1049hab\x1b[?1049l\x1b[0m\x1b[?25h\x1b[?2004l');
  expect([modes, process.listenerCount('SIGTERM')]).toEqual([[true, false], before]);
});

test('the config of a project cannot allow a download', () => {
  written('project/.kubelab/config.yaml', 'flags: {try: {allow-downloads: true, download-cache: c.json}}');
  const args = parseArguments(['try', path.join(root, 'project')]);
  expect(args).toMatchObject({ downloads: { isAllowed: false, cacheFile: undefined } });
});
