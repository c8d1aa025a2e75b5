// Tries changes to charts that do not render as they are, or whose defaults hide the change.
import { describe, expect, test } from 'vitest';
import { CHART, claim, type Files, manifest, triedChange, web } from '../testing.ts';
import { environmentLines, touchedWith } from '../touched/testing.ts';

const chart = (more = ''): Files => ({ 'shop/Chart.yaml': CHART['Chart.yaml'] + more });
const needing = (version: string): Files => chart(`dependencies: [{name: lib, version: ${version}, repository: "oci://example.com/acme"}]`);
const settings = (value: string, name = 'web'): string => manifest('v1 ConfigMap', name, `data: {a: "${value}"}`);
const library = (version: string, name = 'real'): Files => ({
  'lib/Chart.yaml': `apiVersion: v2\nname: lib\ntype: library\nversion: ${version}\n`,
  'lib/templates/_all.tpl': `{{ define "lib.fullname" }}${name}{{ end }}`,
});
const when = (condition: string, text: string): string => `{{ if ${condition} }}\n${text}{{ end }}\n`;
const NAME = '{{ include "lib.fullname" . }}';
const MAIN = 'shop/templates/main.yaml';
const ONLY_CHART = { paths: ['/shop/shop'] };

describe('a missing dependency', () => {
  const old = { ...needing('1.x.x'), [MAIN]: settings('1', NAME) };

  test('comes from another folder of the repository, with its own change', () => {
    const touched = touchedWith({ ...old, ...library('1.0.0') }, library('1.1.0', 'other'), ONLY_CHART);
    expect(environmentLines(touched)).toEqual(['shop: helm4(real) → helm4(other)']);
    expect(touched.unjudged).toEqual([]);
  });

  test('is the same copy on both sides if the repository has another version', () => {
    const edits = { ...library('3.1.0', 'other'), ...needing('2.0.0'), [MAIN]: settings('2', NAME) };
    const touched = touchedWith({ ...old, ...library('3.0.0') }, edits, ONLY_CHART);
    expect(environmentLines(touched)).toEqual(['shop: helm4(other) → helm4(other)']);
    expect(touched.environments[0]?.pairs[0]?.chartNotes?.assumptions.join()).toContain('That is version 3.1.0');
    expect(touched.unjudged.map(({ text }) => text).join()).toContain('lib changes from 1.x.x to 2.0.0');
  });

  test.each<[string, Files, number]>([
    ['a value that only the library can read', { 'shop/values.yaml': 'disk: false' }, 1],
    ['a removed call', { [MAIN]: settings('1', 'real') }, 1],
    ['a line without a call', { [MAIN]: settings('2', NAME) }, 0],
  ])('in another version judges only what does not depend on it: %s', (_, edits, count) => {
    const { unjudged } = touchedWith({ ...old, ...library('3.0.0') }, edits, ONLY_CHART);
    expect(unjudged.filter(({ text }) => text.includes('another version'))).toHaveLength(count);
  });

  test('keeps the warnings about its values beside made-up helpers', async () => {
    const values = (name: string): Files => ({ 'shop/values.yaml': `lib: {persistence: {storageClass: ${name}}}` });
    const { lines } = await triedChange({ ...old, ...values('a'), [MAIN]: settings('1') }, { ...values('b'), [MAIN]: settings('1', NAME) });
    expect(lines).toEqual(['may-fail immutable-field lib']);
  });

  test('is not replaced by the chart of another publisher', () => {
    const other = { 'lib/Chart.yaml': 'apiVersion: v2\nname: lib\nversion: 1.0.0\n', 'lib/templates/a.yaml': settings('1', 'foreign') };
    const touched = touchedWith({ ...old, ...other, [MAIN]: settings('1') }, { [MAIN]: settings('2') }, ONLY_CHART);
    expect(environmentLines(touched)).toEqual(['shop: helm4(web) → helm4(web)']);
  });

  test('gets made-up helpers, with which a harm is a warning and nothing passes', async () => {
    const { lines, outcome } = await triedChange({ ...old, [MAIN]: claim(NAME) }, { [MAIN]: claim(NAME, 'volumeMode: Block') });
    expect([outcome, ...lines]).toEqual(['not-judged', 'may-fail immutable-field shop']);
  });

  test('does not excuse a harm to an object that needs none of its helpers', async () => {
    const file = 'shop/templates/data.yaml';
    const { lines } = await triedChange({ ...old, [file]: claim('data') }, { [file]: claim('data', 'volumeMode: Block') });
    expect(lines).toEqual(['!rejected immutable-field data']);
  });

  test('gives only a warning for an object of another version', async () => {
    const files = {
      ...needing('2.0.0'),
      'lib/Chart.yaml': 'apiVersion: v2\nname: lib\nversion: 3.0.0\nhome: https://example.com/acme',
      'lib/templates/a.yaml': claim('{{ .Release.Name }}', 'volumeMode: {{ .Values.mode | default "Filesystem" }} '),
    };
    const { lines, outcome } = await triedChange(files, { 'shop/values.yaml': 'lib: {mode: Block}' });
    expect([outcome, ...lines]).toEqual(['not-judged', 'may-fail immutable-field shop']);
  });

  test('gives no effect that comes from a made-up helper', async () => {
    const { lines, environments } = await triedChange({ ...old, [MAIN]: claim('data') }, { [MAIN]: claim(NAME) });
    expect(lines).toEqual([]);
    expect(environments[0]?.notJudged[0]?.text).toContain('depends on the helpers');
  });
});

describe('an error of both versions', () => {
  test.each<[string, Files, string?]>([
    ['an invalid schema', { 'shop/values.schema.json': '{"anyOf": []}' }],
    ['kubeVersion', chart('kubeVersion: <1.20.0')],
    ['a placeholder as version', { 'shop/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: {{ VERSION }}\n' }],
    ['a required value', {}, '# {{ required "set it" .Values.license }}\n'],
    ['a check for a CRD', {}, when('not (.Capabilities.APIVersions.Has "example.com/v1")', '{{ fail "install it" }}')],
    ['a field of Helm 2', {}, '# {{ .Release.Time.Seconds }}\n'],
    ['a template that does not parse', { 'shop/templates/other.yaml': '{{ nothing }}' }],
    ['a template that gives no YAML', { 'shop/templates/other.yaml': 'a: b: c' }],
  ])('does not hide the change: %s', (_, files, head = '') => {
    const request = { ...ONLY_CHART, chart: { valueFiles: [], set: ['a=b'], release: undefined } };
    const touched = touchedWith({ ...chart(), ...files, [MAIN]: head + settings('1') }, { [MAIN]: head + settings('2') }, request);
    expect(environmentLines(touched)).toEqual(['shop: helm4(web) → helm4(web)']);
    expect(touched.environments[0]?.pairs[0]?.chartNotes?.sharedMistakes).toBe(1);
  });

  test('assumes the passwords that each upgrade demands', async () => {
    const files = {
      ...chart(),
      'shop/values.yaml': 'password: ""',
      'shop/templates/NOTES.txt': when('and .Release.IsUpgrade (not .Values.password)', '{{ fail "add --set password=$OLD" }}'),
      'shop/templates/secret.yaml': manifest('v1 Secret', 'db', 'stringData: {a: "{{ .Values.password | default (randAlpha 9) }}"}'),
    };
    const { lines } = await triedChange({ ...files, [MAIN]: settings('1') }, { [MAIN]: settings('2') });
    expect(lines).toEqual(['changed updated web']);
  });

  test('does not excuse a new error', async () => {
    const { outcome } = await triedChange({ ...chart('kubeVersion: <1.20.0'), [MAIN]: settings('1') }, { [MAIN]: '{{ nothing }}' });
    expect(outcome).toBe('failed');
  });
});

describe('a change behind a switch', () => {
  const old = { ...chart(), 'shop/values.yaml': 'disk: {enabled: false, existingClaim: "", class: a}\nmode: single\n' };

  test.each([
    ['and .Values.disk.enabled (not .Values.disk.existingClaim)', 'disk.enabled=true'],
    ['eq .Values.mode "cluster"', 'mode=cluster'],
    ['include "shop.on" (dict "disk" $.Values.disk)', 'disk.enabled=true'],
  ])('is tried with the values for: %s', (condition, values) => {
    const helpers = { 'shop/templates/_all.tpl': '{{ define "shop.on" }}{{ with .disk }}{{ if .enabled }}true{{ end }}{{ end }}{{ end }}' };
    const touched = touchedWith({ ...old, ...helpers, [MAIN]: when(condition, settings('1')) }, { [MAIN]: when(condition, settings('2')) });
    expect(touched.environments.map(({ name }) => name)).toEqual([`shop with ${values}`]);
    expect(touched.unjudged).toEqual([]);
  });

  test('warns about a new default that reaches a claim, and names the flag', async () => {
    const files = { ...old, [MAIN]: when('.Values.disk.enabled', claim('data', 'storageClassName: {{ .Values.disk.class }} ')) };
    const { lines, environments } = await triedChange(files, { 'shop/values.yaml': 'disk: {enabled: false, class: b}' });
    expect(lines).toEqual(['may-fail immutable-field data']);
    expect(environments[0]?.notJudged[0]?.text).toContain('--set disk.enabled=true');
  });

  test('does not warn about a switch that no release can have yet', async () => {
    const edit = claim('data', '{{ if .Values.raw }}volumeMode: Block{{ end }} ');
    const { lines, outcome } = await triedChange({ ...old, [MAIN]: claim('data') }, { [MAIN]: edit, 'shop/values.yaml': 'raw: false' });
    expect([outcome, ...lines]).toEqual(['not-judged']);
  });

  test('warns about a template that no longer renders with its switch on', async () => {
    const [before, after] = ['1', '{{ .Values.disk.other.size }}'].map((value) => when('.Values.disk.enabled', settings(value)));
    const { effects, outcome } = await triedChange({ ...old, [MAIN]: before }, { [MAIN]: after });
    expect([outcome, ...effects.map(({ text }) => text)]).toEqual(['not-judged', expect.stringMatching(/nil pointer.*disk.enabled=true/)]);
  });

  test('switches a subchart on', () => {
    const files = {
      ...old,
      ...chart('dependencies: [{name: disk, version: 1.0.0, condition: disk.enabled}]'),
      'shop/charts/disk/Chart.yaml': 'apiVersion: v2\nname: disk\nversion: 1.0.0',
    };
    const template = 'shop/charts/disk/templates/main.yaml';
    const touched = touchedWith({ ...files, [template]: settings('1') }, { [template]: settings('2') });
    expect(environmentLines(touched)).toEqual(['shop with disk.enabled=true: helm4(web) → helm4(web)']);
  });

  test('keeps a value of the user', () => {
    const request = { ...ONLY_CHART, chart: { valueFiles: [], set: ['disk.enabled=false'], release: undefined } };
    const [before, after] = ['1', '2'].map((value) => when('.Values.disk.enabled', settings(value)));
    expect(touchedWith({ ...old, [MAIN]: before }, { [MAIN]: after }, request).environments).toEqual([]);
  });

  test("finds a rename that only a release with the chart's name has", () => {
    const files = {
      ...old,
      'shop/Chart.yaml': 'apiVersion: v2\nname: store\nversion: 1.0.0\n',
      [MAIN]: claim('{{ .Release.Name }}-store'),
    };
    const touched = touchedWith(files, { [MAIN]: claim('{{ .Release.Name }}{{ if ne .Release.Name "store" }}-store{{ end }}') });
    expect(environmentLines(touched)).toEqual([expect.stringContaining('with the release name store')]);
  });

  test('finds a rename that the name of the release hides', () => {
    const touched = touchedWith({ ...old, [MAIN]: claim('{{ .Release.Name }}') }, { [MAIN]: claim('{{ .Chart.Name }}') });
    expect(environmentLines(touched)).toEqual(['shop with the release name my-release: helm4(my-release) → helm4(shop)']);
  });
});

test('upgrades a release that is too large for the quick check of its size', async () => {
  const files = { ...chart(), 'shop/large.txt': 'a'.repeat(900_000), [MAIN]: settings('1') };
  expect((await triedChange(files, { [MAIN]: settings('2') })).lines).toEqual(['changed updated web']);
});

test('replaces no pod for the checksum of a password that lookup keeps', async () => {
  const password = '{{ ((lookup "v1" "Secret" "default" "db").data).a | default (randAlpha 9 | b64enc) }}';
  const checksum = '\n      annotations:\n        checksum/db: {{ include "shop/templates/secret.yaml" . | sha256sum }}';
  const files = {
    ...chart(),
    'shop/templates/secret.yaml': manifest('v1 Secret', 'db', `data: {a: ${password} }`),
    'shop/templates/web.yaml': web().replace(/metadata: \{(labels: .*)\}/, `metadata:\n      $1${checksum}`),
  };
  expect((await triedChange({ ...files, [MAIN]: settings('1') }, { [MAIN]: settings('2') })).lines).toEqual(['changed updated web']);
});

describe('the values of a release', () => {
  test('warns about a key that the chart no longer reads', async () => {
    const old = { ...chart(), 'shop/values.yaml': 'size: 1', 'shop/values-prod.yaml': 'size: 2', [MAIN]: settings('{{ .Values.size }}') };
    const { lines } = await triedChange(old, { 'shop/values.yaml': 'count: 1', [MAIN]: settings('{{ .Values.count }}') });
    expect(lines).toEqual(['may-fail value-ignored', 'changed updated web']);
  });

  test.each([
    ['{{ required "set it" .Values.license }}', 'value-required'],
    ['{{ fail "migrate first" }}', 'values-refused'],
  ])('warns about a new %s', async (action, reason) => {
    const { lines } = await triedChange({ ...chart(), [MAIN]: settings('1') }, { [MAIN]: `# ${action}\n${settings('1')}` });
    expect(lines).toEqual([`may-fail ${reason}`]);
  });
});
