// Compares discovery, plain and aggregated, with the answers of a real API server, resource by resource.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { kinds } from '../../../api/registry.ts';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';
import { discover } from './discover.ts';
import { oracleFolder } from '../../../testing/oracle/recordings.ts';

const folder = join(oracleFolder(), 'discovery');

interface Resource {
  readonly name: string;
}

interface Aggregated {
  readonly items: readonly {
    readonly metadata: { readonly name?: string };
    readonly versions: readonly AggregatedVersion[];
  }[];
}

interface AggregatedVersion {
  readonly version: string;
  readonly resources: readonly {
    readonly resource: string;
    readonly subresources?: readonly { readonly subresource: string }[];
  }[];
}

const groupVersions = [...new Set(kinds.map((kind) => kind.basePath.slice(1)))];
const AGGREGATED = (version: string) => ({
  headers: { accept: `application/json;g=apidiscovery.k8s.io;v=${version};as=APIGroupDiscoveryList,application/json` },
});

function bodyOf<T>(path: string, request = {}): T {
  return discover(path, request)?.body as unknown as T;
}

describe('discovery, compared with a real API server', () => {
  const read = (file: string) => JSON.parse(readFileSync(join(folder, file), 'utf8')) as unknown;
  // The recording lacks the metrics API, because upstream a separate server provides it.
  const recorded = groupVersions.filter((path) => existsSync(join(folder, fileOf(path))));

  it.each(recorded)('%s describes each served resource like the real server', (path) => {
    const real = read(fileOf(path)) as { readonly resources: readonly Resource[] };
    const ours = bodyOf<{ readonly resources: readonly Resource[] }>(path);
    expect(ours.resources.length).toBeGreaterThan(0);
    const names = new Set(ours.resources.map(({ name }) => name));
    expect(ours).toEqual({ ...real, resources: real.resources.filter(({ name }) => names.has(name)) });
  });

  it('lists the groups in the same order as the real server', () => {
    const real = (read('apis.json') as { groups: readonly Resource[] }).groups;
    const ours = bodyOf<{ readonly groups: readonly Resource[] }>('apis').groups;
    const names = ours.map(({ name }) => name);
    const both = ours.filter(({ name }) => real.some((group) => group.name === name));
    expect(both.length).toBeGreaterThan(2);
    expect(both).toEqual(real.filter(({ name }) => names.includes(name)));
  });

  it.each(['api', 'apis'])('describes all of /%s in one document like the real server', (root) => {
    const real = read(`${root}.aggregated.json`) as Aggregated;
    const ours = bodyOf<Aggregated>(root, AGGREGATED('v2'));
    const known = ours.items.filter(({ metadata }) =>
      real.items.some((group) => group.metadata.name === metadata.name),
    );
    expect(known.length).toBeGreaterThan(0);
    expect({ ...ours, items: known }).toEqual({ ...real, items: servedPart(real.items, known) });
  });
});

function fileOf(path: string): string {
  return `${path.replaceAll('/', '-')}.json`;
}

function servedPart(real: Aggregated['items'], ours: Aggregated['items']): unknown {
  return real.flatMap((group) => {
    const mine = ours.find(({ metadata }) => metadata.name === group.metadata.name);
    if (mine === undefined) return [];
    const versions = group.versions.flatMap((version) => {
      const served = mine.versions.find((one) => one.version === version.version);
      if (served === undefined) return [];
      const resources = version.resources.flatMap((resource) => {
        const match = served.resources.find((one) => one.resource === resource.resource);
        if (match === undefined) return [];
        const names = (match.subresources ?? []).map(({ subresource }) => subresource);
        const { subresources, ...rest } = resource;
        const common = (subresources ?? []).filter(({ subresource }) => names.includes(subresource));
        return [common.length === 0 ? rest : { ...rest, subresources: common }];
      });
      return [{ ...version, resources }];
    });
    return [{ ...group, versions }];
  });
}

describe('discovery', () => {
  it('returns the aggregated form that the client asks for, and a plain list if that form is unknown', () => {
    expect(discover('apis', AGGREGATED('v2beta1'))?.body).toMatchObject({ apiVersion: 'apidiscovery.k8s.io/v2beta1' });
    expect(discover('apis', AGGREGATED('v3'))?.body).toMatchObject({ kind: 'APIGroupList' });
    expect(discover('apis')?.body).toMatchObject({ kind: 'APIGroupList' });
  });

  it('answers 304 to a client that has the current document', () => {
    const lab = createApiLab();
    const first = lab.ask({ method: 'GET', path: '/apis', ...AGGREGATED('v2') });
    const etag = first.headers?.['etag'] ?? '';
    expect(etag).toMatch(/^"[0-9A-F]{64}"$/);
    const again = lab.ask({
      method: 'GET',
      path: '/apis',
      headers: { ...AGGREGATED('v2').headers, 'if-none-match': etag },
    });
    expect(again).toMatchObject({ code: 304, body: undefined });
    const other = lab.ask({
      method: 'GET',
      path: '/api',
      headers: { ...AGGREGATED('v2').headers, 'if-none-match': etag },
    });
    expect(other.code).toBe(200);
  });

  it('lists all paths at /', () => {
    const { paths } = bodyOf<{ readonly paths: readonly string[] }>('');
    expect(paths).toContain('/apis/apps/v1');
    for (const path of paths.filter((one) => /^\/apis?\//.test(one)))
      expect(discover(path.replace(/^\/|\/$/g, '')), path).toMatchObject({ code: 200 });
  });

  it('has no document for unknown paths', () => {
    for (const path of ['apis/nope', 'apis/apps/v9', 'api/v2', 'nope', 'apis//v1'])
      expect(discover(path), path).toBeUndefined();
  });
});
