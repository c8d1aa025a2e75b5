// The namespace `languages` of VS Code's API: it keeps the extension's diagnostics and providers, and asks them for the
// editor.
import type * as api from 'vscode';
import type { Documents } from '../files/documents.ts';
import { Disposable, EventEmitter, Uri } from '../values/api-values.ts';
import { matchesGlob } from '../../../lab-cluster/base/text/glob.ts';
import type { TextDocument } from '../values/text-document.ts';

interface Providers {
  readonly lenses: api.CodeLensProvider;
  readonly actions: api.CodeActionProvider;
  readonly hover: api.HoverProvider;
  readonly completion: api.CompletionItemProvider;
  readonly definition: api.DefinitionProvider;
  readonly references: api.ReferenceProvider;
  readonly symbols: api.DocumentSymbolProvider;
  readonly rename: api.RenameProvider;
}

type Feature = keyof Providers;

export class Languages {
  readonly #documents: Documents;
  readonly #providers = new Set<{
    readonly feature: Feature;
    readonly selector: api.DocumentSelector;
    readonly provider: unknown;
  }>();
  readonly #collections = new Set<Map<string, readonly api.Diagnostic[]>>();
  readonly #diagnosticChanges = new EventEmitter<string>();
  readonly #lensChanges = new EventEmitter<void>();

  constructor(documents: Documents) {
    this.#documents = documents;
  }

  /** Gives the Uri as text. */
  readonly onDidChangeDiagnostics = this.#diagnosticChanges.event;
  readonly onDidChangeLenses = this.#lensChanges.event;

  /** By the Uri as text. A file has one entry for each collection. */
  get allDiagnostics(): readonly (readonly [string, readonly api.Diagnostic[]])[] {
    return [...this.#collections].flatMap((collection) => [...collection]);
  }

  /** The answers of all providers that serve the document. */
  async ask<Name extends Feature, Answer>(
    feature: Name,
    document: TextDocument,
    question: (provider: Providers[Name], document: api.TextDocument) => api.ProviderResult<Answer>,
  ): Promise<Answer[]> {
    const serving = [...this.#providers].filter(
      (each) => each.feature === feature && match(each.selector, document) > 0,
    );
    const answers = await Promise.all(
      serving.map(async ({ provider }) =>
        question(provider as Providers[Name], document as unknown as api.TextDocument),
      ),
    );
    return answers.filter((answer) => answer !== undefined && answer !== null);
  }

  readonly api = {
    match,
    registerCodeLensProvider: (selector: api.DocumentSelector, provider: api.CodeLensProvider): Disposable => {
      const parts = [
        this.#registrar('lenses')(selector, provider),
        provider.onDidChangeCodeLenses?.(() => this.#lensChanges.fire()),
      ];
      this.#lensChanges.fire();
      return new Disposable(() => parts.forEach((part) => part?.dispose()));
    },
    registerCodeActionsProvider: this.#registrar('actions'),
    registerHoverProvider: this.#registrar('hover'),
    registerCompletionItemProvider: this.#registrar('completion'),
    registerDefinitionProvider: this.#registrar('definition'),
    registerReferenceProvider: this.#registrar('references'),
    registerDocumentSymbolProvider: this.#registrar('symbols'),
    registerRenameProvider: this.#registrar('rename'),
    setTextDocumentLanguage: async (document: TextDocument, languageId: string): Promise<TextDocument> => {
      this.#documents.setLanguage(document, languageId);
      return document;
    },
    onDidChangeDiagnostics: (listener: (change: { readonly uris: readonly Uri[] }) => void): api.Disposable =>
      this.onDidChangeDiagnostics((uri) => listener({ uris: [Uri.parse(uri)] })),
    getDiagnostics: (uri: Uri): api.Diagnostic[] =>
      [...this.#collections].flatMap((collection) => collection.get(String(uri)) ?? []),
    createDiagnosticCollection: (_name?: string) => {
      const collection = new Map<string, readonly api.Diagnostic[]>();
      this.#collections.add(collection);
      const set = (uri: Uri | string, diagnostics: readonly api.Diagnostic[] = []): void => {
        if (diagnostics.length > 0) collection.set(String(uri), diagnostics);
        else if (!collection.delete(String(uri))) return;
        this.#diagnosticChanges.fire(String(uri));
      };
      const clear = (): void => [...collection.keys()].forEach((uri) => set(uri));
      const dispose = (): void => {
        clear();
        this.#collections.delete(collection);
      };
      return { set, delete: (uri: Uri) => set(uri), clear, dispose };
    },
  };

  #registrar<Name extends Feature>(feature: Name) {
    return (selector: api.DocumentSelector, provider: Providers[Name], ..._options: readonly unknown[]): Disposable => {
      const entry = { feature, selector, provider };
      this.#providers.add(entry);
      return new Disposable(() => this.#providers.delete(entry));
    };
  }
}

function match(selector: api.DocumentSelector, { languageId, uri }: Pick<TextDocument, 'languageId' | 'uri'>): number {
  const filters = [selector]
    .flat()
    .map((filter): api.DocumentFilter => (typeof filter === 'string' ? { language: filter } : filter));
  const fits = ({ language = languageId, scheme = uri.scheme, pattern = '**' }: api.DocumentFilter): boolean =>
    language === languageId && scheme === uri.scheme && typeof pattern === 'string' && matchesGlob(pattern, uri.path);
  return filters.some(fits) ? 10 : 0;
}
