// The list of all paths, which `/` returns. Models apiserver/pkg/server/routes/index.go.
import type { Catalog } from '../../../api/catalog.ts';
import { groups } from './groups.ts';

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

export function rootPaths(catalog: Catalog): readonly string[] {
  const paths = [...FIXED, '/api', '/apis', '/apis/'];
  for (const { name, versions } of groups(catalog)) {
    if (name !== '') paths.push(`/apis/${name}`);
    for (const { apiVersion } of versions) paths.push(name === '' ? `/api/${apiVersion}` : `/apis/${apiVersion}`);
  }
  return paths.sort();
}
