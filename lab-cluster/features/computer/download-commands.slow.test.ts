// Tests the programs that download, against prepared responses.
import { beforeAll, describe, expect, test } from 'vitest';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { fakeDownloads } from '../../testing/fixtures/fake-downloads.ts';
import { packedFiles } from '../../testing/fixtures/packed-files.ts';
import { compress } from '../../unix/compress/gzip-format.ts';
import { ScriptRunner } from './script-runner.ts';

const SITE = 'https://files.test';
const SHOP = 'https://github.com/team/shop';
const FLANNEL = 'https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml';
const note = (name: string): string => `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}}\n`;
const shop = (name: string): string =>
  packedFiles({
    'shop/run.sh': `#!/bin/sh\necho ${name}`,
    'shop/base/kustomization.yaml': 'resources: [note.yaml]',
    'shop/base/note.yaml': note(name),
    'shop/linked': { type: 'link', target: 'base' },
    'shop/prod/kustomization.yaml': `{namePrefix: prod-, resources: [../linked, "${SITE}/a.yaml"]}`,
    'shop/circle/kustomization.yaml': 'resources: [github.com/team/shop/circle]',
    'shop/outer-base/kustomization.yaml': 'resources: [../../../../etc]',
    'shop/outer-file/kustomization.yaml': 'configMapGenerator: [{name: a, files: [/etc/hosts]}]',
  });

const encoded = (body: string) => ({ body, headers: { 'content-encoding': 'gzip' } });

const ANSWERS = {
  [`${SITE}/gzip.yaml`]: encoded([...compress(note('z'))].join('')),
  [`${SITE}/damaged.yaml`]: encoded(note('z')),
  [`${SITE}/a.yaml`]: note('a'),
  [`${SITE}/moved`]: { body: 'new\n', url: 'https://other.test/elsewhere' },
  [`${SITE}/cut`]: { ok: false, reason: 'failed', sentence: 'It was cut.' },
  [`${SITE}/declined`]: { ok: false, reason: 'off', sentence: 'Allow it first.' },
  [`${SITE}/tool`]: `\x7fELF${'\x02'.repeat(100)}`,
  [`${SHOP}/releases/download/v1/b.yaml`]: note('b'),
  [`${SHOP}/archive/HEAD.tar.gz`]: shop('head'),
  [`${SHOP}/archive/refs/tags/v1.tar.gz`]: shop('tag'),
  [`${SHOP}/archive/refs/heads/fix/a.tar.gz`]: shop('branch'),
  [`${SHOP}/archive/abc1234.tar.gz`]: shop('commit'),
  [`${SHOP}/archive/refs/heads/unsafe.tar.gz`]: packedFiles({ 'shop/a': '', 'shop/../b': '' }),
} as const;

let cluster: Cluster;
beforeAll(() => {
  cluster = bootedCluster({ workers: 1 });
});

function run(script: string): ReturnType<ScriptRunner['run']> & Pick<ReturnType<typeof fakeDownloads>, 'requests'> {
  const { download, requests } = fakeDownloads(ANSWERS);
  return { ...new ScriptRunner(cluster, { download }).run(script), requests };
}

test.each([
  [`for verb in apply get delete; do kubectl $verb -o name -f ${SITE}/a.yaml; done`, 'configmap/a\n'.repeat(3)],
  [`curl --proto =https --tlsv1.2 -fsSL ${SITE}/a.yaml`, note('a')],
  [`curl -sLO --output-dir d --create-dirs ${SITE}/moved; cat d/moved`, 'new\n'],
  [`curl -s ${SHOP}/releases/download/v1/b.yaml`, note('b')],
  [`curl -sLo a -w '%{url_effective} %{num_redirects}' ${SITE}/moved`, 'https://other.test/elsewhere 1'],
  [`curl -sLo a -w '%{url_effective} %{num_redirects}' ${SITE}/a.yaml`, `${SITE}/a.yaml 0`],
  [`kubectl create --dry-run=client -o name -f ${SITE}/gzip.yaml`, 'configmap/z\n'],
  [`kustomize create --resources ${SITE}/gzip.yaml; kustomize build | grep name:`, '  name: z\n'],
  [`curl -s --compressed ${SITE}/gzip.yaml; curl -s ${SITE}/gzip.yaml | gunzip`, note('z').repeat(2)],
  [`curl -sLI ${SITE}/moved`, 'HTTP/1.1 200 OK\r\ncontent-length: 4\r\n\r\n'],
  [`curl -sLD - -o a ${SITE}/moved | head -1`, 'HTTP/1.1 200 OK\r\n'],
  [`for i in 1 2; do wget -q --show-progress -nc -P d ${SITE}/moved; done; cat d/*`, 'new\n'],
  [`git clone -q ${SHOP}.git; shop/run.sh; cat shop/linked/note.yaml`, `head\n${note('head')}`],
  [`git clone -q --depth=1 -b v1 ${SHOP} a/b; a/b/run.sh`, 'tag\n'],
  [`git clone -q ${SHOP}/ . --branch fix/a; ./run.sh`, 'branch\n'],
])('%s gets the file', (script, output) => {
  expect(run(script).output).toBe(output);
});

test.each([
  [`kubectl apply -f ${SITE}/none`, 1, 'server reported 404 Not Found, status code=404'],
  [`kubectl apply -f ${SITE}/damaged.yaml`, 1, 'damaged gzip data'],
  [`kubectl apply -f ${SITE}/declined`, 1, 'Allow it first.'],
  [`kubectl apply -k ${SHOP}/none`, 1, "the repository has no folder 'none'"],
  [`kubectl apply -k ${SHOP}/circle`, 1, 'cycle detected'],
  [`kubectl apply -k ${SHOP}/outer-base`, 1, 'must be within the repo'],
  [`kustomize build --load-restrictor LoadRestrictionsNone ${SHOP}/outer-file`, 1, 'is not in or below'],
  [`curl -sO ${SITE}/cut`, 56, 'It was cut.'],
  [`curl -sO ${SITE}/declined`, 6, 'Allow it first.'],
  [`curl -fO ${SITE}/none`, 22, 'returned error: 404'],
  [`curl -s ${SITE}/moved`, 0, 'Add -L'],
  [`wget -q ${SITE}/cut`, 4, 'It was cut.'],
  [`wget ${SITE}/none`, 8, 'ERROR 404'],
  [`git clone -b none ${SHOP}`, 128, "no public repository team/shop with a branch, tag or commit 'none'"],
  [`git clone -b unsafe ${SHOP}`, 128, 'has the unsafe path'],
])('%s says why it got nothing, and leaves no file', (script, code, message) => {
  expect(run(`${script}; echo $?; ls -A`)).toMatchObject({
    stdout: `${code}\n`,
    stderr: expect.stringContaining(message),
  });
});

test.each([
  [`curl -s -d secret ${SITE}/a.yaml`, 'Nothing was sent'],
  [`curl -s -X DELETE ${SITE}/a.yaml`, 'Nothing was sent'],
  [`wget -q --post-data secret ${SITE}/a.yaml`, 'Nothing was sent'],
  ['curl -s files.test:8080/a.yaml', 'Downloads need HTTPS'],
  ['curl files.test', 'Could not resolve host'],
  ['curl https://shop.example/a', 'Could not resolve host'],
  ['curl -s https://example.com', 'kubelab simulates this page'],
  [`curl -s ${FLANNEL}`, 'A short stand-in'],
  [`kustomize create --resources ${FLANNEL}; kustomize build`, 'kind: DaemonSet'],
  ['kubectl kustomize github.com/rancher/local-path-provisioner/deploy?ref=v0.0.30', 'kind: StorageClass'],
  [`kubectl kustomize ${SITE}/a/b.git//c`, 'outside github.com are not simulated'],
  [`ssh node-1 curl -s ${SITE}/a.yaml`, 'copy it with scp'],
  [`ssh node-1 wget -q ${SHOP}/releases/download/v1/b.yaml`, 'copy it with scp'],
  [`touch shop; git clone ${SHOP}`, 'already exists'],
  [`git clone -b ../../a ${SHOP}`, 'not a valid name'],
  [`git clone --bare ${SHOP}`, '--bare is not simulated'],
  ['git checkout v1', 'git clone -b BRANCH'],
])('%s downloads nothing', (script, message) => {
  expect(run(script)).toMatchObject({ requests: [], output: expect.stringContaining(message) });
});

test.each([
  [
    "curl -s -u a:secret -H 'X: secret' https://a:secret@files.test/a.yaml",
    'Ignored: --header, --user, the login in the URL.',
  ],
  [`wget -q --header 'X: secret' ${SITE}/a.yaml`, 'Ignored: --header.'],
  ['git clone https://a:secret@github.com/team/shop', 'sends no password'],
])('%s keeps the credentials on the computer, and says so', (script, message) => {
  const { requests, stderr } = run(script);
  expect(requests).toEqual([{ url: expect.not.stringContaining('secret') }]);
  expect(stderr).toContain(message);
});

test.each([
  ['github.com/team/shop/base', 'head'],
  [`${SHOP}.git//base/?timeout=90&ref=v1`, 'tag'],
  ['git@github.com:team/shop/base?version=fix/a', 'branch'],
  ['git::ssh://git@github.com/team/shop.git/base?ref=abc1234', 'commit'],
  [`${SHOP}/releases/download/v1/b.yaml`, 'b'],
  [`${SHOP}/prod`, 'prod-a prod-head'],
])('a kustomization reads the resource %s', (url, names) => {
  const script = `kustomize create; kustomize edit add resource '${url}'; kubectl kustomize | sed -n 's/^  name: //p' | xargs`;
  expect(run(script).output).toBe(`${names}\n`);
});

describe('a downloaded binary', () => {
  const stderr = expect.stringContaining('running it is not simulated');

  test('does not run', () => {
    expect(run(`curl -sO ${SITE}/tool; chmod +x tool; ./tool`)).toMatchObject({ exitCode: 126, stderr });
  });

  test('leaves kubectl usable when it is installed over it', () => {
    const script = `curl -so /usr/local/bin/kubectl ${SITE}/tool; kubectl get ns default -o name`;
    expect(run(script)).toMatchObject({ stdout: 'namespace/default\n', stderr });
  });
});

test.each([
  ['kubectl', 'create --dry-run=client -o name -f http://files.test/a.yaml'],
  ['kustomize', 'create --resources http://files.test/a.yaml; kustomize build'],
  ['curl', '-s files.test/a.yaml'],
  ['wget', '-qO- http://files.test/a.yaml'],
  ['helm', 'repo add files http://files.test'],
])('%s asks for an http address only over HTTPS, and says so', (program, words) => {
  const { stderr, requests } = run(`${program} ${words}`);
  expect(stderr.match(/^kubelab: .*/gm)).toEqual([
    `kubelab: downloads need HTTPS, so ${program} tries this address with https://.`,
  ]);
  expect(requests).toEqual([{ url: expect.stringMatching(/^https:\/\/files\.test\//) }]);
});

test("curl and wget do not take the names of the user's cluster for real hosts", () => {
  const { stderr, requests } =
    run(`kubectl create ingress shop --rule='shop.own.test/*=shop:80,tls' --rule='*.all.test/*=shop:80'
    curl -sk https://shop.own.test/; wget -q a.all.test/cart; curl -s kubernetes.default/healthz`);
  expect([requests, stderr.match(/^kubelab: .*/gm)]).toEqual([
    [],
    [
      expect.stringContaining(
        'your Ingress shop, but DNS does not lead there. Use curl --resolve shop.own.test:443:ADDRESS',
      ),
      expect.stringContaining('"ADDRESS a.all.test" to /etc/hosts'),
      expect.stringContaining('the name of a Service'),
    ],
  ]);
});
