// Gives each open tab a number that no other one has. The number names the storage of its lesson, its exam and its cluster.
import { holdLock } from '../../../lab-cluster/host/browser/web-lock.ts';

/** After a reload, the earlier document may hold its number for a moment. A duplicated tab waits this long in vain. */
const RELOAD_MS = 1500;
const ANSWER_MS = 300;

/** A reloaded tab keeps its number. A new one takes a `preferred` one, or else the lowest that is free. Each `course` counts its own tabs. */
export async function claimTabNumber(course: string, preferred: readonly number[]): Promise<number> {
  const key = `kubelab-${course}tab`;
  let number = Number(inSession((session) => session.getItem(key)));
  let isClaimed = number > 0 && (await claim(`${key}-${number}`, RELOAD_MS));
  for (let index = 0; !isClaimed; index++) {
    number = preferred[index] ?? index - preferred.length + 1;
    isClaimed = await claim(`${key}-${number}`, 0);
  }
  inSession((session) => session.setItem(key, String(number)));
  return number;
}

/** If the browser blocks this storage, a reloaded tab counts as a new one. */
function inSession<T>(use: (session: Storage) => T): T | undefined {
  try {
    return use(sessionStorage);
  } catch {
    return undefined;
  }
}

function claim(name: string, waitMs: number): Promise<boolean> {
  // A page that is served over plain HTTP has no locks.
  return holdLock(name, waitMs).then(Boolean, () => askOtherTabs(name));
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
