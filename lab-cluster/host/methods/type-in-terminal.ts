// Passes keys to a terminal. With `isScript`, the text has command lines, which are typed one after the other.
import { TerminalFeed } from '../terminal-feed.ts';
import { toBytes } from '../../unix/bytes.ts';
import { flag, optional, text, whole } from './checks.ts';
import { defineMethod } from './method.ts';
import { runnable } from '../../features/course/solution/runnable.ts';

export const typeInTerminal = defineMethod({
  name: 'typeInTerminal',
  params: { terminal: whole, text, isScript: optional(flag) },
  run(lab, params) {
    lab.feature(TerminalFeed).use((computer) => {
      const terminal = computer.terminal(params.terminal);
      if (params.isScript === true) terminal?.typeScript(runnable(params.text));
      else terminal?.type(toBytes(params.text));
    });
    return null;
  },
});
