// The actions of apt and apt-cache that only read: madison, policy, show and list. And apt-mark.
import type { Bytes } from '../../../../unix/open-file.ts';
import { type Package, packageNamed, PACKAGES } from '../catalogue.ts';
import { stanzaOf, STATUS_FILE } from '../installed-packages.ts';
import { choose } from './changes.ts';
import { type Database, fits } from './database.ts';
import { type Action, type PackageCall, refuse, say } from './tool.ts';

/** The offered versions and the installed one, newest first. */
function versionsOf(database: Database, found: Package): readonly string[] {
  const known = [...database.offered(found), database.stateOf(found.name)?.version];
  return found.versions.filter((version) => known.includes(version));
}

function named({ operands }: PackageCall): readonly Package[] {
  return operands.flatMap((word) => PACKAGES.filter(({ name }) => fits(name, word)));
}

export const madison: Action = (call) =>
  say(
    call,
    ...named(call).flatMap((found) =>
      call.database
        .offered(found)
        .map(
          (version) =>
            `${found.name.padStart(10)} | ${version.padStart(10)} | ${call.database.sourceOf(found, version)}`,
        ),
    ),
  );

export const policy: Action = (call) => {
  const { database } = call;
  const lines = named(call).flatMap((found) => {
    const installed = database.stateOf(found.name)?.version;
    const table = versionsOf(database, found).flatMap((version) => {
      const isOffered = database.offered(found).includes(version);
      return [
        `${version === installed ? ' ***' : '    '} ${version} ${isOffered ? 500 : 100}`,
        ...(isOffered ? [`        500 ${database.sourceOf(found, version)}`] : []),
        ...(version === installed ? [`        100 ${STATUS_FILE}`] : []),
      ];
    });
    const head = [
      `${found.name}:`,
      `  Installed: ${installed ?? '(none)'}`,
      `  Candidate: ${database.candidate(found) ?? '(none)'}`,
    ];
    return [...head, '  Version table:', ...table];
  });
  return say(call, ...lines);
};

export const show: Action = (call) => {
  const stanzas = call.operands.flatMap((word) => {
    const chosen = choose(call.database, word);
    if (typeof chosen === 'string') return [];
    const versions =
      call.options.has('all-versions') && !word.includes('=')
        ? versionsOf(call.database, chosen.found)
        : [chosen.version];
    return versions.map((version) => stanzaOf({ name: chosen.found.name, version }));
  });
  return stanzas.length === 0 ? refuse(call, ['E: No packages found']) : say(call, ...stanzas);
};

export const search: Action = (call) => {
  const found = PACKAGES.filter(({ name, description }) =>
    call.operands.every((word) => `${name} ${description}`.includes(word)),
  );
  return say(call, ...found.map(({ name, description }) => `${name} - ${description}`));
};

export const list: Action = (call) => {
  const { database, options, operands } = call;
  const lines = (operands.length === 0 ? PACKAGES : named(call)).flatMap((found) => {
    const [installed, candidate] = [database.stateOf(found.name)?.version, database.candidate(found)];
    const isUpgradable = installed !== undefined && installed !== candidate;
    if (
      candidate === undefined ||
      (options.has('installed') && installed === undefined) ||
      (options.has('upgradable') && !isUpgradable)
    )
      return [];
    const shown = options.has('all-versions')
      ? versionsOf(database, found)
      : [options.has('installed') ? installed : candidate];
    return shown.map((version) => {
      const own = `,now ${version} amd64 [installed${isUpgradable ? `,upgradable to: ${candidate}` : ''}]`;
      const other = ` ${version} amd64${isUpgradable && version === candidate ? ` [upgradable from: ${installed}]` : ''}`;
      return `${found.name}/${found.versionsIn === undefined ? 'stable' : 'unknown'}${version === installed ? own : other}`;
    });
  });
  return say(call, 'Listing... Done', ...lines);
};

export const showHolds: Action = (call) =>
  say(call, ...call.database.installed.filter(({ isHeld }) => isHeld).map(({ name }) => name));

export function mark({ isHeld }: { readonly isHeld: boolean }): Action {
  return function* (call) {
    const { database, operands } = call;
    const errors: Bytes[] = [];
    for (const name of operands) {
      const state = database.stateOf(name);
      if (state === undefined) {
        errors.push(
          packageNamed(name) === undefined
            ? `E: Unable to locate package ${name}\nkubelab: holding the package ${name} is not simulated. Check the spelling, or skip this step.`
            : `E: kubelab holds only installed packages, and ${name} is not installed`,
        );
      } else if (state.isHeld === isHeld) yield* say(call, `${name} was already ${isHeld ? 'set' : 'not'} on hold.`);
      else {
        database.hold(name, { isHeld });
        yield* say(call, isHeld ? `${name} set on hold.` : `Canceled hold on ${name}.`);
      }
    }
    if (errors.length === operands.length) errors.push('E: No packages found');
    return errors.length === 0 ? 0 : yield* refuse(call, errors);
  };
}
