// apt, apt-get, apt-cache, apt-mark and dpkg on a node. Simplified: they list only the packages of `catalogue.ts`. The
// apt of containers installs the usual tools.
import type { Task } from '../../../../base/sim/sim.ts';
import type { Bytes, Process } from '../../../../unix/program.ts';
import type { CommandHost } from '../../commands/command.ts';
import { commonPrograms } from '../../runtime/image-files.ts';
import { PACKAGES } from '../catalogue.ts';
import type { PACKAGE_TOOLS } from '../installed-packages.ts';
import { install, remove, upgrade } from './changes.ts';
import { Database, fits } from './database.ts';
import { download, dpkgActions, installFiles } from './dpkg.ts';
import { runGpg } from './gpg.ts';
import { list, madison, mark, policy, search, show, showHolds } from './questions.ts';
import { type Action, type PackageCall, readAptLine, READING, refuse, say } from './tool.ts';
import { DOCKER_INDEX_FILE, update } from './update.ts';
import { noteOnUnlisted } from '../../../../unix/unsimulated.ts';

const withOption =
  (option: string, action: Action): Action =>
  (call) =>
    action({ ...call, options: new Set([...call.options, option]) });

function isInCatalogue(word: Bytes): boolean {
  return PACKAGES.some(({ name }) => fits(name, word.replace(/=.*/, '')));
}

function withArguments(process: Process, argv: readonly Bytes[]): Process {
  return new Proxy(process, {
    get(target, name): unknown {
      const value: unknown = name === 'argv' ? argv : Reflect.get(target, name);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
}

/** Packages of the operating system that guides install first, with the program of each. */
const OF_EVERY_NODE: ReadonlyMap<Bytes, Bytes> = new Map([
  ['curl', '/usr/bin/curl'],
  ['gnupg', '/usr/bin/gpg'],
  ['gnupg2', '/usr/bin/gpg'],
  ['gpg', '/usr/bin/gpg'],
  ['lsb-release', '/usr/bin/lsb_release'],
]);

const installAny: Action = function* (call) {
  const { process, operands } = call;
  if (operands.length > 0 && operands.every((word) => word.includes('/'))) return yield* installFiles(call);
  const present = operands.filter((word) => process.files.facts(OF_EVERY_NODE.get(word) ?? '').ok);
  const others = operands.filter((word) => !isInCatalogue(word) && !present.includes(word));
  yield* say(call, ...present.map((name) => `${name} is already the newest version.`));
  const general = commonPrograms().get('apt');
  if (others.length > 0 && general !== undefined) {
    const code = yield* general(withArguments(process, ['apt-get', 'install', ...others]));
    if (code !== 0 || !operands.some(isInCatalogue)) return code;
  }
  return yield* install({ ...call, operands: operands.filter(isInCatalogue) });
};

/** Says so if a package is one that this action does not know. */
const onlyCatalogue =
  (action: Action): Action =>
  (call) => {
    const other = call.operands.find((word) => !isInCatalogue(word));
    const names = PACKAGES.map(({ name }) => name).join(', ');
    return other === undefined
      ? action(call)
      : refuse(call, [`E: Unable to locate package ${other}`, `kubelab simulates this only for: ${names}`]);
  };

const CHANGES: Readonly<Record<string, Action>> = {
  autoclean: (call) => say(call, ...READING),
  autoremove: onlyCatalogue(remove),
  clean: (call) => say(call),
  'dist-upgrade': upgrade,
  download,
  'full-upgrade': upgrade,
  install: installAny,
  purge: onlyCatalogue(withOption('purge', remove)),
  reinstall: withOption('reinstall', installAny),
  remove: onlyCatalogue(remove),
  update,
  upgrade: (call) => (call.operands.length > 0 ? installAny(call) : upgrade(call)),
};

const ACTIONS: Readonly<Record<string, Readonly<Record<string, Action>>>> = {
  apt: { ...CHANGES, list, policy: onlyCatalogue(policy), search, show: onlyCatalogue(show) },
  'apt-cache': {
    madison: onlyCatalogue(madison),
    policy: onlyCatalogue(policy),
    search,
    show: onlyCatalogue(withOption('all-versions', show)),
  },
  'apt-get': CHANGES,
  'apt-mark': { hold: mark({ isHeld: true }), showhold: showHolds, unhold: mark({ isHeld: false }) },
};

export function* runPackageTool(
  tool: (typeof PACKAGE_TOOLS)[number],
  process: Process,
  host: CommandHost,
): Task<number> {
  if (tool === 'gpg') return yield* runGpg(process);
  const words = process.argv.slice(1);
  const base: PackageCall = {
    ...host,
    process,
    database: new Database(process.files, host.sim.machine),
    options: new Set(),
    operands: [],
  };
  if (tool === 'dpkg') {
    const [option = '', ...operands] = words;
    const action = dpkgActions.get(option);
    const unread = words.slice(1).find((word) => word.startsWith('-'));
    if (action !== undefined && unread !== undefined) yield* base.process.complain(noteOnUnlisted(tool, unread));
    if (action !== undefined) return yield* action({ ...base, operands });
    return yield* refuse(
      base,
      [`dpkg: error: kubelab simulates only these actions: ${[...dpkgActions.keys()].join(' ')}`],
      2,
    );
  }
  const actions = ACTIONS[tool] ?? {};
  const usage = `kubelab simulates these actions of ${tool}: ${Object.keys(actions).sort().join(', ')}`;
  if (words.length === 0 || words.includes('--help') || words.includes('-h')) return yield* say(base, usage);
  const line = readAptLine(words);
  if (typeof line === 'string') return yield* refuse(base, [line]);
  const [name = '', ...operands] = line.operands;
  const action = Object.hasOwn(actions, name) ? actions[name] : undefined;
  if (action === undefined) return yield* refuse(base, [`E: Invalid operation ${name}`, usage]);
  const isOfDocker = (word: Bytes): boolean => word === 'containerd.io' && process.files.facts(DOCKER_INDEX_FILE).ok;
  if (operands.some(isOfDocker))
    yield* process.complain(
      'kubelab uses the package containerd for containerd.io. The real one also turns off its plugin cri.\n',
    );
  return yield* action({
    ...base,
    options: line.options,
    operands: operands.map((word) => (isOfDocker(word) ? 'containerd' : word)),
  });
}
