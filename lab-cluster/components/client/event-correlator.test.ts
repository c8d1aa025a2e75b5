// Tests that repeated events are counted, and that the number of events and of remembered objects is limited.
import { describe, expect, test } from 'vitest';
import { createKernel } from '../../base/sim/kernel.ts';
import type { Sim } from '../../base/sim/sim.ts';
import { createEventCorrelator, type EventCorrelator, type EventType } from './event-correlator.ts';

/** Creates a correlator at time 0, and a function that lets time pass. */
function correlator(): {
  observe: (uid: string, message: string, reason?: string, type?: EventType) => ReturnType<EventCorrelator['observe']>;
  wait: (ms: number) => void;
} {
  const kernel = createKernel({ seed: 1 });
  let made: EventCorrelator | undefined;
  kernel.start(kernel.machine('m', '10.0.0.1'), {
    name: 'reporter',
    run: (sim: Sim) => (made = createEventCorrelator(sim)),
  });
  let names = 0;
  return {
    wait: (ms) => kernel.advanceTo(kernel.nowUs + ms * 1000),
    observe: (uid, message, reason = 'Tested', type = 'Normal') => {
      const involvedObject = { apiVersion: 'v1', kind: 'Pod', namespace: 'default', name: uid, uid };
      return made?.observe({ involvedObject, type, reason, message }, 'now', `${uid}.${names++}`);
    },
  };
}

describe('an event correlator', () => {
  test('counts repeats of an event under its first name, separately for each object and message', () => {
    const { observe } = correlator();
    expect(observe('a', 'x')).toMatchObject({ name: 'a.0', count: 1 });
    expect(observe('b', 'x')).toMatchObject({ name: 'b.1', count: 1 });
    expect(observe('a', 'y')).toMatchObject({ name: 'a.2', count: 1 });
    expect(observe('a', 'x')).toMatchObject({ name: 'a.0', count: 2, messageChanged: false });
  });

  test('counts the same message separately for each reason', () => {
    const { observe } = correlator();
    expect(['A', 'B', 'A'].map((reason) => observe('a', 'x', reason)?.count)).toEqual([1, 1, 2]);
  });

  test('combines messages from the tenth different one of a reason, until ten minutes pass without one', () => {
    const { observe, wait } = correlator();
    for (let number = 1; number <= 9; number++)
      expect(observe('a', `message ${number}`)?.facts.message).toBe(`message ${number}`);
    expect(observe('a', 'message 10')).toMatchObject({
      count: 1,
      facts: { message: '(combined from similar events): message 10' },
    });
    expect(observe('a', 'message 11')).toMatchObject({ count: 2, messageChanged: true });
    expect(observe('a', 'message 10', 'Other')?.facts.message).toBe('message 10');
    wait(601_000);
    expect(observe('a', 'message 12')?.facts.message).toBe('message 12');
  });

  test('allows an object 25 events at once, then one every five minutes', () => {
    const { observe, wait } = correlator();
    const accepted = Array.from({ length: 30 }, () => observe('a', 'again')).filter((each) => each !== undefined);
    expect(accepted.length).toBe(25);
    expect(observe('b', 'again')).toBeDefined();
    wait(300_000);
    expect([observe('a', 'again')?.count, observe('a', 'again')]).toEqual([31, undefined]);
  });

  test('many warnings do not hide a normal event', () => {
    const { observe } = correlator();
    const warnings = Array.from({ length: 30 }, () => observe('a', 'again', 'BackOff', 'Warning'));
    expect([warnings.at(-1), observe('a', 'x', 'Killing')?.count]).toEqual([undefined, 1]);
  });

  test('remembers at most 4096 objects and drops the one without events for the longest time', () => {
    const { observe } = correlator();
    observe('first', 'x');
    observe('second', 'x');
    for (let number = 0; number < 4094; number++) observe(`pod-${number}`, 'x');
    observe('first', 'x');
    observe('one more', 'x');
    expect(observe('first', 'x')?.count).toBe(3);
    expect(observe('second', 'x')?.count).toBe(1);
  });
});
