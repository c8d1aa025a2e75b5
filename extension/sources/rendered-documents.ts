// The read-only document with the objects that a chart or an overlay gives. It follows the files, and its fields lead
// back to them.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { rangeIn } from '../editor/field-help.ts';
import { failurePlace, lastParts, titleOf, valuesText } from './file-names.ts';
import { anchorOf, type OpenSources } from './open-sources.ts';
import type { App } from '../app.ts';
import type { Membership, Question, SpotHelp } from './source-protocol.ts';
import { locationOf, renderedScheme, unsavedTexts } from './uris.ts';

const rendered = [{ scheme: renderedScheme }];
/** A longer message would not fit in the heading. The underline has all of it. */
const maxMessage = 200;

interface Shown {
  /** Always two lines, so that the objects do not move when an error comes or goes. */
  readonly heading: string;
  /** The last valid text, and the question that gave it. */
  readonly valid: { readonly text: string; readonly question: Question } | undefined;
  readonly isStale: boolean;
}

export class RenderedDocuments implements vscode.Disposable {
  readonly #app: App;
  readonly #open: OpenSources;
  readonly #shown = new Map<string, Shown>();
  /** The first line of each document that its next update changes. */
  readonly #changedLines = new Map<string, number>();
  /** It exists while a text is stale. */
  #dimming: vscode.TextEditorDecorationType | undefined;
  readonly #subscriptions: vscode.Disposable;

  constructor(app: App, open: OpenSources, renderAgain: (uri: vscode.Uri) => void) {
    this.#app = app;
    this.#open = open;
    this.#subscriptions = vscode.Disposable.from(
      open.onCheck(() => open.documents.forEach(({ uri }) => uri.scheme === renderedScheme && renderAgain(uri))),
      vscode.workspace.onDidChangeTextDocument(
        ({ document }) => document.uri.scheme === renderedScheme && this.#present(document),
      ),
      vscode.workspace.onDidCloseTextDocument(({ uri }) => this.#shown.delete(String(uri))),
      vscode.languages.registerHoverProvider(rendered, {
        provideHover: (document, position) => this.#hover(document, position),
      }),
      vscode.languages.registerDefinitionProvider(rendered, {
        provideDefinition: async (document, position) =>
          (await this.#help(document, position))?.spots.slice(0, 1).map(locationOf),
      }),
    );
  }

  /**
   * Opens it beside the file, which keeps the focus. All files of a chart share one, except the values files that go on
   * top.
   */
  async show({ source, home }: Membership): Promise<void> {
    const query = (source.type === 'chart' ? source.valueFiles[0] : undefined) ?? home;
    const path = `/${lastParts(query, 1).replace(/\.ya?ml$/, '')} (rendered).yaml`;
    const document = await vscode.workspace.openTextDocument(vscode.Uri.from({ scheme: renderedScheme, path, query }));
    const earlier = vscode.window.visibleTextEditors.find((editor) => editor.document.uri.scheme === renderedScheme);
    const viewColumn = earlier?.viewColumn ?? (await this.#app.columns.besideFiles());
    await vscode.window.showTextDocument(document, { viewColumn, preserveFocus: true, preview: false });
  }

  async textOf(uri: vscode.Uri): Promise<string> {
    const document = this.#open.documents.find((each) => String(each.uri) === String(uri));
    const member = (document && this.#open.memberOf(document)) ?? (await this.#open.membershipOf(anchorOf(uri)));
    if (member === undefined) return `# ${lastParts(anchorOf(uri), 2)} is no longer part of a chart or an overlay.\n`;
    const question = { target: this.#open.planOf(member).target, unsaved: unsavedTexts() };
    const { source } = question.target;
    const answer = await this.#app.reader.call('renderSource', question);
    const before = this.#shown.get(String(uri))?.valid;
    const valid = typeof answer === 'string' ? { text: answer, question } : before;
    const lines =
      typeof answer === 'string'
        ? [
            [titleOf(question.target), valuesText(source)].filter(Boolean).join(': '),
            'Hover over a field for its origin.',
          ]
        : [
            `${valid === undefined ? 'No objects' : 'OUT OF DATE'}: ${failurePlace(source, answer)} has an error.`,
            answer.message.replace(/\s+/g, ' ').slice(0, maxMessage),
          ];
    const heading = lines.map((line) => `# ${line}\n`).join('');
    this.#shown.set(String(uri), { heading, valid, isStale: typeof answer !== 'string' });
    if (before !== undefined && valid !== undefined && before.text !== valid.text)
      this.#changedLines.set(String(uri), lines.length + firstChangedLine(before.text, valid.text));
    return heading + (valid?.text ?? '');
  }

  dispose(): void {
    this.#dimming?.dispose();
    this.#subscriptions.dispose();
  }

  /** Scrolls to what the user's edit has changed, and dims a stale text, because its heading may be out of sight. */
  #present(document: vscode.TextDocument): void {
    const line = this.#changedLines.get(String(document.uri));
    this.#changedLines.delete(String(document.uri));
    this.#dimming?.dispose();
    this.#dimming = undefined;
    for (const editor of vscode.window.visibleTextEditors) {
      if (editor.document === document && line !== undefined)
        editor.revealRange(new vscode.Range(line, 0, line, 0), vscode.TextEditorRevealType.InCenterIfOutsideViewport);
      if (this.#shown.get(String(editor.document.uri))?.isStale !== true) continue;
      this.#dimming ??= vscode.window.createTextEditorDecorationType({ opacity: '0.5' });
      editor.setDecorations(this.#dimming, [new vscode.Range(2, 0, editor.document.lineCount - 1, 0)]);
    }
  }

  async #help(document: vscode.TextDocument, position: vscode.Position): Promise<SpotHelp | undefined> {
    const { heading = '', valid, isStale } = this.#shown.get(String(document.uri)) ?? {};
    const offset = document.offsetAt(position) - heading.length;
    if (valid === undefined || offset < 0) return undefined;
    const markdown = 'This text is out of date. Fix the error named in its first line.';
    if (isStale === true) return { markdown, start: offset + heading.length, end: offset + heading.length, spots: [] };
    const help = await this.#app.reader.call('helpInRendered', { ...valid.question, offset });
    return help === null ? undefined : { ...help, start: help.start + heading.length, end: help.end + heading.length };
  }

  async #hover(document: vscode.TextDocument, position: vscode.Position): Promise<vscode.Hover | undefined> {
    const help = await this.#help(document, position);
    if (help === undefined) return undefined;
    const markdown = withLinks(help);
    return new vscode.Hover(new vscode.MarkdownString(markdown), rangeIn(document, help));
  }
}

/** Each `values.yaml, line 7` in the text becomes a link. */
function withLinks({ markdown, spots }: SpotHelp): string {
  return markdown.replace(/`([^`]*)`/g, (span, text: string) => {
    const spot = spots.find(({ path, start }) =>
      `${path}, line ${start[0] + 1}`.endsWith(`/${text.replace(/^(?:\.\.\/)+/, '')}`),
    );
    if (spot === undefined) return span;
    const address = String(host.uriOf(spot.path)).replaceAll('(', '%28').replaceAll(')', '%29');
    const name = text.replace(/[^\w ,./-]|_/g, (sign) => (sign > '~' ? sign : `\\${sign}`));
    return `[${name}](${address}#L${spot.start[0] + 1},${spot.start[1] + 1})`;
  });
}

/** Counted from 0. */
function firstChangedLine(before: string, after: string): number {
  const [earlier, lines] = [before.split('\n'), after.split('\n')];
  const index = lines.findIndex((line, at) => line !== earlier[at]);
  return index < 0 ? lines.length - 1 : index;
}
