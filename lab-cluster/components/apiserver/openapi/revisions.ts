// The hash and the date of each OpenAPI document. They are computed from what a document is built from, so that the index does not need
// the documents themselves.
import type { Catalog } from '../../../api/catalog.ts';
import type { Kind } from '../../../api/kind.ts';
import { BASE_RELEASE } from '../../../api/shared/releases/release.ts';
import { goTypesText } from '../../../api/shared/schema/go-types.ts';
import { fingerprint } from '../discovery/aggregated.ts';
import { servedVersions } from '../discovery/groups.ts';
import { plainDocument } from '../discovery/plain.ts';
import { VERSION } from '../discovery/version.ts';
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

let builtInHash: string | undefined;
let builtIn: ReadonlyMap<string, Revision> | undefined;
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
    revisions = new Map([...builtInRevisions(), ...[...byPath].map(([path, kinds]) => [path, revisionOf(catalog, kinds)] as const)]);
    ofCatalogs.set(catalog, revisions);
  }
  return revisions;
}

function builtInRevisions(): ReadonlyMap<string, Revision> {
  builtIn ??= new Map(
    [...servedVersions().map(pathOf), ...rootOperations().map(({ document }) => document)].map((path) => {
      const hash = fingerprint(`${hashOfBuiltIn()}${JSON.stringify(plainDocument(path) ?? path)}`);
      return [path, { hash, modified: VERSION.buildDate, kinds: [] }];
    }),
  );
  return builtIn;
}

function revisionOf(catalog: Catalog, kinds: readonly Kind[]): Revision {
  const times = kinds.flatMap((kind) => {
    const metadata = catalog.definitionOf(kind)?.metadata;
    return [metadata?.creationTimestamp ?? '', ...(metadata?.managedFields ?? []).map(({ time }) => time ?? '')];
  });
  const modified = times.reduce((newest, time) => (time > newest ? time : newest), VERSION.buildDate);
  return { hash: fingerprint([hashOfBuiltIn(), ...kinds.map(hashOfKind).sort()].join()), modified, kinds };
}

function hashOfBuiltIn(): string {
  builtInHash ??= fingerprint([BASE_RELEASE.version, ...servedVersions().map(({ apiVersion }) => apiVersion), goTypesText()].join('\n'));
  return builtInHash;
}

function hashOfKind(kind: Kind): string {
  let hash = kindHashes.get(kind);
  if (hash === undefined) {
    const { resource, namespaced, custom } = kind;
    hash = fingerprint(
      JSON.stringify([resource, kind.kind, namespaced, custom?.listKind, custom?.spec.preserveUnknownFields, custom?.version]),
    );
    kindHashes.set(kind, hash);
  }
  return hash;
}
