// Tests which files form an application, on which line a warning stands, and how users switch it off.
import { describe, expect, test } from 'vitest';
import { checkManifest } from '../../../api/check-manifest.ts';
import { readYaml } from '../../../api/shared/yaml/yaml-reader.ts';
import { objectOfManifest } from '../../application/manifest-object.ts';
import { roleOf } from '../file-role.ts';
import { finished, ManifestReader } from '../manifest-reader.ts';
import type { Problem } from '../manifest-types.ts';
import type { ClusterObjects } from './cluster-objects.ts';
import { FileWarnings, type WarningOptions } from './file-warnings.ts';

type Files = Readonly<Record<string, string>>;

function problemsIn(
  files: Files,
  options: Partial<WarningOptions> = {},
): readonly (Problem & { readonly file: string })[] {
  const reader = new ManifestReader(checkManifest);
  const entries = Object.entries(files).map(([name, text]) => {
    const role = roleOf(`/site/${name}`, (path) => files[path.slice('/site/'.length)]);
    finished(reader.read(name, text, role));
    const documents = reader.documentsOf(name);
    return [`/site/${name}`, { text, documents: () => documents }] as const;
  });
  const warnings = new FileWarnings(new Map(entries), { purpose: 'editor', ...options });
  return Object.keys(files).flatMap((file) =>
    finished(warnings.of(`/site/${file}`)).map((problem) => ({ ...problem, file })),
  );
}

/** `FILE:LINE UNDERLINED-TEXT` of each warning. */
function warned(files: Files, options: Partial<WarningOptions> = {}): readonly string[] {
  return problemsIn(files, options).map(({ file, start, end }) => {
    const text = files[file] ?? '';
    return `${file}:${text.slice(0, start).split('\n').length} ${text.slice(start, end)}`;
  });
}

function fixed(text: string, fix: number): string {
  const [change] = problemsIn({ 'a.yaml': text })[0]?.fixes[fix]?.changes ?? [];
  return change === undefined ? 'no fix' : text.slice(0, change.start) + change.text + text.slice(change.end);
}

const head = (kind: string, name: string): string => `apiVersion: v1\nkind: ${kind}\nmetadata: {name: ${name}}\n`;
const pod = (name: string, fields: string): string =>
  `${head('Pod', name)}spec:\n  containers:\n    - name: main\n      image: redis\n      ${fields}\n`;
const user = (map: string, key = 'mode'): string =>
  pod('user', `env: [{name: MODE, valueFrom: {configMapKeyRef: {name: ${map}, key: ${key}}}}]`);
const settings = (name = 'settings', key = 'mode'): string => `${head('ConfigMap', name)}data: {${key}: fast}\n`;
const flagged = pod('db', 'command: [--save]');

describe('the place and the text of a warning', () => {
  test('a warning has the outcome, the cause, the repair and the name', () => {
    expect(problemsIn({ 'a.yaml': flagged })).toMatchObject([
      {
        severity: 'warning',
        code: 'flag-as-command',
        outcome: 'fails',
        message: expect.stringMatching(
          /^Will fail: Pod db cannot start: command replaces .*\. Move the options to args\.$/,
        ) as string,
        fixes: [
          { title: 'Move the options to args' },
          { title: 'Switch flag-as-command off for this line', isLastResort: true },
        ],
      },
    ]);
    expect(fixed(flagged, 0)).toBe(pod('db', 'args: [--save]'));
  });

  test('it stands in a later document, in an item of a List, and in JSON, which has no comments', () => {
    const read = readYaml(flagged);
    const item = read.ok ? read.value : undefined;
    const list = JSON.stringify(
      { apiVersion: 'v1', kind: 'List', items: [{ apiVersion: 'v1', kind: 'Pod' }, item] },
      undefined,
      1,
    );
    expect(warned({ 'a.yaml': `${settings()}---\n${flagged}`, 'b/b.json': list })).toEqual([
      'a.yaml:13 --save',
      'b/b.json:21 "--save"',
    ]);
    expect([fixed(list, 0), fixed(list, 1)]).toEqual([list.replace('"command"', '"args"'), 'no fix']);
  });

  test('a document with an error still gets the warnings about its valid fields', () => {
    expect(warned({ 'a.yaml': flagged.replace('image', 'imag') })).toEqual(['a.yaml:8 --save']);
  });
});

describe('a Service beside a workload with an error', () => {
  const deployment = (name: string, { label = name, memory = '64Mi' } = {}): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${label}}}
    spec: {containers: [{name: main, image: nginx, resources: {limits: {memory: ${memory}}}}]}
`;
  const faulty = deployment('cashier', { memory: '64MB' });
  test.each([
    ['has a mistyped selector', 'cashir', [faulty], 1],
    ['has a selector with a wrong ending', 'cashier-app', [faulty], 1],
    ['has the right selector', 'cashier', [faulty], 0],
    [
      'has the right selector, and another workload has a similar label',
      'cashier',
      [faulty, deployment('cashiers')],
      0,
    ],
    ['differs from labels that are the error themselves', 'cashier', [deployment('cashier', { label: 'cashir' })], 0],
  ])('gets its own warning or none if it %s', (_, app, workloads, count) => {
    const service = `${head('Service', 'cashier')}spec: {selector: {app: ${app}}, ports: [{port: 80}]}\n`;
    const codes = problemsIn({ 'a.yaml': [service, ...workloads].join('---\n') }).map(({ code }) => code);
    expect(codes).toEqual(Array.from({ length: count }, () => 'selector-matches-nothing'));
  });
});

describe('the files of an application', () => {
  const examples = (count: number): Files =>
    Object.fromEntries(
      Array.from({ length: count }, (_, index) => [`example-${index}.yaml`, pod(`example-${index}`, 'tty: true')]),
    );
  const exposed = (name: string): string =>
    `${head('Service', name)}spec: {type: NodePort, selector: {app: ${name}}, ports: [{port: 80, nodePort: 30001}]}\n`;
  test.each<readonly [string, Files, readonly string[]]>([
    [
      'five files with single pods are one application',
      { ...examples(4), 'a.yaml': user('setings'), 'b.yaml': settings() },
      ['a.yaml:8 setings'],
    ],
    [
      'in a collection of examples, another file shows no typo',
      { ...examples(5), 'a.yaml': user('setings'), 'b.yaml': settings() },
      [],
    ],
    [
      'in a collection of examples, the same file does',
      { ...examples(5), 'a.yaml': `${user('setings')}---\n${settings()}` },
      ['a.yaml:8 setings'],
    ],
    [
      'a folder of Services shares node ports with its parent',
      { 'a.yaml': exposed('shop'), 'services/b.yaml': exposed('blog') },
      ['services/b.yaml:4 30001'],
    ],
    [
      'a folder of Services with its own workloads does not',
      { 'a.yaml': exposed('shop'), 'services/b.yaml': exposed('blog'), 'services/c.yaml': pod('db', 'tty: true') },
      [],
    ],
    [
      'another file of the folder shows a typo',
      { 'a.yaml': user('setings'), 'b.yaml': settings() },
      ['a.yaml:8 setings'],
    ],
    ['a file of another folder shows none', { 'a/a.yaml': user('setings'), 'b/b.yaml': settings() }, []],
    [
      'folders with the names of kinds belong together',
      { 'jobs/a.yaml': user('setings'), 'configmaps/b.yaml': settings() },
      ['jobs/a.yaml:8 setings'],
    ],
    [
      'a name that a folder nearby has is no typo',
      { 'a/a.yaml': user('setings'), 'a/b.yaml': settings(), 'b/b.yaml': settings('setings') },
      [],
    ],
    [
      'a manifest with an error still has its name',
      { 'a.yaml': user('setings'), 'b.yaml': settings(), 'c.yaml': `${settings('setings')}a: [\n` },
      [],
    ],
    [
      'a template may have any name',
      { 'a.yaml': user('setings'), 'b.yaml': settings(), 'c.yaml': settings('"{{ .name }}"') },
      [],
    ],
    [
      'a template may complete a name',
      {
        'a.yaml': user('setings'),
        'b.yaml': settings(),
        'c.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: se{{ .rest }}\n',
      },
      [],
    ],
    [
      'one of several versions is enough',
      { 'a.yaml': user('settings'), 'b.yaml': settings('settings', 'old'), 'c.yaml': settings() },
      [],
    ],
    [
      'of alternative files, each has its own version',
      {
        'a.yaml': `${user('settings')}---\n${settings('settings', 'old')}`,
        'b.yaml': `${user('settings')}---\n${settings()}`,
      },
      ['a.yaml:8 mode'],
    ],
    [
      'an alternative uses the other files for what it lacks',
      {
        'a.yaml': `${user('settings')}---\n${settings('x')}`,
        'b.yaml': settings('x'),
        'c.yaml': settings('settings', 'old'),
      },
      ['a.yaml:8 mode'],
    ],
  ])('%s', (_, files, expected) => {
    expect(warned(files)).toEqual(expected);
  });

  test("the cluster's objects count in the namespaces of the files, unless a file replaces them", () => {
    const clusterWith = (text: string, namespace: string): ClusterObjects => {
      const read = readYaml(text);
      return {
        namespace: 'shop',
        objects: [objectOfManifest(read.ok && read.value, namespace) ?? expect.unreachable()],
      };
    };
    expect(warned({ 'a.yaml': user('setings') }, { cluster: clusterWith(settings(), 'shop') })).toEqual([
      'a.yaml:8 setings',
    ]);
    expect(warned({ 'a.yaml': user('setings') }, { cluster: clusterWith(settings(), 'other') })).toEqual([]);
    const files = { 'a.yaml': user('settings'), 'b.yaml': settings('settings', 'old') };
    expect(warned(files, { cluster: clusterWith(settings(), 'shop') })).toEqual(['a.yaml:8 mode']);
  });
});

describe('kustomizations', () => {
  const base = {
    'base/kustomization.yaml': 'resources: [a.yaml, b.yaml]',
    'base/a.yaml': user('settings'),
    'base/b.yaml': settings('settings', 'old'),
  };
  const overlay = (fields: string): Files => ({
    ...base,
    'prod/kustomization.yaml': `resources: [../base/]\n${fields}`,
  });
  const adding = `patches: [{target: {kind: ConfigMap}, patch: '[{op: add, path: /data/mode, value: x}]'}]`;
  const replacing =
    'replacements: [{sourceValue: x, targets: [{select: {kind: ConfigMap}, fieldPaths: [data.mode], options: {create: true}}]}]';
  const generating = (fields: string, map: string): Files => ({
    'kustomization.yaml': `resources: [a.yaml]\n${fields}`,
    'a.yaml': user(map),
  });

  test.each<readonly [string, Files, readonly string[]]>([
    ['an overlay keeps the mistake of its base', overlay('namePrefix: prod-\nnamespace: prod'), ['base/a.yaml:8 mode']],
    ['a patch in a file repairs it', { ...overlay('patches: [{path: p.yaml}]'), 'prod/p.yaml': settings() }, []],
    ['a JSON patch repairs it', overlay(adding), []],
    [
      'a component repairs it',
      { ...overlay('components: [../c]'), 'c/kustomization.yaml': `kind: Component\n${adding}` },
      [],
    ],
    [
      'a generator may repair it',
      overlay('configMapGenerator: [{name: settings, behavior: merge, envs: [a.env]}]'),
      [],
    ],
    ['a patch that is not there may repair it', overlay('patches: [{path: gone.yaml}]'), []],
    ['a replacement repairs it', overlay(replacing), []],
    ['a plugin may repair it', overlay('transformers: ["apiVersion: a/v1\\nkind: A\\nmetadata: {name: a}"]'), []],
    [
      'a circle of bases ends',
      { ...overlay(''), 'base/kustomization.yaml': 'resources: [a.yaml, .]', 'base/a.yaml': flagged },
      ['base/a.yaml:8 --save'],
    ],
    [
      'a generated ConfigMap has its literals',
      generating('configMapGenerator: [{name: settings, literals: [old=1]}]', 'settings'),
      ['a.yaml:8 mode'],
    ],
    [
      'a reference may have the prefix',
      generating('namePrefix: p\nconfigMapGenerator: [{name: settings, literals: [mode=1]}]', 'psettings'),
      [],
    ],
    [
      'a remote base may have any object',
      {
        ...base,
        'base/a.yaml': user('setings'),
        'base/kustomization.yaml': 'resources: [a.yaml, b.yaml, example.com/x]',
      },
      [],
    ],
  ])('%s', (_, files, expected) => {
    expect(warned(files)).toEqual(expected);
  });

  test('a mistake of only one overlay names it, and has no fix in the base', () => {
    const files = { ...overlay(''), 'dev/kustomization.yaml': `resources: [../base]\n${adding}` };
    const problems = problemsIn(files, { purpose: 'command' });
    expect(problems).toMatchObject([
      { message: expect.stringContaining(': in the kustomization site/prod, ') as string, fixes: [] },
    ]);
  });

  test('a generator in an overlay without the namespace of its base is not found by its hash', () => {
    const files = {
      'base/kustomization.yaml': 'namespace: shop\nresources: [a.yaml]',
      'base/a.yaml': user('settings'),
      'dev/kustomization.yaml': 'resources: [../base]\nconfigMapGenerator: [{name: settings, literals: [mode=dev]}]',
    };
    expect(warned(files)).toEqual(['base/a.yaml:8 settings']);
    expect(
      warned({ ...files, 'dev/kustomization.yaml': `${files['dev/kustomization.yaml']}\nnamespace: shop` }),
    ).toEqual([]);
  });

  test('a warning finds its item after a patch has put another before it', () => {
    const patch = `${head('Pod', 'db')}spec: {containers: [{name: first, image: redis}]}\n`;
    const files = {
      'kustomization.yaml': 'resources: [a.yaml]\npatches: [{path: p.yaml}]',
      'a.yaml': flagged,
      'p.yaml': patch,
    };
    expect(warned(files)).toEqual(['a.yaml:8 --save']);
  });
});

describe('switching a warning off', () => {
  const two = (first: string): Files => ({ 'a.yaml': `${first}---\n${pod('other', 'command: [--other]')}` });
  const underlined = (files: Files): readonly string[] => warned(files).map((line) => line.replace(/^\S+ /, ''));

  test.each<readonly [string, string, readonly string[]]>([
    ['behind the line', flagged.replace(/\n$/, ' # kubelab-ignore: flag-as-command -- tini takes it\n'), ['--other']],
    [
      'above the line',
      flagged.replace('command', '# kubelab-ignore: flag-as-command\n      # why\n      command'),
      ['--other'],
    ],
    ['behind a parent', flagged.replace('containers:', 'containers: # kubelab-ignore: flag-as-command'), ['--other']],
    ['behind another line', flagged.replace('redis', 'redis # kubelab-ignore: flag-as-command'), ['--save', '--other']],
    ['for the document', `# kubelab-ignore-document: flag-as-command\n${flagged}`, ['--other']],
    ['for the file', `${flagged}# kubelab-ignore-file: selector-matches-nothing, flag-as-command\n`, []],
    ['with another name', `# kubelab-ignore-file: selector-matches-nothing\n${flagged}`, ['--save', '--other']],
    [
      'inside a text',
      `${flagged}      args:\n        - |\n          # kubelab-ignore-file: flag-as-command\n`,
      ['--save', '--other'],
    ],
  ])('a comment %s', (_, text, expected) => {
    expect(underlined(two(text))).toEqual(expected);
    expect(underlined(two(text.replaceAll('\n', '\r\n')))).toEqual(expected);
  });

  test('the quick fix writes a comment that works, with the line ends of the file', () => {
    const text = fixed(flagged.replaceAll('\n', '\r\n'), 1);
    expect(text).toContain('redis\r\n      # kubelab-ignore: flag-as-command\r\n      command');
    expect(warned({ 'a.yaml': text })).toEqual([]);
  });

  test('an ignored name is off in all files', () => {
    expect(warned(two(flagged), { ignored: ['flag-as-command'] })).toEqual([]);
  });

  test('an unknown name, and a comment without names, get a hint', () => {
    const text = `# kubelab-ignore-file: flag-as-comand\n# kubelab-ignore\n${settings()}`;
    expect(
      problemsIn({ 'a.yaml': text }).map(({ severity, message }) => `${severity}: ${message.slice(0, 75)}`),
    ).toEqual([
      'information: No warning has the name "flag-as-comand". Did you mean "flag-as-command"?',
      'information: This comment switches nothing off. Write kubelab-ignore, kubelab-ignore-doc',
    ]);
    expect(fixed(text, 0)).toBe(text.replace('comand', 'command'));
  });
});

test('in a long document, only the first warnings get a quick fix', () => {
  const env = Array.from({ length: 5 }, (_, index) => `{name: A${index}, value: "a\\n"}`).join(', ');
  const text = `${head('Pod', 'a')}# ${'x'.repeat(90_000)}\nspec: {containers: [{name: a, image: example/a, env: [${env}]}]}\n`;
  expect(problemsIn({ 'a.yaml': text }, { purpose: 'command' }).map(({ fixes }) => fixes.length)).toEqual([
    1, 1, 1, 0, 0,
  ]);
});

test.each([
  ['ConfigMap', 'app-mode', 'mode: ZmFzdA==, size: ZmFzdA==', ['mode']],
  ['Secret', 'db-password', 'password: c2VjcmV0, user: c2VjcmV0', ['password']],
  ['Secret', 'token', 'password: c2VjcmV0, user: c2VjcmV0', ['password', 'user']],
])('for a %s without the key %s, the user can choose an existing key', (kind, key, data, offered) => {
  const textWith = (wanted: string): string =>
    `${user('settings', wanted).replace('configMap', kind === 'Secret' ? 'secret' : '$&')}---\n${head(kind, 'settings')}data: {${data}}\n`;
  const fixes = problemsIn({ 'a.yaml': textWith(key) })[0]?.fixes ?? [];
  expect(fixes.slice(0, -1).map(({ title }, at) => [title, fixed(textWith(key), at)])).toEqual(
    offered.map((each) => [`Use the key ${each}`, textWith(each)]),
  );
  expect(fixes.every(({ isLastResort }) => isLastResort)).toBe(true);
});
