// Runs the code of the commands for history and session files only when the user first needs one.
import type { timeCommands } from './time-commands.ts';

export async function loadTime(): Promise<typeof timeCommands> {
  return (await import('./time-commands.ts')).timeCommands;
}
