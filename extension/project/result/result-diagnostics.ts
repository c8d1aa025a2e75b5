// Puts the findings of a folder's result into Problems, also for closed files. It leaves out what the editor underlines
// anyway.
import { host } from '#host';
import type { ResultFinding, ResultPlace } from '../../../lab-cluster/pictures/result-types.ts';
import { vscode } from '../../vscode.ts';

const SOURCE = 'kubelab try';
/** The checks of open files, whose underlines have quick fixes and follow each keystroke. */
const EDITOR_SOURCES: readonly unknown[] = ['kubelab', 'kubelab API server'];
const SEVERITIES = { mistake: 'Error', warning: 'Warning', limit: 'Warning' } as const;
/** The editor has no code for these, so only the line can tell that it means the same. */
const UNNAMED: readonly string[] = ['invalid', 'rejected', 'doubtful', 'broken'];

interface Placed {
  readonly finding: ResultFinding;
  readonly place: ResultPlace;
}

export class ResultDiagnostics implements vscode.Disposable {
  readonly #collection = vscode.languages.createDiagnosticCollection('kubelab-result');
  readonly #subscription = vscode.languages.onDidChangeDiagnostics(({ uris }) =>
    uris.forEach((uri) => this.#update(uri)),
  );
  /** By URI. `shown` lets the listener above ignore this collection's own changes. */
  #files = new Map<string, { readonly all: Placed[]; shown: string }>();

  /** The lines of the `changed` files may have moved, so these get no underlines. */
  show(findings: readonly ResultFinding[], changed: ReadonlySet<string>): void {
    this.#files = new Map();
    this.#collection.clear();
    const uris: vscode.Uri[] = [];
    for (const finding of findings)
      for (const place of finding.places.filter(({ path }) => !changed.has(path))) {
        const uri = host.uriOf(place.path);
        const file = this.#files.get(String(uri)) ?? { all: [], shown: '' };
        this.#files.set(String(uri), file);
        if (file.all.push({ finding, place }) === 1) uris.push(uri);
      }
    for (const uri of uris) this.#update(uri);
  }

  dispose(): void {
    vscode.Disposable.from(this.#subscription, this.#collection).dispose();
  }

  #update(uri: vscode.Uri): void {
    const file = this.#files.get(String(uri));
    if (file === undefined) return;
    const others = vscode.languages.getDiagnostics(uri).filter(({ source }) => EDITOR_SOURCES.includes(source));
    const own = file.all.filter((placed) => !others.some((other) => meansTheSame(other, placed)));
    const shown = own.map((placed) => file.all.indexOf(placed)).join();
    if (shown === file.shown) return;
    file.shown = shown;
    this.#collection.set(uri, own.map(diagnosticOf));
  }
}

function meansTheSame({ range, code, severity }: vscode.Diagnostic, { finding, place }: Placed): boolean {
  if (
    place.line < range.start.line + 1 ||
    place.line > range.end.line + 1 ||
    severity === vscode.DiagnosticSeverity.Information
  )
    return false;
  return UNNAMED.includes(finding.name) || (typeof code === 'object' ? code.value : code) === finding.name;
}

function diagnosticOf({ finding: { type, name, text, advice }, place: { line, columns } }: Placed): vscode.Diagnostic {
  const range = new vscode.Range(line - 1, columns[0], line - 1, columns[1]);
  const diagnostic = new vscode.Diagnostic(
    range,
    advice === '' ? text : `${text} ${advice}`,
    vscode.DiagnosticSeverity[SEVERITIES[type]],
  );
  return Object.assign(diagnostic, { source: SOURCE, code: name });
}
