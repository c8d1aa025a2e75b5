// What a real Kubernetes 1.34 answered and did, as two folders. They are committed as one archive, which is unpacked on first use.
// ORACLE_DIR and OPENAPI_DIR name other folders, for example newer recordings. docs/internals/development.md says how to record them.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { brotliDecompressSync } from 'node:zlib';

/** A JSON object with the text of each file by its path. All scripts run in the root of the repository. */
export const ARCHIVE = 'lab-cluster/testing/testdata/recordings.json.br';

/** Requests with their answers, tables, discovery, and the writes of whole scenarios. */
export function oracleFolder(): string {
  return process.env['ORACLE_DIR'] ?? path.join(unpacked(), 'oracle');
}

/** The OpenAPI documents. In the archive, each description is replaced by its `digestOf`. */
export function openApiFolder(): string {
  return process.env['OPENAPI_DIR'] ?? path.join(unpacked(), 'openapi');
}

/** Lets a test compare a text that is not committed. A digest is its own digest. */
export function digestOf(text: string): string {
  return /^#[\da-f]{8}$/.test(text) ? text : `#${createHash('sha256').update(text).digest('hex').slice(0, 8)}`;
}

function unpacked(): string {
  const archive = readFileSync(ARCHIVE);
  const folder = path.resolve('out/recordings', createHash('sha256').update(archive).digest('hex').slice(0, 8));
  if (existsSync(folder)) return folder;
  const draft = `${folder}.${process.pid}`;
  for (const [name, text] of Object.entries(JSON.parse(brotliDecompressSync(archive).toString()) as Record<string, string>)) {
    mkdirSync(path.dirname(path.join(draft, name)), { recursive: true });
    writeFileSync(path.join(draft, name), text);
  }
  try {
    renameSync(draft, folder);
  } catch (error) {
    // Another test may have been first.
    if (!existsSync(folder)) throw error;
    rmSync(draft, { recursive: true });
  }
  return folder;
}
