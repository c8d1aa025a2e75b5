// Tries changes to charts that do not render as they are, or whose defaults hide the change.
import { describe, expect, test } from 'vitest';
import { CHART, type Files, manifest, triedChange, web } from '../testing.ts';
import { environmentLines, touchedWith } from '../touched/testing.ts';

const chart = (more = ''): Files => ({ 'shop/Chart.yaml': CHART['Chart.yaml'] + more });
const needing = (version: string): Files =>
  chart(`dependencies: [{name: lib, version: ${version}, repository: "oci://example.com/acme"}]`);
const settings = (value: string, name = 'web'): string => manifest('v1 ConfigMap', name, `data: {a: "${value}"}`);
const when = (condition: string, text: string): string => `{{ if ${condition} }}\n${text}{{ end }}\n`;
const NAME = '{{ include "lib.fullname" . }}';
const MAIN = 'shop/templates/main.yaml';
const ONLY_CHART = { paths: ['/shop/shop'] };

test.each([
  ['a missing helper', needing('1.x.x'), (value: string) => settings(value, NAME), '--allow-downloads'],
  ['a switch', chart(), (value: string) => when('.Values.extra', settings(value)), '--set'],
])('a change behind %s is not judged, and names the flag', async (_, files, template, flag) => {
  const { outcome, lines, notJudged } = await triedChange(
    { ...files, [MAIN]: template('1') },
    { [MAIN]: template('2') },
  );
  expect([outcome, lines, notJudged[0]?.text]).toEqual(['not-judged', [], expect.stringContaining(flag)]);
});

test('a missing dependency is not judged, and shows its changed values', async () => {
  const values = (tag: number): Files => ({
    'shop/values.yaml': `lib: {image: {tag: ${tag}}, password: hunter${tag}}`,
  });
  const { notJudged } = await triedChange({ ...needing('1.0.0'), ...values(15) }, values(16));
  expect(notJudged[0]?.text).toMatch(/values: image.tag 15 → 16 and password\. .*--allow-downloads/);
});

describe('an error of both versions', () => {
  test.each<[string, Files, string?]>([
    ['an invalid schema', { 'shop/values.schema.json': '{"anyOf": []}' }],
    ['kubeVersion', chart('kubeVersion: <1.20.0')],
    ['a placeholder as version', { 'shop/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: {{ VERSION }}\n' }],
    ['a required value', {}, '# {{ required "set it" .Values.license }}\n'],
    ['a check for a CRD', {}, when('not (.Capabilities.APIVersions.Has "example.com/v1")', '{{ fail "install it" }}')],
    ['a template that does not parse', { 'shop/templates/other.yaml': '{{ nothing }}' }],
    ['a template that gives no YAML', { 'shop/templates/other.yaml': 'a: b: c' }],
  ])('does not hide the change: %s', (_, files, head = '') => {
    const request = { ...ONLY_CHART, chart: { valueFiles: [], set: ['a=b'], release: undefined } };
    const touched = touchedWith(
      { ...chart(), ...files, [MAIN]: head + settings('1') },
      { [MAIN]: head + settings('2') },
      request,
    );
    expect(environmentLines(touched)).toEqual(['shop: helm4(web) → helm4(web)']);
    expect(touched.environments[0]?.pairs[0]?.chartNotes?.shared).toHaveLength(1);
  });

  test('assumes the passwords that each upgrade demands', async () => {
    const files = {
      ...chart(),
      'shop/values.yaml': 'password: ""',
      'shop/templates/NOTES.txt': when(
        'and .Release.IsUpgrade (not .Values.password)',
        '{{ fail "add --set password=$OLD" }}',
      ),
      'shop/templates/secret.yaml': manifest(
        'v1 Secret',
        'db',
        'stringData: {a: "{{ .Values.password | default (randAlpha 9) }}"}',
      ),
    };
    const { lines } = await triedChange({ ...files, [MAIN]: settings('1') }, { [MAIN]: settings('2') });
    expect(lines).toEqual(['changed updated web']);
  });

  test('does not excuse a new error', async () => {
    const { outcome } = await triedChange(
      { ...chart('kubeVersion: <1.20.0'), [MAIN]: settings('1') },
      { [MAIN]: '{{ nothing }}' },
    );
    expect(outcome).toBe('failed');
  });
});

test('upgrades a release that is too large for the quick check of its size', async () => {
  const files = { ...chart(), 'shop/large.txt': 'a'.repeat(900_000), [MAIN]: settings('1') };
  expect((await triedChange(files, { [MAIN]: settings('2') })).lines).toEqual(['changed updated web']);
});

test('replaces no pod for the checksum of a password that lookup keeps', async () => {
  const password = '{{ ((lookup "v1" "Secret" "default" "db").data).a | default (randAlpha 9 | b64enc) }}';
  const checksum =
    '\n      annotations:\n        checksum/db: {{ include "shop/templates/secret.yaml" . | sha256sum }}';
  const files = {
    ...chart(),
    'shop/templates/secret.yaml': manifest('v1 Secret', 'db', `data: {a: ${password} }`),
    'shop/templates/web.yaml': web().replace(/metadata: \{(labels: .*)\}/, `metadata:\n      $1${checksum}`),
  };
  expect((await triedChange({ ...files, [MAIN]: settings('1') }, { [MAIN]: settings('2') })).lines).toEqual([
    'changed updated web',
  ]);
});

describe('the values of a release', () => {
  test('warns about a key that the chart no longer reads', async () => {
    const old = {
      ...chart(),
      'shop/values.yaml': 'size: 1',
      'shop/values-prod.yaml': 'size: 2',
      [MAIN]: settings('{{ .Values.size }}'),
    };
    const { lines } = await triedChange(old, {
      'shop/values.yaml': 'count: 1',
      [MAIN]: settings('{{ .Values.count }}'),
    });
    expect(lines).toEqual(['may-fail doubtful', 'changed updated web']);
  });

  test.each([
    ['{{ required "set it" .Values.license }}', 'value-required'],
    ['{{ fail "migrate first" }}', 'values-refused'],
  ])('warns about a new %s', async (action, reason) => {
    const { lines } = await triedChange(
      { ...chart(), [MAIN]: settings('1') },
      { [MAIN]: `# ${action}\n${settings('1')}` },
    );
    expect(lines).toEqual([`may-fail ${reason}`]);
  });
});

test('a changed value that a Secret also has is hidden', async () => {
  const files = { ...needing('1.0.0'), [MAIN]: manifest('v1 Secret', 'login', 'stringData: {a: hunter2}') };
  const { notJudged } = await triedChange(files, { 'shop/values.yaml': 'lib: {word: hunter2}' });
  expect(notJudged[0]?.text).toContain('word not set → ***');
});

test('an effect has the line of the edited value, if several values make up its field', async () => {
  const values = (tag: string): string => `name: nginx\ntag: "${tag}"\n`;
  const old = {
    ...CHART,
    'values.yaml': values('1.27'),
    'templates/a.yaml': web({ image: '{{ .Values.name }}:{{ .Values.tag }}' }),
  };
  const { effects } = await triedChange(old, { 'values.yaml': values('1.28') });
  expect(effects.map(({ place }) => place)).toMatchObject([{ file: 'values.yaml', line: 2 }]);
});
