// apk, apt, dnf and yum during a build. They install the programs that the simulation has, and assume that other
// packages exist.
import type { Task } from '../../../base/sim/sim.ts';
import { listed } from '../../../base/text/phrases.ts';
import { makeFolders } from '../../../components/node/make-folders.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { Process } from '../../../unix/program.ts';
import { installProgram, packageManagers, programsOfPackage } from '../../../unix/tools/system/package-managers.ts';
import { type Assume, SYSTEM_PLACES } from './assumed-commands.ts';

export const PACKAGE_MANAGERS = packageManagers.names;

const APT_LISTS = '/var/lib/apt/lists';
const APT_ACTIONS =
  /^(?:update|(?:dist-|full-)?upgrade|(?:re)?install|(?:auto)?(?:remove|purge|clean)|dist-?clean|build-dep|source|download|check|list|search|show|satisfy)$/;
const APK_ACTIONS =
  /^(?:add|del|fix|update|upgrade|cache|info|list|policy|search|index|fetch|verify|version|stats|audit)$/;
const WITH_VALUE = /^(?:-t|--virtual|-o|-X|--repository|--target-release)$/;
/** Their programs need files that the simulated packages lack. */
const INCOMPLETE = ['nginx', 'postgresql'];

/** `needsLists`: the base is known to have no lists of packages, so apt finds none before an update. */
export function* managePackages(
  process: Process,
  assume: Assume,
  { needsLists }: { readonly needsLists: boolean },
): Task<number> {
  const [path = '', ...words] = process.argv.map(toText);
  const name = path.replace(/^.*\//, '');
  const [action, ...given] = words.filter((word, at) => !word.startsWith('-') && !WITH_VALUE.test(words[at - 1] ?? ''));
  const packages = given.map((text) => text.replace(/[=:@<>~].*$/, ''));
  const isApt = name.startsWith('apt');
  const fail = function* (message: string, code: number): Task<number> {
    yield* process.complain(toBytes(`${message}\n`));
    return code;
  };
  if (process.uid !== 0) return yield* packageManagers.run(process);
  if (action === undefined) return 0;
  if (isApt && !APT_ACTIONS.test(action)) return yield* fail(`E: Invalid operation ${action}`, 100);
  if (name === 'apk' && !APK_ACTIONS.test(action))
    return yield* fail(`ERROR: '${action}' is not an apk command. See 'apk --help'.`, 1);
  const { files, environment } = process;
  if (isApt && action === 'update') {
    makeFolders(files, APT_LISTS);
    files.writeFile(`${APT_LISTS}/simulated_Packages`, '');
  }
  if (/^(?:del|remove|purge)$/.test(action))
    for (const program of packages.flatMap((each) => programsOfPackage(each) ?? []))
      files.remove(`/usr/bin/${program}`);
  if (!/^(?:add|(?:group|re)?install|build-dep)$/.test(action)) return 0;
  const [absent] = packages.filter(
    (each) =>
      !each.includes('/') &&
      !files.facts(`/usr/bin/${toBytes(each)}`).ok &&
      !files.facts(`/usr/local/bin/${toBytes(each)}`).ok,
  );
  if (isApt && absent !== undefined && needsLists) {
    if (!files.facts(`${APT_LISTS}/simulated_Packages`).ok)
      return yield* fail(`E: Unable to locate package ${absent}`, 100);
    // Simplified: every package needs others, so apt always asks.
    const agrees =
      words.some((word) => /^(?:-\w*(?:y|qq)\w*|--(?:assume-|force-)?yes)$/.test(word)) ||
      environment.has('APT_CONFIG') ||
      files.facts('/etc/apt/apt.conf.d').ok;
    if (!agrees && (yield* process.read(1)) === '') return yield* fail('Do you want to continue? [Y/n] Abort.', 1);
  }
  const unknown = packages.filter((each) => programsOfPackage(each) === undefined || INCOMPLETE.includes(each));
  const known = packages.filter((each) => !unknown.includes(each));
  for (const program of known.flatMap((each) => programsOfPackage(each) ?? [])) installProgram(process, program);
  yield* process.print(
    toBytes(known.map((each) => `${name === 'apk' ? `Installing ${each}` : `Setting up ${each} ...`}\n`).join('')),
  );
  if (unknown.length > 0) assume(`the package${unknown.length === 1 ? '' : 's'} ${listed(unknown)}`, SYSTEM_PLACES);
  return 0;
}
