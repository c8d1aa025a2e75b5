// The list of all paths, which `/` returns. Models apiserver/pkg/server/routes/index.go.
import type { Catalog } from '../../../api/catalog.ts';
import { groups } from './groups.ts';
import type { Release } from '../../../api/shared/releases/release.ts';

/** Paths that do not depend on the served kinds. */
const FIXED = [
  '/.well-known/openid-configuration',
  '/healthz',
  '/livez',
  '/metrics',
  '/openapi/v2',
  '/openapi/v3',
  '/openapi/v3/',
  '/openid/v1/jwks',
  '/readyz',
  '/version',
];

export function statusPaths(release: Release): readonly string[] {
  return [
    ...(release.has('ComponentFlagz') ? ['/flagz'] : []),
    ...(release.has('ComponentStatusz') ? ['/statusz'] : []),
  ];
}

export function rootPaths(catalog: Catalog): readonly string[] {
  const paths = [...FIXED, ...statusPaths(catalog.release), '/api', '/apis', '/apis/'];
  for (const { name, versions } of groups(catalog)) {
    if (name !== '') paths.push(`/apis/${name}`);
    for (const { apiVersion } of versions) paths.push(name === '' ? `/api/${apiVersion}` : `/apis/${apiVersion}`);
  }
  return paths.sort();
}
