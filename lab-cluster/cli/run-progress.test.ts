// Tests when `kubelab run` shows its progress, and what reaches the terminal.
import { expect, onTestFinished, test, vi } from 'vitest';
import { terminalOf } from '../host/node/terminal-output.ts';
import { parseArguments } from './arguments.ts';
import { runCommand } from './run-command.ts';
import { RunProgress } from './run-progress.ts';

/** What a terminal receives during work of `ms`, with 256 events and one revision in each millisecond. */
function written(ms: number, { columns = 80, isTTY = true, TERM = 'xterm' } = {}): readonly string[] {
  const texts: string[] = [];
  const terminal = terminalOf({ isTTY, columns, write: (text) => texts.push(text) }, { TERM, NO_COLOR: '1' });
  const cluster = { nowUs: 0, revision: 0 };
  new RunProgress(cluster, terminal, () => cluster.revision).during('running', (stepped) => {
    while (cluster.revision < ms) {
      cluster.revision += 1;
      cluster.nowUs += 10_000;
      for (let event = 0; event < 256; event++) stepped();
    }
  });
  return texts;
}

test('long work replaces one line five times a second, and removes it at the end', () => {
  expect(written(1300)).toEqual([
    '\r\x1b[Krunning: 10 s virtual, revision 1000',
    '\r\x1b[Krunning: 12 s virtual, revision 1200',
    '\r\x1b[K',
  ]);
});

test('the line never wraps in a narrow terminal', () => {
  expect(written(1000, { columns: 12 })[0]).toBe('\r\x1b[Krunning: 10');
});

test.each([
  ['work of less than a second', 999, {}],
  ['a pipe', 2000, { isTTY: false }],
  ['a terminal that cannot erase a line', 2000, { TERM: 'dumb' }],
])('shows nothing for %s', (_, ms, terminal) => {
  expect(written(ms, terminal)).toEqual([]);
});

test('a slow start of the cluster shows its progress, and removes the line before the first output', async () => {
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 1000));
  onTestFinished(() => clock.mockRestore());
  const texts: string[] = [];
  const terminal = terminalOf({ isTTY: true, columns: 120, write: (text) => texts.push(text) }, { NO_COLOR: '1' });
  const print = (line: string): void => void texts.push(line);
  await runCommand(parseArguments(['run', 'walkthroughs/samples/my-app.yaml']), { out: print, err: print, terminal });
  const ready = texts.findIndex((text) => text.startsWith('cluster ready'));
  expect(texts[0]).toMatch(/starting the cluster: \d+ s virtual, revision \d+$/);
  expect(texts[ready - 1]).toBe('\r\x1b[K');
});
