// Connects the server's thread to the main thread, which has the terminal and gets the signals.
import { rmSync } from 'node:fs';
import { parentPort } from 'node:worker_threads';
import type { Output } from '../../host/node/terminal-output.ts';
import type { Signals } from '../serve.ts';
import { removeEntries } from '../user-kubeconfig.ts';
import type { Leftover, ServerMessage } from './messages.ts';

const HEARTBEAT_MS = 250;

export function linkToParent(): { readonly output: Output; readonly signals: Signals } {
  const post = (message: ServerMessage): void => parentPort?.postMessage(message);
  return {
    output: { out: (line) => post({ type: 'out', line }), err: (line) => post({ type: 'err', line }) },
    signals: {
      onEnd(act) {
        const end = (): void => {
          setInterval(() => post({ type: 'heartbeat' }), HEARTBEAT_MS).unref();
          act();
        };
        parentPort?.once('message', end);
        return () => parentPort?.off('message', end);
      },
      noteLeftover: (leftover) => post({ type: 'leftover', leftover }),
    },
  };
}

/** Runs in the main thread, after it has terminated the server's. */
export async function removeLeftovers(leftovers: readonly Leftover[], output: Output): Promise<void> {
  for (const leftover of leftovers) {
    try {
      if (leftover.type === 'folder') rmSync(leftover.path, { recursive: true, force: true });
      else await removeEntries(leftover.entries);
    } catch (error) {
      output.err(`warning: ${(error as Error).message}`);
    }
  }
}
