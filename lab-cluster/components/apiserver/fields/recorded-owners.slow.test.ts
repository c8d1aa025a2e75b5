// Compares managedFields with those of a real API server, for all objects that were created or changed while recording.
// Also reads all other recorded lists.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { kindOf, kindOfResource } from '../../../api/registry.ts';
import type { ApiRequest } from '../../../api/shared/requests/request.ts';
import { createApiLab, type ApiLab } from '../../../testing/fixtures/api-lab.ts';
import { readRecording } from '../../../testing/oracle/oracle-golden.ts';
import { decodeEntries, listOf } from './managed-entries.ts';
import { oracleFolder } from '../../../testing/oracle/recordings.ts';

const folder = oracleFolder();
const recording = readRecording();

describe('managedFields, compared with a real API server', () => {
  it('equal the recorded ones for every accepted request', () => {
    const { setup, cases } = recording;
    const lab = preparedLab(
      setup,
      cases.map(({ path }) => path),
    );
    const different: string[] = [];
    let compared = 0;
    for (const one of cases) {
      const expected = ownersOf(one.response);
      if (expected === undefined || !isServed(one.path)) continue;
      const answer = ask(lab, one.method, one.path, one.contentType, one.body, 'golden.py');
      const ours = ownersOf(answer.body);
      // Other tests check which objects are rejected.
      if (answer.code !== one.status || ours === undefined) continue;
      compared++;
      if (JSON.stringify(expected) !== JSON.stringify(ours))
        different.push(`${one.id}\n  ${JSON.stringify(expected)}\n  ${JSON.stringify(ours)}`);
    }
    expect(compared).toBeGreaterThan(80);
    expect(different).toEqual([]);
  });

  it('are decoded and written unchanged, in the same order', () => {
    const lists = recordedLists();
    expect(lists.length).toBeGreaterThan(400);
    for (const list of lists) expect(JSON.stringify(listOf(decodeEntries(list) ?? []))).toBe(JSON.stringify(list));
  });
});

function preparedLab(
  setup: readonly { readonly path: string; readonly body: string }[],
  paths: readonly string[],
): ApiLab {
  const lab = createApiLab();
  const named = paths.flatMap((path) => /\/namespaces\/([^/?]+)\//.exec(path)?.[1] ?? []);
  for (const name of new Set([...named, 'golden'])) {
    lab.post('/api/v1/namespaces', { metadata: { name } });
    lab.post(`/api/v1/namespaces/${name}/serviceaccounts`, { metadata: { name: 'default' } });
  }
  for (const { path, body } of setup) ask(lab, 'POST', path, 'application/yaml', body, 'setup');
  return lab;
}

function ask(
  lab: ApiLab,
  method: ApiRequest['method'],
  path: string,
  contentType: string,
  body: string | undefined,
  userAgent: string,
) {
  const url = new URL(path, 'https://127.0.0.1');
  return lab.ask({
    method,
    path: url.pathname,
    query: Object.fromEntries(url.searchParams),
    headers: { 'content-type': contentType, 'user-agent': userAgent },
    ...(body === undefined ? {} : { body }),
  });
}

function isServed(path: string): boolean {
  const parts = (path.split('?')[0] ?? '').split('/').slice(1);
  const isCore = parts[0] === 'api';
  const rest = parts.slice(isCore ? 2 : 3);
  const plural = rest[0] === 'namespaces' && rest.length > 2 ? rest[2] : rest[0];
  return kindOfResource(isCore ? '' : (parts[1] ?? ''), parts[isCore ? 1 : 2] ?? '', plural ?? '') !== undefined;
}

/** Omits times, which always differ, and entries of controllers, because these tests run none. */
function ownersOf(body: unknown): unknown {
  const { kind, apiVersion, metadata } = (body ?? {}) as {
    kind?: string;
    apiVersion?: string;
    metadata?: { managedFields?: readonly object[] };
  };
  if (metadata?.managedFields === undefined || kindOf(apiVersion ?? '', kind ?? '') === undefined) return undefined;
  return metadata.managedFields
    .filter((entry) => !('subresource' in entry))
    .map((entry) => ({ ...entry, time: undefined }));
}

function recordedLists(): readonly object[][] {
  const lists: object[][] = [];
  const collect = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) return;
    for (const [key, inner] of Object.entries(value)) {
      // Copies with blanked times are not sorted.
      if (key === 'managedFields' && Array.isArray(inner) && !JSON.stringify(inner).includes('<time>'))
        lists.push(inner as object[]);
      else collect(inner);
    }
  };
  for (const name of ['golden', 'protocol', 'tables', 'discovery', 'traces']) {
    const inside = join(folder, name);
    for (const file of readdirSync(inside))
      if (file.endsWith('.json')) collect(parsed(readFileSync(join(inside, file), 'utf8')));
  }
  return lists;
}

/** Some recorded answers are not JSON, although their file names say so. */
function parsed(text: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return undefined;
  }
}
