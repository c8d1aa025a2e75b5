// dpkg on a node, and the package files that `apt-get download` writes. Simplified: such a file holds only the
// package's description.
import type { Task } from '../../../../base/sim/sim.ts';
import { errorText } from '../../../../unix/files/error-text.ts';
import type { Bytes } from '../../../../unix/open-file.ts';
import { PACKAGE_FILE_START } from '../../../client/package-file.ts';
import { packageNamed } from '../catalogue.ts';
import { stanzaOf, statusText } from '../installed-packages.ts';
import { applyChanges, type Change, choose } from './changes.ts';
import { fieldOf, fits } from './database.ts';
import { type Action, type PackageCall, refuse, say } from './tool.ts';

export const download: Action = function* (call) {
  for (const word of call.operands) {
    const chosen = choose(call.database, word);
    if (typeof chosen === 'string') return yield* refuse(call, [chosen]);
    const {
      found: { name },
      version,
    } = chosen;
    const path = `${name}_${version}_amd64.deb`;
    const written = call.process.files.writeFile(path, `${PACKAGE_FILE_START}${stanzaOf({ name, version })}`);
    if (!written.ok) return yield* refuse(call, [`E: Could not open file ${path}: ${errorText(written.error)}`]);
    yield* say(call, `Get:1 ${name} ${version}`);
  }
  return 0;
};

export const installFiles: Action = function* (call) {
  if (call.operands.length === 0)
    return yield* refuse(call, ['dpkg: error: --install needs at least one package archive file argument'], 2);
  const changes: Change[] = [];
  for (const path of call.operands) {
    const file = call.process.files.readFile(path);
    if (!file.ok)
      return yield* refuse(call, [`dpkg: error: cannot access archive '${path}': ${errorText(file.error)}`], 2);
    const [found, version] = [packageNamed(fieldOf(file.value, 'Package')), fieldOf(file.value, 'Version')];
    if (/^!<arch>\ndebian-binary[ /]/.test(file.value))
      return yield* refuse(
        call,
        [`dpkg: '${path}' is a real package, and its programs are not simulated. Try apt-get install.`],
        1,
      );
    if (
      !file.value.startsWith(PACKAGE_FILE_START) ||
      found === undefined ||
      !(found.hasOwnReleases ?? found.versions.includes(version))
    )
      return yield* refuse(
        call,
        [
          `dpkg-deb: error: '${path}' is not a Debian format archive`,
          'Errors were encountered while processing:',
          ` ${path}`,
        ],
        1,
      );
    changes.push({ found, version });
  }
  return yield* applyChanges(call, changes);
};

const list: Action = function* (call) {
  const { database, operands } = call;
  const shown = database.installed.filter(
    ({ name }) => operands.length === 0 || operands.some((word) => fits(name, word)),
  );
  const rows = shown.map(({ name, version, isHeld }) => [
    isHeld ? 'hi' : 'ii',
    name,
    version,
    'amd64',
    packageNamed(name)?.description ?? '',
  ]);
  const widths = [3, 14, 12, 12, 33].map((width, column) =>
    Math.max(width, ...rows.map((row) => row[column]?.length ?? 0)),
  );
  const line = (row: readonly Bytes[]): Bytes =>
    row
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join(' ')
      .trimEnd();
  if (rows.length > 0) {
    yield* say(
      call,
      'Desired=Unknown/Install/Remove/Purge/Hold',
      '| Status=Not/Inst/Conf-files/Unpacked/halF-conf/Half-inst/trig-aWait/Trig-pend',
      '|/ Err?=(none)/Reinst-required (Status,Err: uppercase=bad)',
      line(['||/', 'Name', 'Version', 'Architecture', 'Description']),
      `+++-${widths
        .slice(1)
        .map((width) => '='.repeat(width))
        .join('-')}`,
      ...rows.map(line),
    );
  }
  const missing = operands.filter((word) => !shown.some(({ name }) => fits(name, word)));
  return yield* refuse(
    call,
    missing.map((word) => `dpkg-query: no packages found matching ${word}`),
    missing.length === 0 ? 0 : 1,
  );
};

/** Runs `act` for each named package that is installed. */
function forInstalled(act: (call: PackageCall, name: Bytes) => Task<number>): Action {
  return function* (call) {
    let code = 0;
    for (const name of call.operands) {
      const absent = [`dpkg-query: package '${name}' is not installed and no information is available`];
      code = (yield* call.database.stateOf(name) === undefined ? refuse(call, absent, 1) : act(call, name)) || code;
    }
    return code;
  };
}

const status = forInstalled((call, name) =>
  say(call, statusText(call.database.installed.filter((each) => each.name === name)).trimEnd()),
);

const listFiles = forInstalled((call, name) => {
  const found = packageNamed(name);
  return say(call, ...(found === undefined ? [] : [...call.database.filesOf(found, '').keys()].sort()));
});

const remove = forInstalled((call, name) => {
  const found = packageNamed(name);
  const user = call.database.installed.find((each) => packageNamed(each.name)?.depends === name);
  if (user !== undefined)
    return refuse(
      call,
      [`dpkg: dependency problems prevent removal of ${name}:`, ` ${user.name} depends on ${name}.`],
      1,
    );
  return applyChanges(call, found === undefined ? [] : [{ found, version: undefined }]);
});

const selections: Action = (call) => {
  const shown = call.database.installed.filter(
    ({ name }) => call.operands.length === 0 || call.operands.some((word) => fits(name, word)),
  );
  return say(
    call,
    ...shown.map(
      ({ name, isHeld }) => `${name}${'\t'.repeat(Math.max(1, 6 - (name.length >> 3)))}${isHeld ? 'hold' : 'install'}`,
    ),
  );
};

export const dpkgActions: ReadonlyMap<Bytes, Action> = new Map<Bytes, Action>([
  ...(
    [
      ['-i', '--install', installFiles],
      ['-l', '--list', list],
      ['-s', '--status', status],
      ['-L', '--listfiles', listFiles],
      ['-r', '--remove', remove],
    ] as const
  ).flatMap(([short, long, action]) => [[short, action] as const, [long, action] as const]),
  ['--get-selections', selections],
  ['--print-architecture', (call) => say(call, 'amd64')],
]);
