// Tests that a served cluster keeps its faults in a session file that does not replay, with new keys, and through a
// restart.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { writeSessionFile } from '../host/node/disk/session-file.ts';
import { ServedCommand } from '../testing/fixtures/served-command.ts';
import { TypedLab } from '../testing/sessions/typed-lab.ts';
import { parseArguments } from './arguments.ts';
import { runOnServedCluster } from './served-cluster.ts';

/** Starts a server, runs `kubelab fault`, and stops the server. Returns what both have printed. */
async function fault(action: string, ...flags: string[]): Promise<{ server: string; answer: string }> {
  const command = new ServedCommand(...flags);
  const lines: string[] = [];
  try {
    const args = parseArguments(['fault', ...action.split(' '), '--kubeconfig', (await command.ready()).kubeconfig]);
    if (args.command === 'fault')
      await runOnServedCluster(args, { out: (line) => lines.push(line), err: (line) => lines.push(line) });
  } finally {
    await command.end();
  }
  return { server: command.err.join('\n'), answer: lines.join('\n') };
}

test('a cut link stays until it is repaired', async () => {
  const root = mkdtempSync(path.join(tmpdir(), 'kubelab-faults-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const [file, data] = [path.join(root, 'a.kubelab'), ['--data', path.join(root, 'data')]];
  const author = await TypedLab.start({ calendarMs: Date.now() });
  author.type('kubelab fault apply cut-link node-1 --to control-plane');
  const { text } = await author.call('saveSessionFile', null);
  await writeSessionFile(file, JSON.stringify({ ...JSON.parse(text), recording: 'it has none' }));

  const opened = await fault('list', '--session', file, '--new-keys', ...data);
  expect(opened.server).toMatch(/without its history, because it has none.* their files outside volumes\.(?! Also)/);
  expect(opened.answer).toContain('node-1');
  expect((await fault('repair 1', ...data)).server).toMatch(/a fault is still active: .*node-1/);
  expect((await fault('list', ...data)).answer).not.toContain('node-1');
});
