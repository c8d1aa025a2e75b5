// Gives each open tab a number that no other one has. The number names the storage of its lesson, its exam and its cluster.
import type { Store } from './store.ts';

const KEY = 'kubelab-tab';
/** After a reload, the earlier document may hold its number for a moment. A duplicated tab waits this long in vain. */
const RELOAD_MS = 1500;
const ANSWER_MS = 300;

/** A reloaded tab keeps its number. A new tab continues the one that was used last, unless that one is still open. */
export async function claimTabNumber(store: Store): Promise<number> {
  const own = Number(sessionStorage.getItem(KEY));
  let number = own || Number(store.get(KEY) ?? 1);
  if (!(await claim(number, own === 0 ? 0 : RELOAD_MS))) {
    number = 1;
    while (!(await claim(number, 0))) number += 1;
  }
  sessionStorage.setItem(KEY, String(number));
  store.set(KEY, number);
  document.addEventListener('visibilitychange', () => document.hidden || store.set(KEY, number));
  return number;
}

function claim(number: number, waitMs: number): Promise<boolean> {
  const name = `${KEY}-${number}`;
  // A page that is served over plain HTTP has no locks.
  return holdLock(name, waitMs).catch(() => askOtherTabs(name));
}

function holdLock(name: string, waitMs: number): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const signal = waitMs > 0 ? AbortSignal.timeout(waitMs) : undefined;
    navigator.locks
      .request(name, signal === undefined ? { ifAvailable: true } : { signal }, (lock) => {
        resolve(lock !== null);
        return lock && new Promise(() => {});
      })
      .catch((error: unknown) => (signal?.aborted === true ? resolve(false) : reject(error)));
  });
}

/** Each tab announces when it began to claim the name, and the earliest one keeps it. */
function askOtherTabs(name: string): Promise<boolean> {
  const channel = new BroadcastChannel(name);
  const sinceMs = Date.now() + Math.random();
  return new Promise((resolve) => {
    channel.onmessage = ({ data }) => {
      if (Number(data) > sinceMs) return channel.postMessage(sinceMs);
      channel.close();
      resolve(false);
    };
    channel.postMessage(sinceMs);
    setTimeout(() => resolve(true), ANSWER_MS);
  });
}
