// Hover, Go to Definition and completion in templates and values files, whatever language another extension gives them.
import { vscode } from '../vscode.ts';
import { fileSelector } from '../host/places.ts';
import { completionItem, rangeIn } from '../editor/field-help.ts';
import type { ManifestClient } from '../editor/manifest-client.ts';
import type { OpenSources } from './open-sources.ts';
import type { SourceMethods } from './source-protocol.ts';
import { locationOf, pathOf, unsavedTexts } from './uris.ts';

export function createSourceHelp(reader: ManifestClient, open: OpenSources): vscode.Disposable {
  const at = (
    document: vscode.TextDocument,
    position: vscode.Position,
  ): SourceMethods['helpInSource']['params'] | undefined => {
    const member = open.memberOf(document);
    if (member === undefined) return undefined;
    const { target } = open.planOf(member);
    return { target, unsaved: unsavedTexts(document), path: pathOf(document.uri), offset: document.offsetAt(position) };
  };
  const completions: vscode.CompletionItemProvider = {
    async provideCompletionItems(document, position) {
      const question = at(document, position);
      const found = question && (await reader.call('completeInSource', question));
      if (!found) return [];
      // The user may have typed more meanwhile, so the range is relative to the position.
      const { start, end } = found.word;
      const range = new vscode.Range(
        position.translate(0, start - question.offset),
        position.translate(0, end - question.offset),
      );
      return found.offers.map((offer, index) => completionItem(document, offer, range, index));
    },
  };
  return vscode.Disposable.from(
    vscode.languages.registerCompletionItemProvider(fileSelector(), completions, '.'),
    vscode.languages.registerHoverProvider(fileSelector(), {
      async provideHover(document, position) {
        const question = at(document, position);
        const help = question && (await reader.call('helpInSource', question));
        return help && new vscode.Hover(new vscode.MarkdownString(help.markdown), rangeIn(document, help));
      },
    }),
    vscode.languages.registerDefinitionProvider(fileSelector(), {
      async provideDefinition(document, position) {
        const question = at(document, position);
        return question === undefined ? [] : (await reader.call('definitionsInSource', question)).map(locationOf);
      },
    }),
  );
}
