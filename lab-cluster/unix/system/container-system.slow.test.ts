// Tests processes: how they start, communicate, end, and share the container's limits.
import { describe, expect, test } from 'vitest';
import type { Program } from '../program.ts';
import { createTestSystem, type RunOptions, runCommand, type RunResult } from '../testing.ts';
import { defineTool } from '../tool.ts';
import { PidNamespace } from './pid-namespace.ts';
import { Terminal } from './terminal.ts';

function runProgram(run: Program, options: RunOptions = {}): RunResult {
  return runCommand(['program'], { ...options, tools: [defineTool({ names: ['program'], run })] });
}

describe('a process', () => {
  test('reads files and standard input, and prints', () => {
    const { stdout, stderr, exitCode } = runCommand(['cat', '/a/b', '-', 'missing'], {
      files: { '/a/b': 'file\n' },
      stdin: 'input\n',
    });
    expect({ stdout, stderr, exitCode }).toEqual({
      stdout: 'file\ninput\n',
      stderr: "cat: can't open 'missing': No such file or directory\n",
      exitCode: 1,
    });
  });

  test('ends alone when its program has an error that it does not handle', () => {
    const broken = defineTool({
      names: ['broken'],
      *run(process) {
        yield* process.sleep(1);
        throw new Error('no such thing');
      },
    });
    const { stdout, stderr } = runCommand(['sh', '-c', 'broken; echo $?; psql --nope; echo $?'], { tools: [broken] });
    expect(stdout).toBe('134\n1\n');
    expect(stderr).toBe("broken: kubelab could not simulate this: no such thing\npsql: unrecognized option '--nope'\n");
  });

  test('waits in virtual time', () => {
    expect(runCommand(['sleep', '5m']).durationMs).toBeCloseTo(300_000, -1);
  });

  test('ends with 141 when nothing reads its pipe any more', () => {
    const { stdout } = runProgram(function* (process) {
      const { reader, writer } = process.system.createPipe();
      const yes = process.fork(
        function* (child) {
          for (;;) yield* child.print('y\n');
        },
        { descriptors: new Map([[1, writer]]) },
      );
      const head = process.fork(
        function* (child) {
          yield* process.print(yield* child.read(4));
          return 0;
        },
        { descriptors: new Map([[0, reader]]) },
      );
      yield* process.print(`${yield* head.wait()} ${yield* yes.wait()}\n`);
      return 0;
    });
    expect(stdout).toBe('y\ny\n0 141\n');
  });

  test('becomes another program with exec, and keeps its number', () => {
    const { stdout } = runProgram(function* (process) {
      yield* process.print(`${process.pid} `);
      yield* process.exec(['sh', '-c', 'echo $$']);
      return 1;
    });
    expect(stdout).toBe('2 2\n');
  });

  test('gets the error when a program is missing, no program, or not executable', () => {
    const files = { '/tmp/text': 'echo hello\n' };
    const { stdout } = runProgram(
      function* (process) {
        const start = (name: string): string => {
          const child = process.start([name]);
          return child.ok ? 'started' : child.error;
        };
        const before = start('/tmp/text');
        process.files.changeMode('/tmp/text', 0o755);
        yield* process.print([start('nothing'), before, start('/tmp/text'), start('/tmp')].join(' '));
        return 0;
      },
      { files },
    );
    expect(stdout).toBe('ENOENT EACCES ENOEXEC EACCES');
  });

  test('keeps its ended children as zombies until it waits', () => {
    const { stdout } = runProgram(function* (process) {
      const child = process.start(['true']);
      yield* process.sleep(10);
      const states = (): string => process.system.processes.map(({ state }) => state).join(' ');
      yield* process.print(`${states()}, `);
      if (child.ok) yield* child.value.wait();
      yield* process.print(states());
      return 0;
    });
    expect(stdout).toBe('sleeping running zombie, sleeping running');
  });

  test('removes orphans while it waits for a child', () => {
    const { stdout } = runProgram(
      function* (process) {
        const child = process.start(['sh', '-c', '(sleep 1 & ); sleep 3; ps -o pid,stat,args']);
        return child.ok ? yield* child.value.wait() : 1;
      },
      { isInit: true },
    );
    expect(stdout).not.toContain('Z');
    expect(stdout).not.toContain('sleep 1');
  });

  test('can be stopped and continued', () => {
    const { durationMs } = runProgram(function* (process) {
      const child = process.start(['sleep', '1']);
      if (!child.ok) return 1;
      yield* process.sleep(10);
      process.system.kill(child.value.pid, 'STOP', process);
      yield* process.sleep(5000);
      process.system.kill(child.value.pid, 'CONT', process);
      return yield* child.value.wait();
    });
    expect(durationMs).toBeCloseTo(5000, -2);
  });
});

describe('pid 1', () => {
  test('ignores signals without a handler, but not KILL from outside', () => {
    const { kernel, system } = createTestSystem();
    let exitCode = -1;
    kernel.input('run', 'sleep', () => system.launch({ argv: ['sleep', '60'], onEnd: (code) => (exitCode = code) }));
    system.signal(1, 'TERM');
    system.kill(1, 'KILL', { uid: 0, gid: 0, groups: [] });
    expect(exitCode).toBe(-1);
    system.signal(1, 'KILL');
    expect(exitCode).toBe(137);
  });

  test('takes all other processes with it when it ends', () => {
    const { kernel, system } = createTestSystem();
    const ended: number[] = [];
    kernel.input('run', 'sleep', () => {
      system.launch({ argv: ['sleep', '1'], onEnd: () => ended.push(1) });
      system.launch({ argv: ['sleep', '60'], onEnd: () => ended.push(2) });
    });
    kernel.runUntil(1_100_000);
    expect(ended.sort()).toEqual([1, 2]);
    expect(system.processes).toEqual([]);
    expect(kernel.idle).toBe(true);
  });
});

describe('containers that share their process numbers', () => {
  test('see and signal each other’s processes, and end on their own', () => {
    const pids = new PidNamespace();
    const [target, debug] = [createTestSystem({ system: { pids } }), createTestSystem({ system: { pids } })];
    let output = '';
    const terminal = new Terminal({ output: (bytes) => (output += bytes), signal: () => {} });
    target.kernel.input('run', 'sleep', () => target.system.launch({ argv: ['sleep', '60'] }));
    debug.kernel.input('run', 'sh', () => {
      debug.system.launch({
        argv: ['sh', '-c', 'ps -o pid,args; sleep 9 & exit 3'],
        descriptors: new Map([[1, terminal]]),
      });
    });
    debug.kernel.runUntil(1_000_000);
    expect(output).toContain('    1 sleep 60\r\n    2 sh -c');
    expect(target.system.processes.map(({ argv }) => argv.join(' '))).toEqual(['sleep 60']);
  });
});

describe('a container', () => {
  const busy: Program = function* (process) {
    for (let i = 0; i < 4000; i++) yield* process.work(10);
    return 0;
  };

  test('gives its processes only the CPU time of its limit, and they share it', () => {
    const alone = runProgram(busy, { system: { cpus: 1 } }).durationMs;
    expect(alone).toBeCloseTo(80, -1);
    expect(runProgram(busy, { system: { cpus: 0.25 } }).durationMs / alone).toBeCloseTo(4, 0);
    const two: Program = function* (process) {
      const children = [process.fork(busy), process.fork(busy)];
      for (const child of children) yield* child.wait();
      return 0;
    };
    expect(runProgram(two, { system: { cpus: 1 } }).durationMs / alone).toBeCloseTo(2, 0);
    expect(runProgram(two, { system: { cpus: 2 } }).durationMs / alone).toBeCloseTo(1, 0);
  });

  test('runs an endless loop with few events for each second', () => {
    const { kernel, system } = createTestSystem();
    kernel.input('run', 'sh', () => system.launch({ argv: ['sh', '-c', 'while :; do :; done'] }));
    kernel.runUntil(10_000_000);
    expect(kernel.eventCount).toBeLessThan(1000);
    expect(system.cpu.usedUs).toBeGreaterThan(9_900_000);
  });

  test('kills all processes when the memory limit is exceeded, and says so', () => {
    let kills = 0;
    const megabyte = 1024 * 1024;
    const { stdout, exitCode } = runProgram(
      function* (process) {
        const large = process.fork(function* (child) {
          yield* child.useMemory(70 * megabyte);
          yield* child.sleep(60_000);
          return 0;
        });
        yield* process.sleep(10);
        yield* process.useMemory(50 * megabyte);
        yield* process.print(String(yield* large.wait()));
        return 0;
      },
      { system: { memoryLimitBytes: 100 * megabyte, onOutOfMemory: () => kills++ } },
    );
    expect({ stdout, exitCode, kills }).toEqual({ stdout: '', exitCode: 137, kills: 1 });
  });

  test('ends a shell that collects more text than the engine can hold', () => {
    const { stdout } = runCommand([
      'sh',
      '-c',
      'sh -c "x=a; while :; do x=\\$x\\$x; done" 2>/dev/null; echo $?; x=$(yes); echo never',
    ]);
    expect(stdout).toBe('2\n');
  });

  test('sleeps a whole number of microseconds, also if a tool asks for a part of one or for no number', () => {
    const { stdout } = runProgram(function* (process) {
      const { clock } = process.system;
      for (const ms of [0.0001, Number.NaN]) {
        yield* process.sleep(ms);
        yield* process.print(`${Number.isInteger(clock.nowUs)} `);
      }
      return 0;
    });
    expect(stdout).toBe('true true ');
  });

  test('refuses more than 1,024 processes', () => {
    const { stdout } = runProgram(function* (process) {
      let count = 0;
      while (process.start(['sleep', '1']).ok) count++;
      yield* process.print(String(count));
      return 0;
    });
    expect(stdout).toBe('1022');
  });
});
