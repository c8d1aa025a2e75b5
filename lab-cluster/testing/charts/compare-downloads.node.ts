// Serves charts from a repository and a registry on loopback, and compares what the built CLI and a real helm get from
// them. It needs Linux, bash and openssl.
import { execFile } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { parseArgs, promisify } from 'node:util';
import { parse, stringify } from 'yaml';
import type { ChartMetadata } from '../../clients/helm/chart/chart.ts';
import { isInRange } from '../../clients/helm/render/version-range.ts';
import { chartHost } from '../fixtures/chart-host.ts';
import { differenceOfOutputs } from './object-differences.ts';

/** Helm would download what a schema refers to. */
const TEMPLATE = 'helm template trial --namespace shop --kube-version 1.34.0 --skip-schema-validation';
const END = '=== end of case';

const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: { helm: { type: 'string' }, only: { type: 'string' }, downloads: { type: 'boolean' } },
});
if (positionals.length !== 1 || flags.only === undefined) {
  console.error('Usage: npm run tool -- compare-charts FOLDER --downloads --only CHART,CHART [--helm PROGRAM]');
  process.exit(2);
}
const absolute = (file = ''): string => path.resolve(process.env.INIT_CWD ?? '.', file);
const [root, names] = [absolute(positionals[0]), flags.only.split(',')];
const home = mkdtempSync(path.join(tmpdir(), 'kubelab-downloads-'));
process.on('exit', () => rmSync(home, { recursive: true, force: true }));
const certificate = `${home}/tls.crt`;
const PATH = `${flags.helm === undefined ? '' : `${path.dirname(absolute(flags.helm))}:`}${process.env.PATH}`;
const env = {
  PATH,
  HOME: home,
  KUBECONFIG: `${home}/none`,
  TZ: 'UTC',
  SSL_CERT_FILE: certificate,
  NODE_EXTRA_CA_CERTS: certificate,
};
const run = (program: string, words: readonly string[], cwd = home): Promise<{ stdout: string; stderr: string }> =>
  promisify(execFile)(program, words, { cwd, env, maxBuffer: 2 ** 28 });

const subject = '-subj /CN=charts -addext subjectAltName=IP:127.0.0.1';
await run(
  'openssl',
  `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes ${subject} -keyout tls.key -out tls.crt`.split(' '),
);
let routes: ReturnType<typeof chartHost> = {};
const server = createServer(
  { cert: readFileSync(certificate), key: readFileSync(`${home}/tls.key`) },
  (request, response) => {
    const url = `https://${request.headers.host}${request.url}`;
    const token = request.headers.authorization?.replace('Bearer ', '');
    const { status = 200, headers, body = '' } = routes[url]?.({ url, token }) ?? { status: 404 };
    response.writeHead(status, { ...headers, 'content-length': body.length }).end(body, 'latin1');
  },
);
await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
const [repository, registry] = [`https://${host}/stable`, `oci://${host}/charts`];

const published = new Set<string>();
for (const name of names) assemble(name);
await run('bash', ['-c', 'helm package whole/* -d served && helm repo index served']);
const hosted = [...published]
  .map(metadataOf)
  .map((each) => ({ ...each, archive: readFileSync(`${home}/served/${each.name}-${each.version}.tgz`, 'latin1') }));
routes = chartHost(`https://${host}`, readFileSync(`${home}/served/index.yaml`, 'latin1'), hosted);
const results = [
  ...(await compare('repository', repository, 'stable')),
  ...(await compare('registry', registry, registry)),
];
console.log(`${results.filter(Boolean).length} of ${results.length} cases agree`);
process.exit(results.every(Boolean) ? 0 : 1);

function metadataOf(name: string): ChartMetadata {
  return parse(readFileSync(`${root}/${name}/Chart.yaml`, 'utf8')) as ChartMetadata;
}

/**
 * Points the dependencies to `source`, and returns their names. The folder has one version of each, so a range may have
 * to change.
 */
function copyChart(name: string, target: string, source: string): readonly string[] {
  cpSync(`${root}/${name}`, target, {
    recursive: true,
    filter: (file) => !/\/(?:Chart\.lock|requirements\.\w+)$/.test(file),
  });
  const metadata = metadataOf(name);
  const dependencies = metadata.dependencies?.map((each) => {
    if (!each.repository) return each;
    const { version } = metadataOf(each.name);
    return {
      ...each,
      repository: source,
      version: isInRange(version, each.version ?? '') ? each.version : `^${version}`,
    };
  });
  writeFileSync(`${target}/Chart.yaml`, stringify({ ...metadata, dependencies }));
  return (dependencies ?? []).filter((each) => each.repository).map((each) => each.name);
}

/** A published chart contains its dependencies. */
function assemble(name: string): string {
  const folder = `${home}/whole/${name}`;
  if (published.has(name)) return folder;
  published.add(name);
  for (const sub of copyChart(name, folder, repository))
    cpSync(assemble(sub), `${folder}/charts/${sub}`, { recursive: true });
  return folder;
}

/** Each chart has two cases: it is rendered as published, and from its source after `helm dependency update`. */
async function compare(way: string, source: string, prefix: string): Promise<readonly boolean[]> {
  const [folder, script] = [`${home}/${way}`, `${home}/${way}.sh`];
  for (const name of names) copyChart(name, `${folder}/${name}`, source);
  const cases = names.flatMap((name) => [
    `${TEMPLATE} ${prefix}/${name}`,
    `helm dependency update ${name} && grep -v ^generated ${name}/Chart.lock && sha256sum ${name}/charts/*.tgz && ${TEMPLATE} ./${name}`,
  ]);
  writeFileSync(
    script,
    `helm repo add stable ${repository} >&2\n${cases.map((line) => `${line}\necho '${END}'\n`).join('')}`,
  );
  const consent = ['--allow-downloads', '--allow-address', '127.0.0.1'];
  const ours = await run(process.execPath, [
    path.resolve('dist/serve/kubelab.cjs'),
    'shell',
    script,
    '--files',
    folder,
    ...consent,
  ]);
  const real = await run('bash', [script], folder);
  const [own, theirs] = [ours.stdout.split(END), real.stdout.split(END)];
  // A second run shows which fields are random.
  const repeated = cases.map(
    (line, at) => `${own[at] === theirs[at] ? '' : line.slice(line.indexOf(TEMPLATE))}\necho '${END}'\n`,
  );
  const second = (await run('bash', ['-c', repeated.join('')], folder)).stdout.split(END);
  const agreements = cases.map((_, at) => {
    const [one = '', other = '', again = ''] = [own[at], theirs[at], second[at]];
    const [[head], [realHead, ...documents]] = [one.split('---\n# Source: '), other.split('---\n# Source: ')];
    const difference = documents.length === 0 ? 'helm renders nothing' : differenceOfOutputs(one, other, again);
    console.log(
      `${names[at >> 1]}, ${at % 2 === 0 ? 'chart' : 'dependencies'} from the ${way}: ${difference ?? `the same ${documents.length} documents${one === other ? ', in every character' : ''}`}`,
    );
    if (head !== realHead) console.log(`Messages, lock or archives differ. Ours:${head}helm:${realHead}`);
    return difference === undefined && head === realHead;
  });
  if (!agreements.every(Boolean)) console.log(`Our standard error:\n${ours.stderr}\nThat of helm:\n${real.stderr}`);
  return agreements;
}
