// The paths and schemas that one custom kind adds to an OpenAPI document.
import type { Kind } from '../../../api/kind.ts';
import { customPathsOf } from './custom-operations.ts';
import { type PathItem, tagOf } from './operations.ts';
import type { Dialect, Schema } from './schema-description.ts';
import { SchemaCollector } from './schemas.ts';

export interface Part {
  readonly paths: Readonly<Record<string, Schema>>;
  readonly schemas: Readonly<Record<string, Schema>>;
}

type DescribePath = (item: PathItem, tag: string, collector: SchemaCollector) => Schema;

/** A kind stays the same value until its definition changes, so `known` holds each part as long as it is right. */
export function customPart(known: WeakMap<Kind, Part>, kind: Kind, dialect: Dialect, describePath: DescribePath): Part {
  let part = known.get(kind);
  if (part === undefined) {
    const collector = new SchemaCollector(dialect);
    const tag = `${tagOf(kind.group)}_${kind.version}`;
    const paths = Object.fromEntries(
      customPathsOf(kind).map((item) => [item.path, describePath(item, tag, collector)]),
    );
    part = { paths, schemas: collector.schemas };
    known.set(kind, part);
  }
  return part;
}

/** In alphabetical order. If several parts have the same name, the last one wins. */
export function merged(parts: readonly Part[]): Part {
  const all = (key: keyof Part): Part['paths'] => {
    const byName = new Map(parts.flatMap((part) => Object.entries(part[key])));
    return Object.fromEntries([...byName].sort(([left], [right]) => (left < right ? -1 : 1)));
  };
  return { paths: all('paths'), schemas: all('schemas') };
}
