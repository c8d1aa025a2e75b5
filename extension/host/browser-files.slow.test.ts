// Tests how a browser reaches files: their paths, the shipped ones, the search, and those that the manifest worker asks
// for.
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { vscode } from '../vscode.ts';
import { answerFileRequest } from '../../lab-cluster/manifests/sources/file-requests.ts';
import type { ManifestMethod, ManifestMethods } from '../editor/manifest-protocol.ts';
import { createWebManifestServer } from '../editor/manifest-web-server.ts';
import { pathOf } from '../sources/uris.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';
import { BrowserFiles, uriOfPath } from './browser-files.ts';
import { pathOfParts, pathOfUriText } from './browser-paths.ts';
import { findFiles } from './find-files.ts';
import { createWorkerFiles } from './worker-files.ts';

/** The stand-in serves the same files under any scheme. */
const virtual = (user: User, name: string): vscode.Uri =>
  vscode.Uri.file(user.installation.path(name)).with({ scheme: 'memfs' });
const SAMPLES = 'extension/walkthroughs/samples';

function inWindow(files: Readonly<Record<string, string>>, act: (user: User) => Promise<void>): Promise<void> {
  return withUser({ hasCluster: false, hasSamples: true, files }, (user) => user.does('reads files', () => act(user)));
}

function webReader() {
  const pending: ((result: never) => void)[] = [];
  const service = createWorkerFiles(({ scheme }) => scheme === 'memfs');
  const receive = createWebManifestServer((message) => {
    const { id, result, error } = message as { id: number; result: never; error?: never };
    if (!answerFileRequest(message, service, (answer) => receive(answer))) pending[id]?.(error ?? result);
  });
  return <M extends ManifestMethod>(method: M, params: ManifestMethods[M]['params']) =>
    new Promise<ManifestMethods[M]['result']>((resolve) => receive({ id: pending.push(resolve) - 1, method, params }));
}

test.each([
  ['file', '', '/workspace/a b%20ü#.yaml'],
  ['file', '', '/@https@example.com/x'],
  ['vscode-vfs', 'github+7b22', '/owner/repo'],
  ['https', 'user@example.com:8080', '/extension'],
  ['tmp', '', '/'],
])('the path of %s://%s%s leads back to it', (scheme, authority, path) => {
  const uri = vscode.Uri.from({ scheme, authority, path });
  expect(uriOfPath(pathOfParts(uri))).toMatchObject({ scheme, authority, path });
  expect(pathOfUriText(uri.toString())).toBe(pathOfParts(uri));
});

test('lists shipped folders from the index, and other folders from the file system', () =>
  inWindow({ 'b/c.yaml': '', 'a.yaml': '\ufeffä' }, async (user) => {
    writeFileSync(
      user.installation.path('extension/dist/extension/walkthroughs.json'),
      '{"one/files/a":1,"one/files/b":2,"one/c":3,"one2/d":4}',
    );
    const files = new BrowserFiles();
    const at = (name: string): string => pathOfParts(virtual(user, name));
    const listed = async (name: string): Promise<string> =>
      (await files.list(at(name))).map((each) => `${each.type} ${each.name}`).join();
    await files.prepare(virtual(user, 'extension'));
    expect([await listed('extension/walkthroughs/one'), await listed('shop')]).toEqual([
      'folder files,file c',
      'file a.yaml,folder b',
    ]);
    expect([
      files.shippedText(at('extension/dist/extension/course.json')),
      await files.readText(at('shop/a.yaml')),
    ]).toEqual(['[]', 'ä']);
    for (const name of ['a.yaml', 'missing']) await files.remove(at(`shop/${name}`));
    expect([await listed('shop'), await files.readManifest(at('shop/a.yaml'))]).toEqual(['folder b', undefined]);
  }));

test('searches a file system without a search provider, the nearest files first', () =>
  inWindow(
    { 'z.yaml': '', 'a/b/c.yml': '', 'a/d.txt': '', 'node_modules/e/f.yaml': '', '.git/g.yaml': '' },
    async (user) => {
      const root = virtual(user, 'shop');
      user.window.files.folders = [user.uri('').with({ scheme: 'memfs' })];
      const found = async (include: string, limit: number): Promise<readonly string[]> =>
        (await findFiles(include, '**/node_modules/**', limit)).map(({ path }) => path.slice(root.path.length));
      expect(await found('**/*.{yaml,yml}', 9)).toEqual(['/z.yaml', '/a/b/c.yml']);
      expect([await found('**/*', 1), await found('a/*', 9), await found('missing/*', 9)]).toEqual([
        ['/z.yaml'],
        ['/a/d.txt'],
        [],
      ]);
    },
  ));

test.each(['charts/greeter/values.yaml', 'overlays/prod/more-pods.yaml'])(
  'the web worker renders %s as Node does, also after a change',
  (name) =>
    inWindow({}, async (user) => {
      const uri = virtual(user, `${SAMPLES}/${name}`);
      const render = async (call: ReturnType<typeof webReader>, path: string): Promise<unknown> => {
        const member = await call('sourceOf', { path, unsaved: {} });
        return member && call('renderSource', { target: { source: member.source, namespace: 'default' }, unsaved: {} });
      };
      const web = webReader();
      expect(await render(web, pathOfParts(uri))).toBe(
        await render((method, params) => user.app.reader.call(method, params), pathOf(uri)),
      );
      writeFileSync(uri.fsPath, readFileSync(uri.fsPath, 'utf8').replace(/(replica\w+): \d+/, '$1: 17'));
      expect(await render(web, pathOfParts(uri))).toContain('replicas: 17');
    }),
);

test('the web worker knows a patch from its kustomization, and an edit waits for the whole text', () =>
  inWindow({}, async (user) => {
    const uri = virtual(user, `${SAMPLES}/overlays/prod/more-pods.yaml`);
    const whole = readFileSync(uri.fsPath, 'utf8');
    const call = webReader();
    const [patch, edited, alone] = await Promise.all([
      call('read', { file: String(uri), text: { whole } }),
      call('read', {
        file: String(uri),
        text: { edits: [{ start: 0, end: 0, text: '\n' }], length: whole.length + 1 },
      }),
      call('read', { file: 'untitled:Untitled-1', text: { whole } }),
    ]);
    expect([patch, alone].map((answer) => answer.includes('Required value'))).toEqual([false, true]);
    expect(edited).toContain('"change"');
  }));

test('a worker follows no link, and gets nothing from another file system', () =>
  inWindow({ 'base/a.yaml': '' }, async (user) => {
    symlinkSync(user.installation.path('shop/base'), user.installation.path('shop/link'), 'junction');
    const base = virtual(user, 'shop/base');
    const paths = [
      pathOfParts(base),
      pathOfParts(virtual(user, 'shop/link')),
      `/@memfs@/../@other@${base.path}`,
      '/@memfs@%/',
    ];
    const contents = createWorkerFiles(({ scheme }) => scheme === 'memfs').contents(
      paths.map((path) => ({ type: 'folder', path })),
    );
    expect(await contents).toEqual([['a.yaml'], 'link', undefined, undefined]);
  }));

test('the web worker names a link in a chart, instead of leaving its templates out', () =>
  inWindow({}, async (user) => {
    const chart = `${SAMPLES}/charts/greeter`;
    symlinkSync(user.installation.path('shop'), user.installation.path(`${chart}/templates/more`), 'junction');
    const source = { type: 'chart', path: pathOfParts(virtual(user, chart)), valueFiles: [] } as const;
    const rendered = await webReader()('renderSource', { target: { source, namespace: 'default' }, unsaved: {} });
    expect(rendered).toMatchObject({ message: expect.stringContaining('"templates/more" is a link') });
  }));
