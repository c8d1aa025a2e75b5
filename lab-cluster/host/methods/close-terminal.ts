// Closes a terminal, and ends its processes. With `onlyJobs`, its shell stays.
import { TerminalFeed } from '../terminal-feed.ts';
import { flag, optional, whole } from './checks.ts';
import { defineMethod } from './method.ts';

export const closeTerminal = defineMethod({
  name: 'closeTerminal',
  params: { terminal: whole, onlyJobs: optional(flag) },
  run(lab, { terminal, onlyJobs }) {
    lab
      .feature(TerminalFeed)
      .use((computer) => (onlyJobs === true ? computer.terminal(terminal)?.endJobs() : computer.close(terminal)));
    return null;
  },
});
