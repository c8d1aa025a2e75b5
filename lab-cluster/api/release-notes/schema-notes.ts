// Says which releases have a kind, a field or a value.
import { isServedBy } from '../catalog.ts';
import { groupOf, type TypeName } from '../custom/catalog-for.ts';
import { kinds } from '../registry.ts';
import { BASE_RELEASE, NEWEST_RELEASE, type Release, RELEASES } from '../shared/releases/release.ts';
import type { Path } from '../shared/schema/field-path.ts';
import { goNamed } from '../shared/schema/go-types.ts';
import { fieldSchemaAt } from '../shared/schema/schema-lookup.ts';

/** Kinds of alpha and beta APIs, which no release serves by default. */
const OPTIONAL_KINDS = [
  'scheduling.k8s.io Workload',
  'scheduling.k8s.io PodGroup',
  'resource.k8s.io ResourcePoolStatusRequest',
];

/** For some releases, oldest first: `from 1.35`, `in 1.34`, `in 1.34 and 1.35` or `in 1.34 to 1.36`. */
export function during(releases: readonly Release[], product = ''): string {
  const [first, last] = [releases[0]?.minor, releases.at(-1)?.minor];
  // "From" must hold for every later release, so it starts after the last gap.
  const gap = RELEASES.findLastIndex(({ minor }) => !releases.some((one) => one.minor === minor));
  if (last === NEWEST_RELEASE.minor) return `from ${product}${RELEASES[gap + 1]?.minor}`;
  return `in ${product}${first}${releases.length === 1 ? '' : ` ${releases.length === 2 ? 'and' : 'to'} ${last}`}`;
}

export const KUBERNETES = 'Kubernetes ';

/** For a type that `release` does not serve. Undefined if another release would not help. */
export function absentKindNote({ apiVersion, kind: name }: TypeName, release: Release): string | undefined {
  const group = groupOf(apiVersion);
  if (OPTIONAL_KINDS.includes(`${group} ${name}`))
    return `\`${name}\` belongs to an API that is off by default, and is not simulated.`;
  const named = kinds.filter((kind) => kind.kind === name && kind.group === group);
  const kind = named.find((one) => one.apiVersion === apiVersion) ?? named[0];
  if (kind === undefined || isServedBy(kind, release)) return undefined;
  const serving = RELEASES.filter((one) => isServedBy(kind, one));
  if (serving.some(({ minor }) => minor === release.minor))
    return `\`${name}\` needs the feature gate \`${kind.needs}\`, which is off.`;
  const version = kind.apiVersion === apiVersion ? '' : `, as \`${kind.apiVersion}\``;
  return `\`${name}\` works ${during(serving, KUBERNETES)}${version}. It is rejected in ${release.minor}.`;
}

export function releasesWithField({ apiVersion, kind }: TypeName, path: Path): readonly Release[] {
  return RELEASES.filter((release) => fieldSchemaAt({ apiVersion, kind, release }, path) !== undefined);
}

/**
 * Whether another release has this field, and could take its value. `protocol: HTTPS` in a probe is a mistake in all of
 * them.
 */
export function isFieldElsewhere(kind: TypeName, path: Path, value: unknown): boolean {
  const field = fieldSchemaAt(kind, path);
  const named = goNamed(field?.go.type ?? '');
  return field !== undefined && (named?.isEnum !== true || named.constants.some((constant) => constant === value));
}

/** Whether it is a constant of the field's type that the oldest release lacks. */
export function isNewValue(kind: TypeName, path: Path, value: unknown): boolean {
  const type = fieldSchemaAt(kind, path)?.go.type.replace(/^\[\]/, '') ?? '';
  const isIn = (release: Release): boolean =>
    goNamed(type, release)?.constants.some((constant) => constant === value) === true;
  return isIn(NEWEST_RELEASE) && !isIn(BASE_RELEASE);
}
