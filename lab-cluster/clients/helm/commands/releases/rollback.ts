// `helm rollback`: makes a new revision from an earlier one.
import { fail } from '../../../kubectl/cli/errors.ts';
import { defineHelmCommand } from '../../cli/command.ts';
import { rollBack } from '../../release/rollback.ts';
import { revisionFlags, revisionOptions, writeFlags, writeOptions } from './action-flags.ts';
import { connectedClient } from './connection.ts';

export const rollback = defineHelmCommand({
  name: 'rollback',
  summary: 'Make a new revision of a release from an earlier one',
  usage: '<RELEASE> [REVISION] [flags]',
  example: `
# Go back to the revision before the newest
helm rollback web

# Go back to revision 1, and wait until its objects are ready
helm rollback web 1 --wait`,
  flags: { ...writeFlags, ...revisionFlags },
  argumentCount: [1, Infinity],
  completes: ['releases', 'nothing'],
  *run(ctx, line) {
    const [name = '', revision = '0'] = line.args;
    if (!/^[-+]?\d+$/.test(revision))
      fail(`could not convert revision to a number: strconv.Atoi: parsing ${JSON.stringify(revision)}: invalid syntax`);
    const options = { ...(yield* writeOptions(ctx, line)), ...revisionOptions(ctx, line) };
    yield* rollBack(yield* connectedClient(ctx), name, Number(revision), {
      ...options,
      isDryRun: options.dryRun !== 'none',
    });
    yield* ctx.print('Rollback was a success! Happy Helming!\n');
  },
});
