// Tests the start of programs, signals, the CPU time of a container, and the editing of lines in a terminal.
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { inProcess, resultOf, valueOf } from '../../testing/fixtures/process.ts';
import { containerShell, testTranscripts } from '../../testing/transcripts.ts';
import type { Signal } from '../program.ts';
import { createTestSystem } from '../testing.ts';
import { computedFolder } from '../files/computed-volume.ts';
import { startInit } from './init.ts';
import { settingsFolder } from './kernel-settings.ts';
import { Terminal } from './terminal.ts';
import { UsageMeter } from './usage-meter.ts';

const system = { cpus: 0.5, memoryLimitBytes: 1 << 26, serverMemoryBytes: 1 << 20, hasNoNewPrivileges: true };
testTranscripts(path.join(import.meta.dirname, 'testdata'), { shell: containerShell({ system }) });

describe('a signal', () => {
  const fateOf = (signal: Signal, uid = 0) =>
    inProcess(function* (process) {
      const child = valueOf(process.start(['sleep', '9'], { user: { uid: 5, gid: 5, groups: [] }, newGroup: true }));
      const sent = process.system.kill(-child.pid, signal, { uid, gid: 0, groups: [] });
      return !sent.ok ? sent.error : child.isStopped ? 'stopped' : [yield* child.wait(), child.signal];
    });

  test.each<[Signal, unknown]>([
    ['HUP', [129, 'HUP']],
    ['KILL', [137, 'KILL']],
    ['CHLD', [0, undefined]],
    ['CONT', [0, undefined]],
    ['WINCH', [0, undefined]],
    ['STOP', 'stopped'],
    ['TSTP', 'stopped'],
  ])('%s has its default effect', (signal, fate) => {
    expect(fateOf(signal)).toEqual(fate);
  });

  test('comes only from root or the same user', () => {
    expect([fateOf('TERM', 5), fateOf('TERM', 6)]).toEqual([[143, 'TERM'], 'EPERM']);
  });

  test.each([
    ['ignore', 0],
    [() => {}, 143],
  ] as const)('that is ignored stays so after exec, and a handler does not', (reaction, code) => {
    const result = inProcess(function* (process) {
      const child = process.fork(function* (own) {
        own.onSignal('TERM', reaction);
        yield* own.exec(['sleep', '9']);
        return 1;
      });
      yield* process.sleep(1000);
      process.system.kill(child.pid, 'TERM', process);
      return yield* child.wait();
    });
    expect(result).toBe(code);
  });
});

test('a user cannot start a process as another one', () => {
  const start = (uid: number) =>
    inProcess(
      function* (process) {
        const { pid } = valueOf(process.start(['true'], { user: { uid: 7, gid: 7, groups: [] } }));
        return process.system.processes.find((each) => each.pid === pid)?.uid;
      },
      { uid },
    );
  expect([start(0), start(5)]).toEqual([7, 5]);
});

test('init removes the orphans that have ended', () => {
  const { kernel, system: container } = createTestSystem();
  kernel.input('start', '', () => {
    startInit(container);
    container.launch({ argv: ['sh', '-c', 'sleep 1 & sleep 9 &'] });
  });
  kernel.runUntil(5_000_000);
  expect(container.processes.map(({ title, argv, parentPid }) => `${parentPid} ${title ?? argv.join(' ')}`)).toEqual([
    '0 /sbin/init',
    '1 sleep 9',
  ]);
});

test('new limits replace those that they name', () => {
  const { system: container } = createTestSystem();
  const limits = () => [
    container.hasCpuLimit,
    container.cpus,
    container.cpu.weight,
    container.hasMemoryLimit,
    container.memory.limitBytes,
  ];
  container.setLimits({ cpuShares: 5, cpuLimit: 2 });
  expect(limits()).toEqual([true, 2, 5, false, 8 * 1024 ** 3]);
  container.setLimits({ cpuShares: 6, memoryLimitBytes: 99 });
  container.setLimits({ cpuShares: 7 });
  expect(limits()).toEqual([true, 2, 7, true, 99]);
});

test('a computation takes longer with less CPU, and is measured in windows of 15 s', () => {
  const measured = inProcess(
    function* (process) {
      const { clock } = process.system;
      yield* process.compute(10_000);
      return [Math.round(clock.nowUs / 1e6), process.system.processes.at(-1)?.cpuUs];
    },
    { system },
  );
  expect(measured).toEqual([20, 10_000_000]);
  const meter = new UsageMeter();
  meter.add(10e6, 30e6, 400);
  meter.add(15e6, 15e6, 1);
  expect([14e6, 15e6, 30e6, 45e6].map((nowUs) => meter.lastWindowUs(nowUs))).toEqual([0, 100, 301, 0]);
  meter.add(31e6, 32e6, 5);
  expect([32e6, 45e6].map((nowUs) => meter.lastWindowUs(nowUs))).toEqual([301, 5]);
});

test('a kernel setting takes only numbers where it has one', () => {
  const values = new Map<string, string>();
  const user = { pid: 0, uid: 0, gid: 0, groups: [], folder: '/', umask: 0, descriptors: new Map() };
  const set = (name: string, text: string) => {
    const root = settingsFolder({ isWritable: true, valuesOf: () => values }, {});
    const file = name
      .split('.')
      .reduce((node, part) => (node.type === 'folder' && node.find(part, user)) || computedFolder({}), root);
    return file.type === 'file' && typeof file.write === 'function' && [file.write(text), file.read(user)];
  };
  expect(set('vm.swappiness', 'x')).toEqual(['EINVAL', '60\n']);
  expect(set('net.ipv4.ip_local_port_range', ' 1  2\n')).toEqual([undefined, '1\t2\n']);
  expect(set('kernel.core_pattern', 'x')).toEqual([undefined, 'x\n']);
});

describe('a terminal', () => {
  function create() {
    const events: string[] = [];
    const terminal = new Terminal({
      output: (bytes) => events.push(bytes),
      signal: (group, signal) => events.push(`<${signal} ${group}>`),
    });
    return { terminal, shown: () => events.join('').replaceAll('\b \b', '~') };
  }

  test.each([
    ['ab cd \x17e\r', 'ab e\n', 'ab cd ~~~e\r\n'],
    ['ab\x15\x7f\tc\x01\n', '\tc\x01\n', 'ab~~\tc^A\r\n'],
    ['a\x1cb\x1ac\x04', 'c', 'a^\\<QUIT 0>b^Z<TSTP 0>c'],
    [`${'x'.repeat(4096)}\n`, `${'x'.repeat(4095)}\n`, `${'x'.repeat(4095)}\r\n`],
  ])('edits line %#', (typed, line, echo) => {
    const { terminal, shown } = create();
    terminal.type(typed);
    expect([resultOf(terminal.read()), shown()]).toEqual([line, echo]);
  });

  test('hands an unfinished line to a program that turns to raw mode', () => {
    const { terminal } = create();
    terminal.type('abc');
    terminal.isRaw = true;
    expect([resultOf(terminal.read(2)), resultOf(terminal.read(1)), terminal.read().next().done]).toEqual([
      'ab',
      'c',
      false,
    ]);
  });

  test('signals a new size and a hang-up once, and then is silent', () => {
    const { terminal, shown } = create();
    terminal.foreground = 7;
    for (const [columns, rows] of [
      [80, 24],
      [80, 25],
      [81, 25],
      [81, 25],
    ] as const)
      terminal.resize(columns, rows);
    terminal.show('a\nb\r\n');
    terminal.hangUp();
    terminal.hangUp();
    terminal.show('c');
    terminal.type('d\n');
    expect([shown(), resultOf(terminal.read())]).toEqual(['<WINCH 7><WINCH 7>a\r\nb\r\n<HUP 7>', '']);
  });
});
