// Gives each open tab a number that no other one has. The number names the storage of its lesson, its exam and its
// cluster.
import { holdLock } from '../../../lab-cluster/host/browser/web-lock.ts';

/** After a reload, the earlier document may hold its number for a moment. A duplicated tab waits this long in vain. */
const RELOAD_MS = 1500;
/** Without Web Locks: how long a tab waits for another one that claims the same number at the same moment. */
const ANSWER_MS = 300;
/** How long it waits for a tab that has not said that it closed. That tab is busy, or has crashed. */
const BUSY_MS = 10_000;

/**
 * A reloaded tab keeps its number. A new one takes a `preferred` one, or else the lowest that is free. Each `course`
 * counts its own tabs.
 */
export async function claimTabNumber(course: string, preferred: readonly number[]): Promise<number> {
  const key = `kubelab-${course}tab`;
  let number = Number(unlessBlocked(() => sessionStorage.getItem(key)));
  let isClaimed = number > 0 && (await claim(`${key}-${number}`, RELOAD_MS));
  for (let index = 0; !isClaimed; index++) {
    number = preferred[index] ?? index - preferred.length + 1;
    isClaimed = await claim(`${key}-${number}`, 0);
  }
  unlessBlocked(() => sessionStorage.setItem(key, String(number)));
  return number;
}

/** If the browser blocks Web Storage, a reloaded tab counts as a new one. */
function unlessBlocked<T>(useStorage: () => T): T | undefined {
  try {
    return useStorage();
  } catch {
    return undefined;
  }
}

function claim(name: string, waitMs: number): Promise<boolean> {
  // A page that is served over plain HTTP has no locks.
  return holdLock(name, waitMs).then(Boolean, () => claimWithoutLock(name));
}

/** A busy tab answers late, so it also leaves a mark that the others can read without its help. */
async function claimWithoutLock(name: string): Promise<boolean> {
  const isMarked = unlessBlocked(() => localStorage.getItem(name)) === 'open';
  if (!(await askOtherTabs(name, isMarked ? BUSY_MS : ANSWER_MS))) return false;
  const mark = (): void => unlessBlocked(() => localStorage.setItem(name, 'open'));
  mark();
  addEventListener('pageshow', mark);
  addEventListener('pagehide', () => unlessBlocked(() => localStorage.removeItem(name)));
  return true;
}

/** Each tab announces when it began to claim the name, and the earliest one keeps it. */
function askOtherTabs(name: string, waitMs: number): Promise<boolean> {
  const channel = new BroadcastChannel(name);
  const sinceMs = Date.now() + Math.random();
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, waitMs, true);
    channel.onmessage = ({ data }) => {
      if (Number(data) > sinceMs) return channel.postMessage(sinceMs);
      clearTimeout(timer);
      channel.close();
      resolve(false);
    };
    channel.postMessage(sinceMs);
  });
}
