// Discovery in one document: all resources below /api or /apis. Its ETag tells clients whether something changed.
// Models apiserver/pkg/endpoints/discovery/aggregated.
import type { Catalog } from '../../../api/catalog.ts';
import { hexOf } from '../../../base/text/byte-text.ts';
import { sha256 } from '../../../base/text/digest.ts';
import type { Conversion } from '../encoding/negotiation.ts';
import { type Group, groups } from './groups.ts';
import { type ResourceFacts, resourceFacts } from './resources.ts';

const GROUP = 'apidiscovery.k8s.io';
const KIND = 'APIGroupDiscoveryList';
const VERSIONS = ['v2', 'v2beta1'];

/** Whether a client asks for the aggregated form. */
export function isAggregated(convert: Conversion | undefined): convert is Conversion {
  return (
    convert !== undefined && convert.group === GROUP && convert.kind === KIND && VERSIONS.includes(convert.version)
  );
}

export interface AggregatedDocument {
  readonly etag: string;
  /** The parameters of the `Content-Type` header. */
  readonly parameters: string;
  readonly body: object;
}

const documentsOf = new WeakMap<Catalog, Map<string, AggregatedDocument>>();

/** Each document is built once for a catalog. */
export function aggregatedDocument(root: 'api' | 'apis', version: string, catalog: Catalog): AggregatedDocument {
  const documents = documentsOf.get(catalog) ?? new Map<string, AggregatedDocument>();
  documentsOf.set(catalog, documents);
  const key = `${root} ${version}`;
  let document = documents.get(key);
  if (document === undefined) {
    const items = groups(catalog)
      .filter(({ name }) => (name === '') === (root === 'api'))
      .map((group) => describeGroup(group, catalog));
    const body = { kind: KIND, apiVersion: `${GROUP}/${version}`, metadata: {}, items };
    document = {
      etag: `"${fingerprint(JSON.stringify(items))}"`,
      parameters: `g=${GROUP};v=${version};as=${KIND}`,
      body,
    };
    documents.set(key, document);
  }
  return document;
}

/** Simplified: uses SHA-256 instead of upstream's SHA-512. Clients only compare the result. */
export function fingerprint(text: string): string {
  return hexOf(sha256(text)).toUpperCase();
}

function describeGroup({ name, versions }: Group, catalog: Catalog): object {
  return {
    metadata: name === '' ? {} : { name },
    versions: versions.map(({ version, kinds }) => ({
      version,
      resources: kinds.map((kind) => describeResource(resourceFacts(kind, catalog))),
      freshness: 'Current',
    })),
  };
}

function describeResource({ kind, verbs, subresources }: ResourceFacts): object {
  const { plural, singular, namespaced, shortNames, categories } = kind;
  // Only custom resources name their own group and version.
  const own = kind.custom === undefined ? { group: '', version: '' } : { group: kind.group, version: kind.version };
  const below = subresources.map(({ name, bodyKind, verbs: allowed }) => ({
    subresource: name,
    responseKind: { ...own, ...bodyKind },
    verbs: allowed,
  }));
  return {
    resource: plural,
    responseKind: { ...own, kind: kind.kind },
    scope: namespaced ? 'Namespaced' : 'Cluster',
    singularResource: singular,
    verbs,
    ...(shortNames.length === 0 ? {} : { shortNames }),
    ...(categories.length === 0 ? {} : { categories }),
    ...(below.length === 0 ? {} : { subresources: below }),
  };
}
