// Reads, prints and orders versions. `v1.2` is one, too. Models Masterminds/semver 3.

export interface Version {
  readonly major: bigint;
  readonly minor: bigint;
  readonly patch: bigint;
  readonly prerelease: string;
  readonly metadata: string;
  readonly original: string;
}

/** The optional ends `-prerelease` and `+metadata`, as two groups. */
export const SUFFIXES = String.raw`(?:-([\dA-Za-z-]+(?:\.[\dA-Za-z-]+)*))?(?:\+([\dA-Za-z-]+(?:\.[\dA-Za-z-]+)*))?`;

const VERSION = new RegExp(String.raw`^v?(\d+)(?:\.(\d+))?(?:\.(\d+))?${SUFFIXES}$`);
const MAX_LENGTH = 256;

/** Returns the version, or the library's error. */
export function parseVersion(original: string): Version | string {
  if (original.length > MAX_LENGTH) return `version string is too long (max ${MAX_LENGTH} bytes)`;
  const [, major, minor = '0', patch = '0', prerelease = '', metadata = ''] = VERSION.exec(original) ?? [];
  if (major === undefined) return 'invalid semantic version';
  const tooLarge = [major, minor, patch].find((digits) => BigInt(digits) >= 2n ** 64n);
  if (tooLarge !== undefined)
    return `error parsing version segment: strconv.ParseUint: parsing "${tooLarge}": value out of range`;
  if (prerelease.split('.').some((part) => /^0\d+$/.test(part))) return 'version segment starts with 0';
  return { major: BigInt(major), minor: BigInt(minor), patch: BigInt(patch), prerelease, metadata, original };
}

export function versionText({ major, minor, patch, prerelease, metadata }: Version): string {
  return `${major}.${minor}.${patch}${prerelease && `-${prerelease}`}${metadata && `+${metadata}`}`;
}

/** -1, 0 or 1. Metadata does not count. */
export function compareVersions(one: Version, other: Version): number {
  const byNumbers = order(one.major, other.major) || order(one.minor, other.minor) || order(one.patch, other.patch);
  if (byNumbers !== 0 || one.prerelease === other.prerelease) return byNumbers;
  if (one.prerelease === '' || other.prerelease === '') return one.prerelease === '' ? 1 : -1;
  const [parts, otherParts] = [one.prerelease.split('.'), other.prerelease.split('.')];
  for (const [index, part] of parts.entries()) {
    const otherPart = otherParts[index];
    if (otherPart === undefined) return 1;
    if (part === otherPart) continue;
    const [isNumber, isOtherNumber] = [/^\d+$/.test(part), /^\d+$/.test(otherPart)];
    if (isNumber !== isOtherNumber) return isNumber ? -1 : 1;
    return isNumber ? order(BigInt(part), BigInt(otherPart)) : order(part, otherPart);
  }
  return -1;
}

function order<T extends bigint | string>(one: T, other: T): number {
  return one < other ? -1 : one > other ? 1 : 0;
}
