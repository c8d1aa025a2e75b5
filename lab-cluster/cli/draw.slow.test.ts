// Tests what `kubelab draw` reads, writes and reports.
import { existsSync, linkSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { parseArguments } from './arguments.ts';
import { draw } from './draw.ts';

const top = mkdtempSync(path.join(tmpdir(), 'kubelab-draw-'));
afterAll(() => rmSync(top, { recursive: true }));

const deployment = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: c, image: nginx}]}
`;
const service = (app: string): string =>
  `apiVersion: v1\nkind: Service\nmetadata: {name: front}\nspec:\n  ports: [{port: 80}]\n  selector: {app: ${app}}\n`;

/** Returns the function that runs the command. `@` stands for the new folder, in arguments and in the output. */
function inFolder(files: Readonly<Record<string, string>>) {
  const folder = mkdtempSync(path.join(top, 'app-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
  const kubelab = (...words: readonly string[]): { code: number; out: string; err: readonly string[] } => {
    const args = parseArguments(['draw', ...words.map((word) => word.replace('@', folder))]);
    if (args.command !== 'draw') return { code: 1, out: '', err: [args.command === 'wrong' ? args.problem : ''] };
    const [out, err]: [string[], string[]] = [[], []];
    const code = draw(args, { out: (line) => void out.push(line), err: (line) => void err.push(line) });
    const short = (line: string): string =>
      line.replaceAll(path.relative('', folder), '@').replaceAll(folder, '@').replaceAll('\\', '/');
    return { code, out: short(out.join('\n')), err: err.map(short) };
  };
  return Object.assign(kubelab, { at: (name: string) => path.join(folder, name) });
}

test('writes the same picture to a file and to standard output, with the file and line of a problem', () => {
  const kubelab = inFolder({ 'web.yaml': deployment, 'net/front.yaml': `# The entrance\n${service('wbe')}` });
  expect(kubelab('@', '--output', '@/app.svg')).toEqual({
    code: 0,
    out: 'wrote @/app.svg: 2 objects, 1 problem',
    err: [],
  });
  const svg = readFileSync(kubelab.at('app.svg'), 'utf8');
  expect(svg).toContain('>net/front.yaml, line 7<');
  expect(svg).not.toContain(path.basename(top));
  expect(kubelab('@').out).toBe(svg.trimEnd().replaceAll('\\', '/'));
});

test('leaves out a problem that a comment or --ignore switches off', () => {
  const off = `# kubelab-ignore-file: selector-matches-nothing\n${service('wbe')}`;
  const kubelab = inFolder({ 'web.yaml': deployment, 'on.yaml': service('wbe'), 'off.yaml': off });
  const outputs = [['@/on.yaml'], ['@/off.yaml'], ['@/on.yaml', '--ignore', 'selector-matches-nothing']].map(
    (words) => kubelab('@/web.yaml', ...words, '-o', '@/app.svg').out,
  );
  expect(outputs).toEqual(
    ['1 problem', '0 problems', '0 problems'].map((count) => `wrote @/app.svg: 2 objects, ${count}`),
  );
});

test('puts objects without a namespace where kubectl would', () => {
  const kubelab = inFolder({
    'web.yaml': deployment.replace('{name: web}', '{name: web, namespace: shop}'),
    'front.yaml': service('web'),
  });
  expect(kubelab('@').out).toContain('>default<');
  expect(kubelab('@').err).toEqual([expect.stringMatching(/^warning: .* To join them, add -n shop$/)]);
  expect(kubelab('@', '-n', 'shop').err).toEqual([]);
  expect(kubelab('@', '-n', 'shop').out).not.toContain('>default<');
});

test('draws the valid objects, reports the others, and fails', () => {
  const kubelab = inFolder({
    'web.yaml': deployment,
    'bad.yaml': service('web').replace('80', '0'),
    'chart.yaml': service('{{ .Values.app }}'),
  });
  const { code, out, err } = kubelab('@');
  expect([code, /<title[^>]*>app-\w+ (.*)<\/title>/.exec(out)?.[1]]).toEqual([
    1,
    '(incomplete: some manifests could not be read)',
  ]);
  expect(err.map((line) => line.slice(0, 50))).toEqual([
    '@/bad.yaml:5:18: error: `port` must be between 1 a',
    '@/chart.yaml:6:19: error: This is a template, so i',
    'note: Cannot be rendered here, so left out: chart.',
    'error: the picture leaves out the manifests above',
  ]);
});

test('builds an overlay with a base outside its folder, and names what the kustomization leaves out', () => {
  const kubelab = inFolder({
    'base/kustomization.yaml': 'resources: [web.yaml, front.yaml]\n',
    'base/web.yaml': deployment,
    'base/front.yaml': service('web'),
    'prod/kustomization.yaml': 'resources: [../base]\npatches: [{path: patch.yaml}]\n',
    'prod/patch.yaml': 'apiVersion: v1\nkind: Service\nmetadata: {name: front}\nspec: {selector: {app: wbe}}\n',
    'prod/forgotten.yaml': deployment.replaceAll('web', 'db'),
    'remote/kustomization.yaml': 'resources: [../base, https://example.com/more, later.yaml]\n',
    'remote/later.yaml': deployment.replaceAll('web', 'db'),
  });
  const { code, out, err } = kubelab('@/prod');
  expect([code, out.includes('>db<')]).toEqual([0, false]);
  expect(out).toContain('>prod/patch.yaml, line 4<');
  expect(err).toEqual(['note: Switched off or never applied, so not used: forgotten.yaml.']);
  expect(kubelab('@/remote').err.join()).not.toContain('not used');
  expect(kubelab('@/prod', '-o', '/dev/stdout').out).toBe(out);
  expect(kubelab('@/remote/kustomization.yaml')).toMatchObject({
    code: 1,
    err: [
      expect.stringMatching(/^@\/remote\/kustomization.yaml:1:22: error: .*example.com/),
      expect.stringMatching(/^note: /),
      expect.anything(),
    ],
  });
});

test('shows the later of two versions, and says so', () => {
  const kubelab = inFolder({ 'a.yaml': `${deployment}---\n${service('web')}`, 'b.yaml': service('wbe') });
  const { out, err } = kubelab('@');
  expect(out).toContain('>b.yaml, line 6<');
  expect(err).toEqual(['warning: Service front is in @/a.yaml and in @/b.yaml. The picture shows the later one']);
});

test('draws objects that were exported from a cluster, without the pods of workloads', () => {
  const owner = '{apiVersion: apps/v1, kind: Deployment, name: web, uid: 8f1b, controller: true}';
  const pod = `apiVersion: v1\nkind: Pod\nmetadata: {name: web-1, ownerReferences: [${owner}]}\nspec: {containers: [{name: c, image: nginx}]}\n`;
  const kubelab = inFolder({
    'web.yaml': deployment.replace('{name: web}', '{name: web, uid: 8f1b, resourceVersion: "7"}'),
    'pod.yaml': pod,
  });
  expect(kubelab('@', '-o', '@/app.svg')).toEqual({ code: 0, out: 'wrote @/app.svg: 1 object, 0 problems', err: [] });
});

test('never overwrites an input, also under another name', () => {
  const kubelab = inFolder({ 'web.yaml': deployment });
  linkSync(kubelab.at('web.yaml'), kubelab.at('same.svg'));
  expect(kubelab('@', '-o', '@/same.svg').err).toEqual([
    'error: "@/same.svg" cannot be written: it is an input of this command. Name another file',
  ]);
  expect(kubelab('@', '-o', 'web.yaml').err).toEqual([
    '--output takes a file whose name ends with .svg, not "web.yaml"',
  ]);
  expect(readFileSync(kubelab.at('web.yaml'), 'utf8')).toBe(deployment);
});

const many = JSON.stringify({
  apiVersion: 'v1',
  kind: 'List',
  items: Array.from({ length: 2001 }, (_, index) => ({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: `c${index}` },
  })),
});

test.each([
  [['@/none.yaml'], /^error: the path "@\/none.yaml" does not exist$/],
  [['@/empty.yaml'], /^error: the files have no valid Kubernetes object to draw$/],
  [['@/many.json'], /^error: the files have 2001 objects, and the limit is 2000. Draw them in parts$/],
  [['@/web.yaml', '--output=@/no/app.svg'], /^error: "@\/no\/app.svg" cannot be written: its folder does not exist$/],
  [[], /^name at least one file or folder$/],
  [['@', '--level=all'], /^--level takes names, pods or labels, not "all"$/],
  [['@', '--theme=pink'], /^--theme takes auto, light or dark, not "pink"$/],
  [['@', '--size=800'], /^--size takes WIDTHxHEIGHT, each from 200 to 10000, not "800"$/],
  [['@', '--namespace=Shop'], /^--namespace takes the name of a namespace, not "Shop"$/],
])('writes nothing for %j', (words, error) => {
  const kubelab = inFolder({ 'web.yaml': deployment, 'empty.yaml': '', 'many.json': many });
  expect(kubelab('-o', '@/app.svg', ...words)).toEqual({ code: 1, out: '', err: [expect.stringMatching(error)] });
  expect(existsSync(kubelab.at('app.svg'))).toBe(false);
});
