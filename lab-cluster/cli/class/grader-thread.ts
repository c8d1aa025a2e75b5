// Grades hand-ins in a thread of their own, so that one that never ends, or fills the memory, stops no other.
import { parentPort, Worker } from 'node:worker_threads';
import type { Grade } from '../../features/hand-in/class/class-types.ts';
import { type Grader, NO_ANSWER } from '../../features/hand-in/class/gradebook.ts';
import { loadReplays } from '../../features/hand-in/load-replays.ts';

type Answer = { readonly grade: Grade } | { readonly problem: string };

const RESOURCE_LIMITS = { maxOldGenerationSizeMb: 1440, maxYoungGenerationSizeMb: 96 };

/** The work of the thread. */
export function answerOrders(): void {
  parentPort?.on('message', ({ text, sources }: Parameters<Grader>[0]) => {
    let answer: Answer;
    try {
      answer = { grade: loadReplays().gradeHandIn(text, sources, { nowMs: () => performance.now() }) };
    } catch (error) {
      answer = { problem: (error as Error).message };
    }
    parentPort?.postMessage(answer);
  });
}

/** A thread starts with the first order, and again after a failure. An idle one does not keep the process alive. */
export function graderThread(script: string): Grader {
  let idle: Worker | undefined;
  return (order, limitMs) =>
    new Promise((resolve, reject) => {
      const worker =
        idle ?? new Worker(script, { workerData: 'grader', resourceLimits: RESOURCE_LIMITS, execArgv: [] });
      idle = undefined;
      const fail = (error: Error & { readonly code?: string }): void => {
        clearTimeout(timer);
        worker.off('message', take);
        void worker.terminate();
        reject(
          error.code === 'ERR_WORKER_OUT_OF_MEMORY'
            ? new Error('The replay was stopped, because it needs too much memory.')
            : error,
        );
      };
      const take = (answer: Answer): void => {
        clearTimeout(timer);
        idle = worker.off('error', fail);
        if ('grade' in answer) resolve(answer.grade);
        else reject(new Error(answer.problem));
      };
      const timer = setTimeout(() => fail(new Error(NO_ANSWER)), limitMs);
      worker.on('error', fail).once('message', take).postMessage(order);
      worker.unref();
    });
}
