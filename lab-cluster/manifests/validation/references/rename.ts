// Answers Find All References and Rename for the name of a ConfigMap, Secret, Service or claim, and for a label. Pure.
import { BASE_RELEASE, type Release } from '../../../api/shared/releases/release.ts';
import { base64OfLatin, latinOfBase64 } from '../../../base/text/base64.ts';
import { readDocument } from '../../../clients/kubectl/yaml-documents.ts';
import type { Segment } from '../../../clients/kubectl/yaml-text.ts';
import { isSopsText } from '../../application/sops.ts';
import { grouped } from '../../application/surroundings.ts';
import type { TextChange } from '../manifest-types.ts';
import { changed, scalarText } from '../yaml-edits.ts';
import { ApplicationScope } from './application-scope.ts';
import { variablePrefixOf } from './host-names.ts';
import { labelAt } from './label-holders.ts';
import { usesOfLabel } from './label-uses.ts';
import { objectNameAt, usesOfObject } from './object-uses.ts';
import { placeIn, rangeOfSite, type SiteRange, visitLeaves } from './places.ts';
import type { LeftPlace, Place, Renaming, Search, Site, Uses } from './reference-types.ts';

const NOTHING_TO_RENAME =
  'Put the cursor on a label, or on the name of a ConfigMap, Secret, Service or PersistentVolumeClaim.';

/** The sites that share one range of a file: through an anchor, or in one base64 value. */
interface Spot extends SiteRange {
  readonly file: string;
  readonly site: Site;
  readonly sites: readonly Site[];
}

/** The name at the cursor. It needs only the cursor's file. */
export function renamableAt(search: Search): (Place & { readonly name: string }) | { readonly problem: string } {
  const named = objectNameAt(search);
  const labelled = named === undefined ? labelAt(search) : undefined;
  const [site, name] = [(named ?? labelled)?.site, named?.name ?? labelled?.label.value ?? labelled?.label.key];
  if (site === undefined || name === undefined) return { problem: NOTHING_TO_RENAME };
  const range = rangeOfSite(site, name);
  // The editor needs a range around the cursor, and that of an alias is at its anchor.
  const isAtCursor = range.start <= search.offset && search.offset <= range.end;
  return {
    ...placeIn(search.files, search.file, isAtCursor ? range : { start: search.offset, end: search.offset }),
    name,
  };
}

export function referencesAt(search: Search): readonly (Place & { readonly isDeclaration: boolean })[] {
  const uses = usesAt(search, BASE_RELEASE);
  if (uses === undefined) return [];
  const sure = spotsOf(uses).map((spot) => ({
    ...placeIn(search.files, spot.file, spot),
    isDeclaration: spot.site.isDeclaration === true,
  }));
  const possible = uses.left.flatMap(({ doubt, ...place }) =>
    doubt === 'word' ? [] : [{ ...place, isDeclaration: false }],
  );
  return [...sure, ...possible].toSorted(byPosition);
}

export function renameAt(search: Search, name: string, release = BASE_RELEASE): Renaming {
  const { files } = search;
  const uses = usesAt(search, release);
  if (uses === undefined) return { problem: NOTHING_TO_RENAME };
  const spots = spotsOf(uses);
  const encrypted = new Set(
    [...new Set(spots.map(({ file }) => file))].filter((file) => isSopsText(files.get(file)?.text ?? '')),
  );
  if (encrypted.has(search.file)) return { problem: 'SOPS has encrypted this file, so change it with `sops edit`.' };
  const problem = uses.problemWith(name);
  if (problem !== undefined) return { problem };
  const isEditable = ({ file, isExact }: Spot): boolean => isExact && !encrypted.has(file);
  const edits = spots.filter(isEditable).map((spot) => ({ ...spot, text: newTextOf(spot, uses.name, name, files) }));
  const shared = [...grouped(edits, ({ file, site }) => [`${site.owner.segment.start} ${file}`]).values()].find(
    changesOtherFields,
  )?.[0];
  if (shared !== undefined) {
    const where = `line ${placeIn(files, shared.file, shared).line + 1} of ${decodeURIComponent(shared.file.replace(/^.*\//, ''))}`;
    return {
      problem: `A YAML anchor shares the text in ${where} with a field that must keep its value. Write that value out first.`,
    };
  }
  const changes = edits.map((edit) => ({ ...placeIn(files, edit.file, edit), newText: edit.text }));
  const skipped = spots
    .filter((spot) => !isEditable(spot))
    .map(
      (spot): LeftPlace => ({
        ...placeIn(files, spot.file, spot),
        doubt: encrypted.has(spot.file) ? 'encrypted' : 'unreadable',
      }),
    );
  const left = new Map([...uses.left, ...skipped].map((place) => [`${place.line} ${place.file}`, place]));
  return {
    kind: uses.kind,
    oldName: uses.name,
    changes,
    left: [...left.values()].toSorted(byPosition),
    isDeclared: uses.kind === 'label' || uses.sites.some(({ isDeclaration }) => isDeclaration),
  };
}

function usesAt(search: Search, release: Release): Uses | undefined {
  const named = objectNameAt(search);
  if (named !== undefined) return usesOfObject(search, new ApplicationScope(search), named, release);
  const labelled = labelAt(search);
  return labelled && usesOfLabel(search, new ApplicationScope(search), labelled);
}

function spotsOf({ sites, name }: Uses): readonly Spot[] {
  const placed = sites.map((site) => ({
    site,
    range: rangeOfSite(site, site.form === 'variable' ? variablePrefixOf(name) : name),
  }));
  return [...grouped(placed, ({ site, range }) => [`${range.start} ${site.owner.file}`]).values()].flatMap((same) =>
    same
      .slice(0, 1)
      .map(({ site, range }) => ({ ...range, file: site.owner.file, site, sites: same.map((each) => each.site) })),
  );
}

function newTextOf(spot: Spot, oldName: string, name: string, files: Search['files']): string {
  if (spot.site.form === 'variable') return variablePrefixOf(name);
  if (spot.site.form !== 'base64') return spot.isPlain ? scalarText(name) : name;
  const starts = [...new Set(spot.sites.map(({ index }) => index))];
  const changes = starts.map((start) => ({ start, end: start + oldName.length, text: name }));
  return base64OfLatin(changed(latinOfBase64(placeIn(files, spot.file, spot).text), changes));
}

/** Reads the changed document again, because an alias repeats the change in its own field. */
function changesOtherFields(edits: readonly (Spot & TextChange)[]): boolean {
  const segment: Segment | undefined = edits[0]?.site.owner.segment;
  if (segment === undefined || !/[\s[{,]\*\S/.test(segment.text)) return false;
  const leavesOf = (text: string): ReadonlyMap<string, unknown> => {
    const [read, leaves] = [readDocument(text), new Map<string, unknown>()];
    visitLeaves(read.ok ? read.value : undefined, (leaf, path) => leaves.set(path.join('\n'), leaf));
    return leaves;
  };
  const meant = new Set(
    edits.flatMap(({ sites }) => sites.map(({ owner, path }) => [...owner.root, ...path].join('\n'))),
  );
  const moved = edits.map(({ start, end, text }) => ({ start: start - segment.start, end: end - segment.start, text }));
  const after = leavesOf(changed(segment.text, moved));
  return [...leavesOf(segment.text)].some(([path, leaf]) => after.get(path) !== leaf && !meant.has(path));
}

function byPosition(one: Place, other: Place): number {
  if (one.file !== other.file) return one.file < other.file ? -1 : 1;
  return one.line - other.line || one.column - other.column;
}
