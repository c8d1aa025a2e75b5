// Tests what a terminal does with typed characters.
import { expect, test } from 'vitest';
import type { Task } from '../../base/sim/sim.ts';
import { Terminal } from './terminal.ts';

function createTerminal(): { terminal: Terminal; shown: () => string; signals: string[] } {
  let shown = '';
  const signals: string[] = [];
  const terminal = new Terminal({ output: (bytes) => (shown += bytes), signal: (_, signal) => signals.push(signal) });
  return { terminal, shown: () => shown, signals };
}

/** What a read returns at once, or `waits`. */
function readNow(task: Task<string>): string {
  const step = task.next();
  return step.done === true ? step.value : 'waits';
}

test('a line arrives when it is complete, with its corrections', () => {
  const { terminal, shown } = createTerminal();
  terminal.type('lx\x7fs');
  expect(readNow(terminal.read())).toBe('waits');
  terminal.type(' -l\r');
  expect(readNow(terminal.read())).toBe('ls -l\n');
  expect(shown()).toBe('lx\b \bs -l\r\n');
});

test('Ctrl-C sends INT and drops the line; Ctrl-D ends the input', () => {
  const { terminal, signals } = createTerminal();
  terminal.type('abc\x03');
  terminal.type('\x04');
  expect(signals).toEqual(['INT']);
  expect(readNow(terminal.read())).toBe('');
});

test('in raw mode, characters arrive at once and are not shown', () => {
  const { terminal, shown, signals } = createTerminal();
  terminal.isRaw = true;
  terminal.type('a\x03');
  expect(readNow(terminal.read(1))).toBe('a');
  expect(readNow(terminal.read())).toBe('\x03');
  expect(shown() + signals.join()).toBe('');
});
