// Hover, completion and Go to Definition for manifests. The manifest worker computes them. This file adds the objects
// of the workspace and the cluster when the worker needs them.
import { vscode } from '../vscode.ts';
import type { ObjectList } from '../../lab-cluster/index.ts';
import { isFailure } from '../../lab-cluster/clients/kubectl/kube-api.ts';
import { collectionPath, storedResources } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { JsonMap } from '../../lab-cluster/clients/kubectl/values.ts';
import { maxCheckedCharacters } from '../../lab-cluster/clients/kubectl/yaml-text.ts';
import type { ExplainedField } from '../../lab-cluster/manifests/fields/field-types.ts';
import type { Definition } from '../../lab-cluster/manifests/validation/assist/definition.ts';
import type { Offer } from '../../lab-cluster/manifests/validation/assist/offers.ts';
import type { Range } from '../../lab-cluster/manifests/validation/field-ranges.ts';
import type { App } from '../app.ts';
import { readUserImages } from '../lab/user-images.ts';
import { CustomKinds } from './custom-kinds.ts';
import { hoverParts } from './field-hover.ts';
import { liveUri } from './live-files.ts';
import type { Answer, Position } from './manifest-protocol.ts';
import { yamlDocuments } from './manifests.ts';
import { isLessonFile } from './lesson-file.ts';
import type { WorkspaceFiles } from './workspace-files.ts';
import { needsNoReader } from './foreign-file.ts';

/** Completion lists this many objects of each kind in the cluster. */
const maxListed = 1000;

const itemKinds: Readonly<Record<Offer['type'], vscode.CompletionItemKind>> = {
  field: vscode.CompletionItemKind.Property,
  value: vscode.CompletionItemKind.Value,
  reference: vscode.CompletionItemKind.Reference,
  kind: vscode.CompletionItemKind.Class,
  snippet: vscode.CompletionItemKind.Snippet,
};

export function createFieldHelp(app: App, files: WorkspaceFiles): vscode.Disposable {
  const { reader } = app;
  const sources = { app, files, customKinds: new CustomKinds(app, files) };
  return vscode.Disposable.from(
    sources.customKinds,
    vscode.languages.registerHoverProvider(yamlDocuments(), {
      async provideHover(document, position) {
        const [help, field] = await Promise.all([
          ask(sources, document, position, (question) => reader.call('help', question)),
          explainedAt(app, document, position),
        ]);
        const range = help ?? field;
        return (
          range && new vscode.Hover(hoverParts(document, position, field, help ?? undefined), rangeIn(document, range))
        );
      },
    }),
    vscode.languages.registerCompletionItemProvider(yamlDocuments(), {
      async provideCompletionItems(document, position) {
        if (isLessonFile(document)) return [];
        const [before, offset] = [document.lineAt(position).text, document.offsetAt(position)];
        const found = await ask(sources, document, position, (question) => reader.call('complete', question));
        if (found === undefined) return [];
        // The user may have typed more meanwhile, so the range is relative to the position.
        const range = new vscode.Range(
          position.translate(0, found.start - offset),
          position.translate(0, found.end - offset),
        );
        const items = found.offers.map((offer, index) => completionItem(document, offer, range, index));
        // The tags of an image are offered after its colon.
        return new vscode.CompletionList(items, /\bimage: /.test(before));
      },
    }),
    vscode.languages.registerDefinitionProvider(yamlDocuments(), {
      async provideDefinition(document, position) {
        const found = await ask(sources, document, position, (question) => reader.call('definitions', question));
        return Promise.all((found ?? []).map((definition) => locationOf(app, document, definition)));
      },
    }),
  );
}

async function explainedAt(
  { reader, secrecy }: App,
  document: vscode.TextDocument,
  position: vscode.Position,
): Promise<ExplainedField | undefined> {
  const at = textAt(document, position);
  if (at === undefined || needsNoReader(reader, document)) return undefined;
  const field = await reader.call('explainField', { ...at, file: document.uri.toString() });
  return secrecy.shown('explanations', field ?? undefined);
}

/** Undefined for a file that is too large. */
function textAt(
  document: vscode.TextDocument,
  position: vscode.Position,
): Pick<Position, 'text' | 'offset'> | undefined {
  const text = document.getText();
  return text.length > maxCheckedCharacters ? undefined : { text, offset: document.offsetAt(position) };
}

export function rangeIn(document: vscode.TextDocument, { start, end }: Range): vscode.Range {
  return new vscode.Range(document.positionAt(start), document.positionAt(end));
}

async function ask<T>(
  { app, files, customKinds }: { readonly app: App; readonly files: WorkspaceFiles; readonly customKinds: CustomKinds },
  document: vscode.TextDocument,
  position: vscode.Position,
  call: (question: Position) => Promise<Answer<T>>,
): Promise<T | undefined> {
  const at = textAt(document, position);
  if (at === undefined || needsNoReader(app.reader, document)) return undefined;
  const question = { ...at, file: document.uri.toString(), namespace: app.namespaces.of(document.uri) };
  const first = await call(question);
  if ('result' in first) return first.result;
  const { kinds, images, types } = first.needs;
  const [lists, described] = await Promise.all([
    Promise.all(kinds.map((kind) => listInCluster(app, kind))),
    images ? readUserImages() : undefined,
    kinds.length > 0 ? files.send() : undefined,
    types.length > 0 ? customKinds.send(types) : undefined,
  ]);
  const second = await call({
    ...question,
    outside: { objects: lists.flat(), images: described?.images.map(({ repository }) => repository) ?? [] },
  });
  return 'result' in second ? second.result : undefined;
}

/** Completion does not start a cluster. */
async function listInCluster({ lab, api }: App, kind: string): Promise<readonly JsonMap[]> {
  const resource = storedResources.find((candidate) => candidate.kind === kind);
  if (resource === undefined || !lab.isRunning) return [];
  const response = await api.request({
    method: 'GET',
    path: collectionPath(resource),
    query: { limit: String(maxListed) },
  });
  return isFailure(response) ? [] : (response.body as ObjectList).items.map((item) => ({ ...item, kind }));
}

export function completionItem(
  document: vscode.TextDocument,
  offer: Offer,
  range: vscode.Range,
  index: number,
): vscode.CompletionItem {
  const item = new vscode.CompletionItem({ label: offer.name, description: offer.detail }, itemKinds[offer.type]);
  item.range = range;
  // VS Code would sort by name.
  item.sortText = String(index).padStart(5, '0');
  item.insertText = offer.type === 'snippet' ? new vscode.SnippetString(offer.insert) : offer.insert;
  if (offer.documentation !== undefined) item.documentation = new vscode.MarkdownString(offer.documentation);
  if (offer.also !== undefined)
    item.additionalTextEdits = [vscode.TextEdit.replace(rangeIn(document, offer.also), offer.also.text)];
  if (offer.type === 'field' && offer.insert.endsWith(' '))
    item.command = { command: 'editor.action.triggerSuggest', title: 'Suggest' };
  return item;
}

async function locationOf(
  { reader }: App,
  document: vscode.TextDocument,
  definition: Definition,
): Promise<vscode.Location> {
  if (definition.in === 'file') {
    const target =
      definition.file === undefined
        ? document
        : await vscode.workspace.openTextDocument(vscode.Uri.parse(definition.file));
    return new vscode.Location(target.uri, rangeIn(target, definition));
  }
  const live = await vscode.workspace.openTextDocument(liveUri(definition.ref));
  return new vscode.Location(
    live.uri,
    rangeIn(live, await reader.call('locate', { text: live.getText(), path: definition.path })),
  );
}
