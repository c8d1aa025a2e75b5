// Diagnostics, and the providers of language features. Like VS Code, it asks for CodeLenses shortly after a change, and
// keeps them.
import type * as api from 'vscode';
import type { Documents } from './documents.ts';
import type { Screen } from './screen.ts';
import type { Tabs } from './tabs.ts';
import type { TextDocument } from '../../web-app/values/text-document.ts';
import { CompletionList, Disposable, type Uri, EventEmitter } from './values.ts';

const LENS_DELAY_MS = 250;

type Feature =
  | 'provideCodeLenses'
  | 'provideCodeActions'
  | 'provideHover'
  | 'provideCompletionItems'
  | 'provideDefinition'
  | 'provideReferences'
  | 'provideDocumentSymbols'
  | 'prepareRename'
  | 'provideRenameEdits';
type Provider = Partial<Record<Feature, (document: TextDocument, ...args: unknown[]) => unknown>> &
  Pick<api.CodeLensProvider, 'onDidChangeCodeLenses'> & { resolveCodeAction?(action: api.CodeAction): unknown };
type Selector = readonly api.DocumentFilter[];

export class Languages {
  /** What the editors show. */
  readonly lenses = new WeakMap<TextDocument, readonly api.CodeLens[]>();
  readonly #diagnosticChanges = new EventEmitter<{ readonly uris: readonly Uri[] }>();
  readonly #collections = new Set<Map<string, readonly api.Diagnostic[]>>();
  readonly #providers = new Map<Provider, Selector>();
  readonly #screen: Screen;
  readonly #documents: Documents;
  readonly #tabs: Tabs;
  #timer: NodeJS.Timeout | undefined;
  /** Like VS Code, it drops an answer that comes after the next request. */
  #requests = 0;

  constructor(screen: Screen, documents: Documents, tabs: Tabs) {
    this.#screen = screen;
    this.#documents = documents;
    this.#tabs = tabs;
    documents.changed.event(() => this.#askForLenses());
    tabs.changes.event(() => this.#askForLenses());
  }

  /** The first answer that is not empty. Undefined if no provider serves the document. */
  async ask<Result>(feature: Feature, document: TextDocument, ...args: unknown[]): Promise<Result | undefined> {
    let answer: unknown;
    for (const [provider, selector] of [...this.#providers]) {
      if (!(feature in provider) || this.api.match(selector, document) === 0) continue;
      answer = await provider[feature]?.(document, ...args);
      if (!isEmpty(answer)) break;
    }
    return answer as Result | undefined;
  }

  readonly #register = (selector: Selector, provider: Provider): Disposable => {
    this.#providers.set(provider, selector);
    provider.onDidChangeCodeLenses?.(() => this.#askForLenses());
    return this.#screen.track('language provider', () => this.#providers.delete(provider));
  };

  async resolve(action: api.CodeAction): Promise<void> {
    for (const [provider] of this.#providers) await provider.resolveCodeAction?.(action);
  }

  readonly api = {
    registerCodeLensProvider: this.#register,
    registerCodeActionsProvider: this.#register,
    registerHoverProvider: this.#register,
    registerCompletionItemProvider: this.#register,
    registerDefinitionProvider: this.#register,
    registerReferenceProvider: this.#register,
    registerDocumentSymbolProvider: this.#register,
    registerRenameProvider: this.#register,
    match: (selector: Selector, { languageId, uri }: TextDocument): number =>
      selector.some(
        ({ language = languageId, scheme = uri.scheme }) => language === languageId && scheme === uri.scheme,
      )
        ? 10
        : 0,
    setTextDocumentLanguage: (document: TextDocument, languageId: string): Promise<TextDocument> => {
      this.#screen.show(`the language becomes ${languageId}`);
      this.#documents.closed.fire(document);
      this.#documents.opened.fire(Object.assign(document, { languageId }));
      return Promise.resolve(document);
    },
    onDidChangeDiagnostics: this.#diagnosticChanges.event,
    getDiagnostics: (uri: Uri): readonly api.Diagnostic[] =>
      [...this.#collections].flatMap((each) => each.get(String(uri)) ?? []),
    createDiagnosticCollection: (name: string) => {
      const collection = new Map<string, readonly api.Diagnostic[]>();
      this.#collections.add(collection);
      return Object.assign(
        Disposable.from(this.#screen.track(`diagnostics ${name}`, () => this.#collections.delete(collection))),
        {
          set: (uri: Uri, diagnostics: readonly api.Diagnostic[]) => {
            collection.set(String(uri), diagnostics);
            this.#diagnosticChanges.fire({ uris: [uri] });
          },
          delete: (uri: Uri) => collection.delete(String(uri)) && this.#diagnosticChanges.fire({ uris: [uri] }),
          clear: () => collection.clear(),
        },
      );
    },
  };

  #askForLenses(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      const request = ++this.#requests;
      for (const { document } of this.#tabs.visibleEditors)
        void this.ask<api.CodeLens[]>('provideCodeLenses', document).then(
          (lenses = []) => request === this.#requests && this.lenses.set(document, lenses),
        );
    }, LENS_DELAY_MS);
  }
}

function isEmpty(answer: unknown): boolean {
  const items = answer instanceof CompletionList ? answer.items : answer;
  return items === undefined || items === null || (Array.isArray(items) && items.length === 0);
}
