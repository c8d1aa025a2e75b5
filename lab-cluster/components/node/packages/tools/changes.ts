// The actions of apt-get that change packages: install, upgrade and remove.
import { releaseNamed } from '../../../../api/shared/releases/release.ts';
import type { Task } from '../../../../base/sim/sim.ts';
import type { Bytes } from '../../../../unix/open-file.ts';
import { readLine } from '../../commands/read-line.ts';
import { runtimeOf } from '../../runtime/products/registry.ts';
import { systemdOf } from '../../systemd/manager.ts';
import { isNewer, type Package, packageNamed, PACKAGES, RELEASE_PROGRAMS, SIMULATED_MINORS } from '../catalogue.ts';
import { type Database, fits } from './database.ts';
import { type Action, type PackageCall, READING, refuse, say } from './tool.ts';

export interface Change {
  readonly found: Package;
  /** Undefined: it is removed. */
  readonly version: string | undefined;
}

/** The package and version that `kubeadm` or `kubeadm=1.34.1-*` names, or apt's error. */
export function choose(database: Database, word: Bytes): (Change & { readonly version: string }) | Bytes {
  const [name = '', pattern] = word.split('=');
  const found = packageNamed(name);
  const candidate = found && database.candidate(found);
  if (found === undefined || candidate === undefined) return `E: Unable to locate package ${name}`;
  if (pattern === undefined) return { found, version: candidate };
  const version = [...database.offered(found), database.stateOf(name)?.version ?? candidate].find((each) =>
    fits(each, pattern),
  );
  if (version !== undefined) return { found, version };
  const minor = RELEASE_PROGRAMS.includes(name) ? /^1\.\d+/.exec(pattern)?.[0] : undefined;
  const isSimulated = minor === undefined || releaseNamed(minor) !== undefined;
  const note = isSimulated ? '' : `\nkubelab does not simulate Kubernetes ${minor}, only ${SIMULATED_MINORS}.`;
  return `E: Version '${pattern}' for '${name}' was not found${note}`;
}

export const install: Action = function* (call) {
  const { database, operands, options } = call;
  yield* say(call, ...READING);
  const chosen = operands.map((word) => choose(database, word));
  const errors = chosen.filter((each) => typeof each === 'string');
  if (errors.length > 0) return yield* refuse(call, errors);
  const changes = new Map<Package, Change>();
  for (const { found, version } of chosen.filter((each) => typeof each !== 'string')) {
    const old = database.stateOf(found.name)?.version;
    const needed =
      found.depends !== undefined && database.stateOf(found.depends) === undefined
        ? choose(database, found.depends)
        : '';
    if (old === version && !options.has('reinstall'))
      yield* say(call, `${found.name} is already the newest version (${version}).`);
    else if (old === undefined && options.has('only-upgrade'))
      yield* say(call, `Skipping ${found.name}, it is not installed and only upgrades are requested.`);
    else
      for (const change of [needed, { found, version }])
        if (typeof change !== 'string') changes.set(change.found, change);
  }
  return yield* carryOut(call, [...changes.values()], { asks: changes.size > operands.length });
};

export const upgrade: Action = function* (call) {
  const all = upgradable(call.database);
  const held = all.filter(({ found }) => call.database.stateOf(found.name)?.isHeld === true);
  yield* say(
    call,
    ...READING,
    'Calculating upgrade... Done',
    ...listed('The following packages have been kept back:', held),
  );
  return yield* carryOut(
    call,
    all.filter((change) => !held.includes(change)),
    { asks: true },
  );
};

export const remove: Action = function* (call) {
  const { database, operands } = call;
  yield* say(call, ...READING);
  const named = PACKAGES.filter(({ name }) => operands.some((word) => fits(name, word)));
  const isInstalled = ({ name }: Package): boolean => database.stateOf(name) !== undefined;
  yield* say(
    call,
    ...named
      .filter((each) => !isInstalled(each))
      .map(({ name }) => `Package '${name}' is not installed, so not removed`),
  );
  const removed = PACKAGES.filter(
    (each) => isInstalled(each) && named.some(({ name }) => name === each.name || name === each.depends),
  );
  return yield* carryOut(
    call,
    removed.map((found) => ({ found, version: undefined })),
    { asks: true },
  );
};

function upgradable(database: Database): readonly Change[] {
  return PACKAGES.flatMap((found) => {
    const [installed, version] = [database.stateOf(found.name)?.version, database.candidate(found)];
    return installed === undefined || installed === version ? [] : [{ found, version }];
  });
}

function listed(heading: Bytes, changes: readonly Change[]): readonly Bytes[] {
  return changes.length === 0
    ? []
    : [
        heading,
        `  ${changes
          .map(({ found }) => found.name)
          .sort()
          .join(' ')}`,
      ];
}

function* carryOut(call: PackageCall, changes: readonly Change[], { asks }: { readonly asks: boolean }): Task<number> {
  const { database, options, process } = call;
  const kindOf = ({ found, version }: Change): string => {
    const old = database.stateOf(found.name)?.version;
    if (version === undefined || old === undefined) return old === undefined ? 'new' : 'removed';
    return old === version ? 'reinstalled' : isNewer(version, old) ? 'upgraded' : 'downgraded';
  };
  const of = (kind: string): readonly Change[] => changes.filter((change) => kindOf(change) === kind);
  const held = changes.filter(
    (change) => database.stateOf(change.found.name)?.isHeld === true && kindOf(change) !== 'reinstalled',
  );
  const others = ['reinstalled', 'downgraded']
    .map((kind) => (of(kind).length === 0 ? '' : `${of(kind).length} ${kind}, `))
    .join('');
  const left = upgradable(database).filter(({ found }) => !changes.some((change) => change.found === found));
  yield* say(
    call,
    ...listed('The following packages will be REMOVED:', of('removed')),
    ...listed('The following NEW packages will be installed:', of('new')),
    ...listed('The following held packages will be changed:', held),
    ...listed('The following packages will be upgraded:', of('upgraded')),
    ...listed('The following packages will be DOWNGRADED:', of('downgraded')),
    `${of('upgraded').length} upgraded, ${of('new').length} newly installed, ${others}${of('removed').length} to remove and ${left.length} not upgraded.`,
  );
  if (changes.length === 0 || options.has('simulate') || options.has('download-only')) return 0;
  if (options.has('yes')) {
    if (of('downgraded').length > 0 && !options.has('allow-downgrades'))
      return yield* refuse(call, ['E: Packages were downgraded and -y was used without --allow-downgrades.']);
    if (held.length > 0 && !options.has('allow-change-held-packages'))
      return yield* refuse(call, [
        'E: Held packages were changed and -y was used without --allow-change-held-packages.',
      ]);
  } else if (asks || held.length + of('downgraded').length > 0) {
    yield* process.print('Do you want to continue? [Y/n] ');
    if (!/^(?:y.*)?$/i.test((yield* readLine(process.descriptors.get(0))) ?? 'no'))
      return (yield* say(call, 'Abort.')) + 1;
  }
  return yield* applyChanges(call, changes);
}

/** What dpkg does for apt, or by itself. */
export function* applyChanges(call: PackageCall, changes: readonly Change[]): Task<number> {
  const { database, options, sim, client } = call;
  const runtime = runtimeOf(sim.machine);
  if (changes.some(({ found }) => found.name === 'containerd') && runtime.process !== 'containerd')
    return yield* refuse(call, [
      `E: kubelab does not simulate a change of the container runtime. This cluster has ${runtime.name}.`,
    ]);
  const systemd = systemdOf(sim.machine);
  const ctx = client ?? sim.startedBy;
  for (const { found, version } of changes) {
    const { name } = found;
    const old = database.stateOf(name)?.version;
    const paths = [...database.filesOf(found, '').keys()];
    const units = paths.flatMap((path) => /\/([\w-]+)\.service$/.exec(path)?.[1] ?? []);
    if (version === undefined) {
      yield* say(call, `Removing ${name} (${old}) ...`);
      for (const unit of units) systemd?.stop(unit, ctx);
      database.remove(found, { purges: options.has('purge') });
    } else {
      yield* say(
        call,
        `Unpacking ${name} (${version})${old === undefined ? '' : ` over (${old})`} ...`,
        `Setting up ${name} (${version}) ...`,
      );
      database.install(found, version);
    }
    if (units.length > 0) systemd?.reload();
    if (name === 'containerd' && old === undefined) systemd?.start(name, ctx);
  }
  return 0;
}
