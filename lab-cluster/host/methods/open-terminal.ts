// Starts a shell of the user's computer in a new terminal. The worker sends `terminal` events with the number that the
// caller has chosen.
import { TerminalFeed } from '../terminal-feed.ts';
import type { FolderName } from '../../index.ts';
import { check, flag, isMap, isText, isTexts, optional, whole } from './checks.ts';
import { defineMethod } from './method.ts';
import { terminalSize } from './resize-terminal.ts';

export const openTerminal = defineMethod({
  name: 'openTerminal',
  params: {
    terminal: whole,
    ...terminalSize,
    folder: optional(
      check<FolderName>(
        'a key and a name',
        (value) =>
          isMap(value) && isText(value['key']) && isText(value['name']) && optional(flag).holds(value['isLesson']),
      ),
    ),
    history: check<readonly string[]>('a list of texts', isTexts),
    editor: optional(check<'tab' | 'terminal'>('tab or terminal', (value) => value === 'tab' || value === 'terminal')),
  },
  run(lab, { terminal, ...options }) {
    lab.feature(TerminalFeed).open(terminal, options);
    return null;
  },
});
