// Finds all uses of the ConfigMap, Secret, Service or claim whose name is at the cursor. Pure.
import { checkManifest } from '../../../api/check-manifest.ts';
import { onlyBuiltInOf } from '../../../api/custom/catalog-for.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import { isEqual, valueAt } from '../../../clients/kubectl/values.ts';
import type { ApplicationScope, Resolution } from './application-scope.ts';
import { variablePrefixOf } from './host-names.ts';
import { type Named, type NameSite, namesIn, RENAMED_KINDS } from './object-names.ts';
import { documentsWith, literalPattern, fieldAtCursor, placeIn, rangeOfSite } from './places.ts';
import type { Doubt, LeftPlace, Search, Uses } from './reference-types.ts';
import { wordOffsets } from './words.ts';

/** A document that declares the name. It has no site if it cannot be parsed. */
interface Declaration {
  readonly file: string;
  readonly namespaces: readonly string[];
  readonly site?: NameSite;
}

export interface NameAtCursor extends Named {
  readonly site: NameSite;
}

export function objectNameAt(search: Search): NameAtCursor | undefined {
  const field = fieldAtCursor(search);
  const value = field && valueAt(field.owner.object, field.path);
  if (field === undefined || field.isOnKey || typeof value !== 'string') return undefined;
  const { offset } = search;
  const text = search.files.get(search.file)?.text ?? '';
  const word = `${/[a-z\d-]*$/.exec(text.slice(Math.max(0, offset - 253), offset))?.[0]}${/^[a-z\d-]*/.exec(text.slice(offset))?.[0]}`;
  const candidates = [value, value.replace(/^.*\//, ''), word].flatMap((name) =>
    [...RENAMED_KINDS.keys()].map((kind) => ({ kind, name })),
  );
  for (const named of candidates.filter(({ name }) => /^[\w.-]{1,253}$/.test(name))) {
    const site = namesIn(field.owner, named).find((each) => {
      if (each.role === 'word' || !isEqual(each.path, field.path)) return false;
      const { start, end } = rangeOfSite(each, named.name);
      return value === named.name || (start <= offset && offset <= end);
    });
    if (site !== undefined) return { ...named, site };
  }
  return undefined;
}

export function usesOfObject(search: Search, scope: ApplicationScope, start: NameAtCursor, release: Release): Uses {
  const { kind, name } = start;
  const { declarations, others, unreadable } = occurrencesOf(search, scope, start);
  const namespacesOf = (site: NameSite): readonly string[] =>
    site.namespace ? [site.namespace] : scope.namespacesOf(site.owner);
  const isStart = ({ owner, path, index }: NameSite): boolean =>
    owner.object === start.site.owner.object && index === start.site.index && isEqual(path, start.site.path);
  const resolutions = resolveAll(others, declarations, scope, namespacesOf);
  const first = others.find(isStart);
  const meant =
    first === undefined
      ? { targets: declarations.filter(({ site }) => site && isStart(site)) }
      : resolutions.get(first);
  const group = sameObject(meant?.targets ?? [], resolutions);
  // An object that is created by hand has only references.
  const isBesideStart = (site: NameSite): boolean =>
    scope.areAppliedTogether(site.owner.file, search.file) &&
    scope.compareNamespaces(namespacesOf(site), namespacesOf(start.site)) === 'same';
  const own = [...resolutions].filter(([site, { targets }]) =>
    group.size === 0 ? targets.length === 0 && isBesideStart(site) : targets.some((target) => group.has(target)),
  );
  const sites = [
    ...[...group].flatMap(({ site }) => (site === undefined ? [] : [{ ...site, isDeclaration: true }])),
    ...own.flatMap(([site, { doubt }]) => (site.role !== 'word' && doubt === undefined ? [site] : [])),
  ];
  const leftPlace = (site: NameSite, doubt: Doubt): LeftPlace => ({
    ...placeIn(search.files, site.owner.file, rangeOfSite(site, name)),
    doubt,
  });
  const inUnreadable = unreadable.flatMap(({ file, segment }) => {
    const { targets, doubt } = scope.resolve(file, declarations);
    const isOwn =
      group.size === 0
        ? scope.areAppliedTogether(file, search.file)
        : !doubt && targets.some((target) => group.has(target));
    return (isOwn ? wordOffsets(segment.text, name) : []).map((at): LeftPlace => {
      const range = { start: segment.start + at, end: segment.start + at + name.length };
      return { ...placeIn(search.files, file, range), doubt: 'unreadable' };
    });
  });
  const doubtful = own.flatMap(([site, { doubt }]) => {
    const isNear =
      doubt === undefined || (doubt === 'namespace' && scope.areAppliedTogether(site.owner.file, search.file));
    if (site.role === 'word') return isNear ? [leftPlace(site, 'word')] : [];
    return doubt === undefined ? [] : [leftPlace(site, doubt)];
  });
  return {
    kind,
    name,
    sites,
    left: [...doubtful, ...inUnreadable],
    problemWith(newName) {
      if (meant?.doubt !== undefined)
        return `It isn’t clear which ${kind} ${name} this line means. Go to its definition, and rename it there.`;
      if ([...group].some(({ site }) => site === undefined))
        return `${kind} ${name} is declared in a template or in a document with a syntax error, so it can’t be renamed.`;
      const invalid = checkManifest(
        { apiVersion: 'v1', kind, metadata: { name: newName } },
        onlyBuiltInOf(release),
      ).find(({ field, severity }) => field === 'metadata.name' && severity === 'error');
      if (invalid !== undefined) return `The ${kind} "${newName}" is invalid: metadata.name: ${invalid.message}`;
      const namesakes = newName === name ? [] : occurrencesOf(search, scope, { kind, name: newName }).declarations;
      const isTaken = sites.some((site) => {
        const near = namesakes.filter(
          ({ namespaces }) => scope.compareNamespaces(namespacesOf(site), namespaces) === 'same',
        );
        const { targets, doubt } = scope.resolve(site.owner.file, near);
        return targets.length > 0 && doubt === undefined;
      });
      return isTaken ? `${RENAMED_KINDS.get(kind)} "${newName}" already exists` : undefined;
    },
  };
}

function occurrencesOf({ files }: Search, scope: ApplicationScope, named: Named) {
  const { kind, name } = named;
  const variable = `${variablePrefixOf(name)}_SERVICE_`;
  // A Secret may have a host in base64.
  const mayHaveName = (text: string): boolean =>
    text.includes(name) || (kind === 'Service' && (text.includes(variable) || /kind"?: *"?Secret/.test(text)));
  const { owners, unreadable } = documentsWith(files, mayHaveName);
  const all = owners.flatMap((owner) => namesIn(owner, named));
  const isDeclaration = ({ role, owner }: NameSite): boolean => role === 'declaration' && !scope.isPatch(owner.file);
  const header = [
    new RegExp(`^kind: *["']?${kind}\\b`, 'm'),
    new RegExp(`^ +name: *["']?${literalPattern(name)}["']?\\s*$`, 'm'),
  ];
  const declarations: readonly Declaration[] = [
    ...all.filter(isDeclaration).map((site) => ({
      file: site.owner.file,
      namespaces: site.namespace ? [site.namespace] : scope.namespacesOf(site.owner),
      site,
    })),
    ...unreadable.flatMap(({ file, segment }) =>
      header.every((line) => line.test(segment.text)) ? [{ file, namespaces: [] }] : [],
    ),
  ];
  const ports = all.filter(({ role }) => role === 'declaration').flatMap(portsOf);
  const confirmed = (site: NameSite): NameSite =>
    site.onlyWithPort === undefined || ports.includes(site.onlyWithPort) ? site : { ...site, role: 'word' };
  return { declarations, others: all.filter((site) => !isDeclaration(site)).map(confirmed), unreadable };
}

function portsOf({ owner }: NameSite): readonly unknown[] {
  return [valueAt(owner.object, ['spec', 'ports']) ?? []].flat().map((port) => valueAt(port, ['port']));
}

function resolveAll(
  sites: readonly NameSite[],
  declarations: readonly Declaration[],
  scope: ApplicationScope,
  namespacesOf: (site: NameSite) => readonly string[],
): ReadonlyMap<NameSite, Resolution<Declaration>> {
  const filesWithUsers = new Set(sites.flatMap(({ role, owner }) => (role === 'word' ? [] : [owner.file])));
  const resolve = (site: NameSite): Resolution<Declaration> => {
    const { file } = site.owner;
    const wanted = namespacesOf(site);
    const among = (...fits: readonly string[]): Resolution<Declaration> =>
      scope.resolve(
        file,
        declarations.filter(({ namespaces }) => fits.includes(scope.compareNamespaces(wanted, namespaces))),
      );
    const [same, possible] = [among('same'), among('same', 'maybe')];
    if (!possible.targets.some((target) => same.targets.includes(target)))
      return possible.targets.length === 0 ? possible : { ...possible, doubt: 'namespace' };
    const [first, ...others] = new Set(same.targets.map((target) => target.file));
    if (first === undefined || others.length === 0 || !others.every((each) => scope.areAppliedTogether(each, first)))
      return same;
    // A file that declares the name and uses it is an application of its own. The other files hold versions of one
    // object.
    const shared = same.targets.filter((target) => !filesWithUsers.has(target.file));
    return shared.length > 0 ? { ...same, targets: shared } : { ...same, doubt: 'application' };
  };
  return new Map(sites.map((site) => [site, resolve(site)]));
}

/** Declarations must keep one name if a reference means them all, as that of a base means those of its overlays. */
function sameObject(
  first: readonly Declaration[],
  resolutions: ReadonlyMap<NameSite, Resolution<Declaration>>,
): ReadonlySet<Declaration> {
  const shared = [...resolutions].flatMap(([{ role }, { targets, doubt }]) =>
    role !== 'word' && !doubt && targets.length > 1 ? [targets] : [],
  );
  const group = new Set(first);
  for (const member of group)
    for (const targets of shared) if (targets.includes(member)) for (const target of targets) group.add(target);
  return group;
}
