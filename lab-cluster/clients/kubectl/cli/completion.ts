// Finds what may follow on a command line: commands, flags, types and the names of objects. `kubectl __complete` prints it.
// Models the completions of spf13/cobra and kubectl/pkg/util/completion.
import { BASE_RELEASE } from '../../../api/shared/releases/release.ts';
import type { Task } from '../../../base/sim/sim.ts';
import type { Process } from '../../../unix/program.ts';
import type { ClusterLink } from '../cluster-link.ts';
import { loadKubeconfig } from '../config/kubeconfig.ts';
import { Fields } from '../describe/fields.ts';
import { qualified } from '../resources.ts';
import { findObjects } from './builder.ts';
import { type Command, type Completes, findCommand, flagsOf, takesNextWord } from './command.ts';
import { Context } from './context.ts';
import { discover, preferredResources } from './discovery.ts';
import { caught } from './errors.ts';
import { flagNamed, parseFlags, shortFlag } from './flags.ts';
import { globalFlags } from './global-flags.ts';

/** A word, perhaps with a tab and a description. `files` leaves the completion to the shell. */
type Offers = readonly string[] | 'files';

/** cobra's directives, as bits. */
const NO_SPACE = 2;
const NO_FILES = 4;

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

/** The last of `words` is being typed, and may be empty. Returns a line for each offer, and then the directive. */
export function* completionText(process: Process, link: ClusterLink, root: Command, words: readonly string[]): Task<string> {
  let offers: Offers = [];
  try {
    offers = yield* offersFor(process, link, root, words.slice(0, -1), words.at(-1) ?? '');
  } catch (error) {
    // A wrong command line or an unreachable server offers nothing.
    caught(error);
  }
  if (offers === 'files') return ':0\n';
  const isUnfinished = offers.length > 0 && offers.every((offer) => /^[^\t]*[=/]$/.test(offer));
  return `${offers.map((offer) => `${offer}\n`).join('')}:${NO_FILES + (isUnfinished ? NO_SPACE : 0)}\n`;
}

function* offersFor(process: Process, link: ClusterLink, root: Command, before: readonly string[], typed: string): Task<Offers> {
  const { release = BASE_RELEASE } = link;
  const { command, path, words } = findCommand(root, before[0] === 'help' ? before.slice(1) : before, release);
  const known = flagsOf(command, release);
  const starting = (offers: Offers, start: string): Offers =>
    offers === 'files' ? offers : offers.filter((offer) => offer.startsWith(start));
  if (words.includes('--')) return [];
  if (/^-[^=]*$/.test(typed)) {
    const flags = Object.entries(known).filter(([name, flag]) => !flag.isHidden || name === 'help');
    return starting(
      flags.flatMap(([name, { short, help }]) => [`--${name}\t${help}`, ...(short ? [`-${short}\t${help}`] : [])]).sort(),
      typed,
    );
  }
  const previous = words.at(-1) ?? '';
  const [, attached, value = typed] = /^(-[^=]+)=(.*)$/.exec(typed) ?? [];
  const pending = attached === undefined && takesNextWord(known, previous) ? previous : undefined;
  const { args, flags } = parseFlags(known, pending === undefined ? words : words.slice(0, -1));
  // The terminal must not hang if the server does not answer.
  const ctx = new Context(process, link, { ...parseFlags(globalFlags, []).flags, ...flags, v: 0, 'request-timeout': '5s' }, path);
  const written = attached ?? pending;
  if (written !== undefined) {
    const name = written.startsWith('--') ? written.slice(2) : (shortFlag(known, written.slice(1))?.[0] ?? '');
    if (name === 'container') return starting(yield* containerNames(ctx, args[0] ?? ''), value);
    const completes = Object.hasOwn(FLAG_VALUES, name) ? FLAG_VALUES[name] : { words: flagNamed(known, name)?.values ?? [] };
    return starting(yield* candidates(ctx, completes, [], value), value);
  }
  const subcommands = (args.length === 0 ? (command.subcommands ?? []) : []).filter(({ isHidden }) => !isHidden);
  if (subcommands.length > 0) return starting(subcommands.map(({ name, summary }) => `${name}\t${summary}`).sort(), typed);
  const offers = starting(yield* candidates(ctx, command.completes, args, typed), typed);
  return offers === 'files' ? offers : offers.filter((offer) => !args.includes(offer));
}

function* candidates(ctx: Context, completes: Completes | undefined, args: readonly string[], typed: string): Task<Offers> {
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
  return resources.map((resource) => `${earlier}${qualified(resource.plural, resource)}${first === undefined ? '' : '/'}`).sort();
}

function* namesOf(ctx: Context, type: string): Task<readonly string[]> {
  return (yield* findObjects(ctx, { args: [type], listsByDefault: true })).targets.map(({ name }) => name);
}

function* containerNames(ctx: Context, object: string): Task<readonly string[]> {
  const { targets } = yield* findObjects(ctx, { args: [object.includes('/') ? object : `pod/${object}`] });
  const spec = new Fields(targets[0]?.object).at('spec');
  const pod = spec.has('template') ? spec.at('template.spec') : spec;
  return [...pod.list('initContainers'), ...pod.list('containers')].map((container) => container.text('name'));
}
