// The keys of bash that a browser or a Mac uses for something else.
import { MAC_ALT_KEYS } from '../../terminal/terminal-keys.ts';

/** There the browser's own keys use Cmd, so the shell gets all keys with Ctrl. */
export const isMac = /Mac|iPad|iPhone/.test(navigator.userAgent);

/** What the shell gets for a key that xterm.js would send differently. */
export function sequenceOf({ key, code, ctrlKey, altKey, shiftKey, metaKey }: KeyboardEvent): string | undefined {
  if (ctrlKey === altKey || shiftKey || metaKey) return undefined;
  if (ctrlKey) return key === 'Backspace' ? '\x17' : undefined;
  // A layout that types ASCII with Option needs that key.
  if (!isMac || /^[ -~]$/.test(key)) return undefined;
  const letter = code === 'Period' ? '.' : code.replace('Key', '').toLowerCase();
  return MAC_ALT_KEYS.includes(letter) ? `\x1b${letter}` : undefined;
}

/**
 * Ctrl+W deletes a word in a shell, but closes the tab of a browser. A page cannot take that key, and only sees that
 * Ctrl is down.
 */
export function askBeforeControlW(terminals: HTMLElement, explain: (text: string) => void): void {
  let isControlDown = false;
  for (const type of ['keydown', 'keyup'] as const)
    terminals.addEventListener(type, ({ ctrlKey }) => (isControlDown = ctrlKey), { capture: true });
  terminals.addEventListener('focusout', () => (isControlDown = false));
  addEventListener('beforeunload', (event) => {
    if (!isControlDown) return;
    event.preventDefault();
    explain('Your browser uses Ctrl+W to close the tab. To delete a word, press Ctrl+Backspace.');
  });
}
