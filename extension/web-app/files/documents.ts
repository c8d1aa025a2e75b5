// The open documents of the page. Those of files are saved shortly after each edit, and follow changes of their file.
import type * as api from 'vscode';
import { decodeText, EncodingError } from '../../../lab-cluster/base/text/file-text.ts';
import { textOf } from '../../lab/errors.ts';
import {
  Disposable,
  EndOfLine,
  EventEmitter,
  NO_CANCELLATION,
  Range,
  TextDocumentSaveReason,
  Uri,
  type WorkspaceEdit,
} from '../values/api-values.ts';
import { type DocumentChange, TextDocument } from '../values/text-document.ts';
import type { FileSystem } from './file-system.ts';
import { languageOf, nameOf, WORKSPACE } from './paths.ts';

const SAVE_DELAY_MS = 150;

export interface NewDocument {
  readonly language?: string;
  readonly content?: string;
}

export class Documents {
  readonly #files: FileSystem;
  readonly #warn: (text: string) => void;
  readonly #open = new Map<string, TextDocument>();
  /** What each document has read or written last. */
  readonly #savedTexts = new WeakMap<TextDocument, string>();
  readonly #contents = new Map<string, api.TextDocumentContentProvider>();
  readonly #opened = new EventEmitter<TextDocument>();
  readonly #changed = new EventEmitter<DocumentChange>();
  readonly #closed = new EventEmitter<TextDocument>();
  readonly #willSave = new EventEmitter<{ readonly document: TextDocument; readonly reason: number }>();
  readonly #saved = new EventEmitter<TextDocument>();
  #untitled = 0;
  #isSavePlanned = false;

  constructor(files: FileSystem, warn: (text: string) => void) {
    this.#files = files;
    this.#warn = warn;
    files.onDidChange((uri) => void this.#reload(uri));
    this.#changed.event(({ document }) => {
      if (!document.isDirty || this.#isSavePlanned) return;
      this.#isSavePlanned = true;
      setTimeout(() => this.saveFiles(), SAVE_DELAY_MS);
    });
  }

  get all(): readonly TextDocument[] {
    return [...this.#open.values()];
  }

  isEditable({ uri, isUntitled }: TextDocument): boolean {
    return isUntitled || this.#files.isWritable(uri);
  }

  async open(source: Uri | NewDocument): Promise<TextDocument> {
    if (!(source instanceof Uri)) return this.#create(source);
    const key = String(source);
    const text = this.#open.get(key)?.getText() ?? (await this.#read(source));
    return this.#open.get(key) ?? this.#add(source, languageOf(source), text);
  }

  /**
   * Opens an unsaved text from before a reload, without reading the file. A document that the user has changed since
   * keeps its text.
   */
  restore(uri: Uri, text: string): TextDocument {
    const document = this.#open.get(String(uri)) ?? this.#add(uri, languageOf(uri), '');
    if (!document.isDirty) document.edit([{ range: new Range(0, 0, document.lineCount, 0), newText: text }]);
    return document;
  }

  /** Discards unsaved changes. */
  close(document: TextDocument): void {
    if (document.isClosed) return;
    document.isDirty = false;
    document.isClosed = true;
    this.#open.delete(String(document.uri));
    this.#closed.fire(document);
  }

  /** As in VS Code, listeners see the document close and open again. */
  setLanguage(document: TextDocument, languageId: string): void {
    this.#closed.fire(document);
    this.#opened.fire(Object.assign(document, { languageId }));
  }

  /** The files have the edits when this returns. An object of the cluster is saved only on request. */
  saveFiles(): void {
    this.#isSavePlanned = false;
    for (const each of this.all)
      if (each.isDirty && each.uri.scheme === 'file') void this.#save(each, TextDocumentSaveReason.AfterDelay);
  }

  readonly workspace = {
    openTextDocument: (source: Uri | NewDocument) => this.open(source),
    onDidOpenTextDocument: this.#opened.event,
    onDidChangeTextDocument: this.#changed.event,
    onDidCloseTextDocument: this.#closed.event,
    onWillSaveTextDocument: this.#willSave.event,
    onDidSaveTextDocument: this.#saved.event,
    applyEdit: async ({ edits }: WorkspaceEdit): Promise<boolean> => {
      const documents = await Promise.all([...edits.keys()].map((uri) => this.open(Uri.parse(uri)))).catch(
        () => undefined,
      );
      if (!documents?.every((document) => this.isEditable(document))) return false;
      for (const document of documents) document.edit(edits.get(String(document.uri)) ?? []);
      return true;
    },
    registerTextDocumentContentProvider: (scheme: string, provider: api.TextDocumentContentProvider): Disposable => {
      this.#contents.set(scheme, provider);
      const subscription = provider.onDidChange?.((uri) => void this.#reload(uri));
      return new Disposable(() => {
        subscription?.dispose();
        this.#contents.delete(scheme);
      });
    },
  };

  /** A new manifest becomes a file of the playground, so that it survives a reload. */
  async #create({ language = 'plaintext', content = '' }: NewDocument): Promise<TextDocument> {
    if (language !== 'yaml')
      return this.#add(Uri.from({ scheme: 'untitled', path: `Untitled-${++this.#untitled}` }), language, content);
    const { saved } = this.#files;
    const bytes = new TextEncoder().encode(content);
    const path =
      saved.filesBelow(WORKSPACE).find((each) => this.#files.hasContent(each, bytes)) ??
      saved.freePath(`${WORKSPACE}/manifest.yaml`);
    saved.write(path, bytes);
    return this.open(Uri.file(path));
  }

  #add(uri: Uri, language: string, text: string): TextDocument {
    const document = new TextDocument(uri, language, text, EndOfLine.LF, {
      changed: (change) => this.#changed.fire(change),
      save: (each) => this.#save(each, TextDocumentSaveReason.Manual),
    });
    this.#open.set(String(uri), document);
    this.#savedTexts.set(document, text);
    this.#opened.fire(document);
    return document;
  }

  async #save(document: TextDocument, reason: number): Promise<boolean> {
    const { uri, version } = document;
    if (!this.#files.isWritable(uri)) return false;
    this.#willSave.fire({ document, reason });
    try {
      this.#savedTexts.set(document, document.getText());
      await this.#files.fs.writeFile(uri, new TextEncoder().encode(document.getText()));
    } catch (error) {
      this.#warn(`${nameOf(uri.path)} was not saved: ${textOf(error)}`);
      return false;
    }
    document.isDirty = document.version !== version;
    this.#changed.fire({ document, contentChanges: [] });
    this.#saved.fire(document);
    return true;
  }

  async #read(uri: Uri): Promise<string> {
    const provider = this.#contents.get(uri.scheme);
    if (provider !== undefined) return (await provider.provideTextDocumentContent(uri, NO_CANCELLATION)) ?? '';
    try {
      return decodeText(await this.#files.fs.readFile(uri), uri.path);
    } catch (error) {
      if (!(error instanceof EncodingError)) throw error;
      throw new Error(`${nameOf(uri.path)} cannot be opened, because ${error.reason}.`);
    }
  }

  async #reload(uri: Uri): Promise<void> {
    const document = this.#open.get(String(uri));
    const isFile = uri.scheme === 'file';
    // A provider takes each read for the new base of the user's edit.
    if (document === undefined || (document.isDirty && !isFile)) return;
    const text = await this.#read(uri).catch(() => undefined);
    if (text === undefined) {
      if (isFile && !document.isDirty) this.close(document);
      return;
    }
    const isNew = text !== this.#savedTexts.get(document) && text !== document.getText();
    this.#savedTexts.set(document, text);
    if (!document.isDirty) document.reload(text);
    else if (isFile && isNew) this.#files.keepOtherVersion(uri.path, new TextEncoder().encode(text));
  }
}
