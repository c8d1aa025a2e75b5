// Tests the hovers, definitions and completions of a chart, and the text and the picture of a rendering.
import { expect, test } from 'vitest';
import { ImageCatalogue } from '../../components/node/images/image-catalogue.ts';
import { ShopFiles } from '../../testing/fixtures/shop-files.ts';

const NOTES = '/shop/templates/NOTES.txt';

/** `‸` is the cursor. */
function typed(text: string, source = '/shop', path = NOTES) {
  const shop = new ShopFiles();
  shop.texts.set(path, text.replace('‸', ''));
  const rendered = shop.render(source);
  const offset = text.indexOf('‸');
  return {
    help: rendered.helpAt(path, offset)?.markdown,
    definitions: rendered.definitionsAt(path, offset).map((place) => shop.shown(place)),
    completions: rendered.completionsAt(path, offset),
  };
}

test.each([
  ['{{ .Values.service.‸', 'type port'],
  ['{{ $.Values.service.p‸ }}', 'type port'],
  ['{{ with .Values.image }}{{ .‸ }}{{ end }}', 'repository tag pullPolicy'],
  ['{{ with .Values.image }}{{ $.Values.service.‸ }}{{ end }}', 'type port'],
  ['{{ with .Values.image }}{{ else }}{{ .Values.service.‸', 'type port'],
  ['{{ range .Values.extraEnv }}{{ if true }}{{ end }}{{ .‸', 'name value'],
  ['{{ $s := .Values.service }}{{ default 1 ($s.‸) }}', 'type port'],
  ['{{ (.Values.service).‸', 'type port'],
  ['{{ index .Values.service "‸" }}', 'type port'],
  ['{{ .Release.‸ }}', 'Name Namespace Revision IsInstall IsUpgrade Service'],
  ['{{ .‸ }}', 'Values Release Chart Capabilities Files Template Subcharts'],
  ['{{ include "shop.‸" . }}', 'shop.name shop.labels'],
  ['{{ template "‸ }}', 'shop.name shop.labels'],
  ['.Values.‸', undefined],
  ['{{/* .Values.‸ */}}', undefined],
])('completes %s', (text, names) => {
  expect(
    typed(text)
      .completions?.offers.map(({ name }) => name)
      .join(' '),
  ).toBe(names);
});

test('a completion replaces the whole word, and has the value and its comment', () => {
  const { word, offers = [] } = typed('{{ .Values.rep‸lica }}', '/shop/values-prod.yaml').completions ?? {};
  expect([word, offers.find(({ name }) => name === 'replicaCount')]).toEqual([
    { start: 11, end: 18 },
    {
      name: 'replicaCount',
      insert: 'replicaCount',
      type: 'field',
      detail: '5',
      documentation: '```text\nHow many pods serve the shop.\n```',
    },
  ]);
});

test('a value leads to the file in which it counts', () => {
  expect(typed('{{ .Values.replica‸Count }}', '/shop/values-prod.yaml')).toMatchObject({
    help: '`replicaCount` in `values-prod.yaml, line 1`\n\n```yaml\n5\n```\n\n```text\nHow many pods serve the shop.\n```',
    definitions: ['/shop/values-prod.yaml:1 «replicaCount»'],
  });
  expect(typed('{{ .Values.ima‸ge.tag }}').definitions).toEqual(['/shop/values.yaml:4 «image»']);
  expect(typed('{{ .Values.po‸rt }}', '/shop', '/shop/charts/cache/templates/NOTES.txt').definitions).toEqual([
    '/shop/charts/cache/values.yaml:2 «port»',
  ]);
  expect(typed('{{ .Values.col‸our }}')).toMatchObject({ help: '`colour` is not set.', definitions: [] });
});

test('a hover hides a password', () => {
  expect(typed('{{ .Values.admin‸Password }}').help).toBe(
    '`adminPassword` in `values.yaml, line 13`\n\n```yaml\n(hidden)\n```',
  );
});

test('an include leads to its named template', () => {
  expect(typed('{{ include "shop.na‸me" . }}')).toMatchObject({
    help: '`shop.name` in `templates/_names.tpl, line 1`\n\n```helm\n{{- define "shop.name" -}}\n{{ .Release.Name }}-{{ .Values.nameSuffix }}\n{{- end }}\n```',
    definitions: ['/shop/templates/_names.tpl:1 «shop.name»'],
  });
});

test('a key in a values file leads to the templates that read it', () => {
  expect(typed('image:\n  t‸ag: "2"\n', '/shop/values-prod.yaml', '/shop/values-prod.yaml')).toMatchObject({
    help: '`image.tag` is read in:\n\n- `templates/web.yaml, line 23`',
    definitions: ['/shop/templates/web.yaml:23 «tag»'],
  });
});

test.each([
  [
    '/shop/values-prod.yaml',
    'replicas:',
    'Value `replicaCount` in `values-prod.yaml, line 1`\n\nWritten by `templates/web.yaml, line 7`',
  ],
  [
    '/shop',
    'memory:',
    'Value `resources.limits.memory` in `values.yaml, line 16`\n\nWritten by `templates/web.yaml, line 39`',
  ],
  ['/shop', 'tier:', 'Written by `templates/_names.tpl, line 7`, through `templates/web.yaml, line 10`'],
  ['/app/prod', 'replicas:', 'Set by `more.yaml, line 6`, through `kustomization.yaml, line 7`'],
])('the hover in the rendering of %s says what set %s', (source, field, markdown) => {
  const rendered = new ShopFiles().render(source);
  const start = rendered.text().indexOf(field);
  expect(rendered.helpInText(start + 1)).toMatchObject({ start, end: start + field.length - 1, markdown });
});

test('the text names the file of each document', () => {
  expect(
    new ShopFiles()
      .render('/shop')
      .text()
      .match(/(?<=^---\n# Source: ).*/gm),
  ).toEqual([
    'templates/admin.yaml',
    'templates/service.yaml',
    'charts/cache/templates/pod.yaml',
    'templates/web.yaml',
  ]);
});

test("a problem in the picture has its line in the user's file, without the lines around it", () => {
  const shop = new ShopFiles();
  shop.change('/shop/templates/service.yaml', 'targetPort: http', 'targetPort: {{ .Values.greeting }}');
  const { diagram, ...counts } = shop
    .render('/shop')
    .picture({ nameOf: (file) => file, ignored: [], images: new ImageCatalogue() });
  expect([counts, diagram.problems.map(({ place }) => place)]).toEqual([
    { objectCount: 4, leftOut: 0 },
    [
      {
        file: '/shop/values.yaml',
        line: 12,
        excerpt: { firstLine: 12, lines: ['greeting: hello'], start: 10, end: 15 },
      },
    ],
  ]);
});

test('a chart sees the versions and kinds that a cluster serves', () => {
  const shop = new ShopFiles();
  const asked = '"batch/v1" "batch/v1/CronJob" "v1/Pod" "batch/v1beta1" "policy/v1beta1" "apps/v1/Job"';
  shop.texts.set(
    '/shop/templates/served.yaml',
    `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: served\n# served:{{ range list ${asked} }}{{ if $.Capabilities.APIVersions.Has . }} {{ . }}{{ end }}{{ end }}\n`,
  );
  expect(/# served:.*/.exec(shop.render('/shop').text())?.[0]).toBe('# served: batch/v1 batch/v1/CronJob v1/Pod');
});

test('explains why kustomize cannot read a patch without a name', () => {
  const shop = new ShopFiles();
  shop.texts.set('/own/kustomization.yaml', 'patches: [{path: patch.yaml, target: {kind: Service}}]');
  shop.texts.set('/own/patch.yaml', 'apiVersion: v1\nkind: Service\nspec: {type: NodePort}');
  expect(shop.problems('/own').map(({ explanation }) => explanation)).toEqual([
    expect.stringContaining('`metadata.name`'),
  ]);
});
