// The script of a further thread of `kubelab serve`, `kubelab test` or `kubelab grade`: runs the program beside it.
import { workerData } from 'node:worker_threads';
import { cachePlan, saveAtExit, userCacheFolder } from '../code-caches.ts';
import { loadProgram } from '../load-program.ts';
import { isServerOrder } from '../server-thread/messages.ts';

const cacheName = workerData === 'grader' || isServerOrder(workerData) ? 'program' : 'test';
// The main thread of a server runs none of the program, so it has no cache to save.
const savesCaches = isServerOrder(workerData) && cachePlan(workerData.serve).savesAfter === 'success';
const onUncached = saveAtExit((exitCode) => savesCaches && exitCode === 0);

// Thrown outside the promise, an error ends the thread however Node treats rejections.
loadProgram(__dirname, { cacheName, userFolder: userCacheFolder(__dirname, process.env), onUncached })
  .runThread(workerData)
  .catch((error: unknown) =>
    queueMicrotask(() => {
      throw error;
    }),
  );
