// Opens, saves, reloads and closes documents: those of files, of content providers and of file system providers.
import { readFileSync } from 'node:fs';
import type * as api from 'vscode';
import type { Files } from './files.ts';
import { later, type Screen } from './screen.ts';
import { type DocumentChange, TextDocument } from '../../web-app/values/text-document.ts';
import {
  Disposable,
  EndOfLine,
  EventEmitter,
  NO_CANCELLATION,
  TextDocumentSaveReason,
  Uri,
  type WorkspaceEdit,
} from './values.ts';

export class Documents {
  /** That of a text without a line break. On Windows it is CRLF. */
  defaultEol = EndOfLine.LF;
  /** How long other extensions work before each save, for example to format the file. */
  participantMs = 0;
  readonly opened = new EventEmitter<TextDocument>();
  readonly changed = new EventEmitter<DocumentChange>();
  readonly closed = new EventEmitter<TextDocument>();
  readonly willSave = new EventEmitter<{ readonly document: TextDocument; readonly reason: number }>();
  readonly saved = new EventEmitter<TextDocument>();
  readonly fileSystems = new Map<string, api.FileSystemProvider>();
  readonly #contents = new Map<string, api.TextDocumentContentProvider>();
  readonly #open = new Map<string, TextDocument>();
  /** The time of each provided file when it was last read. */
  readonly #readMs = new Map<string, number>();
  /** The documents whose save waits for its participants. */
  readonly #preparing = new Set<TextDocument>();
  readonly #screen: Screen;
  readonly #files: Files;
  #untitled = 0;

  constructor(screen: Screen, files: Files) {
    this.#screen = screen;
    this.#files = files;
    files.changes.event(({ change, uri }) => change === 'changed' && this.#reload(uri));
  }

  get all(): readonly TextDocument[] {
    return [...this.#open.values()];
  }

  find(uri: Uri): TextDocument | undefined {
    return this.#open.get(String(uri));
  }

  async open(source: Uri | { readonly language: string; readonly content: string }): Promise<TextDocument> {
    if (!(source instanceof Uri))
      return this.#add(
        Uri.from({ scheme: 'untitled', path: `Untitled-${++this.#untitled}` }),
        source.language,
        source.content,
      );
    const text = this.find(source)?.getText() ?? (await later(() => this.#read(source)));
    return this.find(source) ?? this.#add(source, languageOf(source), text);
  }

  /** Opens an unsaved text from before a reload. VS Code doesn't read the file for that. */
  restore(uri: Uri, text: string): TextDocument {
    return Object.assign(this.#add(uri, languageOf(uri), text), { isDirty: true });
  }

  close(document: TextDocument): void {
    document.isClosed = true;
    this.#open.delete(String(document.uri));
    this.closed.fire(document);
  }

  async save(document: TextDocument, reason = TextDocumentSaveReason.Manual): Promise<boolean> {
    const { uri } = document;
    // Like VS Code, which takes a second save for a recursive call of a participant.
    if (this.#preparing.has(document)) return later(() => false);
    this.#preparing.add(document);
    await later(() => this.willSave.fire({ document, reason }));
    if (this.participantMs > 0) await new Promise((resolve) => setTimeout(resolve, this.participantMs));
    this.#preparing.delete(document);
    const content = Buffer.from(document.getText());
    try {
      const provider = this.fileSystems.get(uri.scheme);
      if (provider === undefined) this.#files.write(uri, content);
      else await provider.writeFile(uri, content, { create: true, overwrite: true });
    } catch (error) {
      this.#screen.show(`not saved: ${(error as Error).message}`);
      return false;
    }
    document.isDirty = false;
    this.changed.fire({ document, contentChanges: [] });
    this.saved.fire(document);
    return true;
  }

  readonly workspace = {
    openTextDocument: this.open.bind(this),
    applyEdit: ({ edits }: WorkspaceEdit) =>
      later(() => {
        for (const [uri, changes] of edits) this.#open.get(uri)?.edit(changes);
        return true;
      }),
    registerTextDocumentContentProvider: (scheme: string, provider: api.TextDocumentContentProvider) => {
      const subscription = provider.onDidChange?.((uri) => void this.#reload(uri));
      return Disposable.from(
        this.#screen.register(this.#contents, scheme, provider),
        ...(subscription ? [subscription] : []),
      );
    },
    registerFileSystemProvider: (scheme: string, provider: api.FileSystemProvider) =>
      Disposable.from(
        this.#screen.register(this.fileSystems, scheme, provider),
        provider.onDidChangeFile((changes) => changes.forEach(({ uri }) => void this.#reloadIfNewer(provider, uri))),
      ),
  };

  #add(uri: Uri, language: string, text: string): TextDocument {
    const owner = {
      changed: (change: DocumentChange) => this.changed.fire(change),
      save: (each: TextDocument) => this.save(each),
    };
    const document = new TextDocument(uri, language, text, this.defaultEol, owner);
    this.#open.set(String(uri), document);
    this.opened.fire(document);
    return document;
  }

  async #read(uri: Uri): Promise<string> {
    const [contents, fileSystem] = [this.#contents.get(uri.scheme), this.fileSystems.get(uri.scheme)];
    if (contents !== undefined) return (await contents.provideTextDocumentContent(uri, NO_CANCELLATION)) ?? '';
    if (fileSystem === undefined) return readFileSync(uri.fsPath, 'utf8');
    this.#readMs.set(String(uri), (await fileSystem.stat(uri)).mtime);
    return new TextDecoder().decode(await fileSystem.readFile(uri));
  }

  async #reloadIfNewer(provider: api.FileSystemProvider, uri: Uri): Promise<void> {
    if ((await provider.stat(uri)).mtime > (this.#readMs.get(String(uri)) ?? 0)) await this.#reload(uri);
  }

  /** A document with unsaved changes keeps them, and one that cannot be read keeps its text. */
  async #reload(uri: Uri): Promise<void> {
    const document = this.find(uri);
    if (document === undefined || document.isDirty) return;
    const text = await later(() => this.#read(uri)).catch(() => undefined);
    if (text !== undefined && !document.isDirty) document.reload(text);
  }
}

function languageOf({ path }: Uri): string {
  if (/^\/in the cluster\/.*\.yaml$/.test(path)) return 'kubelab-yaml';
  if (/\/global-storage\/course\/.*\.yaml$/.test(path)) return 'kubelab-lesson-yaml';
  return /\.ya?ml$/.test(path)
    ? 'yaml'
    : path.endsWith('.md')
      ? 'markdown'
      : path.endsWith('.json')
        ? 'json'
        : 'plaintext';
}
