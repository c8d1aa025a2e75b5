// Compares the OpenAPI documents with those of a real API server: all schemas and paths that the lab serves, but not
// their descriptions.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { builtInCatalog } from '../../../api/catalog.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';
import { servedVersions } from '../discovery/groups.ts';
import { documentV2 } from './document-v2.ts';
import { documentV3, pathOf } from './document-v3.ts';
import { encodeDocumentV2 } from './protobuf-v2.ts';
import { rootOperations } from './root-operations.ts';
import { digestOf, openApiFolder } from '../../../testing/oracle/recordings.ts';

const folder = openApiFolder();

interface Document {
  readonly paths: Readonly<Record<string, unknown>>;
  readonly components: { readonly schemas?: Readonly<Record<string, unknown>> };
}

interface Described {
  readonly description?: string;
  readonly properties?: Readonly<Record<string, Described>>;
}

interface DocumentTwo {
  readonly definitions: Readonly<Record<string, unknown>>;
  readonly paths: Readonly<Record<string, unknown>>;
}

/** The list of groups depends on the groups that a server has. Our documents omit two methods of proxies. */
const EXCEPT = /^DeleteOptions\/x-kubernetes-group-version-kind$|\/proxy\/(?:head|options)$/;

/** Upstream a separate server provides metrics, and the recorded cluster had none. */
const builtIn = servedVersions().filter((served) => !pathOf(served).includes('metrics.k8s.io'));
const roots = rootOperations(builtInCatalog)
  .map(({ document }) => document)
  .filter((document) => !document.includes('metrics.k8s.io'));
const compared = builtIn.filter((served) => existsSync(join(folder, 'v3', fileOf(pathOf(served)))));

describe('OpenAPI version 3, compared with a real API server', () => {
  it('has a recording for every group version', () => expect(compared).toHaveLength(builtIn.length));

  it.each([...compared.map(pathOf), ...roots])('%s has the same schemas and paths', (path) => {
    const real = JSON.parse(readFileSync(join(folder, 'v3', fileOf(path)), 'utf8')) as Document;
    const ours = JSON.parse(JSON.stringify(documentV3(path))) as Document;
    const found: string[] = [];
    const schemas = Object.entries(ours.components.schemas ?? {});
    expect(schemas.length).toBeGreaterThan(roots.includes(path) ? -1 : 5);
    for (const [name, schema] of schemas)
      compare(real.components.schemas?.[name], schema, name.split('.').at(-1) ?? '', found);
    const paths = Object.entries(ours.paths);
    expect(paths.length).toBeGreaterThan(0);
    for (const [name, item] of paths) compare(real.paths[name], item, name, found);
    expect(found).toEqual([]);
  });
});

describe('OpenAPI version 2, compared with a real API server', () => {
  it('has the same definitions', () => {
    const real = JSON.parse(readFileSync(join(folder, 'v2.json'), 'utf8')) as DocumentTwo;
    const { definitions: ours, paths } = JSON.parse(JSON.stringify(documentV2())) as DocumentTwo;
    const found: string[] = [];
    const names = Object.keys(ours).filter((name) => !name.includes('.metrics.'));
    expect(names.length).toBeGreaterThan(200);
    for (const name of names) compare(real.definitions[name], ours[name], name.split('.').at(-1) ?? '', found);
    for (const { document } of rootOperations(builtInCatalog).filter((one) => roots.includes(one.document))) {
      compare(real.paths[`/${document}/`], paths[`/${document}/`], document, found);
    }
    expect(found).toEqual([]);
  });

  it('has the same descriptions for nine in ten types and fields', () => {
    const { definitions: real } = JSON.parse(readFileSync(join(folder, 'v2.json'), 'utf8')) as DocumentTwo;
    const there = descriptionsOf(real);
    const ours = [...descriptionsOf(documentV2().definitions as DocumentTwo['definitions'])].filter(([name]) =>
      there.has(name),
    );
    expect(ours.length).toBeGreaterThan(2500);
    expect(
      ours.filter(([name, text]) => digestOf(text ?? '') === digestOf(there.get(name) ?? '')).length / ours.length,
    ).toBeGreaterThan(0.9);
  });
});

describe('OpenAPI', () => {
  const lab = createApiLab();

  it('has an index with the address of every document, and answers 304 to clients that have it', () => {
    const { paths } = lab.get('/openapi/v3').body as unknown as {
      paths: Readonly<Record<string, { serverRelativeURL: string }>>;
    };
    expect(Object.keys(paths)).toContain('apis/apps/v1');
    for (const { serverRelativeURL } of Object.values(paths)) {
      const [path = '', hash] = serverRelativeURL.split('?hash=');
      const response = lab.get(path);
      expect(response.headers?.['etag']).toBe(`"${hash}"`);
      const again = lab.ask({ method: 'GET', path, headers: { 'if-none-match': `"${hash}"` } });
      expect(again.code).toBe(304);
    }
    expect(lab.get('/openapi/v3/apis/nope/v1').code).toBe(404);
  });

  it('returns version 2 as protobuf to clients that accept it', () => {
    const accept = 'application/com.github.proto-openapi.spec.v2@v1.0+protobuf';
    const { raw, code } = lab.ask({ method: 'GET', path: '/openapi/v2', headers: { accept } });
    expect({ code, contentType: raw?.contentType }).toEqual({
      code: 200,
      contentType: 'application/com.github.proto-openapi.spec.v2.v1.0+protobuf',
    });
    expect(Buffer.compare(raw?.bytes ?? new Uint8Array(), encodeDocumentV2(documentV2()))).toBe(0);
    expect(lab.ask({ method: 'GET', path: '/openapi/v2', headers: { accept: 'application/json' } }).body).toMatchObject(
      { swagger: '2.0' },
    );
  });

  it('defines every schema that it refers to', () => {
    for (const path of servedVersions().map(pathOf)) {
      const document = documentV3(path) as Document;
      const references = [...JSON.stringify(document).matchAll(/"#\/components\/schemas\/([^"]+)"/g)].map(
        ([, name]) => name,
      );
      expect(references.length).toBeGreaterThan(0);
      expect(references.filter((name) => !Object.hasOwn(document.components.schemas ?? {}, name ?? ''))).toEqual([]);
    }
  });
});

/** The descriptions, by type and by type/field. */
function descriptionsOf(definitions: DocumentTwo['definitions']): ReadonlyMap<string, string | undefined> {
  const found = new Map<string, string | undefined>();
  for (const [name, { description, properties = {} }] of Object.entries(
    definitions as Readonly<Record<string, Described>>,
  )) {
    found.set(name, description);
    for (const [field, property] of Object.entries(properties)) found.set(`${name}/${field}`, property.description);
  }
  return found;
}

function fileOf(path: string): string {
  return `${path.replaceAll('/', '__')}.json`;
}

/** Removes differences in notation: the order of required fields, and `allOf` around a reference. */
function plain(value: unknown, path: string): unknown {
  if (path.endsWith('/required') && Array.isArray(value)) return value.toSorted();
  return isPlainObject(value) && Array.isArray(value['allOf'])
    ? { ...value, allOf: undefined, ...(value['allOf'][0] as object) }
    : value;
}

/** Collects all differences, except those in descriptions. */
function compare(there: unknown, here: unknown, path: string, found: string[]): void {
  const [real, ours] = [plain(there, path), plain(here, path)];
  if (EXCEPT.test(path) || JSON.stringify(real) === JSON.stringify(ours)) return;
  if (isPlainObject(real) && isPlainObject(ours)) {
    for (const key of new Set([...Object.keys(real), ...Object.keys(ours)])) {
      if (key === 'description') continue;
      compare(real[key], ours[key], `${path}/${key}`, found);
    }
  } else if (Array.isArray(real) && Array.isArray(ours) && real.length === ours.length) {
    for (const [index, item] of real.entries()) compare(item, ours[index], `${path}[${index}]`, found);
  } else {
    found.push(`${path}: ${JSON.stringify(real)?.slice(0, 200)} there, ${JSON.stringify(ours)?.slice(0, 200)} here`);
  }
}
