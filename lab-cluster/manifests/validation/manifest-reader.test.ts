// Tests the reader with typical files: broken manifests, many documents, templates, lists, anchors, and files that are
// not manifests.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { checkManifest } from '../../index.ts';
import { readObjects } from '../../clients/kubectl/read-objects.ts';
import type { CheckObject, Problem } from './manifest-types.ts';
import { finished, ManifestReader } from './manifest-reader.ts';
import { maxCheckedCharacters } from '../../clients/kubectl/yaml-text.ts';

const sample = (name: string): string =>
  readFileSync(new URL(`../../../walkthroughs/samples/${name}`, import.meta.url), 'utf8');
const read = (text: string, check: CheckObject = checkManifest) =>
  finished(new ManifestReader(check).read('test.yaml', text));
const lineOf = (text: string, problem: Problem): number => text.slice(0, problem.start).split('\n').length;
const underlined = (text: string, problem: Problem): string => text.slice(problem.start, problem.end);
const meta = 'apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\n';
const pod = `${meta}spec:\n  containers:\n    - name: c\n      image: nginx\n`;

function fixed(text: string, problem: Problem | undefined): string {
  const changes = [...(problem?.fixes[0]?.changes ?? [])].sort((a, b) => b.start - a.start);
  return changes.reduce(
    (result, change) => result.slice(0, change.start) + change.text + result.slice(change.end),
    text,
  );
}

describe('reading manifests', () => {
  test('reports the missing lines and the invalid protocol of the broken my-app manifest', () => {
    const text = sample('broken/my-app.yaml');
    const { problems, documents } = read(text);
    expect(documents.map((document) => document.kind)).toEqual(['Namespace', 'Deployment', 'Service']);
    expect(problems.map((problem) => `${lineOf(text, problem)} ${problem.explanation?.split(' above')[0]}`)).toEqual([
      '3 Add `metadata:`',
      '5 Add a line `---`',
      '7 Add `metadata:`',
      '8 Add `spec:`',
      '13 Add `metadata:`',
      '15 Add `spec:` → `containers:`',
      '17 Add `ports:`',
      '21 Add a line `---`',
      '23 Add `metadata:`',
      '24 Add `spec:` → `selector:`',
      '25 Add `ports:`',
      '25 `http` runs on top of TCP. Write `TCP`.',
    ]);
    expect(problems.map((problem) => problem.message).join('\n')).toMatch(
      /protocol: Unsupported value: "http": supported values: "SCTP", "TCP", "UDP"/,
    );
    expect(fixed(text, problems[0])).toContain(
      'kind: Namespace # a namespace for the application\nmetadata:\n name: my-project-dev',
    );
  });

  test('only warns about a manifest that repeats its apiVersion', () => {
    const { problems, documents } = read(pod.replace('metadata:', 'apiVersion: v1\nmetadata:'));
    expect([documents.length, problems.map(({ severity }) => severity)]).toEqual([1, ['warning']]);
  });

  test('finds no problem in the valid samples', () => {
    for (const name of ['my-app.yaml', 'my-application.yaml', 'pod.yaml', 'service.yaml'])
      expect(read(sample(name)).problems, name).toEqual([]);
  });

  test('offers to indent a field that belongs under the line above', () => {
    const text = sample('broken/pod.yaml');
    const [name] = read(text).problems;
    expect(underlined(text, name as Problem)).toBe('name');
    expect(fixed(text, name)).toContain('metadata:\n  name: myapp\nspec:');
  });

  test('underlines the key of an unknown field, and suggests the correct name', () => {
    const text = sample('deployment.yaml');
    const { problems } = read(text);
    expect(problems).toHaveLength(1);
    const [problem] = problems;
    expect(problem?.message).toMatch(/unknown field "spec\.replcas".*"replicas"/);
    expect(underlined(text, problem as Problem)).toBe('replcas');
    expect(fixed(text, problem)).toContain('  replicas: 3');
  });

  test('reports one problem for a misspelt `metadata` or `spec`, not also a missing field', () => {
    for (const word of ['metadata', 'spec']) {
      const text = pod.replace(`${word}:`, `${word.replace('e', '')}:`);
      const { problems } = read(text);
      expect(problems.map((problem) => underlined(text, problem))).toEqual([word.replace('e', '')]);
      expect(fixed(text, problems[0])).toBe(pod);
    }
  });

  test('underlines an invalid value, and the nearest existing field for a missing value', () => {
    const wrong = pod.replace('image: nginx', 'image: 5');
    expect(read(wrong).problems.map((problem) => underlined(wrong, problem))).toEqual(['5']);
    const missing = pod.replace('      image: nginx\n', '');
    expect(read(missing).problems.map((problem) => `${underlined(missing, problem)}: ${problem.code}`)).toEqual([
      'name: c: spec.containers[0].image',
    ]);
  });

  test('reports a selector that does not match the labels', () => {
    const text = sample('deployment.yaml')
      .replace('replcas', 'replicas')
      .replace('      labels:\n        app: web', '      labels:\n        app: other');
    const { problems } = read(text);
    expect(problems).toHaveLength(1);
    expect(problems[0]?.message).toMatch(/selector.*does not match template.*labels/i);
  });

  test('reads only the edited document again', () => {
    let checks = 0;
    const reader = new ManifestReader(() => {
      checks += 1;
      return [];
    });
    const file = Array.from({ length: 500 }, (_, index) => pod.replace('name: a', `name: p${index}`)).join('---\n');
    expect(finished(reader.read('f', file)).documents).toHaveLength(500);
    expect(checks).toBe(500);
    const before = finished(reader.read('f', file.replace('name: p250\n', 'name: other\n')));
    expect(checks).toBe(501);
    expect(before.documents[251]?.name).toBe('p251');
  });

  test('reports no problems in a Helm template, and does not apply it', () => {
    const templates = [
      `${pod.replace('name: a', 'name: {{ .Release.Name }}')}{{- if .Values.x }}\nspec: {}\n{{- end }}\n`,
      pod.replace('name: a', 'name: "{{ .Release.Name }}"'),
      pod.replace('name: a', 'name: {{ .Values.name }}'),
    ];
    for (const text of templates) {
      const { documents, problems } = read(text);
      expect(problems).toEqual([]);
      expect(documents[0]?.isTemplate).toBe(true);
    }
    const script = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  t: |\n    {{ kept as text }}\n';
    expect(read(script).documents[0]?.isTemplate).toBe(false);
    expect(readObjects(templates[0] as string).errors[0]).toMatch(/Helm template/);
  });

  test('ignores files that are not manifests, even if they are invalid', () => {
    expect(read('services:\n  web:\n    image: nginx\n')).toEqual({ documents: [], problems: [] });
    expect(read('on: push\njobs: [\n')).toEqual({ documents: [], problems: [] });
    expect(read('')).toEqual({ documents: [], problems: [] });
    expect(read('apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\n').documents).toEqual([]);
  });

  test('reports a single message for a binary file or a file that is too large', () => {
    const binary = read(`apiVersion: v1\0\u0001\u0002${'\u0007'.repeat(200)}`);
    expect(binary.problems).toHaveLength(1);
    expect(binary.problems[0]?.severity).toBe('information');
    const large = read(pod + '#'.repeat(maxCheckedCharacters));
    expect(large.problems).toHaveLength(1);
    expect(large.problems[0]?.message).toMatch(/too large/);
  });

  test('does not throw for a file that is truncated at any position', () => {
    const text = sample('my-app.yaml');
    for (let end = 0; end <= text.length; end += 7) {
      const { problems } = read(text.slice(0, end));
      for (const problem of problems) expect(problem.end).toBeLessThanOrEqual(end + 1);
    }
  });

  test('warns about a duplicate key, because kubectl uses the last one', () => {
    const text = pod.replace('name: a', 'name: a\n  name: b');
    const { problems, documents } = read(text);
    expect(problems.map(({ severity, message }) => `${severity}: ${message}`)).toEqual([
      'warning: "name" is already set in this map: only the last one counts.',
    ]);
    expect(documents[0]).toMatchObject({ name: 'b', isReadable: true });
    expect(fixed(text, problems[0])).toBe(pod.replace('name: a', 'name: b'));
  });

  test.each([
    ['a block', 'labels:\n    app: old\n  ', ''],
    ['a block before other fields', 'labels:\n    app: old\n  ', 'namespace: web\n  '],
    ['a value in its line', 'labels: {app: old}\n  ', 'namespace: web\n  '],
  ])('removes a duplicate key with %s, and nothing else', (_form, duplicate, between) => {
    const rest = `${between}labels:\n    app: new\n  `;
    const text = pod.replace('name: a', `${duplicate}${rest}name: a`);
    expect(fixed(text, read(text).problems[0])).toBe(pod.replace('name: a', `${rest}name: a`));
  });

  test('reads anchors, merge keys and YAML 1.1 values as Kubernetes does', () => {
    const { objects } = readObjects(
      'a: &x {q: 1}\nb: {<<: *x, r: 2}\nmode: 0644\nflag: yes\nday: 2001-01-01\ntime: 1:30\n',
    );
    expect(objects).toEqual([
      { a: { q: 1 }, b: { q: 1, r: 2 }, mode: 420, flag: true, day: '2001-01-01', time: '1:30' },
    ]);
  });

  test('rejects a document whose aliases expand to too many nodes', () => {
    const bomb = `${meta}a: &a [x,x,x,x,x,x,x,x,x]\nb: &b [*a,*a,*a,*a,*a,*a,*a,*a,*a]\nc: &c [*b,*b,*b,*b,*b,*b,*b,*b,*b]\nd: [*c,*c,*c,*c,*c,*c,*c,*c,*c]\n`;
    expect(read(bomb).problems[0]?.message).toMatch(/alias/i);
    expect(readObjects(bomb).errors).toHaveLength(1);
  });

  test('checks each item of a List, and reports problems at the item', () => {
    const text =
      'apiVersion: v1\nkind: List\nitems:\n  - apiVersion: v1\n    kind: ConfigMap\n    metadata:\n      name: A\n';
    const { problems, documents } = read(text);
    expect(underlined(text, problems[0] as Problem)).toBe('A');
    expect(problems[0]?.message).toMatch(/^items\[0\]\.metadata\.name: Invalid value/);
    expect(documents[0]?.items).toBe(1);
  });

  test('suggests the correct version or kind for a wrong one', () => {
    const wrong = meta.replace('Pod', 'Deployment');
    expect(fixed(wrong, read(wrong).problems[0])).toContain('apiVersion: apps/v1');
    const misspelt = meta.replace('Pod', 'Srevice');
    expect(fixed(misspelt, read(misspelt).problems[0])).toContain('kind: Service');
    const foreign = 'apiVersion: example.com/v1\nkind: Widget\nmetadata:\n  name: w\n';
    expect(read(foreign).problems.map((problem) => problem.severity)).toEqual(['information']);
  });
});
