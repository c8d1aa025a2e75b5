// Tests the programs that put load on a machine.
import { describe, expect, test } from 'vitest';
import { runCommand, type RunResult } from '../../../testing.ts';

const MEGABYTE = 1024 ** 2;

function run(command: string, memoryLimitBytes = 1024 * MEGABYTE, cpus = 4): RunResult {
  return runCommand(command.split(' '), { system: { memoryLimitBytes, cpus } });
}

test('the block of dd counts as its memory', () => {
  expect(run('dd if=/dev/zero of=/dev/null bs=40M count=1', 50 * MEGABYTE).exitCode).toBe(0);
  expect(run('dd if=/dev/zero of=/dev/null bs=100M count=1', 50 * MEGABYTE).exitCode).toBe(137);
});

describe('stress', () => {
  test('uses one CPU for each worker until its time is over', () => {
    const { stdout, exitCode, durationMs, system } = run('stress --cpu 2 --timeout 10s');
    expect({ stdout, exitCode }).toEqual({
      stdout:
        'stress: info: [2] dispatching hogs: 2 cpu, 0 io, 0 vm, 0 hdd\nstress: info: [2] successful run completed in 10s\n',
      exitCode: 0,
    });
    expect(durationMs / 1000).toBeCloseTo(10, 0);
    expect(system.cpu.usedUs / 1e6).toBeCloseTo(20, 0);
  });

  test('gets no more CPU time than the limit of its container', () => {
    const { system } = run('stress -c 3 -t 10', 1024 * MEGABYTE, 0.5);
    expect(system.cpu.usedUs / 1e6).toBeLessThan(7);
  });

  test('is killed with its workers when they need more memory than there is', () => {
    const { stdout, exitCode } = run('stress --vm 1 --vm-bytes 250M --vm-hang 1', 100 * MEGABYTE);
    expect(exitCode).toBe(137);
    expect(stdout).toBe('stress: info: [2] dispatching hogs: 0 cpu, 0 io, 1 vm, 0 hdd\n');
  });

  test('fails when something else ends a worker', () => {
    const { stderr } = runCommand(['sh', '-c', 'stress --vm 1 --vm-hang 0 -q & sleep 1; pkill -n stress; sleep 1']);
    expect(stderr).toMatch(/^stress: FAIL: \[\d+\] \(416\) <-- worker \d+ got signal 15\n/);
  });

  test('rejects options and amounts that it does not know', () => {
    expect(run('stress --gpu 1').exitCode).toBe(1);
    expect(run('stress --vm 1 --vm-bytes much').stderr).toBe('stress: FAIL: [2] unrecognized value: much\n');
  });
});

describe('stress-ng', () => {
  test('divides its memory among its workers, in percent of what is free', () => {
    expect(run('stress-ng --vm 2 --vm-bytes 90% -t 5').exitCode).toBe(0);
    expect(run('stress-ng --vm 2 --vm-bytes 2G -t 5').exitCode).toBe(137);
  });

  test('uses the part of the CPUs that it should', () => {
    const { system, stderr } = run('stress-ng --cpu 2 --cpu-load 50 --timeout 20s');
    expect(system.cpu.usedUs / 1e6).toBeCloseTo(20, -0.5);
    expect(stderr).toContain('stress-ng: info:  [2] dispatching hogs: 2 cpu\n');
  });
});
