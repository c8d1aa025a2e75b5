// Tests the life of processes and machines: signals, pauses, power, clocks, and the ways in which tasks wait.
import { describe, expect, test } from 'vitest';
import { diskCondition, setDiskCondition } from './disk.ts';
import { healthChecksOf, setHealthChecks } from './health-checks.ts';
import { createKernel } from './kernel.ts';
import { bootsOf, slot } from './machine.ts';
import { beginOutage, isOut } from './outages.ts';
import type { Context, Sim, Task } from './sim.ts';
import { finished, Promised, Signal, sleep } from './task.ts';
import { TaskGroup } from './task-group.ts';

const CAUSE: Context = { span: 8, background: false };

function started() {
  const kernel = createKernel({ seed: 1 });
  const machine = kernel.machine('m', '10.0.0.1');
  const sims: Sim[] = [];
  const log: string[] = [];
  kernel.start(machine, { name: 'p', run: (sim) => void sims.push(sim) });
  const note = (text: string) => (): void => void log.push(`${kernel.nowUs} ${text}`);
  return { kernel, machine, sims, sim: sims[0] as Sim, log, note };
}

describe('a process', () => {
  test('ends once and restarts once, with their causes', () => {
    const { kernel, machine, sim, sims } = started();
    kernel.runUntil(5);
    expect([
      kernel.restart('p'),
      kernel.kill('p', CAUSE),
      kernel.kill('p'),
      kernel.kill('q'),
      kernel.pause('p'),
    ]).toEqual([false, true, false, false, false]);
    expect([sim.isAlive(), sim.endedUs(), sim.trace.endOf('p'), kernel.isRunning('p')]).toEqual([
      false,
      5,
      CAUSE,
      false,
    ]);
    sim.clock.after(1, false, () => {});
    expect([kernel.idle, kernel.restart('q'), kernel.restart('p', CAUSE)]).toEqual([true, false, true]);
    expect([sims[1]?.startedBy, sim.trace.endOf('p')]).toEqual([CAUSE, undefined]);
    expect(kernel.processes()).toEqual([
      {
        name: 'p',
        machine,
        up: true,
        isPaused: false,
        startedUs: 5,
        restarts: 1,
        changesUs: [5, 5],
        isSupervised: false,
      },
    ]);
  });

  test('keeps its name until it has ended and is forgotten', () => {
    const { kernel, machine } = started();
    kernel.forget('p');
    kernel.kill('p');
    expect(() => kernel.start(machine, { name: 'p', run: () => {} })).toThrow('two processes named p');
    kernel.forget('p');
    expect(kernel.processes()).toEqual([]);
  });

  test('with a supervisor is started only by it, and is gone after a reboot', () => {
    const { kernel, machine, log, note } = started();
    const spec = { name: 'q', run: note('runs'), onEnd: note('ended') };
    kernel.start(machine, spec);
    kernel.terminate('q');
    expect(kernel.restart('q')).toBe(false);
    kernel.start(machine, spec);
    expect(kernel.processes()[1]).toMatchObject({ restarts: 1, isSupervised: true });
    kernel.switchOff(machine);
    kernel.switchOn(machine);
    expect([log, kernel.processes().map(({ name }) => name)]).toEqual([['0 runs', '0 ended', '0 runs'], ['p']]);
  });

  test('handles SIGTERM, and goes on until it exits', () => {
    const { kernel, sim, sims } = started();
    sim.onTerminate((ctx) => sim.clock.after(10, false, () => sim.exit(ctx, 'end')));
    expect([kernel.terminate('p', CAUSE), kernel.isRunning('p')]).toEqual([true, true]);
    kernel.runUntil(20);
    expect([sim.endedUs(), sim.trace.endOf('p')]).toEqual([10, CAUSE]);
    sim.exit(CAUSE, 'restart');
    sim.exit(CAUSE, 'end');
    kernel.runUntil(30);
    expect([sims.length, kernel.isRunning('p')]).toEqual([2, true]);
  });

  test('postpones its timers, tasks and signals while it is paused', () => {
    const { kernel, sim, log, note } = started();
    sim.onTerminate(note('signal'));
    sim.clock.after(1, false, note('timer'));
    const cancelled = sim.clock.after(2, false, note('cancelled'));
    const input = kernel.input('pause', 'p', (ctx) => (kernel.pause('p') ? ctx : undefined));
    expect([kernel.pause('p'), kernel.processes()[0]?.isPaused, sim.trace.cutOf('p')]).toEqual([
      false,
      true,
      { ...input, span: 2 },
    ]);
    kernel.runUntil(5);
    cancelled.cancel();
    kernel.terminate('p');
    sim.spawn(
      (function* () {
        (yield* finished(note('task')))();
      })(),
    );
    kernel.settle();
    expect([log.length, kernel.resume('p'), kernel.resume('p'), sim.trace.cutOf('p')]).toEqual([
      0,
      true,
      false,
      undefined,
    ]);
    kernel.runUntil(9);
    expect(log).toEqual(['5 timer', '5 signal', '5 task']);
  });

  test('ends with its children, while its work on the machine lasts until the power fails', () => {
    const { kernel, machine, sim, log, note } = started();
    sim.child('c').clock.after(1, false, note('child'));
    for (const delayUs of [-3, 1.6, 9]) sim.onMachine('part').clock.after(delayUs, false, note('part'));
    kernel.kill('p');
    kernel.runUntil(5);
    kernel.switchOff(machine);
    expect([log, kernel.idle, kernel.nextUs(), kernel.step()]).toEqual([['0 part', '2 part'], true, undefined, false]);
  });
});

describe('a machine', () => {
  test('keeps its disk through a reboot, but not the state of its kernel', () => {
    const { kernel, machine, sim, sims } = started();
    setDiskCondition(machine, { isFull: true });
    setDiskCondition(machine, { syncDelayUs: 5 });
    setHealthChecks(machine, new Map([[30000, 2]]));
    expect([slot(machine.disk, 'a', () => 1), healthChecksOf(machine).get(30000), kernel.unchangedUs(machine)]).toEqual(
      [1, 2, Infinity],
    );
    expect([kernel.switchOn(machine), kernel.switchOff(machine, () => CAUSE), kernel.switchOff(machine)]).toEqual([
      false,
      true,
      false,
    ]);
    kernel.runUntil(7);
    expect([kernel.isOn(machine), kernel.restart('p'), kernel.unchangedUs(machine), sim.trace.endOf('p')]).toEqual([
      false,
      false,
      7,
      CAUSE,
    ]);
    expect([kernel.switchOn(machine), sims.length, bootsOf(machine), kernel.unchangedUs(machine)]).toEqual([
      true,
      2,
      2,
      0,
    ]);
    expect([slot(machine.disk, 'a', () => 2), healthChecksOf(machine).size]).toEqual([1, 0]);
    expect(diskCondition(machine)).toEqual({ syncDelayUs: 5, isFull: true, tearsAtCrash: false, isCorrupt: false });
  });

  test('connects to others only while it is on and plugged in', () => {
    const { kernel, machine, sim } = started();
    const other = kernel.machine('other', '10.0.0.2');
    const state = (): readonly boolean[] => [
      kernel.connects(other, machine),
      kernel.connects(machine, machine),
      kernel.isPlugged(machine),
    ];
    kernel.input('unplug', 'm', () => kernel.setPlugged(machine, false));
    kernel.switchOff(machine);
    kernel.switchOn(machine);
    expect([state(), sim.trace.cutOf('p')?.span]).toEqual([[false, true, false], 2]);
    kernel.switchOff(machine);
    kernel.setPlugged(machine, true);
    expect([state(), sim.trace.cutOf('p')]).toEqual([[false, true, true], undefined]);
    kernel.switchOn(machine);
    expect(state()).toEqual([true, true, true]);
    const repair = kernel.input('cut', 'm', () => kernel.damageLinks({ machine: 'm', peer: 'other', cuts: 'out' }));
    expect([state()[0], sim.trace.cutOf('p')?.span]).toEqual([false, 4]);
    repair();
    expect([state()[0], sim.trace.cutOf('p')]).toEqual([true, undefined]);
  });

  test('takes only its own processes with it when it is removed', () => {
    const { kernel, machine, sim } = started();
    const other = kernel.machine('other', '10.0.0.2');
    kernel.start(other, { name: 'q', run: () => {} });
    kernel.remove(machine);
    expect([kernel.machines, kernel.processes().map(({ name, up }) => [name, up]), sim.isAlive()]).toEqual([
      [other],
      [['q', true]],
      false,
    ]);
  });

  test('with a shifted clock writes and reads other dates from then on', () => {
    const { kernel, machine, sim } = started();
    kernel.runUntil(10_000_000);
    kernel.shiftClock(machine, -60);
    const { calendar, timestamp } = sim.clock;
    expect([timestamp, calendar.timestamp(9_999_999)]).toEqual(['2025-12-31T23:59:10Z', '2026-01-01T00:00:09Z']);
    expect([calendar.instantOf('2025-12-31T23:59:10.250000Z'), calendar.instantOf('never')]).toEqual([
      10_250_000,
      Number.NaN,
    ]);
    expect(kernel.calendarOf(kernel.machine('other', '10.0.0.2'))).toBe(kernel.calendar);
    kernel.shiftClock(machine, 0);
    expect(sim.clock.timestamp).toBe('2026-01-01T00:00:10Z');
  });
});

test('the kernel runs events up to and including an instant, counts them, and never goes back', () => {
  const kernel = createKernel({ seed: 1, eventsBefore: 100 });
  for (const delayUs of [5, 6]) kernel.after(delayUs, () => {});
  kernel.runUntil(5);
  expect([kernel.eventCount, kernel.nextUs(), kernel.idle]).toEqual([101, 6, false]);
  expect(() => kernel.advanceTo(4)).toThrow('the clock would run backwards, from 5 to 4');
});

test('a task that an input or an event makes ready runs within it', () => {
  const { kernel, sim, log, note } = started();
  function* task(): Task<void> {
    note('input')();
    yield* sleep(sim, 1);
    note('event')();
  }
  kernel.input('start', 'task', () => sim.spawn(task()));
  expect(log).toEqual(['0 input']);
  expect([kernel.step(), kernel.step(), log]).toEqual([true, false, ['0 input', '1000 event']]);
});

test('an outage concerns one service, until its end', () => {
  const { kernel } = started();
  expect(isOut(kernel, 'registry')).toBe(false);
  const end = beginOutage(kernel, 'registry');
  expect([isOut(kernel, 'registry'), isOut(kernel, 'cluster DNS')]).toEqual([true, false]);
  end();
  expect(isOut(kernel, 'registry')).toBe(false);
});

describe('tasks', () => {
  function* noting(task: Task<unknown>, log: unknown[]): Task<void> {
    log.push(yield* task);
  }

  test('get the first value of a promise, before or after it is settled', () => {
    const { kernel, sim, log } = started();
    const promised = new Promised<string>();
    sim.spawn(noting(promised.wait(), log));
    kernel.settle();
    expect([promised.settled, log.length]).toEqual([false, 0]);
    promised.settle('first');
    promised.settle('second');
    sim.spawn(noting(promised.wait(), log));
    kernel.settle();
    expect([promised.settled, log]).toEqual([true, ['first', 'first']]);
  });

  test('wait for the next signal, and do not continue after the end of their process', () => {
    const { kernel, sim, log } = started();
    const signal = new Signal();
    signal.wake();
    for (const count of [0, 1]) {
      sim.spawn(noting(signal.wait(), log));
      kernel.settle();
      expect(log).toHaveLength(count);
      if (count === 1) kernel.kill('p');
      signal.wake();
      kernel.settle();
      expect(log).toHaveLength(1);
    }
  });

  test('continue once, also if a wait resumes them twice', () => {
    const { kernel, sim, log } = started();
    function* twice(): Task<void> {
      log.push(String(yield (resume) => ['a', 'b'].forEach(resume)));
      log.push(String(yield () => {}));
    }
    sim.spawn(twice());
    kernel.settle();
    expect(log).toEqual(['a']);
  });

  test('of a group run together until its main task returns', () => {
    const { kernel, sim, log, note } = started();
    const group = new TaskGroup();
    function* after(ms: number): Task<string> {
      yield* sleep(sim, ms);
      note('woke')();
      return `result ${ms}`;
    }
    group.spawn(after(1));
    group.spawn(after(3));
    sim.spawn(noting(group.run(after(2)), log));
    kernel.settle();
    kernel.runUntil(5000);
    expect(log).toEqual(['1000 woke', '2000 woke', 'result 2']);
  });
});
