// Underlines errors in open manifests, and the warnings about their application. It offers quick fixes.
import { vscode } from '../vscode.ts';
import { manifestDocuments } from './manifests.ts';
import { fileSelector } from '../host/places.ts';
import { warningCode } from '../manual/manual-link.ts';
import { explainedDiagnostic, originalTextHover } from './original-texts.ts';
import type { Problem, TextChange } from '../../lab-cluster/manifests/validation/manifest-types.ts';
import { withoutExplainedUnits } from '../../lab-cluster/manifests/validation/unit-warnings.ts';
import type { App } from '../app.ts';
import { mayMark } from './shown-marks.ts';

/** More problems in one file would slow down the editor. */
const maxShown = 1000;

export const severities = {
  error: vscode.DiagnosticSeverity.Error,
  warning: vscode.DiagnosticSeverity.Warning,
  information: vscode.DiagnosticSeverity.Information,
};

export function createDiagnostics(app: App): vscode.Disposable {
  const { manifests } = app;
  const errors = vscode.languages.createDiagnosticCollection('kubelab');
  // Warnings arrive later than errors. In one collection, they would vanish for a moment at each keystroke.
  const warnings = vscode.languages.createDiagnosticCollection('kubelab-application');
  const show = (
    collection: vscode.DiagnosticCollection,
    document: vscode.TextDocument,
    problems: readonly Problem[],
  ): void => {
    // Hidden warnings never arrive here, so only the rule for errors is left.
    const shown = mayMark(app, document.uri, 'error') ? problems.slice(0, maxShown) : [];
    collection.set(
      document.uri,
      shown.map((problem) => diagnosticOf(document, problem)),
    );
  };
  // Fix All reads the file many times, so its edit is computed only once the user chooses it.
  const unresolved = new WeakMap<vscode.CodeAction, vscode.TextDocument>();
  const fixAll = (document: vscode.TextDocument, kind: vscode.CodeActionKind): vscode.CodeAction => {
    const action = new vscode.CodeAction('Fix all auto-fixable problems', kind);
    unresolved.set(action, document);
    return action;
  };
  const fixes: vscode.CodeActionProvider = {
    provideCodeActions: (document, range, context) => {
      const certain = new Set(
        manifests
          .of(document)
          ?.problems.flatMap(({ fixes: [fix] }) => (fix?.isCertain === true ? fix.changes[0]?.start : [])),
      );
      // VS Code asks in this way for its command Fix All, and for `editor.codeActionsOnSave`.
      if (context.only?.value.startsWith('source') === true)
        return certain.size > 0 ? [fixAll(document, vscode.CodeActionKind.SourceFixAll)] : [];
      const ours = context.diagnostics.filter((diagnostic) => diagnostic.source === 'kubelab');
      if (ours.length === 0) return [];
      const own = manifests.problemsIn(document, range).flatMap((problem) => actionsFor(document, problem, ours));
      return own.length > 0 && certain.size > 1 ? [...own, fixAll(document, vscode.CodeActionKind.QuickFix)] : own;
    },
    resolveCodeAction: async (action) => {
      const document = unresolved.get(action);
      if (document !== undefined) action.edit = editOf(document, await manifests.fixAll(document));
      return action;
    },
  };
  return vscode.Disposable.from(
    errors,
    warnings,
    vscode.languages.registerHoverProvider([manifestDocuments(), fileSelector()].flat(), originalTextHover),
    manifests.onDidRead(({ document, reading }) => show(errors, document, reading.problems)),
    manifests.onDidWarn(({ document, warnings: found }) => {
      show(warnings, document, found);
      const read = manifests.of(document)?.problems.filter((problem) => !found.includes(problem)) ?? [];
      if (read.some(({ severity }) => severity === 'warning'))
        show(errors, document, withoutExplainedUnits(read, found));
    }),
    app.secrecy.onChange(() => {
      for (const document of vscode.workspace.textDocuments)
        if (!mayMark(app, document.uri, 'warning')) manifests.setWarnings(document, []);
      manifests.readAllAgain();
    }),
    manifests.onDidClose((uri) => {
      errors.delete(uri);
      warnings.delete(uri);
    }),
    vscode.languages.registerCodeActionsProvider(manifestDocuments(), fixes, {
      providedCodeActionKinds: [vscode.CodeActionKind.QuickFix, vscode.CodeActionKind.SourceFixAll],
    }),
  );
}

function diagnosticOf(document: vscode.TextDocument, problem: Problem): vscode.Diagnostic {
  const range = new vscode.Range(document.positionAt(problem.start), document.positionAt(problem.end));
  const diagnostic = explainedDiagnostic(range, problem, severities[problem.severity]);
  diagnostic.source = 'kubelab';
  if (problem.outcome !== undefined) diagnostic.code = warningCode(problem.code);
  return diagnostic;
}

function actionsFor(
  document: vscode.TextDocument,
  problem: Problem,
  diagnostics: readonly vscode.Diagnostic[],
): vscode.CodeAction[] {
  return problem.fixes.map((fix, index) => {
    const action = new vscode.CodeAction(fix.title, vscode.CodeActionKind.QuickFix);
    action.edit = editOf(document, fix.changes);
    action.diagnostics = diagnostics.filter(
      (diagnostic) => diagnostic.message === (problem.explanation ?? problem.message),
    );
    action.isPreferred = index === 0 && fix.isLastResort !== true;
    return action;
  });
}

export function editOf(document: vscode.TextDocument, changes: readonly TextChange[]): vscode.WorkspaceEdit {
  const edit = new vscode.WorkspaceEdit();
  for (const { start, end, text } of changes)
    edit.replace(document.uri, new vscode.Range(document.positionAt(start), document.positionAt(end)), text);
  return edit;
}
