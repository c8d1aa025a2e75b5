// Closes a terminal, and ends its processes.
import { TerminalFeed } from '../terminal-feed.ts';
import { whole } from './checks.ts';
import { defineMethod } from './method.ts';

export const closeTerminal = defineMethod({
  name: 'closeTerminal',
  params: { terminal: whole },
  run(lab, { terminal }) {
    lab.feature(TerminalFeed).use((computer) => computer.close(terminal));
    return null;
  },
});
