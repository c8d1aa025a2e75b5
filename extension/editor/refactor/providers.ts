// Registers Find All References, Rename and the outline for manifests. The code of the first two loads at their first
// use.
import { vscode } from '../../vscode.ts';
import { counted } from '../../../lab-cluster/base/text/phrases.ts';
import type { ManifestOutline } from '../../../lab-cluster/manifests/validation/manifest-types.ts';
import type { App } from '../../app.ts';
import { rangeIn } from '../field-help.ts';
import { needsNoReader } from '../foreign-file.ts';
import { manifestDocuments, yamlDocuments } from '../manifests.ts';
import type { WorkspaceFiles } from '../workspace-files.ts';

export function createRefactorProviders(app: App, files: WorkspaceFiles): vscode.Disposable {
  const load = () => import('./name-uses.ts');
  const isForeign = (document: vscode.TextDocument): boolean => needsNoReader(app.reader, document);
  return vscode.Disposable.from(
    vscode.languages.registerReferenceProvider(yamlDocuments(), {
      provideReferences: async (document, position, { includeDeclaration }) =>
        isForeign(document)
          ? []
          : (await load()).findReferences({ app, files, document, position }, includeDeclaration),
    }),
    vscode.languages.registerRenameProvider(yamlDocuments(), {
      prepareRename: async (document, position) => (await load()).prepareRename({ app, files, document, position }),
      provideRenameEdits: async (document, position, name) =>
        (await load()).renameEdits({ app, files, document, position }, name),
    }),
    vscode.languages.registerDocumentSymbolProvider(
      manifestDocuments(),
      {
        async provideDocumentSymbols(document) {
          const reading = await app.manifests.whenRead(document);
          return reading?.documents.map((outline) => symbolOf(document, outline));
        },
      },
      { label: 'Kubernetes objects' },
    ),
  );
}

/** The breadcrumbs show only the name, so that has the kind too. */
function symbolOf(document: vscode.TextDocument, outline: ManifestOutline): vscode.DocumentSymbol {
  const { kind, name, namespace, items } = outline;
  const range = rangeIn(document, outline);
  const title = `${kind} ${name}`.trim() || 'Object';
  const detail = items > 0 ? counted(items, 'object') : namespace;
  return new vscode.DocumentSymbol(
    title,
    detail,
    vscode.SymbolKind.Class,
    range,
    new vscode.Range(range.start, range.start),
  );
}
