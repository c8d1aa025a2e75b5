// The flags that the commands which change a release have in common, and the options that they stand for.
import type { Task } from '../../../../base/sim/sim.ts';
import { fail } from '../../../kubectl/cli/errors.ts';
import type { CommandLine, FlagValues } from '../../../kubectl/cli/flags.ts';
import type { HelmContext } from '../../cli/context.ts';
import type { HelmFlags } from '../../cli/flags.ts';
import type { ChartActionOptions } from '../../release/install.ts';
import { logLine } from '../../release/release-client.ts';
import { type ActionOptions, DEFAULT_MAX_HISTORY, DEFAULT_TIMEOUT_MS } from '../../release/release-types.ts';

const TRUE = /^(1|t|T|true|True|TRUE)$/;
const FALSE = /^(0|f|F|false|False|FALSE)$/;

export const timeoutFlags = {
  timeout: { type: 'duration', default: DEFAULT_TIMEOUT_MS, help: 'How long each hook and each wait may take.' },
} as const satisfies HelmFlags;

export const waitFlags = {
  ...timeoutFlags,
  'no-hooks': { type: 'boolean', help: 'Run no hooks.' },
  wait: {
    type: 'string',
    default: 'hookOnly',
    bare: 'watcher',
    values: ['watcher', 'hookOnly'],
    help: 'watcher waits for all objects, and hookOnly only for hooks.',
    problem: (value) =>
      /^(watcher|hookOnly|legacy)$/.test(value) || TRUE.test(value) || FALSE.test(value)
        ? undefined
        : `invalid wait input ${JSON.stringify(value)}. Valid inputs are watcher, hookOnly, and legacy`,
  },
} as const satisfies HelmFlags;

export const writeFlags = {
  ...waitFlags,
  'dry-run': {
    type: 'string',
    default: 'none',
    bare: 'unset',
    values: ['none', 'client', 'server'],
    help: 'Change nothing. With server, the templates can read the cluster.',
  },
  force: { type: 'boolean', help: 'The old name of --force-replace.', deprecated: 'use --force-replace instead' },
  'force-conflicts': { type: 'boolean', help: 'Take over the fields that another manager has changed.' },
  'force-replace': { type: 'boolean', help: 'Replace each object as a whole. It needs --server-side=false.' },
  'wait-for-jobs': { type: 'boolean', help: 'With --wait, also wait until Jobs are complete.' },
} as const satisfies HelmFlags;

/** For a release that has revisions already. */
export const revisionFlags = {
  'cleanup-on-fail': { type: 'boolean', help: 'After a failure, delete the objects that this command has created.' },
  'history-max': { type: 'int', default: DEFAULT_MAX_HISTORY, help: 'How many revisions to keep. 0 keeps all.' },
  'server-side': {
    type: 'string',
    default: 'auto',
    values: ['true', 'false', 'auto'],
    help: 'Whether to use server-side apply. auto does as the earlier revision did.',
  },
} as const satisfies HelmFlags;

export function* waitOptions(ctx: HelmContext, flags: FlagValues<typeof waitFlags>): Task<ActionOptions> {
  const { wait } = flags;
  if (wait === 'legacy') fail('--wait=legacy is not simulated: use --wait');
  const meant = TRUE.test(wait) ? 'watcher' : FALSE.test(wait) ? 'hookOnly' : undefined;
  if (meant !== undefined)
    yield* warn(ctx, `--wait=${wait} is deprecated (boolean value) and can be replaced with --wait=${meant}`);
  return { hasHooks: !flags['no-hooks'], timeoutMs: flags.timeout, waits: (meant ?? wait) === 'watcher' };
}

export function* writeOptions(
  ctx: HelmContext,
  { flags, given }: CommandLine<typeof writeFlags>,
): Task<ChartActionOptions> {
  checkExclusive(given, 'force-replace', 'force-conflicts');
  checkExclusive(given, 'force', 'force-conflicts');
  return {
    ...(yield* waitOptions(ctx, flags)),
    dryRun: yield* dryRunOf(ctx, flags['dry-run']),
    waitsForJobs: flags['wait-for-jobs'],
    forcesConflicts: flags['force-conflicts'],
    replaces: flags['force-replace'] || flags.force,
  };
}

export function revisionOptions(
  ctx: HelmContext,
  { flags, given }: CommandLine<typeof revisionFlags>,
): Partial<ActionOptions> {
  const variable = given.has('history-max') ? '' : ctx.variable('HELM_MAX_HISTORY');
  const maxHistory = /^\d+$/.test(variable) ? Number(variable) : flags['history-max'];
  return { cleansUp: flags['cleanup-on-fail'], maxHistory, serverSide: flags['server-side'] };
}

export function checkExclusive(given: ReadonlySet<string>, ...names: readonly string[]): void {
  if (names.every((name) => given.has(name)))
    fail(
      `if any flags in the group [${names.join(' ')}] are set none of the others can be; [${names.toSorted().join(' ')}] were all set`,
    );
}

export function warn(ctx: HelmContext, message: string): Task<void> {
  return ctx.complain(`${logLine('WARN', message)}\n`);
}

function* dryRunOf(ctx: HelmContext, value: string): Task<ChartActionOptions['dryRun']> {
  if (value === 'none' || value === 'client' || value === 'server') return value;
  if (value === 'unset') {
    yield* warn(ctx, "--dry-run is deprecated and should be replaced with '--dry-run=client'");
    return 'client';
  }
  if (!TRUE.test(value) && !FALSE.test(value))
    fail(`invalid dry-run value (${JSON.stringify(value)}). Must be "none", "server", or "client"`);
  const meant = TRUE.test(value) ? 'client' : 'none';
  yield* warn(ctx, `boolean '--dry-run=${value}' flag is deprecated and must be replaced with '--dry-run=${meant}'`);
  return meant;
}
