// Asks a real API server again for the recordings that do not depend on earlier requests: OpenAPI, discovery, and
// creates as dry runs. Each object in the lessons and drills becomes such a create. Apart from empty namespaces,
// nothing is stored in the cluster.
import { createHash } from 'node:crypto';
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { kinds } from '../../api/registry.ts';
import { stringAt, valueAt } from '../../clients/kubectl/values.ts';
import { readDocument } from '../../clients/kubectl/yaml-documents.ts';
import { type GoldenCase, readRecording } from './oracle-golden.ts';
import type { Connection } from './oracle-protocol.ts';
import { openApiFolder, oracleFolder } from './recordings.ts';

type Request = Omit<GoldenCase, 'status' | 'response' | 'warnings'>;

const OWN_CASE = 'own-';
const AGGREGATED = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';

/** Writes all recordings to `folder`, with the new answers in place of the old ones. */
export async function record(
  real: Connection,
  folder: string,
): Promise<{ readonly oracle: string; readonly openApi: string }> {
  const [oracle, openApi] = [path.join(folder, 'oracle'), path.join(folder, 'openapi')];
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  cpSync(oracleFolder(), oracle, { recursive: true });
  cpSync(openApiFolder(), openApi, { recursive: true });
  const save = async (file: string, address: string, accept = 'application/json'): Promise<void> => {
    const { status, text } = await real.send({ method: 'GET', path: address, headers: { accept }, caller: 'admin' });
    if (status !== 200) throw new Error(`GET ${address} ended with ${status}: ${text}`);
    writeFileSync(file, text);
  };
  await save(path.join(openApi, 'v2.json'), '/openapi/v2');
  for (const file of readdirSync(path.join(openApi, 'v3')))
    await save(path.join(openApi, 'v3', file), `/openapi/v3/${path.parse(file).name.replaceAll('__', '/')}`);
  for (const file of readdirSync(path.join(oracle, 'discovery'))) {
    const [, name, isAggregated] = /^(apis?(?:-.*?)?)(\.aggregated)?\.json$/.exec(file) ?? [];
    if (name !== undefined)
      await save(path.join(oracle, 'discovery', file), `/${name.replaceAll('-', '/')}`, isAggregated && AGGREGATED);
  }
  await recordCreates(real, path.join(oracle, 'golden'));
  return { oracle, openApi };
}

async function recordCreates(real: Connection, golden: string): Promise<void> {
  const kept = readRecording().cases.filter(({ id }) => !id.startsWith(OWN_CASE));
  for (const file of readdirSync(golden)) if (file.startsWith(OWN_CASE)) rmSync(path.join(golden, file));
  for (const name of ['golden', 'lessons']) await createNamespace(real, name);
  const index = [];
  for (const one of [...kept, ...ownCreates()]) {
    const { id, method, path: address, contentType, body } = one;
    const isRepeatable =
      method === 'POST' && address.includes('dryRun=All') && !/\/namespaces\/(?!golden\/|lessons\/)/.test(address);
    // A conflict needs the objects of setup.json.
    if ('status' in one && (!isRepeatable || one.status === 409)) {
      index.push({ id, method, path: address, contentType, status: one.status });
      continue;
    }
    const headers = { 'user-agent': 'golden.py', 'content-type': contentType };
    const answer = await real.send({ method, path: address, headers, body: body ?? '', caller: 'admin' });
    const warnings = [...(answer.headers['warning'] ?? '').matchAll(/299 - "(?:[^"\\]|\\.)*"/g)].map(
      ([warning]) => warning,
    );
    const response: unknown = answer.text.startsWith('{') ? JSON.parse(answer.text) : answer.text;
    writeFileSync(path.join(golden, `${id}.yaml`), body ?? '');
    writeFileSync(path.join(golden, `${id}.response.json`), JSON.stringify({ warnings, response }));
    index.push({ id, method, path: address, contentType, status: answer.status });
  }
  writeFileSync(path.join(golden, 'index.json'), JSON.stringify(index));
}

/** Pods are refused until the namespace has its service account. */
async function createNamespace(real: Connection, name: string): Promise<void> {
  const asked = { headers: { 'content-type': 'application/json' }, caller: 'admin' } as const;
  await real.send({
    ...asked,
    method: 'POST',
    path: '/api/v1/namespaces',
    body: JSON.stringify({ metadata: { name } }),
  });
  for (let seconds = 0; seconds < 60; seconds++) {
    if (
      (await real.send({ ...asked, method: 'GET', path: `/api/v1/namespaces/${name}/serviceaccounts/default` }))
        .status === 200
    )
      return;
    await pause(1000);
  }
  throw new Error(`the namespace ${name} got no service account. Does the controller manager run?`);
}

/** One request for each object of a built-in kind that names no namespace. */
function ownCreates(): readonly Request[] {
  const files = readdirSync('walkthroughs', { recursive: true, encoding: 'utf8' }).filter((file) =>
    /[\\/](files|setup)[\\/].*\.yaml$/.test(file),
  );
  const bodies = new Set(
    files.sort().flatMap((file) => readFileSync(path.join('walkthroughs', file), 'utf8').split(/^---\n/m)),
  );
  return [...bodies].flatMap((body) => {
    const read = readDocument(body);
    const object = read.ok ? read.value : undefined;
    const kind = kinds.find(
      (each) => each.apiVersion === stringAt(object, 'apiVersion') && each.kind === stringAt(object, 'kind'),
    );
    if (kind === undefined || valueAt(object, ['metadata', 'namespace']) !== undefined) return [];
    const id = `${OWN_CASE}${kind.kind.toLowerCase()}-${createHash('sha256').update(body).digest('hex').slice(0, 6)}`;
    const address = `${kind.basePath}${kind.namespaced ? '/namespaces/lessons' : ''}/${kind.plural}?dryRun=All&fieldValidation=Strict`;
    return [{ id, method: 'POST', path: address, contentType: 'application/yaml', body }];
  });
}
