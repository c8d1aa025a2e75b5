// The hash and the date of each OpenAPI document. They are computed from what a document is built from, so that the
// index does not need the documents themselves.
import { builtInCatalogOf, type Catalog } from '../../../api/catalog.ts';
import type { Kind } from '../../../api/kind.ts';
import { perRelease } from '../../../api/shared/releases/per-release.ts';
import { goTypesText } from '../../../api/shared/schema/go-types.ts';
import { fingerprint } from '../discovery/aggregated.ts';
import { servedVersions } from '../discovery/groups.ts';
import { plainDocument } from '../discovery/plain.ts';
import { BUILD_DATE } from '../discovery/version.ts';
import { pathOf } from './document-v3.ts';
import { rootOperations } from './root-operations.ts';

export interface Revision {
  /** It changes whenever the document does. */
  readonly hash: string;
  /** When a definition of its kinds was last written. */
  readonly modified: string;
  /** The custom kinds in the document. */
  readonly kinds: readonly Kind[];
}

const ofCatalogs = new WeakMap<Catalog, ReadonlyMap<string, Revision>>();
const kindHashes = new WeakMap<Kind, string>();

export function revisionOfV2(catalog: Catalog): Revision {
  return revisionOf(catalog, catalog.customKinds);
}

/** By path, such as `apis/apps/v1`. */
export function revisionsOfV3(catalog: Catalog): ReadonlyMap<string, Revision> {
  let revisions = ofCatalogs.get(catalog);
  if (revisions === undefined) {
    const byPath = new Map<string, Kind[]>();
    for (const kind of catalog.customKinds) byPath.set(pathOf(kind), [...(byPath.get(pathOf(kind)) ?? []), kind]);
    revisions = new Map([
      ...builtInRevisions(catalog.release),
      ...[...byPath].map(([path, kinds]) => [path, revisionOf(catalog, kinds)] as const),
    ]);
    ofCatalogs.set(catalog, revisions);
  }
  return revisions;
}

const builtInRevisions = perRelease((release): ReadonlyMap<string, Revision> => {
  const catalog = builtInCatalogOf(release);
  return new Map(
    [...servedVersions(catalog).map(pathOf), ...rootOperations(catalog).map(({ document }) => document)].map((path) => {
      const hash = fingerprint(`${hashOfBuiltIn(release)}${JSON.stringify(plainDocument(path, catalog) ?? path)}`);
      return [path, { hash, modified: BUILD_DATE, kinds: [] }];
    }),
  );
});

function revisionOf(catalog: Catalog, kinds: readonly Kind[]): Revision {
  const times = kinds.flatMap((kind) => {
    const metadata = catalog.definitionOf(kind)?.metadata;
    return [metadata?.creationTimestamp ?? '', ...(metadata?.managedFields ?? []).map(({ time }) => time ?? '')];
  });
  const modified = times.reduce((newest, time) => (time > newest ? time : newest), BUILD_DATE);
  return {
    hash: fingerprint([hashOfBuiltIn(catalog.release), ...kinds.map(hashOfKind).sort()].join()),
    modified,
    kinds,
  };
}

const hashOfBuiltIn = perRelease((release) =>
  fingerprint(
    [release.version, ...builtInCatalogOf(release).kinds.map(({ resource }) => resource), goTypesText()].join(),
  ),
);

function hashOfKind(kind: Kind): string {
  let hash = kindHashes.get(kind);
  if (hash === undefined) {
    const { resource, namespaced, custom } = kind;
    hash = fingerprint(
      JSON.stringify([
        resource,
        kind.kind,
        namespaced,
        custom?.listKind,
        custom?.spec.preserveUnknownFields,
        custom?.version,
      ]),
    );
    kindHashes.set(kind, hash);
  }
  return hash;
}
