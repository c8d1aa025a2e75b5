// Tests that docs/reference/coverage.md is complete and up to date, and that the tests it names exist.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { coverage } from '../../components/apiserver/coverage/coverage.ts';
import { coverageText } from './coverage-text.ts';
import { oracleFolder } from '../oracle/recordings.ts';

const root = new URL('../../../', import.meta.url);
const recorded = join(oracleFolder(), 'discovery');

describe('coverage', () => {
  const rows = coverage();

  test('in docs/reference/coverage.md is up to date', () => {
    expect(readFileSync(new URL('docs/reference/coverage.md', root), 'utf8')).toBe(coverageText());
  });

  test('has no duplicate names, and a reason for each feature that is simplified or absent', () => {
    const names = rows.map(({ area, name }) => `${area} ${name}`);
    expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
    expect(rows.filter(({ state, how }) => (state === 'faithful') !== (how === ''))).toEqual([]);
    expect(rows.length).toBeGreaterThan(80);
  });

  test('names only tests that exist', () => {
    const named = rows.flatMap((row) => row.test ?? []);
    expect(named.length).toBeGreaterThan(5);
    expect(named.filter((file) => !existsSync(new URL(file, root)))).toEqual([]);
  });

  test('has a row for each resource of a real Kubernetes 1.34', () => {
    const known = new Set(rows.map(({ name }) => name));
    const missing = recordedResources().filter((name) => !known.has(name));
    expect(missing).toEqual([]);
  });
});

/** All recorded resources, as `apps/v1 Deployment` and `apps/v1 deployments/scale`. */
function recordedResources(): readonly string[] {
  const files = readdirSync(recorded).filter((name) => /^(api-v1|apis-.*)\.json$/.test(name));
  expect(files.length).toBeGreaterThan(15);
  return files.flatMap((name) => {
    const list = JSON.parse(readFileSync(join(recorded, name), 'utf8')) as {
      readonly groupVersion: string;
      readonly resources: readonly { readonly name: string; readonly kind: string }[];
    };
    return list.resources.map(
      (resource) => `${list.groupVersion} ${resource.name.includes('/') ? resource.name : resource.kind}`,
    );
  });
}
