// Runs command lines in a terminal, unless it is busy. The answer says whether the terminal has taken them.
import { TerminalFeed } from '../terminal-feed.ts';
import { text, whole } from './checks.ts';
import { defineMethod } from './method.ts';
import { runnable } from '../../features/course/solution/runnable.ts';

export const runIfIdle = defineMethod({
  name: 'runIfIdle',
  params: { terminal: whole, script: text },
  run(lab, params) {
    let isTaken = false;
    lab.feature(TerminalFeed).use((computer) => {
      const terminal = computer.terminal(params.terminal);
      if (terminal?.isIdle !== true) return;
      terminal.typeScript(runnable(params.script));
      isTaken = true;
    });
    return { isTaken };
  },
});
