// The second screen of a terminal, on which editors draw: the sequences that switch it, and whether output has left it
// on.

/** Also asks for marks around pasted text. */
export const ENTER_ALTERNATE_SCREEN = '\x1b[?1049h\x1b[?2004h';
export const LEAVE_ALTERNATE_SCREEN = '\x1b[m\x1b[?2004l\x1b[?25h\x1b[?1049l';

/** Undefined if the output does not switch the screen. */
export function screenAfter(output: string): 'alternate' | 'normal' | undefined {
  const at = output.lastIndexOf('\x1b[?1049');
  return at < 0 ? undefined : output[at + 7] === 'h' ? 'alternate' : 'normal';
}

const MAX_KEPT_CHARACTERS = 200_000;

/**
 * The end of a long output, for drawing a terminal again. It begins on the screen that the omitted output has switched
 * to.
 */
export function latestOutput(output: string): string {
  if (output.length <= MAX_KEPT_CHARACTERS) return output;
  const start = output.length - MAX_KEPT_CHARACTERS / 2;
  return (screenAfter(output.slice(0, start)) === 'alternate' ? ENTER_ALTERNATE_SCREEN : '') + output.slice(start);
}
