// Tells the user what a script is doing, and how long it took.
import { duration, mustRun } from './exec.mjs';

/** `act` must print nothing, because the time follows on the same line. */
export async function step(title, act) {
  const started = performance.now();
  process.stdout.write(`${title} … `);
  try {
    const result = await act();
    console.log(duration(performance.now() - started));
    return result;
  } catch (error) {
    console.log('failed');
    throw error;
  }
}

/** Runs another script as a step. Its output is shown only if it fails. */
export function runStep(title, words) {
  return step(title, () => mustRun(process.execPath, words));
}
