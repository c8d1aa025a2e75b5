// Finds the types, objects and contexts that `kubectl __complete` offers.
// Models kubectl/pkg/util/completion.
import type { Task } from '../../../base/sim/sim.ts';
import type { Offers, UnfinishedWord } from '../../../base/text/commands/completion.ts';
import { parseFlags } from '../../../base/text/commands/typed-flags.ts';
import type { Process } from '../../../unix/program.ts';
import type { ClusterLink } from '../cluster-link.ts';
import { loadKubeconfig } from '../config/kubeconfig.ts';
import { Fields } from '../describe/fields.ts';
import { qualified } from '../resources.ts';
import { findObjects } from './builder.ts';
import type { Command, Completes } from './command.ts';
import { Context } from './context.ts';
import { discover, preferredResources } from './discovery.ts';
import { failIfAny } from './errors.ts';
import { globalFlags } from './global-flags.ts';

const FLAG_VALUES: Readonly<Record<string, Completes>> = {
  namespace: { namesOf: 'namespaces' },
  context: 'contexts',
  cluster: 'clusters',
  user: 'users',
  filename: 'files',
  kustomize: 'files',
  kubeconfig: 'files',
  kuberc: 'files',
  'from-file': 'files',
  'from-env-file': 'files',
  'patch-file': 'files',
};

export function* offersFor(
  process: Process,
  link: ClusterLink,
  { found, line, flag, typed }: UnfinishedWord<Command>,
): Task<Offers> {
  const { args, flags } = line;
  // The terminal must not hang if the server does not answer.
  const ctx = new Context(
    process,
    link,
    { ...parseFlags(globalFlags, []).flags, ...flags, v: 0, 'request-timeout': '5s' },
    'kubectl',
  );
  if (flag === 'container') return yield* containerNames(ctx, args[0] ?? '');
  if (flag !== undefined) return yield* candidates(ctx, FLAG_VALUES[flag], [], typed);
  const offers = yield* candidates(ctx, found.command.completes, args, typed);
  return offers === 'files' ? offers : offers.filter((offer) => !args.includes(offer));
}

function* candidates(
  ctx: Context,
  completes: Completes | undefined,
  args: readonly string[],
  typed: string,
): Task<Offers> {
  if (completes === undefined || completes === 'files') return completes ?? [];
  if (typeof completes === 'object' && 'words' in completes) return args.length === 0 ? completes.words : [];
  if (completes === 'contexts' || completes === 'clusters' || completes === 'users')
    return [...loadKubeconfig(ctx.process, ctx.globals.kubeconfig)[completes].keys()].sort();
  const [type = '', name] = typed.split('/');
  if (name !== undefined) return (yield* namesOf(ctx, type)).map((one) => `${type}/${one}`);
  if (typeof completes === 'object') return yield* namesOf(ctx, completes.namesOf);
  const [first] = args;
  if (first !== undefined && !first.includes('/')) return completes === 'objects' ? yield* namesOf(ctx, first) : [];
  const resources = preferredResources(yield* discover(ctx)).filter(({ verbs }) => verbs.includes('get'));
  const earlier = typed.slice(0, typed.lastIndexOf(',') + 1);
  return resources
    .map((resource) => `${earlier}${qualified(resource.plural, resource)}${first === undefined ? '' : '/'}`)
    .sort();
}

export function* namesOf(ctx: Context, type: string): Task<readonly string[]> {
  const { targets, errors } = yield* findObjects(ctx, { args: [type], listsByDefault: true });
  failIfAny(errors);
  return targets.map(({ name }) => name);
}

function* containerNames(ctx: Context, object: string): Task<readonly string[]> {
  const { targets } = yield* findObjects(ctx, { args: [object.includes('/') ? object : `pod/${object}`] });
  const spec = new Fields(targets[0]?.object).at('spec');
  const pod = spec.has('template') ? spec.at('template.spec') : spec;
  return [...pod.list('initContainers'), ...pod.list('containers')].map((container) => container.text('name'));
}
