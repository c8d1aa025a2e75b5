// Tests the log of a container: what a described program prints, and the lines that processes have written.
import { describe, expect, test } from 'vitest';
import { Calendar } from '../../../base/sim/calendar.ts';
import { ImageCatalogue } from '../images/image-catalogue.ts';
import { ContainerLog } from './container-log.ts';
import { printedBetween } from './container-output.ts';
import type { ContainerRecord } from './container-table.ts';
import { entryPointOf } from './entry-point.ts';
import { plainConfig } from './testing.ts';

const START_US = 5_000_000;

test('nginx prints its start messages', () => {
  const image = new ImageCatalogue().find('nginx');
  if (image === undefined || 'missing' in image) throw new Error('no image nginx');
  const { program } = entryPointOf(image.definition, plainConfig('nginx'));
  const container = { program, state: 'running', startedAtUs: START_US } as ContainerRecord;
  const lines = printedBetween(
    container,
    { name: 'web', calendar: new Calendar() },
    START_US - 1,
    START_US + 1_000_000,
  );
  expect(lines.at(-1)?.text).toBe('2026/01/01 00:00:05 [notice] 1#1: start worker process 30\n');
});

test('a described program prints its last lines when it obeys a stop, and none when it is killed', () => {
  const image = new ImageCatalogue().find('nginx');
  if (image === undefined || 'missing' in image) throw new Error('no image nginx');
  const { program } = entryPointOf(image.definition, plainConfig('nginx'));
  const lastLine = (exitCode: number): string | undefined => {
    const finishedAtUs = START_US + 9_000_000;
    const container = {
      program,
      state: 'exited',
      startedAtUs: START_US,
      finishedAtUs,
      exitCode,
      stopRequested: true,
    } as ContainerRecord;
    return printedBetween(container, { name: 'web', calendar: new Calendar() }, 0, finishedAtUs + 1).at(-1)?.text;
  };
  expect(lastLine(0)).toBe('2026/01/01 00:00:14 [notice] 1#1: exit\n');
  expect(lastLine(137)).toMatch(/start worker process 30\n$/);
});

describe('the log of processes', () => {
  test('has a line from the instant at which it is complete', () => {
    const log = new ContainerLog();
    log.write(0, 'one\ntw', 10);
    log.write(1, 'error\n', 11);
    log.write(0, 'o\nrest', 12);
    const lines = log.between(0, 20);
    expect(lines.map(({ atUs, text }) => [atUs, text])).toEqual([
      [10, 'one\n'],
      [11, 'error\n'],
      [12, 'two\n'],
    ]);
    expect(log.between(10, 11)).toHaveLength(1);
  });

  test('ends with the text that has no line end, when the processes have ended', () => {
    const log = new ContainerLog();
    log.write(0, 'half', 10);
    log.end(20);
    expect(log.between(0, 30)).toEqual([{ atUs: 20, text: 'half' }]);
  });

  test('begins again when it is larger than 10 MB', () => {
    const log = new ContainerLog();
    for (let time = 1; time <= 11; time++) log.write(0, `${'x'.repeat(1023)}\n`.repeat(1024), time);
    expect(log.between(0, 20).map(({ atUs, text }) => [atUs, text.length])).toEqual([[11, 1024 * 1024]]);
  });
});
