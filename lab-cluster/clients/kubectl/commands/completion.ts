// `kubectl completion`: guides tell learners to load its output into their shell. This terminal completes without it.
import { defineCommand } from '../cli/command.ts';

export const completion = defineCommand({
  name: 'completion',
  summary: 'Output shell completion code. This terminal needs none',
  usage: 'SHELL',
  *run(ctx, { args }) {
    if (args.length === 0) throw ctx.usageError('Shell not specified.');
    yield* ctx.print('# This terminal already completes kubectl commands. Press Tab.\n');
  },
});
