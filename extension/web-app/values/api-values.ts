// The classes and enums of VS Code's API that hold values and need no window. The page and the stand-in of the tests
// share them.
import type * as api from 'vscode';
import { Uri } from './uri.ts';

export { Uri };

export class Position {
  readonly line: number;
  readonly character: number;

  constructor(line: number, character: number) {
    if (line < 0 || character < 0) throw new Error('Illegal argument: line and character must be non-negative');
    this.line = line;
    this.character = character;
  }

  translate(lines: number, characters: number): Position {
    return new Position(this.line + lines, this.character + characters);
  }

  compareTo(other: Position): number {
    return this.line - other.line || this.character - other.character;
  }
}

export class Range {
  readonly start: Position;
  readonly end: Position;

  constructor(...ends: [Position, Position] | [number, number, number, number]) {
    [this.start, this.end] =
      ends.length === 2 ? ends : [new Position(ends[0], ends[1]), new Position(ends[2], ends[3])];
  }

  get isEmpty(): boolean {
    return this.start.compareTo(this.end) === 0;
  }

  contains(inner: Position | Range): boolean {
    const [start, end] = 'start' in inner ? [inner.start, inner.end] : [inner, inner];
    return this.start.compareTo(start) <= 0 && end.compareTo(this.end) <= 0;
  }
}

export class Selection extends Range {
  get active(): Position {
    return this.end;
  }
}

export class Disposable implements api.Disposable {
  #act: (() => unknown) | undefined;

  constructor(act: () => unknown) {
    this.#act = act;
  }

  static from(...parts: { dispose(): unknown }[]): Disposable {
    return new Disposable(() => parts.forEach((part) => part.dispose()));
  }

  dispose(): void {
    const act = this.#act;
    this.#act = undefined;
    act?.();
  }
}

export class EventEmitter<T> implements api.EventEmitter<T> {
  readonly #listeners = new Set<{ readonly listener: (value: T) => unknown }>();

  readonly event = (listener: (value: T) => unknown): Disposable => {
    const entry = { listener };
    this.#listeners.add(entry);
    return new Disposable(() => this.#listeners.delete(entry));
  };

  fire(value: T): void {
    for (const entry of [...this.#listeners]) if (this.#listeners.has(entry)) entry.listener(value);
  }

  dispose(): void {
    this.#listeners.clear();
  }
}

/** A class whose constructor only stores its arguments under these names. */
export function record<Fields>(...names: readonly (keyof Fields)[]): new (...values: readonly unknown[]) => Fields {
  return class {
    constructor(...values: readonly unknown[]) {
      for (const [index, name] of names.entries())
        if (values[index] !== undefined) Reflect.set(this, name, values[index]);
    }
  } as new () => Fields;
}

export const CodeAction = record<api.CodeAction>('title', 'kind');
export const CodeLens = record<api.CodeLens>('range', 'command');
export const CompletionItem = record<api.CompletionItem>('label', 'kind');
export const CompletionList = record<api.CompletionList>('items', 'isIncomplete');
export const Diagnostic = record<api.Diagnostic>('range', 'message', 'severity');
export const DiagnosticRelatedInformation = record<api.DiagnosticRelatedInformation>('location', 'message');
export const DocumentSymbol = record<api.DocumentSymbol>('name', 'detail', 'kind', 'range', 'selectionRange');
export const Hover = record<{ readonly contents: api.MarkdownString; readonly range: Range }>('contents', 'range');
export const Location = record<api.Location>('uri', 'range');
export const MarkdownString = record<api.MarkdownString>('value');
export const SnippetString = record<api.SnippetString>('value');
export const TabInputTerminal = record<object>();
export const TabInputText = record<api.TabInputText>('uri');
export const TabInputTextDiff = record<api.TabInputTextDiff>('original', 'modified');
export const TabInputWebview = record<api.TabInputWebview>('viewType');
export const TerminalProfile = record<api.TerminalProfile>('options');
export const ThemeColor = record<api.ThemeColor>('id');
export const ThemeIcon = record<api.ThemeIcon>('id', 'color');
export const TreeItem = record<api.TreeItem>('label', 'collapsibleState');

export type Edit = { readonly range: Range; readonly newText: string } | { readonly newEol: number };

export const TextEdit = {
  replace: (range: Range, newText: string): Edit => ({ range, newText }),
  setEndOfLine: (newEol: number): Edit => ({ newEol }),
};

export class WorkspaceEdit {
  readonly edits = new Map<string, readonly Edit[]>();

  set(uri: Uri, edits: readonly Edit[]): void {
    this.edits.set(String(uri), edits);
  }

  replace(uri: Uri, range: Range, newText: string): void {
    this.set(uri, [...(this.edits.get(String(uri)) ?? []), { range, newText }]);
  }
}

export class FileSystemError extends Error {
  readonly code: string;

  constructor(message: string, code = 'Unknown') {
    super(message);
    this.code = code;
  }

  static readonly FileExists = fileError('FileExists');
  static readonly FileIsADirectory = fileError('FileIsADirectory');
  static readonly FileNotADirectory = fileError('FileNotADirectory');
  static readonly FileNotFound = fileError('FileNotFound');
  static readonly NoPermissions = fileError('NoPermissions');
  static readonly Unavailable = fileError('Unavailable');
}

function fileError(code: string): (what: string | Uri) => FileSystemError {
  return (what) => new FileSystemError(`${code}: ${String(what)}`, code);
}

export const NO_CANCELLATION: api.CancellationToken = {
  isCancellationRequested: false,
  onCancellationRequested: new EventEmitter().event,
};

export const CodeActionKind = { QuickFix: { value: 'quickfix' }, SourceFixAll: { value: 'source.fixAll' } };
export const CompletionItemKind = { Class: 6, Property: 9, Value: 11, Snippet: 14, Reference: 17 };
export const DiagnosticSeverity = { Error: 0, Warning: 1, Information: 2 };
export const EndOfLine = { LF: 1, CRLF: 2 };
export const FileChangeType = { Changed: 1 };
export const FileType = { Unknown: 0, File: 1, Directory: 2, SymbolicLink: 64 };
export const ProgressLocation = { Window: 10, Notification: 15 };
export const StatusBarAlignment = { Left: 1 };
export const SymbolKind = { Class: 4 };
export const TerminalLocation = { Panel: 1 };
export const TextDocumentSaveReason = { Manual: 1, AfterDelay: 2 };
export const TextEditorRevealType = { InCenter: 1, InCenterIfOutsideViewport: 2, AtTop: 3 };
export const TextEditorSelectionChangeKind = { Keyboard: 1, Mouse: 2, Command: 3 };
export const TreeItemCollapsibleState = { None: 0, Collapsed: 1, Expanded: 2 };
export const ViewColumn = { Beside: -2, Active: -1, One: 1, Two: 2 };
