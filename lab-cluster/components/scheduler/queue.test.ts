// Tests the order in which the queue returns pods: by arrival and priority, after failures, and after changes of the
// cluster.
import { describe, expect, test } from 'vitest';
import type { Pod } from '../../api/core/pod/types.ts';
import { createKernel, type Kernel } from '../../base/sim/kernel.ts';
import type { Context } from '../../base/sim/sim.ts';
import { SchedulingQueue } from './queue.ts';
import type { SchedulerPlugin } from './framework.ts';
import { defaultProfile } from './profile.ts';

const ctx: Context = { span: 0, background: false };

function pod(name: string, priority = 0): Pod {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace: 'default', uid: name, resourceVersion: '1', creationTimestamp: '', generation: 1 },
    spec: { containers: [{ name: 'c', image: 'nginx' }], priority },
    status: {},
  };
}

function world(): { kernel: Kernel; queue: SchedulingQueue; take: () => string | undefined } {
  const kernel = createKernel({ seed: 1 });
  let queue: SchedulingQueue | undefined;
  kernel.start(kernel.machine('m', '10.0.0.1'), {
    name: 'scheduler',
    run: (sim) => {
      queue = new SchedulingQueue(sim, () => {});
    },
  });
  if (queue === undefined) throw new Error('not started');
  const made = queue;
  return { kernel, queue: made, take: () => made.take()?.pod.metadata.name };
}

function plugin(name: string): SchedulerPlugin {
  const found = defaultProfile.plugins.find((each) => each.name === name);
  if (found === undefined) throw new Error(`no plugin ${name}`);
  return found;
}

describe('the scheduling queue', () => {
  test('returns pods by priority, then by arrival', () => {
    const { queue, take } = world();
    for (const each of [pod('a'), pod('b'), pod('urgent', 10), pod('c')]) queue.put(each, ctx);
    expect([take(), take(), take(), take(), take()]).toEqual(['urgent', 'a', 'b', 'c', undefined]);
  });

  test('returns an unschedulable pod only after a change that is relevant to its plugin', () => {
    const { queue, take } = world();
    queue.put(pod('a'), ctx);
    const queued = queue.take();
    if (queued === undefined) throw new Error('empty');
    queue.putUnschedulable(queued, new Set([plugin('NodeResourcesFit')]));
    queue.change('pod-placed', ctx);
    expect(take()).toBeUndefined();
    queue.change('pod-removed', ctx);
    expect(take()).toBe('a');
  });

  test('returns an unschedulable pod after five minutes without a relevant change, and lets the cluster be idle', () => {
    const { kernel, queue, take } = world();
    queue.put(pod('a'), ctx);
    const queued = queue.take();
    if (queued === undefined) throw new Error('empty');
    queue.putUnschedulable(queued, new Set([plugin('NodeAffinity')]));
    expect(kernel.idle).toBe(true);
    kernel.runUntil(299_000_000);
    expect(take()).toBeUndefined();
    kernel.runUntil(301_000_000);
    expect(take()).toBe('a');
  });

  test('waits 1 s after the first failed binding, then 2 s, up to 10 s', () => {
    const { kernel, queue } = world();
    queue.put(pod('a'), ctx);
    const waits: number[] = [];
    for (let i = 0; i < 6; i++) {
      const queued = queue.take();
      if (queued === undefined) throw new Error('empty');
      const fromUs = kernel.nowUs;
      queue.putFailed(queued);
      while (!kernel.idle) kernel.step();
      waits.push((kernel.nowUs - fromUs) / 1e6);
    }
    expect(waits).toEqual([1, 2, 4, 8, 10, 10]);
  });

  test('does not return a removed pod', () => {
    const { queue, take } = world();
    queue.put(pod('a'), ctx);
    queue.put(pod('b'), ctx);
    queue.remove('a');
    expect([take(), take()]).toEqual(['b', undefined]);
  });

  test('lets a pod in back-off wait for others, and takes it early if there are none', () => {
    const { queue, take } = world();
    queue.put(pod('a'), ctx);
    const queued = queue.take();
    if (queued === undefined) throw new Error('empty');
    queue.putUnschedulable(queued, new Set([plugin('NodeResourcesFit')]));
    queue.put(pod('b'), ctx);
    queue.change('pod-removed', ctx);
    queue.put(pod('c'), ctx);
    expect([take(), take(), take()]).toEqual(['b', 'c', 'a']);
  });

  test('does not return a pod while its victims are being deleted', () => {
    const { queue, take } = world();
    queue.put(pod('a'), ctx);
    const queued = queue.take();
    if (queued === undefined) throw new Error('empty');
    queue.putUnschedulable(queued, new Set([plugin('NodeResourcesFit')]));
    queue.hold('a');
    queue.change('pod-removed', ctx);
    expect(take()).toBeUndefined();
    queue.release('a');
    queue.change('pod-removed', ctx);
    expect(take()).toBe('a');
  });
});
