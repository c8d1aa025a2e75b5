// The script of a further thread of `kubelab test` or `kubelab grade`: runs the program beside it.
import { workerData } from 'node:worker_threads';
import { userCacheFolder } from '../code-caches.ts';
import { loadProgram } from '../load-program.ts';

// Thrown outside the promise, an error ends the thread however Node treats rejections.
loadProgram(__dirname, { cacheName: workerData === 'grader' ? 'program' : 'test', userFolder: userCacheFolder(__dirname, process.env) })
  .runThread(workerData)
  .catch((error: unknown) =>
    queueMicrotask(() => {
      throw error;
    }),
  );
