// Tests the page's files and documents in memory, through the functions of VS Code's API.
import { expect, onTestFinished, test, vi } from 'vitest';
import { Store } from '../storage/store.ts';
import { EventEmitter, FileType, Range, Uri, WorkspaceEdit } from '../values/api-values.ts';
import { Documents } from './documents.ts';
import { FileSystem } from './file-system.ts';

const at = (name: string): Uri => Uri.file(`/workspace/${name}`);
const typed = (newText: string) => [{ range: new Range(0, 0, 0, 0), newText }];

async function workspaceWith(texts: Readonly<Record<string, string>>) {
  const warnings: string[] = [];
  const warn = (text: string): void => void warnings.push(text);
  const shipped = {
    sizes: new Map([['media/a.txt', 2]]),
    read: async () => new TextEncoder().encode('hi'),
    preload: () => undefined,
    gzipUrlOf: () => undefined,
  };
  const files = new FileSystem(new Store(), shipped, warn);
  const write = (name: string, text: string) => files.fs.writeFile(at(name), new TextEncoder().encode(text));
  const read = async (name: string) => new TextDecoder().decode(await files.fs.readFile(at(name)));
  for (const [name, text] of Object.entries(texts)) await write(name, text);
  return { ...files.workspace, ...files.window, ...new Documents(files, warn).workspace, write, read, warnings };
}

test('lists saved and shipped files, and finds only those of the workspace', async () => {
  const { fs, findFiles, read } = await workspaceWith({
    'a.yaml': '',
    'b/c.yml': '',
    'b/node_modules/d.yaml': '',
    'b-yaml': '',
    '../storage/e.yaml': '',
  });
  expect(await fs.readDirectory(at('b'))).toEqual([
    ['c.yml', FileType.File],
    ['node_modules', FileType.Directory],
  ]);
  expect(await fs.readDirectory(at('../extension'))).toEqual([['media', FileType.Directory]]);
  expect(await read('../extension/media/a.txt')).toBe('hi');
  expect(await findFiles('**/*.{yaml,yml}', '**/node_modules/**')).toEqual([at('a.yaml'), at('b/c.yml')]);
  expect(await findFiles('**', null, 1)).toEqual([at('a.yaml')]);
});

test('the dialog for a folder uploads it with its files, and returns the folder', async () => {
  const { fs, showOpenDialog } = await workspaceWith({});
  const files = ['old/a.yaml', 'old/b/c.yaml', 'old/.git/d'].map((path) =>
    Object.assign(new File([], 'x'), { webkitRelativePath: path }),
  );
  const input = { files, onchange: () => undefined, remove: () => undefined, click: () => input.onchange() };
  vi.stubGlobal('document', { createElement: () => input, body: { append: () => undefined } });
  onTestFinished(() => void vi.unstubAllGlobals());
  const folder = Uri.file('/uploads/upload/old');
  expect(await showOpenDialog({ canSelectFolders: true })).toEqual([folder]);
  expect(input).toMatchObject({ webkitdirectory: true });
  expect((await fs.readDirectory(folder)).map(([name]) => name)).toEqual(['a.yaml', 'b']);
});

test('rejects what a disk would reject, and changes nothing then', async () => {
  const { fs, write, read, findFiles } = await workspaceWith({ a: '', 'b/c': '' });
  await expect(read('none')).rejects.toMatchObject({ code: 'FileNotFound' });
  await expect(write('b', '')).rejects.toMatchObject({ code: 'FileIsADirectory' });
  await expect(write('a/x/y', '')).rejects.toMatchObject({ code: 'FileNotADirectory' });
  await expect(write('../extension/media/a.txt', '')).rejects.toMatchObject({ code: 'NoPermissions' });
  await expect(fs.rename(at('a'), at('b/c'))).rejects.toMatchObject({ code: 'FileExists' });
  await expect(fs.rename(at('b'), at('b/d'))).rejects.toThrow('one contains the other');
  await expect(fs.delete(at('b'))).rejects.toThrow('not empty');
  await expect(fs.readFile(Uri.parse('https://example.com/workspace/a'))).rejects.toMatchObject({
    code: 'Unavailable',
  });
  expect(await findFiles('**')).toEqual([at('a'), at('b/c')]);
});

test('a watcher reports the matching files of the workspace until it is disposed', async () => {
  const { fs, write, createFileSystemWatcher } = await workspaceWith({});
  const watcher = createFileSystemWatcher('**/*.yaml');
  const seen: string[] = [];
  for (const event of ['onDidCreate', 'onDidChange', 'onDidDelete'] as const)
    watcher[event](({ path }) => seen.push(`${event} ${path}`));
  for (const name of ['a/x.yaml', 'a/x.yaml', 'a/x.txt', '../storage/x.yaml']) await write(name, '');
  await fs.rename(at('a'), at('b'));
  watcher.dispose();
  await write('late.yaml', '');
  expect(seen).toEqual([
    'onDidCreate /workspace/a/x.yaml',
    'onDidChange /workspace/a/x.yaml',
    'onDidDelete /workspace/a/x.yaml',
    'onDidCreate /workspace/b/x.yaml',
  ]);
});

test('a document saves its edits without a key, follows its file, and closes with it', async () => {
  const name = '100% #1?.yaml';
  const { fs, applyEdit, openTextDocument, read, write, warnings } = await workspaceWith({ [name]: 'b' });
  const edit = new WorkspaceEdit();
  edit.set(at(name), typed('a'));
  expect(await applyEdit(edit)).toBe(true);
  await expect.poll(() => read(name)).toBe('ab');
  const document = await openTextDocument(at(name));
  await write(name, 'c');
  await expect.poll(() => document.getText()).toBe('c');
  await fs.delete(at(name));
  await expect.poll(() => document.isClosed).toBe(true);
  expect(warnings).toEqual([]);
});

test('keeps both versions of a file that changes during an edit', async () => {
  const { openTextDocument, read, write, warnings } = await workspaceWith({ 'a.yaml': '' });
  (await openTextDocument(at('a.yaml'))).edit(typed('mine'));
  await write('a.yaml', 'theirs');
  await expect.poll(() => read('a.yaml')).toBe('mine');
  expect(await read('a-other.yaml')).toBe('theirs');
  expect(warnings).toHaveLength(1);
});

test('a provided document follows its provider, and an edit that includes it changes no document', async () => {
  const { registerTextDocumentContentProvider, openTextDocument, applyEdit } = await workspaceWith({ a: 'kept' });
  const [uri, changes, texts] = [Uri.parse('report:/one'), new EventEmitter<Uri>(), ['first', 'second']];
  registerTextDocumentContentProvider('report', {
    onDidChange: changes.event,
    provideTextDocumentContent: () => texts.shift(),
  });
  const document = await openTextDocument(uri);
  const edit = new WorkspaceEdit();
  for (const each of [at('a'), uri]) edit.set(each, typed('x'));
  expect([await applyEdit(edit), document.getText(), (await openTextDocument(at('a'))).getText()]).toEqual([
    false,
    'first',
    'kept',
  ]);
  changes.fire(uri);
  await expect.poll(() => document.getText()).toBe('second');
});

test('a new manifest becomes a file once, and replaces no other file', async () => {
  const { openTextDocument } = await workspaceWith({ 'manifest.yaml': 'mine' });
  const open = async () => (await openTextDocument({ language: 'yaml', content: 'sample' })).uri.path;
  expect([await open(), await open()]).toEqual(['/workspace/manifest-2.yaml', '/workspace/manifest-2.yaml']);
});
