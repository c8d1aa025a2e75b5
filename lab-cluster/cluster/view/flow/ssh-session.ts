// What the trace says about the user's SSH session on a machine.
import type { SpanRow } from '../picture-types.ts';

/** Undefined for a shell, and while the command runs. */
export function commandOf({ saw }: SpanRow): string | undefined {
  const [, command] = /^(.*) ended with exit code \d+$/s.exec(saw) ?? [];
  return command === undefined || /^(?:The \w+|(?:sudo )?-?(?:ba)?sh|sudo -i)$/.test(command) ? undefined : command;
}
