// `helm uninstall`: deletes the objects and the history of releases.
import { fail } from '../../../kubectl/cli/errors.ts';
import { defineHelmCommand } from '../../cli/command.ts';
import { historyOf, readRelease } from '../../release/storage.ts';
import { uninstall as uninstallRelease } from '../../release/uninstall.ts';
import { waitFlags, waitOptions } from './action-flags.ts';
import { connectedClient } from './connection.ts';

const POLICIES = new Map([
  ['background', 'Background'],
  ['foreground', 'Foreground'],
  ['orphan', 'Orphan'],
]);

export const uninstall = defineHelmCommand({
  name: 'uninstall',
  aliases: ['del', 'delete', 'un'],
  summary: 'Delete the objects and the history of releases',
  usage: 'RELEASE_NAME [...] [flags]',
  flags: {
    ...waitFlags,
    cascade: {
      type: 'string',
      default: 'background',
      values: [...POLICIES.keys()],
      help: 'What happens to dependents: background, foreground or orphan.',
    },
    description: { type: 'string', help: 'A text for the history.' },
    'dry-run': { type: 'boolean', help: 'Change nothing.' },
    'ignore-not-found': { type: 'boolean', help: 'Succeed if there is no such release.' },
    'keep-history': { type: 'boolean', help: 'Keep the revisions, so that a rollback is possible.' },
  },
  argumentCount: [1, Infinity],
  completes: ['releases', 'releases', 'releases'],
  *run(ctx, { args, flags }) {
    const options = {
      ...(yield* waitOptions(ctx, flags)),
      propagationPolicy:
        POLICIES.get(flags.cascade) ??
        fail(`invalid cascade value (${flags.cascade}). Must be "background", "foreground", or "orphan"`),
      description: flags.description,
      keepsHistory: flags['keep-history'],
      ignoresNotFound: flags['ignore-not-found'],
    };
    for (const name of args) {
      const client = yield* connectedClient(ctx);
      if (flags['dry-run']) yield* options.ignoresNotFound ? historyOf(client, name) : readRelease(client, name);
      yield* ctx.print(
        flags['dry-run'] ? `release "${name}" uninstalled\n` : yield* uninstallRelease(client, name, options),
      );
    }
  },
});
