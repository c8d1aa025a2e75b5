// `kubectl kuberc`: shows and changes the file with the user's aliases and default flags.
// Models kubectl/pkg/cmd/kuberc.
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { defineCommand } from '../cli/command.ts';
import type { Context } from '../cli/context.ts';
import { fail } from '../cli/errors.ts';
import { writeText } from '../cli/files.ts';
import type { Flags, FlagValues } from '../cli/flags.ts';
import { type Alias, kubercFile, PREFERENCE_TYPE, type Preferences, readPreferences } from '../config/preferences.ts';
import { requireFlags } from '../create/generator.ts';
import { createPrinter, printFlags } from '../print/printer.ts';
import { cut } from '../write/flag-values.ts';

const SECTIONS = ['defaults', 'aliases'];
const POLICIES = ['AllowAll', 'DenyAll', 'Allowlist'];
const RECOMMENDED: Preferences = {
  defaults: [
    { command: 'apply', options: [{ name: 'server-side', default: 'true' }] },
    { command: 'delete', options: [{ name: 'interactive', default: 'true' }] },
  ],
};

const setFlags = {
  section: {
    type: 'string',
    values: SECTIONS,
    since: ['KubercLeavesAlpha', { values: [...SECTIONS, 'credentialplugin'] }],
    help: 'The part of the file to change, such as defaults or aliases. Required.',
  },
  command: { type: 'string', help: 'The command, such as get or "set env".' },
  name: { type: 'string', help: 'The name of the alias.' },
  option: { type: 'array', help: 'A default flag, as FLAG=VALUE.' },
  prependarg: { type: 'array', help: 'An argument that the alias puts before yours.' },
  appendarg: { type: 'array', help: 'An argument that the alias puts after yours.' },
  overwrite: { type: 'boolean', help: 'Allow changing an existing entry.' },
  policy: {
    type: 'string',
    needs: 'KubercLeavesAlpha',
    values: POLICIES,
    help: 'Which credential plugins may run. Only stored: this kubectl runs none.',
  },
  'allowlist-entry': {
    type: 'array',
    needs: 'KubercLeavesAlpha',
    help: 'A plugin that the policy Allowlist permits, as command=NAME.',
  },
} as const satisfies Flags;

type SetFlags = FlagValues<typeof setFlags>;

const view = defineCommand({
  name: 'view',
  summary: 'Display the current kuberc configuration',
  flags: { ...printFlags, output: { ...printFlags.output, default: 'yaml' } },
  *run(ctx, { flags }) {
    const { path, exists } = fileOf(ctx);
    if (exists) {
      const shown = { ...PREFERENCE_TYPE, defaults: [], aliases: [], ...readPreferences(ctx.process, path) };
      return yield* ctx.print(createPrinter(ctx, flags)(shown, '', 'given'));
    }
    yield* ctx.print(
      `kuberc file not found at ${path}\nWould you like to generate a default kuberc file with recommended options? (y/N): `,
    );
    if (/^ *y *(?:\n|$)/i.test(yield* ctx.process.read())) yield* save(ctx, path, RECOMMENDED);
  },
});

const set = defineCommand({
  name: 'set',
  summary: 'Set values in the kuberc configuration',
  usage: '--section (defaults|aliases) --command COMMAND [--name ALIAS] [--option FLAG=VALUE]',
  flags: setFlags,
  *run(ctx, line) {
    const { flags } = line;
    const hasPolicies = ctx.release.has('KubercLeavesAlpha');
    requireFlags(line, hasPolicies ? ['section'] : ['command', 'section']);
    const { path, exists } = fileOf(ctx);
    const before = exists ? readPreferences(ctx.process, path) : {};
    if (hasPolicies && flags.section === 'credentialplugin')
      return yield* save(ctx, path, { ...before, ...policyOf(flags) });
    if (flags.section !== 'defaults' && flags.section !== 'aliases')
      return fail(
        `--section must be "defaults"${hasPolicies ? ', "aliases", or "credentialplugin"' : ' or "aliases"'}, got: ${flags.section}`,
      );
    return yield* save(ctx, path, { ...before, [flags.section]: withEntry(ctx, before[flags.section] ?? [], flags) });
  },
});

export const kuberc = defineCommand({
  name: 'kuberc',
  summary: 'Manage kuberc configuration files',
  isIn: (release) => release.has('KubercLeavesAlpha'),
  subcommands: [set, view],
});

export const alpha = defineCommand({
  name: 'alpha',
  summary: 'Commands for features in alpha',
  isIn: (release) => release.has('KubercCommand') && !release.has('KubercLeavesAlpha'),
  subcommands: [kuberc],
});

function fileOf({ process, globals }: Context): { readonly path: string; readonly exists: boolean } {
  return kubercFile(process, globals.kuberc) ?? fail('KUBERC is disabled via KUBERC=off environment variable');
}

function save(ctx: Context, path: string, preferences: Preferences): Task<void> {
  writeText(ctx.process, path, yamlText({ ...PREFERENCE_TYPE, defaults: null, aliases: null, ...preferences }));
  return ctx.print(`Updated ${path}\n`);
}

function withEntry({ release }: Context, entries: readonly Alias[], flags: SetFlags): readonly Alias[] {
  const { name, command, prependarg: prependArgs, appendarg: appendArgs } = flags;
  const isAlias = flags.section === 'aliases';
  if (isAlias && name === '') fail('--name is required when --section=aliases');
  if (!isAlias && name !== '') fail('--name should not be specified when --section=defaults');
  if (!isAlias && prependArgs.length + appendArgs.length > 0)
    fail('--prependarg and --appendarg are only valid for --section=aliases');
  if (command === '') fail('--command is required when --section=aliases or --section=defaults');
  const options = flags.option.map((text) => {
    const [flag, value] = cut(text, '=');
    return {
      name: flag.replace(/^-+/, ''),
      default: value ?? fail(`invalid option format "${text}", expected flag=value`),
    };
  });
  const given: Alias = Object.fromEntries(
    Object.entries({ name, command, prependArgs, appendArgs, options }).filter(([, { length }]) => length > 0),
  );
  const at = entries.findIndex((entry) => (isAlias ? entry.name === name : entry.command === command));
  if (at < 0) return [...entries, given];
  if (!flags.overwrite)
    fail(
      `${isAlias ? `alias "${name}" already exists` : `defaults for command "${command}" already exist`}, use --overwrite to replace`,
    );
  return entries.with(at, { ...(release.has('KubercLeavesAlpha') && entries[at]), ...given });
}

function policyOf({ policy, 'allowlist-entry': written }: SetFlags): Preferences {
  if (policy === '') fail('--policy is required when --section=credentialplugin');
  if (!POLICIES.includes(policy)) fail(` --policy must be  "AllowAll", "DenyAll", or "Allowlist", got: ${policy}`);
  const hasList = written.length > 0;
  if (hasList !== (policy === 'Allowlist'))
    fail(
      `--allowlist-entry ${hasList ? 'may only be used' : 'is required'} when --section=credentialplugin and --policy=Allowlist`,
    );
  const list = written
    .flatMap((text) => text.split(','))
    .map((text) => {
      const [field, command = fail(`improperly formatted allowlist entry: "${text}"`)] = cut(text, '=');
      if (field === 'name') fail('allowlist entry field "name" is deprecated, use "command" instead');
      if (field !== 'command') fail(`unrecognized allowlist entry field: "${field}"`);
      return command.trim() === '' ? fail('empty value in allowlist entry for field "command"') : { command };
    });
  return { credentialPluginPolicy: policy, ...(hasList && { credentialPluginAllowlist: list }) };
}
