// Underlines the errors of an open .kubelab/config.yaml.
import { vscode } from '../vscode.ts';
import { rangeIn } from '../editor/field-help.ts';
import type { ManifestClient } from '../editor/manifest-client.ts';
import type { Manifests } from '../editor/manifests.ts';
import { hasPath } from '../host/places.ts';
import { pathOf } from '../sources/uris.ts';

export function createConfigDiagnostics(manifests: Manifests, reader: ManifestClient): vscode.Disposable {
  const collection = vscode.languages.createDiagnosticCollection('kubelab-config');
  const check = async (document: vscode.TextDocument): Promise<void> => {
    const { uri, version } = document;
    if (!uri.path.endsWith('/.kubelab/config.yaml') || !hasPath(uri)) return;
    // After a crash of the worker, the next edit tries again.
    const { problems } = await reader
      .call('checkConfig', { path: pathOf(uri), text: document.getText() })
      .catch(() => ({ problems: [] }));
    if (document.isClosed || document.version !== version) return;
    const diagnostics = problems.map(
      (problem) => new vscode.Diagnostic(rangeIn(document, problem), problem.message, vscode.DiagnosticSeverity.Error),
    );
    collection.set(
      uri,
      diagnostics.map((diagnostic) => Object.assign(diagnostic, { source: 'kubelab' })),
    );
  };
  return vscode.Disposable.from(
    collection,
    manifests.onDidRead(({ document }) => void check(document)),
    manifests.onDidClose((uri) => collection.delete(uri)),
  );
}
