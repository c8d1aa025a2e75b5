// Types commands into a terminal of the development page's live lab.
import type { LiveLab } from './live-lab-types.ts';

const maxSeconds = 120;
let terminals = 0;

/** The cluster's time passes until the commands have ended. The view follows their requests. */
export async function typeCommands(lab: LiveLab, text: string): Promise<void> {
  const terminal = ++terminals;
  const shell = { isTyping: true };
  lab.onEvent((message) => {
    if (message.event === 'packet') lab.send({ type: 'packetSeen', walk: message.walk });
    if (message.event !== 'terminal' || message.terminal !== terminal) return;
    if (message.change.type === 'line') shell.isTyping = false;
    if (message.change.type === 'question')
      void lab.call('answerTerminal', { question: message.change.number, updates: [] });
  });
  await lab.call('openTerminal', {
    terminal,
    columns: 100,
    rows: 14,
    history: [],
    folder: { key: 'page', name: 'page', isLesson: true },
  });
  await lab.call('typeInTerminal', { terminal, text: `{\n${text}\n:\n}\n`, isScript: true });
  for (let second = 0; second < maxSeconds && shell.isTyping; second++) await lab.call('skip', { ms: 1000 });
  if (shell.isTyping) throw new Error(`the commands did not end: ${text}`);
  await lab.call('closeTerminal', { terminal });
}
