// Says on the page of a lesson or exam why its terminal is missing, with the button that opens it.
import { html, nothing } from 'lit';
import { button, type Part } from './parts.ts';
import type { MissingTerminal } from './protocol.ts';

const TEXTS: Readonly<Record<MissingTerminal, readonly [string, string]>> = {
  untrusted: [
    'VS Code will ask whether you trust this folder',
    'It asks before it opens any terminal. This one is simulated, and runs no programs on your computer. If you do not trust the folder, start again in a new, empty window.',
  ],
  hidden: ['The terminal is closed', 'Your shell is still running, just as you left it.'],
  ended: ['No terminal is open', 'You need one to run commands.'],
};

export function terminalNote(
  reason: MissingTerminal | undefined,
  send: (message: { readonly type: 'openTerminal' }) => void,
): Part {
  if (reason === undefined) return nothing;
  const [title, detail] = TEXTS[reason];
  return html`<div class="note terminal-note" role="status"><p class="strong">${title}</p><p>${detail}</p>
    ${button('Open the terminal', () => send({ type: 'openTerminal' }))}</div>`;
}
