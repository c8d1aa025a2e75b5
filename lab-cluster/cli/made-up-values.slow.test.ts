// Tests that try, try --from and test do not judge what fails only through a value that kubelab has made up, and judge
// all else.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { flowService, flowWorkload } from '../manifests/project/needs/testing.ts';
import { parseArguments } from './arguments.ts';
import { runCommand } from './run-command.ts';

type Files = Readonly<Record<string, string>>;

const top = mkdtempSync(path.join(tmpdir(), 'kubelab-made-up-'));
afterAll(() => rmSync(top, { recursive: true }));

function folderWith(files: Files): string {
  const folder = path.join(mkdtempSync(path.join(top, 'version-')), 'shop');
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
  return folder;
}

async function kubelab(...words: readonly string[]): Promise<{ readonly code: number; readonly text: string }> {
  const lines: string[] = [];
  const print = (line: string): void => void lines.push(line);
  const code = await runCommand(parseArguments(words), { out: print, err: print });
  return { code, text: lines.join(' ').replaceAll(/\s+/g, ' ') };
}

function web({
  namespace = 'default',
  label = 'web',
  selected = label,
  image = 'nginx:1.27',
  more = '',
}: Record<string, string> = {}): string {
  return `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  namespace: ${namespace}
spec:
  selector: { matchLabels: { app: "${selected}" } }
  template:
    metadata: { labels: { app: "${label}" } }
    spec:
      containers: [{ name: web, image: "${image}", ${more} }]
`;
}

function service({ namespace = 'default', label = 'web', port = '80' } = {}): string {
  return `---
apiVersion: v1
kind: Service
metadata:
  name: web
  namespace: ${namespace}
spec:
  selector:
    app: ${label}
  ports:
    - port: 80
      targetPort: ${port}
`;
}

function chart(template: string): Files {
  return {
    'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
    'values.yaml': 'name: ""\n',
    'templates/all.yaml': template,
  };
}

const plain = (text: string): Files => ({ 'app.yaml': text });
const NAMESPACE = '${TARGET_NAMESPACE}';
const RELEASE = '{{ .Release.Namespace }}';
const REQUIRED = '{{ required "Give a name" .Values.name }}';
const OWN_NAMESPACE = `---\napiVersion: v1\nkind: Namespace\nmetadata:\n  name: ${RELEASE}\n`;
const SETTINGS = 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: settings }\n---\n';

const LOGIN = [
  flowWorkload('api', {
    image: 'acme/api:1',
    container: 'env: [{ name: DATABASE_URL, value: "postgres://postgres:first123@db/postgres" }]',
  }),
  flowWorkload('db', { image: 'postgres:16', container: `env: [{ name: POSTGRES_PASSWORD, value: ${REQUIRED} }]` }),
  flowService('db', 'db', 'ports: [{ port: 5432 }]'),
].join('\n---\n');

/** In the previous version, the application is new. */
const commands: Readonly<Record<string, (files: Files) => readonly string[]>> = {
  try: (files) => ['try', folderWith(files)],
  'try --from': (files) => [
    'try',
    folderWith(files),
    '--from',
    folderWith('Chart.yaml' in files ? chart(SETTINGS) : plain(SETTINGS)),
  ],
  test: (files) => ['test', folderWith(files), '--only', 'start'],
};

describe.each(Object.entries(commands))('kubelab %s', (command, wordsFor) => {
  test.each([
    ['a namespace', plain(web({ namespace: NAMESPACE }) + service()), 'Set TARGET_NAMESPACE under `variables`'],
    ['a label', plain(web({ label: '${LABEL}' }) + service()), 'Set LABEL under `variables`'],
    ['a selector', plain(web({ selected: '${LABEL}' }) + service()), 'Set LABEL under `variables`'],
    ['a port', plain(web() + service({ port: '${PORT}' })), 'Set PORT under `variables`'],
    ["a database's password", chart(LOGIN), '--set name=VALUE'],
    [
      "a chart's required value",
      chart(web().replaceAll('app: "web"', `app: ${REQUIRED}`) + service()),
      '--set name=VALUE',
    ],
    ["a release's namespace", chart(web({ namespace: RELEASE }) + service({ namespace: 'shop' })), 'namespace with -n'],
  ])('asks once for %s that it has made up, and does not fail', async (_name, files, request) => {
    const { code, text } = await kubelab(...wordsFor(files));
    expect(text.split(request), text).toHaveLength(2);
    expect(text).not.toContain('Create the Service');
    expect(code, text).toBe(2);
  });

  test.each([
    ['a wrong port', plain(web({ namespace: NAMESPACE }) + service({ namespace: NAMESPACE, port: '81' }))],
    ['a misspelt label', plain(web({ namespace: NAMESPACE }) + service({ namespace: NAMESPACE, label: 'wbe' }))],
    ['an unknown field on the line of a placeholder', plain(web({ image: 'nginx:${TAG}', more: 'prots: []' }))],
    [
      'a wrong port in a chart',
      chart(web({ namespace: RELEASE, label: 'web' }) + service({ namespace: RELEASE, port: '81' })),
    ],
  ])('still fails for %s', async (_name, files) => {
    const { code, text } = await kubelab(...wordsFor(files));
    expect(code, text).toBe(1);
  });

  test('does not fail for a chart that creates the namespace of its release, nor advise to take over default', async () => {
    const { code, text } = await kubelab(...wordsFor(chart(web({ namespace: RELEASE }) + OWN_NAMESPACE)));
    if (command !== 'test') expect(text).toContain('namespace with -n');
    expect(text).not.toContain('take-ownership');
    expect(code, text).not.toBe(1);
  });
});

test('judges the files once the value is given', async () => {
  const files = (value: string): Files => ({
    ...plain(web({ namespace: NAMESPACE }) + service()),
    '.kubelab/config.yaml': `variables: { TARGET_NAMESPACE: ${value} }`,
  });
  expect((await kubelab('try', folderWith(files('default')))).code).toBe(0);
  expect((await kubelab('try', folderWith(files('other')))).code).toBe(1);
});

test.each(['try', 'check'])('%s advises $(NAME) only if no envsubst fills the manifest', async (command) => {
  const more = 'env: [{ name: DEPLOY_ENV, value: test }, { name: BUCKET, value: "files-${DEPLOY_ENV}" }]';
  expect((await kubelab(command, folderWith(plain(web({ more }))))).text).toContain('$(DEPLOY_ENV)');
  expect((await kubelab(command, folderWith(plain(web({ more, namespace: NAMESPACE }))))).text).not.toContain(
    '$(DEPLOY_ENV)',
  );
});

describe('a claim whose name has a required value', () => {
  const claim = (name: string): string => `---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: userhome-${name}
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
`;
  const change = (before: string, after: string): ReturnType<typeof kubelab> =>
    kubelab('try', folderWith(chart(web() + after)), '--from', folderWith(chart(web() + before)));

  test('shows that its name is made up', async () => {
    const { text } = await change('', claim(REQUIRED));
    expect(text).toContain('userhome-unset-name');
    expect(text).toContain('--set name=VALUE');
  });

  test.each([
    ['gets', claim('alice'), claim(REQUIRED)],
    ['loses', claim(REQUIRED), claim('alice')],
  ])('does not count as deleted when it %s that value', async (_, before, after) => {
    const { code, text } = await change(before, after);
    expect(code, text).toBe(2);
  });
});
