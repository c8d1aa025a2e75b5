// Closes a terminal, and ends its processes.
import { whole } from './checks.ts';
import { defineMethod } from './method.ts';

export const closeTerminal = defineMethod({
  name: 'closeTerminal',
  params: { terminal: whole },
  run(lab, { terminal }) {
    lab.terminals.use((computer) => computer.close(terminal));
    return null;
  },
});
