// What a real Kubernetes 1.34 answered and did, as two folders. They are committed as one archive, which is unpacked on
// first use. ORACLE_DIR and OPENAPI_DIR name other folders, for example newer recordings.
// Cases named `ex-*` in such a folder are manifests of other projects, and are never packed.
//
// `npm run tool -- oracle --record KUBECONFIG` renews the OpenAPI documents, discovery, and the dry runs of creates. It
// needs a disposable cluster, and a kubeconfig whose first user is an administrator with a client certificate. It also
// sends the objects of the lessons and drills, so a new lesson adds cases. No script records the rest. Renew it by
// hand, and then write the archive with `--pack`:
//   discovery/           get the default roles with `kubectl get`
//   golden/              send the other requests of index.json in order, after the objects of setup.json
//   protocol/, crd/      send the requests in order, and replace the answers
//   tables/, describe/   run the command that the file's name gives
//   traces/              type the `steps`, and copy the writes from the audit log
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
  for (const [name, text] of Object.entries(
    JSON.parse(brotliDecompressSync(archive).toString()) as Record<string, string>,
  )) {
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
