// Keeps a reading of every open YAML or JSON document: its manifests and their problems. The worker reads each document
// again after a change.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { lessonYaml } from '../lessons/lesson-languages.ts';
import { jsonFixes } from './json-fixes.ts';
import { isLessonFile } from './lesson-file.ts';
import type { ManifestClient } from './manifest-client.ts';
import type { ReadingAnswer, SentText } from './manifest-protocol.ts';
import type { Problem, Reading, TextChange } from '../../lab-cluster/manifests/validation/manifest-types.ts';
import { liveScheme } from '../../lab-cluster/manifests/validation/live-edit.ts';
import { changedReading } from '../../lab-cluster/manifests/validation/reading-change.ts';
import { needsNoReader } from './foreign-file.ts';

/** Other extensions give the language `helm` to all YAML files in a folder named templates. */
const yamlLanguages = ['yaml', 'helm', lessonYaml];

/** The user's files that may have manifests. Their content decides. */
export function manifestFiles(): readonly vscode.DocumentFilter[] {
  return filesIn([...yamlLanguages, 'json']);
}

/** The same, and the objects of the cluster that are open for editing. */
export function manifestDocuments(): vscode.DocumentSelector {
  return [...manifestFiles(), { scheme: liveScheme }];
}

/** The same without JSON, for features that write YAML. */
export function yamlDocuments(): vscode.DocumentSelector {
  return [...filesIn(yamlLanguages), { scheme: liveScheme }];
}

function filesIn(languages: readonly string[]): readonly vscode.DocumentFilter[] {
  const schemes = new Set([...host.fileSchemes(), 'untitled', 'vscode-remote', 'vscode-vfs']);
  return [...schemes].flatMap((scheme) => languages.map((language) => ({ language, scheme })));
}

/**
 * Most JSON files are not manifests, and some are huge. The worker gets only those with an apiVersion within so many
 * lines.
 */
const jsonHeadLines = 1000;

/** After more edits than this between two readings, the whole text is sent, because it is shorter. */
const maxEdits = 500;

/** Files that say which other files are patches, templates or values. */
const REFERS_TO_FILES = /\/(?:kustomization\.ya?ml|Kustomization|Chart\.yaml)$/;

export interface ReadDocument {
  readonly document: vscode.TextDocument;
  readonly reading: Reading;
}

export interface WarnedDocument {
  readonly document: vscode.TextDocument;
  readonly warnings: readonly Problem[];
}

/** The state of an open document and of its copy in the worker. */
interface TrackedDocument {
  /** Set while a reading is scheduled. */
  timer: ReturnType<typeof setTimeout> | undefined;
  isReading: boolean;
  /** Resolves when the newest reading that has begun is over. */
  done?: Promise<void>;
  /** True if the document changed while it was read. */
  isChanged: boolean;
  /** The document's version after the text that was sent and all `edits`. */
  version: number;
  /** The edits since the text was last sent. Undefined if the whole text must be sent. */
  edits: TextChange[] | undefined;
  /** The newest reading, and the document's version that was read. */
  reading: Reading | undefined;
  readVersion: number;
  /** The warnings about the application, and the document's version that they are for. */
  warned?: { readonly warnings: readonly Problem[]; readonly version: number };
}

export class Manifests implements vscode.Disposable {
  readonly #reader: ManifestClient;
  readonly #tracked = new Map<string, TrackedDocument>();
  readonly #read = new vscode.EventEmitter<ReadDocument>();
  readonly #warned = new vscode.EventEmitter<WarnedDocument>();
  readonly #closed = new vscode.EventEmitter<vscode.Uri>();
  readonly #subscriptions: vscode.Disposable[] = [];

  constructor(reader: ManifestClient) {
    this.#reader = reader;
    this.#subscriptions.push(
      reader.onStart(() => this.start()),
      vscode.workspace.onDidOpenTextDocument((document) => this.#track(document)),
      vscode.workspace.onDidChangeTextDocument((event) => this.#note(event)),
      vscode.workspace.onDidCloseTextDocument((document) => this.#untrack(document)),
      vscode.workspace.onDidSaveTextDocument((document) => {
        if (REFERS_TO_FILES.test(document.uri.path)) this.readAllAgain();
      }),
    );
  }

  /** Fires when a document was read, for the first time or after a change. */
  readonly onDidRead = this.#read.event;
  /**
   * Fires when the warnings about the application have arrived. They follow a reading, and also depend on other files.
   */
  readonly onDidWarn = this.#warned.event;
  readonly onDidClose = this.#closed.event;

  /** Reads the documents that are already open. Call this after all listeners are registered. */
  start(): void {
    for (const document of vscode.workspace.textDocuments) this.#track(document);
  }

  /**
   * The reading of the document's present text, with the warnings once they are known. Undefined until that has been
   * read.
   */
  of(document: vscode.TextDocument): Reading | undefined {
    const tracked = this.#tracked.get(document.uri.toString());
    if (tracked?.readVersion !== document.version) return undefined;
    const { reading, warned } = tracked;
    const hasWarnings = warned?.version === document.version && warned.warnings.length > 0;
    return reading && hasWarnings ? { ...reading, problems: [...reading.problems, ...warned.warnings] } : reading;
  }

  /** Waits for the reading of a document that was just opened or edited. */
  async whenRead(document: vscode.TextDocument): Promise<Reading | undefined> {
    const tracked = this.#tracked.get(document.uri.toString());
    await tracked?.done;
    if (tracked?.timer !== undefined) this.#begin(document, tracked);
    await tracked?.done;
    return this.of(document);
  }

  /** By the last reading, even if the text has changed since. */
  hasManifests(document: vscode.TextDocument): boolean {
    return (this.#tracked.get(document.uri.toString())?.reading?.documents.length ?? 0) > 0;
  }

  /** Also true for a manifest that is too large to be checked, which has only a notice. */
  canApply(document: vscode.TextDocument): boolean {
    const { documents = [], problems = [] } = this.#tracked.get(document.uri.toString())?.reading ?? {};
    return documents.some(({ isTemplate }) => !isTemplate) || problems.length > 0;
  }

  /** For commands that look for a file among the visible ones. A YAML file counts while it is still empty. */
  mayHaveManifests(document: vscode.TextDocument): boolean {
    return (
      vscode.languages.match(manifestFiles(), document) > 0 &&
      (document.languageId !== 'json' || this.canApply(document))
    );
  }

  /** `warnings` are for the document's present text. */
  setWarnings(document: vscode.TextDocument, warnings: readonly Problem[]): void {
    const tracked = this.#tracked.get(document.uri.toString());
    if (tracked === undefined || warnings.length + (tracked.warned?.warnings.length ?? 0) === 0) return;
    tracked.warned = { warnings, version: document.version };
    this.#warned.fire({ document, warnings });
  }

  problemsIn(document: vscode.TextDocument, range: vscode.Range): readonly Problem[] {
    const start = document.offsetAt(range.start);
    const end = document.offsetAt(range.end);
    const problems = (this.of(document)?.problems ?? []).filter(
      (problem) => problem.start <= end && start <= problem.end,
    );
    if (document.languageId !== 'json') return problems;
    return problems.map((problem) => ({ ...problem, fixes: jsonFixes(document.getText(), problem.fixes) }));
  }

  /** The changes of all certain fixes. Empty if the document has changed meanwhile. */
  async fixAll(document: vscode.TextDocument): Promise<readonly TextChange[]> {
    const [text, { version }] = [document.getText(), document];
    const changes = await this.#reader.call('fixAll', {
      file: document.uri.toString(),
      text,
      isJson: document.languageId === 'json',
    });
    return version === document.version ? changes : [];
  }

  /** Reads the documents with custom resources again, because a definition has changed. */
  readCustomAgain(): void {
    for (const document of vscode.workspace.textDocuments) {
      const tracked = this.#tracked.get(document.uri.toString());
      const isCustom = tracked?.reading?.documents.some(({ customTypes }) => customTypes !== undefined) === true;
      if (tracked !== undefined && (isCustom || tracked.isReading)) this.#schedule(document, tracked);
    }
  }

  dispose(): void {
    for (const { timer } of this.#tracked.values()) clearTimeout(timer);
    vscode.Disposable.from(...this.#subscriptions, this.#read, this.#warned, this.#closed).dispose();
  }

  readAllAgain(): void {
    for (const document of vscode.workspace.textDocuments) {
      const tracked = this.#tracked.get(document.uri.toString());
      if (tracked === undefined) continue;
      tracked.edits = undefined;
      this.#schedule(document, tracked);
    }
  }

  #track(document: vscode.TextDocument): void {
    if (vscode.languages.match(manifestDocuments(), document) === 0 || isLessonFile(document)) return;
    if (
      document.languageId === 'json' &&
      !document.getText(new vscode.Range(0, 0, jsonHeadLines, 0)).includes('"apiVersion"')
    )
      return;
    const key = document.uri.toString();
    if (this.#tracked.has(key) || needsNoReader(this.#reader, document)) return;
    const tracked: TrackedDocument = {
      timer: undefined,
      isReading: false,
      isChanged: false,
      version: document.version,
      edits: undefined,
      reading: undefined,
      readVersion: -1,
    };
    this.#tracked.set(key, tracked);
    this.#schedule(document, tracked);
  }

  #note({ document, contentChanges }: vscode.TextDocumentChangeEvent): void {
    const tracked = this.#tracked.get(document.uri.toString());
    // Any other file may just have become a manifest.
    if (tracked === undefined) return this.#track(document);
    // VS Code also fires this event when a document is saved.
    if (tracked.version === document.version) return;
    const isNext = document.version === tracked.version + 1 && contentChanges.length > 0;
    tracked.version = document.version;
    if (isNext)
      tracked.edits?.push(
        ...contentChanges.map(({ rangeOffset, rangeLength, text }) => ({
          start: rangeOffset,
          end: rangeOffset + rangeLength,
          text,
        })),
      );
    // A new line ending changes every offset, and VS Code reports it without a content change.
    if (!isNext || (tracked.edits?.length ?? 0) > maxEdits) tracked.edits = undefined;
    this.#schedule(document, tracked);
  }

  /**
   * Starts a reading without a delay. If the document changes during a reading, that is cancelled, and the next one
   * includes all edits.
   */
  #schedule(document: vscode.TextDocument, tracked: TrackedDocument): void {
    if (tracked.isReading) {
      if (!tracked.isChanged) this.#reader.call('cancel', { file: document.uri.toString() }).catch(() => undefined);
      tracked.isChanged = true;
      return;
    }
    clearTimeout(tracked.timer);
    tracked.timer = setTimeout(() => this.#begin(document, tracked), 0);
  }

  #begin(document: vscode.TextDocument, tracked: TrackedDocument): void {
    clearTimeout(tracked.timer);
    tracked.timer = undefined;
    tracked.done = this.#readNow(document, tracked);
  }

  async #readNow(document: vscode.TextDocument, tracked: TrackedDocument): Promise<void> {
    if (document.isClosed) return;
    const key = document.uri.toString();
    const { version } = tracked;
    tracked.isReading = true;
    tracked.isChanged = false;
    try {
      const answer = JSON.parse(
        await this.#reader.call('read', { file: key, text: takeText(document, tracked) }),
      ) as ReadingAnswer;
      this.#take(tracked, answer, version);
      // If the document has changed meanwhile, the next reading is already scheduled.
      if (document.isClosed || document.version !== version || tracked.reading === undefined) return;
      this.#read.fire({ document, reading: tracked.reading });
    } catch {
      // The worker crashed. The next reading starts it again, and until then the last result stays visible.
      tracked.edits = undefined;
    } finally {
      tracked.isReading = false;
      if (tracked.isChanged) this.#schedule(document, tracked);
    }
  }

  #take(tracked: TrackedDocument, answer: ReadingAnswer, version: number): void {
    const reading =
      answer === 'lost'
        ? undefined
        : 'reading' in answer
          ? answer.reading
          : tracked.reading && changedReading(tracked.reading, answer.change);
    tracked.reading = reading;
    tracked.readVersion = version;
    if (reading !== undefined) return;
    tracked.edits = undefined;
    tracked.isChanged = true;
  }

  #untrack(document: vscode.TextDocument): void {
    const key = document.uri.toString();
    const tracked = this.#tracked.get(key);
    if (tracked === undefined) return;
    clearTimeout(tracked.timer);
    this.#tracked.delete(key);
    this.#reader.call('forget', { file: key }).catch(() => undefined);
    this.#closed.fire(document.uri);
  }
}

/** Returns the text to send, and starts a new list of edits. */
function takeText(document: vscode.TextDocument, tracked: TrackedDocument): SentText {
  const { edits } = tracked;
  tracked.edits = [];
  if (edits === undefined) return { whole: document.getText() };
  return { edits, length: document.offsetAt(document.lineAt(document.lineCount - 1).range.end) };
}
