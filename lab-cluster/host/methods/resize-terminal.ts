// Tells the programs in a terminal its new size.
import { TerminalFeed } from '../terminal-feed.ts';
import { whole, wholeFrom } from './checks.ts';
import { defineMethod } from './method.ts';

const cells = wholeFrom(1, 10_000, 'a whole number from 1 to 10,000');

export const terminalSize = { columns: cells, rows: cells };

export const resizeTerminal = defineMethod({
  name: 'resizeTerminal',
  params: { terminal: whole, ...terminalSize },
  run(lab, { terminal, columns, rows }) {
    lab.feature(TerminalFeed).use((computer) => computer.terminal(terminal)?.resize(columns, rows));
    return null;
  },
});
