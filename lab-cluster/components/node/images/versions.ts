// Reads the version of an image from its tag, and gives the image the fields of that version.
import type { VersionRange } from './conditions/condition-types.ts';
import type { ImageDefinition } from './image-definition.ts';

/**
 * `2` for the tag `v2`, or the last release of this line if the image file has it. Without a number in the tag, the
 * newest one.
 */
export function versionOf({ tags, built }: ImageDefinition, given: string): string {
  const name = built?.base ?? given;
  const inTag = /:v?(\d[\d.]*)[^/:]*$/.exec(name.replace(/@.*/, ''))?.[1];
  const releases = [...(tags?.newest ?? []), ...(tags?.lines ?? [])].map((release) => release.replace(/^v/, ''));
  return inTag === undefined
    ? (releases[0] ?? 'latest')
    : (releases.find((release) => release.startsWith(`${inTag}.`)) ?? inTag);
}

/** Undefined for a name with a digest and without a version in its tag, because that can be any release. */
export function knownVersion(image: ImageDefinition, given: string): string | undefined {
  const name = image.built?.base ?? given;
  return name.includes('@') && !/:v?\d[^/:]*@/.test(name) ? undefined : versionOf(image, name);
}

/** A number that `version` leaves out counts as the highest, because the tag `3` is the last release of that line. */
export function isBefore(version: string, bound: string): boolean {
  const numbers = version.split('.').map(Number);
  for (const [index, limit] of bound.split('.').map(Number).entries()) {
    const number = numbers[index];
    if (number !== limit) return number !== undefined && number < limit;
  }
  return false;
}

export function isInRange(version: string | undefined, { from, before }: VersionRange): boolean {
  if (version === undefined) return from === undefined && before === undefined;
  return (from === undefined || !isBefore(version, from)) && (before === undefined || isBefore(version, before));
}

/** Tags with the same changes share one definition, and with it the files of the image. */
const variants = new WeakMap<ImageDefinition, Map<string, ImageDefinition>>();

export function imageOfVersion(image: ImageDefinition, name: string): ImageDefinition {
  const { versions = [] } = image;
  const version = versions.length === 0 ? undefined : knownVersion(image, name);
  const changes = versions.filter((change) => isInRange(version, change));
  if (changes.length === 0) return image;
  const known = variants.get(image) ?? new Map<string, ImageDefinition>();
  const key = changes.map((change) => versions.indexOf(change)).join();
  const variant =
    known.get(key) ??
    changes.reduce(
      (
        { userName: former, ...all }: ImageDefinition,
        { env, lacks, volumes, user, userName = user ? undefined : former },
      ): ImageDefinition => ({
        ...all,
        ...(userName !== undefined && { userName }),
        env: { ...all.env, ...env },
        lacks: { ...all.lacks, ...lacks },
        executables: all.executables.filter((program) => !Object.hasOwn(lacks, program)),
        ...(volumes && { volumes }),
        ...(user && { user }),
      }),
      image,
    );
  variants.set(image, known.set(key, variant));
  return variant;
}

/** A variable that the image sets. Undefined if it does not. */
export function imageVariable(image: ImageDefinition, name: string, variable: string): string | undefined {
  const value = Object.hasOwn(image.env, variable) ? image.env[variable] : undefined;
  if (value?.includes('{') !== true) return value;
  const version = versionOf(image, name);
  return value.replaceAll('{version}', version).replaceAll('{major}', version.replace(/\..*/, ''));
}
