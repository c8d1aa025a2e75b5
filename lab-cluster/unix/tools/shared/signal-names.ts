// Reads signals as the arguments of kill, pkill and timeout name them.
import type { Bytes, Signal } from '../../program.ts';
import { signalNumbers } from '../../system/signals.ts';

/** `TERM`, `SIGTERM`, `term` or `15`. `0` only checks the process. */
export function parseSignal(text: Bytes): Signal | 0 | undefined {
  if (text === '0') return 0;
  const name = text.toUpperCase().replace(/^SIG/, '');
  return (Object.keys(signalNumbers) as Signal[]).find(
    (signal) => signal === name || String(signalNumbers[signal]) === text,
  );
}
