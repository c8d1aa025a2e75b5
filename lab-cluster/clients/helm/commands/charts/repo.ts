// `helm repo`: the list of the repositories that the user has added.
import { toBytes } from '../../../../unix/bytes.ts';
import { quoted } from '../../../go-template/strings.ts';
import { fail } from '../../../kubectl/cli/errors.ts';
import { defineHelmCommand } from '../../cli/command.ts';
import { formatted, outputFlag, tableText } from '../../cli/output.ts';
import { LAB_REPOSITORY } from '../../repository/lab-repository.ts';
import {
  downloaderOf,
  fetched,
  refreshAll,
  UPDATE_ENDS,
  UPDATE_STARTS,
} from '../../repository/remote/command-downloads.ts';
import { indexPath, readRepositories, writeRepositories } from '../../repository/repositories-file.ts';
import { loginFlags, passCredentialsFlag } from '../chart-flags.ts';
import { repoIndex } from './repo-index.ts';

const timeout = {
  type: 'duration',
  default: 120_000,
  help: 'It has no effect, because kubelab has its own time limit for downloads.',
} as const;

const add = defineHelmCommand({
  name: 'add',
  summary: `Give a name to a repository. ${LAB_REPOSITORY} is simulated, and others need a download`,
  usage: '[NAME] [URL] [flags]',
  example: `helm repo add lab ${LAB_REPOSITORY}`,
  argumentCount: [2, 2],
  completes: ['nothing', 'nothing'],
  flags: {
    ...loginFlags,
    'allow-deprecated-repos': {
      type: 'boolean',
      help: 'Allow the repositories that Helm has closed.',
      notSimulated: 'they cannot be reached',
    },
    'force-update': { type: 'boolean', help: 'Replace a repository that has this name.' },
    'pass-credentials': passCredentialsFlag,
    'password-stdin': { ...passCredentialsFlag, help: 'Read the password from standard input.' },
    timeout,
  },
  *run(ctx, { args: [name = '', url = ''], flags }) {
    if (name.includes('/')) fail(`repository name (${name}) contains '/', please specify a different name without '/'`);
    const known = readRepositories(ctx);
    const old = known.find((each) => each.name === name);
    if (old !== undefined && !flags['force-update']) {
      if (old.url !== url) fail(`repository name (${name}) already exists, please specify a different name`);
      return yield* ctx.print(`${quoted(name)} already exists with the same configuration, skipping\n`);
    }
    yield* fetched(ctx, downloaderOf(ctx, [{ name, url }]).refresh(url));
    writeRepositories(
      ctx,
      old === undefined ? [...known, { name, url }] : known.with(known.indexOf(old), { name, url }),
    );
    yield* ctx.print(`${quoted(name)} has been added to your repositories\n`);
  },
});

const list = defineHelmCommand({
  name: 'list',
  aliases: ['ls'],
  summary: 'List the repositories that you have added',
  argumentCount: [0, 0],
  flags: { 'no-headers': { type: 'boolean', help: 'Leave out the headings of the table.' }, output: outputFlag },
  *run(ctx, { flags }) {
    const known = readRepositories(ctx).map(({ name, url }) => ({ name, url }));
    if (known.length === 0 && flags.output === 'table') return yield* ctx.complain('no repositories to show\n');
    const rows = known.map(({ name, url }) => [name, url]);
    yield* ctx.print(
      formatted(flags.output, known, () => tableText(flags['no-headers'] ? rows : [['NAME', 'URL'], ...rows])),
    );
  },
});

const remove = defineHelmCommand({
  name: 'remove',
  aliases: ['rm'],
  summary: 'Remove repositories from your list',
  usage: '[REPO1 [REPO2 ...]] [flags]',
  argumentCount: [1, Infinity],
  completes: ['nothing'],
  *run(ctx, { args }) {
    if (readRepositories(ctx).length === 0) fail('no repositories configured');
    for (const name of args) {
      const known = readRepositories(ctx);
      if (!known.some((each) => each.name === name)) fail(`no repo named ${quoted(name)} found`);
      writeRepositories(
        ctx,
        known.filter((each) => each.name !== name),
      );
      ctx.process.files.remove(toBytes(indexPath(ctx, name)));
      yield* ctx.print(`${quoted(name)} has been removed from your repositories\n`);
    }
  },
});

const update = defineHelmCommand({
  name: 'update',
  aliases: ['up'],
  summary: 'Ask the repositories for their current charts',
  usage: '[REPO1 [REPO2 ...]] [flags]',
  completes: ['nothing'],
  flags: { timeout },
  *run(ctx, { args }) {
    const known = readRepositories(ctx);
    if (known.length === 0) fail('no repositories found. You must add one before updating');
    const unknown = args.find((name) => !known.some((each) => each.name === name));
    if (unknown !== undefined) fail(`no repositories found matching '${unknown}'.  Nothing will be updated`);
    const chosen = known.filter(({ name }) => args.length === 0 || args.includes(name));
    yield* ctx.print(UPDATE_STARTS);
    const failed = yield* refreshAll(ctx, downloaderOf(ctx), chosen, (text) => ctx.print(text));
    if (failed.length > 0) fail(`failed to update the following repositories: [${failed.join(' ')}]`);
    yield* ctx.print(UPDATE_ENDS);
  },
});

export const repo = defineHelmCommand({
  name: 'repo',
  summary: 'Add, list, update or remove chart repositories, or write the index of one',
  subcommands: [add, repoIndex, list, remove, update],
});
