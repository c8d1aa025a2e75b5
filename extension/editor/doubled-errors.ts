// Offers once to end the second underline that Red Hat's YAML extension gives an error in a manifest.
// Microsoft's Kubernetes extension reports no such errors itself. It gives its schemas to that one.
import { showInformation, showWarning } from '../notifications.ts';
import { vscode } from '../vscode.ts';
import { textOf } from '../lab/errors.ts';

const ASKED = 'kubelab.hasAskedAboutYaml';
/** The sources of its errors of syntax, and of those that a schema finds. */
const OF_YAML_EXTENSION = /^(?:YAML$|yaml-schema: )/;
const TURN_OFF = 'Turn Off Its Checks';

export function watchDoubledErrors(globalState: vscode.Memento): vscode.Disposable {
  return vscode.languages.onDidChangeDiagnostics(({ uris }) => {
    if (globalState.get(ASKED) === true || !uris.some(hasDoubledError)) return;
    void globalState.update(ASKED, true);
    offerChoice().catch((error: unknown) => showWarning(`The setting yaml.validate was not changed: ${textOf(error)}`));
  });
}

function hasDoubledError(uri: vscode.Uri): boolean {
  const all = vscode.languages.getDiagnostics(uri);
  const lines = new Set(
    all.filter(({ source = '' }) => OF_YAML_EXTENSION.test(source)).map(({ range }) => range.start.line),
  );
  return all.some(({ source, range }) => source === 'kubelab' && lines.has(range.start.line));
}

async function offerChoice(): Promise<void> {
  // Without a folder, only the user's settings can hold it.
  const isGlobal = vscode.workspace.workspaceFolders === undefined;
  const files = isGlobal ? 'all your YAML files' : 'all YAML files of this workspace';
  const text = `Red Hat’s YAML extension underlines the same error as Kubelab. You can turn off its checks (yaml.validate) for ${files}. Kubelab checks only Kubernetes files.`;
  if ((await showInformation(text, TURN_OFF, 'Keep Both')) === TURN_OFF)
    await vscode.workspace.getConfiguration().update('yaml.validate', false, isGlobal);
}
