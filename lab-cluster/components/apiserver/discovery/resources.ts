// What discovery and OpenAPI say about each resource.
// Models apiserver/pkg/endpoints/installer.go.
import { builtInCatalog, type Catalog } from '../../../api/catalog.ts';
import { hasCondition } from '../../../api/custom/conditions.ts';
import type { Kind } from '../../../api/kind.ts';
import { subresourceOf } from '../subresources/registry.ts';
import type { ReadParameter, Subresource } from '../subresources/subresource.ts';

export interface ResourceFacts {
  readonly kind: Kind;
  readonly verbs: readonly string[];
  readonly subresources: readonly SubresourceFacts[];
}

export interface SubresourceFacts {
  readonly name: string;
  readonly verbs: readonly string[];
  /** The kind of its bodies. Group and version are set only if they differ from those of the resource. */
  readonly bodyKind: { readonly group?: string; readonly version?: string; readonly kind: string };
  /** The parameters of a read that answers plain text. Undefined for other subresources. */
  readonly text?: readonly ReadParameter[];
  /** The parameters of a request that opens a session. Undefined for other subresources. */
  readonly connects?: readonly ReadParameter[];
}

const ALL_VERBS = ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'update', 'watch'];
const SUBRESOURCE_VERBS = ['create', 'delete', 'get', 'patch', 'update'] as const;

const CUSTOM_VERBS = ['delete', 'deletecollection', 'get', 'list', 'patch', 'create', 'update', 'watch'];
const TERMINATING_VERBS = ['delete', 'deletecollection', 'get', 'list', 'watch'];

export function resourceFacts(kind: Kind, catalog: Catalog = builtInCatalog): ResourceFacts {
  const subresources = (kind.custom === undefined ? kind.subresources.toSorted() : kind.subresources).flatMap(
    (name) => {
      const definition = subresourceOf(name);
      return definition === undefined ? [] : [subresourceFacts(kind, definition)];
    },
  );
  if (kind.custom !== undefined) {
    const definition = catalog.definitionOf(kind);
    return {
      kind,
      verbs: definition !== undefined && hasCondition(definition, 'Terminating') ? TERMINATING_VERBS : CUSTOM_VERBS,
      subresources,
    };
  }
  return { kind, verbs: kind.verbs === undefined ? ALL_VERBS : [...kind.verbs].sort(), subresources };
}

function subresourceFacts(owner: Kind, definition: Subresource): SubresourceFacts {
  const { name } = definition;
  const bodyKind = typeof definition.bodyKind === 'function' ? definition.bodyKind(owner) : definition.bodyKind;
  const verbs = SUBRESOURCE_VERBS.filter((verb) => definition[verb] !== undefined);
  const { text: read, connects } = definition;
  const parameters = { ...(read === undefined ? {} : { text: read }), ...(connects === undefined ? {} : { connects }) };
  if (bodyKind === undefined) return { name, verbs, bodyKind: { kind: owner.kind }, ...parameters };
  const isSameVersion = bodyKind.group === owner.group && bodyKind.version === owner.version;
  return { name, verbs, bodyKind: isSameVersion ? { kind: bodyKind.kind } : bodyKind, ...parameters };
}
