// A user's choice of a release as plain data: reads it from flags and files, and words its mistakes and limits.
import { listed, upperFirst } from '../../../base/text/phrases.ts';
import { nearestName } from '../names/nearest-name.ts';
import { isPlainObject } from '../object/plain-object.ts';
import { BASE_RELEASE, type GateSwitches, NEWEST_RELEASE, type Release, RELEASES, releaseNamed } from './release.ts';
import { SIMULATED_GATES } from './simulated-gates.ts';

export interface ReleaseChoice {
  /** A name for `releaseNamed`. */
  readonly kubernetes?: string;
  readonly featureGates?: GateSwitches;
}

const MINORS = RELEASES.map(({ minor }) => minor);
export const GROUP_SWITCHES = ['AllAlpha', 'AllBeta'];

export const VERSION_NAMES: readonly string[] = [...MINORS, 'latest'];
export const VERSION_WORDS = `${MINORS.join(', ')} or latest`;
const NOT_COMPARED = 'was not compared with a real server';
/** Follows each list of versions. */
export const COMPARISON_NOTE = RELEASES.flatMap(({ minor, table }) =>
  table.isCompared ? [] : `${minor} ${NOT_COMPARED}.`,
).join(' ');

/** What new work gets if the user names no version. A saved cluster or a lesson that names none has `BASE_RELEASE`. */
export const USUAL_CHOICE: ReleaseChoice = { kubernetes: NEWEST_RELEASE.minor };

export function choiceOrUsual(choice: Parameters<typeof choiceIn>[0]): ReleaseChoice {
  return { ...USUAL_CHOICE, ...choiceIn(choice) };
}

export function chosenRelease({ kubernetes = '', featureGates = {} }: ReleaseChoice): Release {
  return (releaseNamed(kubernetes) ?? BASE_RELEASE).withGates(featureGates);
}

/** Only the choice among other options. `latest` becomes a number, because it means another release after an update. */
export function choiceIn({
  kubernetes,
  featureGates,
}: { [Name in keyof ReleaseChoice]?: ReleaseChoice[Name] | undefined }): ReleaseChoice {
  return {
    ...(kubernetes !== undefined && {
      kubernetes: kubernetes === 'latest' ? chosenRelease({ kubernetes }).minor : kubernetes,
    }),
    ...(featureGates !== undefined && { featureGates }),
  };
}

/** Undefined if a file's value names no simulated version. YAML reads 1.40 as the number 1.4. */
export function versionIn(value: unknown): string | undefined {
  const name = typeof value === 'number' ? String(value).padEnd(4, '0') : value;
  return typeof name === 'string' && releaseNamed(name) !== undefined ? name : undefined;
}

export function isGateSwitches(value: unknown): value is GateSwitches {
  return isPlainObject(value) && Object.values(value).every((isOn) => typeof isOn === 'boolean');
}

/** Why real components would not start with the gates of a release. */
export function gateMistake(release: Release): string | undefined {
  for (const [name, isOn] of Object.entries(release.switches)) {
    const { gates, minor } = release;
    const gate = gates.get(name);
    if (gate?.isLocked === true && gate.isOn !== isOn)
      return `${name} is locked to ${gate.isOn} in Kubernetes ${minor}`;
    if (gate !== undefined || GROUP_SWITCHES.includes(name)) continue;
    const others = RELEASES.flatMap((other) => (other.gates.has(name) ? other.minor : []));
    const meant = nearestName(name, [...gates.keys()]);
    const advice =
      others.length > 0 ? `. It exists in ${listed(others)}` : meant === undefined ? '' : `. Did you mean ${meant}?`;
    return `Kubernetes ${minor} has no feature gate ${name}${advice}`;
  }
  return Object.keys(release.switches).length === 0 ? undefined : unmetDependencies(release)[0];
}

/** In the words of component-base/featuregate. */
export function unmetDependencies(release: Release): readonly string[] {
  const switched = release.gates;
  const words = release.tables.flatMap(({ gateDependencies }) => gateDependencies?.split(/\s+/) ?? []);
  return [...new Map(words.map((word) => word.split(':') as [string, string]))].flatMap(([name, needed]) => {
    const missing =
      switched.get(name)?.isOn === true ? needed.split(',').filter((each) => switched.get(each)?.isOn === false) : [];
    return missing.length === 0
      ? []
      : [`${name} is enabled, but depends on features that are disabled: [${missing.join(' ')}]`];
  });
}

/** A sentence about the switched gates that have no effect, if there are any. */
export function gateWarnings(release: Release): readonly string[] {
  if (Object.keys(release.switches).length === 0) return [];
  const usual = chosenRelease({ kubernetes: release.minor }).gates;
  const simulated: readonly string[] = SIMULATED_GATES;
  const names = [...release.gates].flatMap(([name, { isOn }]) =>
    isOn === usual.get(name)?.isOn || simulated.includes(name) ? [] : name,
  );
  if (names.length === 0) return [];
  return names.length === 1
    ? [`the feature gate ${listed(names)} is not simulated, so switching it has no effect`]
    : [`the feature gates ${listed(names)} are not simulated, so switching them has no effect`];
}

/** Such as `Kubernetes 1.36`, with a remark if it was not compared. */
export function releaseTitle({ minor, table }: Release): string {
  return `Kubernetes ${minor}${table.isCompared ? '' : ' (not compared with a real server)'}`;
}

/**
 * The warnings for a start that has no line for `releaseTitle`. Throws an error if a gate is wrong. `option` names the
 * gates in it.
 */
export function checkedWarnings(choice: ReleaseChoice, option = '--feature-gates'): readonly string[] {
  const release = chosenRelease(choice);
  const mistake = gateMistake(release);
  if (mistake !== undefined) throw new Error(`${option}: ${mistake}`);
  return limitsOf(release);
}

/** The same for a new cluster. The usual version gets no warning, which would stand at every start. */
export function newClusterWarnings(choice: ReleaseChoice): readonly string[] {
  const warnings = checkedWarnings(choiceOrUsual(choice));
  return choice.kubernetes === undefined ? gateWarnings(chosenRelease(choiceOrUsual(choice))) : warnings;
}

function limitsOf(release: Release): readonly string[] {
  return [
    ...(release.table.isCompared ? [] : [`the simulation of Kubernetes ${release.minor} ${NOT_COMPARED}`]),
    ...gateWarnings(release),
  ];
}

/** Sentences about the release of a running API server. */
export function releaseDetail(release: Release): string {
  const gates = Object.entries(release.switches).map(([name, isOn]) => `${name}=${isOn}`);
  const runs = `the API server runs Kubernetes ${release.version.slice(1)}${gates.length === 0 ? '' : ` with ${listed(gates)}`}`;
  return [runs, ...limitsOf(release)].map((text) => `${upperFirst(text)}.`).join(' ');
}
