// env and printenv: print the environment; env also runs a command with a changed one.
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { become } from '../shared/run-and-wait.ts';

export const env = defineTool({
  names: ['env'],
  run: textTool({
    options: { letters: 'i0u:', long: { 'ignore-environment': 'i', null: '0', unset: 'u' }, stopsAtOperand: true },
    usage: '[-i0] [-u NAME]... [-] [NAME=VALUE]... [PROG ARGS]',
    gnuErrorCode: 125,
    *run(io, options) {
      const words = [...options.operands];
      const isEmpty = options.has('i') || words[0] === '-';
      if (words[0] === '-') words.shift();
      const environment = new Map(isEmpty ? [] : io.process.environment);
      for (const name of options.values('u')) environment.delete(name);
      for (;;) {
        const [, name, value] = /^([^=]+)=([^]*)$/.exec(words[0] ?? '') ?? [];
        if (name === undefined || value === undefined) break;
        environment.set(name, value);
        words.shift();
      }
      if (words.length > 0) return yield* become(io, words, environment);
      for (const [name, value] of environment) io.print(`${name}=${value}${options.has('0') ? '\0' : '\n'}`);
      return 0;
    },
  }),
});

export const printenv = defineTool({
  names: ['printenv'],
  run: textTool({
    options: { letters: '0' },
    usage: '[VARIABLE]...',
    *run(io, { operands }) {
      const { environment } = io.process;
      if (operands.length === 0) for (const [name, value] of environment) io.print(`${name}=${value}\n`);
      const found = operands.filter((name) => environment.has(name));
      for (const name of found) io.print(`${environment.get(name)}\n`);
      return found.length === operands.length ? 0 : 1;
    },
  }),
});
