// Decides what Apply means for a file: which release with which values, or which overlay. Pure.
import type { ReleaseName, ReleaseSummary } from '../../lab-cluster/clients/helm/release/release-requests.ts';
import type { ManifestNames } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { Membership, Target } from './source-protocol.ts';

/** Where the chart and the values of a release come from. */
export interface ReleaseOrigin {
  readonly folder: string;
  readonly valueFiles: readonly string[];
  /** The values that none of these files has, as `--set` names them. */
  readonly otherKeys: readonly string[];
}

export interface Installed extends ReleaseSummary, ReleaseOrigin {
  readonly objects: readonly ManifestNames[];
}

/** What the user has chosen for a chart, or for the files of a kustomization. */
export interface Choice {
  readonly overlay?: string;
  /** For another folder: one of its alternatives. */
  readonly version?: string;
  readonly release?: ReleaseName;
  readonly valueFiles?: readonly string[];
  /** It was not applied yet, so it counts more than the releases in the cluster. */
  readonly isPlanned?: boolean;
}

export interface Plan {
  readonly target: Target;
  /** The release that Apply upgrades. */
  readonly installed?: Installed | undefined;
  /** What the user must choose before Apply. Until then, `target` has a guess. */
  readonly open?: 'overlay' | 'release' | 'values' | undefined;
}

/** `releases` are those of this chart. */
export function planOf(member: Membership, choice: Choice, releases: readonly Installed[], namespace: string): Plan {
  const { source, options } = member;
  if (source.type === 'overlay') {
    const chosen = options.find((path) => path === choice.overlay);
    const open = chosen === undefined && options.length > 1 ? 'overlay' : undefined;
    return { target: { source: { ...source, path: chosen ?? source.path }, namespace }, open };
  }
  const [own] = source.valueFiles;
  const isPlanned = choice.isPlanned === true;
  const named = releases.find((release) => choice.release !== undefined && isSameRelease(release, choice.release));
  const usesOwn = (each: Pick<Choice, 'valueFiles'> | undefined): boolean =>
    own !== undefined && each?.valueFiles?.includes(own) === true;
  const meant = isPlanned && usesOwn(choice) ? named : ([named, ...releases].find(usesOwn) ?? named);
  const installed = meant ?? (isPlanned && choice.release !== undefined ? undefined : releases[0]);
  const usual = isPlanned && installed === named ? choice.valueFiles : (installed?.valueFiles ?? choice.valueFiles);
  const valueFiles = own === undefined || usual?.includes(own) === true ? (usual ?? []) : [own];
  const release = installed ?? choice.release ?? { name: member.releaseName, namespace };
  const target = { source: { ...source, valueFiles }, namespace: release.namespace, release: release.name };
  if (installed !== meant && releases.length > 1) return { target, installed, open: 'release' };
  return {
    target,
    installed,
    open: own === undefined && usual === undefined && options.length > 0 ? 'values' : undefined,
  };
}

/** Without a choice, a file stands for the overlay that was applied last, or for its only one. */
export function impliedOverlay({ options, home, isFile }: Membership, applied: readonly string[]): Choice {
  const [only, second] = options.filter((path) => path !== home);
  const overlay = applied.findLast((path) => options.includes(path)) ?? (second === undefined ? only : undefined);
  return isFile === true && overlay !== undefined ? { overlay } : {};
}

/** Values that come from neither a file nor the terminal were made up by Apply on the folder. */
export function hasMadeUpValues({ target: { source, isLiteral }, installed }: Plan): boolean {
  if (source.type !== 'chart' || isLiteral || installed === undefined) return false;
  return (
    [...source.valueFiles, ...installed.valueFiles, ...installed.otherKeys].length === 0 &&
    Object.keys(installed.values).length > 0
  );
}

export function isSameRelease(a: ReleaseName, b: ReleaseName): boolean {
  return a.name === b.name && a.namespace === b.namespace;
}

export function releaseOf({ release = '', namespace }: Target): ReleaseName {
  return { name: release, namespace };
}

export function keyOf(target: Target): string {
  return JSON.stringify(target);
}
