// Tests the terminals of the user's computer through the messages of a worker. The test plays the editor.
import { beforeEach, expect, test } from 'vitest';
import type { FileChange, FileUpdate, TerminalChange, TerminalQuestion } from '../index.ts';
import { HostedLab } from '../testing/fixtures/hosted-lab.ts';

let lab: HostedLab;
const POD = 'apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec: {containers: [{name: web, image: nginx}]}\n';
/** The editor sends these with its next answer. */
const updates: FileUpdate[] = [];
const written: FileChange[] = [];
const lines: Extract<TerminalChange, { type: 'line' }>[] = [];
let screen = '';

function answerTo(question: TerminalQuestion): object {
  if (question.type === 'editCopy') return { content: question.content.toUpperCase() };
  if (question.type !== 'sync') return {};
  written.push(...question.changes);
  return { updates: updates.splice(0) };
}

/** Lets real time pass, and returns what the terminal has shown meanwhile. */
async function pass(ms: number): Promise<string> {
  const before = screen.length;
  for (let round = 0; round < 20; round++) {
    await lab.platform.advance(ms / 20);
    for (const message of lab.messages.splice(0)) {
      if (!('event' in message) || message.event !== 'terminal') continue;
      const { change } = message;
      if (change.type === 'output') screen += change.text;
      else if (change.type === 'line') lines.push(change);
      else if (change.type === 'question')
        await lab.call('answerTerminal', { question: change.number, ...answerTo(change.question) });
    }
  }
  return screen.slice(before).replaceAll('\r', '');
}

async function type(text: string, ms = 1000, isScript = false): Promise<string> {
  await lab.call('typeInTerminal', { terminal: 1, text, isScript });
  return pass(ms);
}

beforeEach(async () => {
  lab = new HostedLab();
  for (const list of [updates, written, lines]) list.length = 0;
  updates.push({ path: 'pod.yaml', entry: POD });
  await lab.call('start', { seed: 1 }, 1);
  await lab.call('openTerminal', {
    terminal: 1,
    columns: 200,
    rows: 24,
    history: ['echo earlier'],
    folder: { key: 'a', name: 'shop' },
  });
  await pass(100);
  const body = { metadata: { name: 'web' }, spec: { containers: [{ name: 'web', image: 'nginx' }] } };
  await lab.call('api', { method: 'POST', path: '/api/v1/namespaces/default/pods', body }, 30_000);
}, 60_000);

test('has the history of earlier terminals, and reports each finished line', async () => {
  expect(await type('\x1b[A\r')).toContain('\nearlier\n');
  await type('false\r');
  expect(lines.slice(-2)).toMatchObject([
    { line: 'echo earlier', exitCode: 0 },
    { line: 'false', exitCode: 1 },
  ]);
});

test('reads the files of the editor, and sends back what the shell changes', async () => {
  expect(await type('k get -f pod.yaml -o name\r')).toContain('\npod/web\n');
  await type('mkdir old; mv pod.yaml old; echo ä > note\r');
  expect(written.splice(0)).toEqual([
    { path: 'pod.yaml', before: POD, entry: false },
    { path: 'note', before: false, entry: '\xc3\xa4\n' },
    { path: 'old', before: false, entry: true },
    { path: 'old/pod.yaml', before: false, entry: POD },
  ]);
  updates.push(
    { path: 'note', entry: 'edited\n' },
    { path: 'old/pod.yaml', entry: false },
    { path: 'old', entry: false },
  );
  expect(await type('cat note; ls\r')).toContain('\nedited\nnote\n');
  expect(written).toEqual([]);
});

test('saves a snapshot of etcd in the workspace, and releases a lock after Ctrl-C', async () => {
  expect(await type('etcdctl put a b; etcdctl snapshot save b.db; etcdctl lock m\r')).toMatch(
    /\nSnapshot saved at b\.db\n.*\nm\/\w+\n/s,
  );
  await type('\x03');
  expect(written.splice(0).map(({ path }) => path)).toEqual(['b.db']);
  expect(await type('etcdctl get m --prefix -w json | jq .count; rm b.db\r')).toContain('\nnull\n');
  written.length = 0;
});

test('completes commands, files and the arguments of programs', async () => {
  await type('touch note\r');
  await type('cat no\t\r');
  await type('kubel\tcomp\tkube-sch\tsta\t\r');
  expect(lines.slice(-2).map(({ line }) => line)).toEqual(['cat note ', 'kubelab component kube-scheduler start ']);
  expect(await type('k descr\tpod w\t--namespace=def\t| head -1\r')).toMatch(/\nName: +web\n/);
});

test('types each line of a script at its own prompt', async () => {
  await type('half a li');
  expect(await type('head -1 <<EOF | od -An -c\n\ta\nEOF\nssh node-1 hostname\necho last\n', 2000, true)).toMatch(
    /\\t +a +\\n[^]*\nnode-1\n[^]*\nlast\n/,
  );
});

test('passes every key to a shell in a container or on a node', async () => {
  for (const [command, host] of [
    ['kubectl exec -it web -- bash', 'web'],
    ['ssh node-2', 'node-2'],
  ]) {
    expect(await type(`${command}\r`)).toContain(`root@${host}:`);
    await type('sleep 100\r');
    await type('\x03');
    await type('exit 5\r');
    expect(lines.at(-1)).toMatchObject({ line: command, exitCode: 5 });
  }
});

test('runs a pod with a shell, and deletes it afterwards', async () => {
  expect(await type('k run tools -it --rm --image=busybox --restart=Never\r', 20_000)).toMatch(/\/ # $/);
  expect(await type('echo $((6*7)); exit\r', 20_000)).toMatch(/\n42\n[^]*pod "tools" deleted/);
});

test('drops the folder of a closed terminal, and leaves its real files alone', async () => {
  await lab.call('openTerminal', {
    terminal: 2,
    columns: 80,
    rows: 24,
    history: [],
    folder: { key: 'b', name: 'other' },
  });
  await lab.call('typeInTerminal', { terminal: 2, text: 'printf a > last; sleep 100\r' });
  await pass(1000);
  await lab.call('closeTerminal', { terminal: 2 });
  await pass(100);
  expect(await type('ls ~; printf end\r')).toMatch(/\nshop\nend\n[^\n]*shop[^\n]*\$ $/);
  expect(written.splice(0)).toEqual([{ path: 'last', before: false, entry: 'a' }]);
});

test('opens a file outside the shared folder in the editor', async () => {
  expect(await type('echo quiet > /tmp/a; vi /tmp/a; cat /tmp/a\r')).toContain('\nQUIET\n');
});

test('ends an endless command with Ctrl-C', async () => {
  await type('yes\r', 100);
  await type('\x03', 100);
  expect(lines.at(-1)).toMatchObject({ line: 'yes', exitCode: 130 });
});

test('reads while the cluster is paused, and sleeps in its time', async () => {
  await lab.call('pause', null);
  expect(await type('seq 30000 | wc -l; kubectl get pods -o name\r')).toContain('\n30000\npod/web\n');
  expect(await type('sleep 3; echo awake\r', 10_000)).not.toContain('\nawake');
  await lab.call('resume', null);
  expect(await pass(2800)).toBe('');
  expect(await pass(400)).toContain('awake\n');
});

test('says that a command waits for a paused cluster', async () => {
  await lab.call('pause', null);
  expect(await type('kubectl exec web -- hostname\r')).toContain('The cluster is paused.');
  await lab.call('resume', null);
  expect(await pass(1000)).toContain('web\n');
});

test('ends commands and sleeps at full speed, where an idle cluster stands still', async () => {
  await lab.call('speed', { speed: 'max' });
  expect(await type('kubectl exec web -- true; sleep 20; ssh node-1 hostname\r')).toContain('\nnode-1\n');
  await lab.call('speed', { speed: 1 });
});

test('keeps its shell through a rewind and a new cluster', async () => {
  await type('name=kept; kubectl get pods --watch\r');
  await lab.call('rewind', { timeUs: 20_000_000 });
  await pass(1000);
  await type('\x03');
  await lab.call('start', { seed: 2 }, 1);
  expect(await type('sleep 1; echo $name; kubectl get pods\r', 2000)).toContain('\nkept\nNo resources found');
});

test('tells a cluster of the images that were only built, before the editor applies a pod', async () => {
  const { timeUs } = await lab.ask('pause', null);
  await lab.ask('resume', null);
  await pass(1000);
  await type('echo FROM busybox | docker build -q -t team/app:1 -f - .\r');
  await lab.ask('rewind', { timeUs });
  const path = '/api/v1/namespaces/default/pods';
  const body = { metadata: { name: 'own' }, spec: { containers: [{ name: 'own', image: 'team/app:1' }] } };
  await lab.call('api', { method: 'POST', path, body }, 4000);
  expect((await lab.ask('api', { method: 'GET', path: `${path}/own` })).body).toMatchObject({
    status: { containerStatuses: [{ state: { waiting: { reason: expect.stringMatching(/ImagePull/) } } }] },
  });
});

test('keeps the files of the computer when its last terminal closes, and mentions no reload', async () => {
  await type('echo kept$((1 + 1)) > ~/note\r');
  await lab.call('closeTerminal', { terminal: 1 });
  await pass(100);
  await lab.call('openTerminal', { terminal: 1, columns: 200, rows: 24, history: [] });
  expect(await pass(100)).not.toContain('are back');
  expect(await type('cat ~/note\r')).toContain('kept2');
});
