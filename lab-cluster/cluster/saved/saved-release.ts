// The release of Kubernetes that a cluster was installed with, in its options and in its saved state. Saved disks are
// differences from the installed files, so a cluster must continue with the same release. The default one is left out.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { machineRelease } from '../../api/shared/releases/process-release.ts';
import { BASE_RELEASE, type GateSwitches, type Release, releaseNamed } from '../../api/shared/releases/release.ts';
import type { Machine } from '../../base/sim/machine.ts';

/** Its name among the saved files. */
export const INSTALLED_RELEASE = 'installed release';

interface Saved {
  readonly files: Readonly<Record<string, string>>;
}

interface ReleaseOptions {
  readonly kubernetes?: string;
  readonly featureGates?: GateSwitches;
  readonly resume?: Saved;
}

interface UncheckedOptions {
  readonly kubernetes?: unknown;
  readonly featureGates?: unknown;
}

/** A saved cluster keeps its own release, whatever the options say. */
export function releaseToInstall(options: ReleaseOptions): Release {
  const release = options.resume === undefined ? releaseIn(options) : savedRelease(options.resume);
  if (typeof release === 'string') throw new Error(`this version of kubelab does not simulate ${release}`);
  return release;
}

/** The options as they are saved: with the exact version, because a later kubelab may have another default. */
export function withExactRelease<Options extends ReleaseOptions>(options: Options): Options {
  const { kubernetes: _, featureGates: _gates, ...others } = options;
  return { ...others, ...optionsFor(releaseToInstall(options)) } as Options;
}

export function saveRelease(release: Release): Saved['files'] {
  const options = optionsFor(release);
  return Object.keys(options).length === 0 ? {} : { [INSTALLED_RELEASE]: JSON.stringify(options) };
}

/** Nodes that were added after an upgrade have another one than the cluster. */
export function saveMachineReleases(nodes: readonly Machine[], installed: Release): Saved['files'] {
  const later = nodes.filter((machine) => machineRelease(machine) !== installed);
  return Object.fromEntries(
    later.map((machine) => [
      `${INSTALLED_RELEASE}/${machine.name}`,
      JSON.stringify(optionsFor(machineRelease(machine))),
    ]),
  );
}

export function savedMachineRelease(saved: Saved | undefined, { name }: Machine): Release | undefined {
  const text = saved?.files[`${INSTALLED_RELEASE}/${name}`];
  return text === undefined ? undefined : releaseToInstall({ resume: { files: { [INSTALLED_RELEASE]: text } } });
}

/** A text names what this version of kubelab does not know, such as `Kubernetes 1.99.0`. */
export function savedRelease({ files }: Saved): Release | string {
  let options: unknown;
  try {
    options = JSON.parse(files[INSTALLED_RELEASE] ?? '{}');
  } catch {
    // The next line reports it.
  }
  return isPlainObject(options) && options['kubernetes'] !== 'latest'
    ? releaseIn(options)
    : 'the saved version of Kubernetes';
}

function releaseIn({ kubernetes = BASE_RELEASE.minor, featureGates = {} }: UncheckedOptions): Release | string {
  const printable = (text: unknown): string =>
    String(JSON.stringify(text))
      .replace(/[^\w.+-]/g, '')
      .slice(0, 80);
  const release = typeof kubernetes === 'string' ? releaseNamed(kubernetes) : undefined;
  if (release === undefined) return `Kubernetes ${printable(kubernetes)}`;
  if (!isPlainObject(featureGates)) return 'these feature gates';
  const isKnown = (name: string): boolean => release.gates.has(name) || name === 'AllAlpha' || name === 'AllBeta';
  const [wrong] =
    Object.entries(featureGates).find(([name, isOn]) => typeof isOn !== 'boolean' || !isKnown(name)) ?? [];
  return wrong === undefined
    ? release.withGates(featureGates as GateSwitches)
    : `the feature gate ${printable(wrong)} of Kubernetes ${release.minor}`;
}

function optionsFor({ version, switches }: Release): ReleaseOptions {
  return {
    ...(version !== BASE_RELEASE.version && { kubernetes: version.slice(1) }),
    ...(Object.keys(switches).length > 0 && { featureGates: switches }),
  };
}
