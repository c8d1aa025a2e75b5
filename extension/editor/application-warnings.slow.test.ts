// Tests that the warnings about an application follow the files, the settings, the cluster and drills.
import { expect, test } from 'vitest';
import type * as api from 'vscode';
import { configMapText, deploymentText } from '../test/manifests.ts';
import { finish, passTime } from '../test/stand-in/clock.ts';
import { hides } from '../test/stand-in/secrets.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';
import type { WorkspaceEdit } from '../test/stand-in/values.ts';

const web = deploymentText('web', 1, 'nginx:1.27', '          envFrom: [{ configMapRef: { name: colurs } }]\n');

/** The lines of web.yaml with a warning, after changes outside the editor have arrived. */
async function warnedLines(user: User): Promise<readonly number[]> {
  await passTime(1100);
  return diagnosticsOf(user).map(({ range }) => range.start.line + 1);
}

function diagnosticsOf(user: User): readonly api.Diagnostic[] {
  return user.window.languages.api.getDiagnostics(user.uri('web.yaml'));
}

async function choosesFix(user: User, index: number): Promise<void> {
  const context = { diagnostics: diagnosticsOf(user) };
  const asked = user.window.languages.ask<api.CodeAction[]>(
    'provideCodeActions',
    user.editor.document,
    user.rangeOf('colurs'),
    context,
  );
  const actions = (await finish(asked)) ?? [];
  expect(actions.map(({ isPreferred }) => isPreferred)).toEqual([true, false]);
  await user.does('applies the fix', () =>
    user.window.workspace.applyEdit(actions[index]?.edit as unknown as WorkspaceEdit),
  );
}

test('a warning follows closed and open files, and quick fixes repair it or switch it off', () =>
  withUser(
    { hasCluster: false, files: { 'web.yaml': web, 'colours.yaml': configMapText('colours') } },
    async (user) => {
      await user.opens('web.yaml');
      const target = { path: 'kubelab.openManual', query: expect.stringContaining('reference/warnings#') as string };
      expect(diagnosticsOf(user)).toMatchObject([{ severity: 1, source: 'kubelab', code: { target } }]);
      await user.writes('colours.yaml', configMapText('colurs'));
      expect(await warnedLines(user)).toEqual([]);
      await user.opens('colours.yaml');
      await user.replaces('colurs', 'colours');
      expect(diagnosticsOf(user)).toHaveLength(1);
      await user.opens('web.yaml');
      await choosesFix(user, 0);
      expect([user.editor.document.getText(), diagnosticsOf(user)]).toEqual([web.replace('colurs', 'colours'), []]);
      await user.replaces('colours', 'colurs');
      await choosesFix(user, 1);
      expect([user.editor.document.lineAt(17).text, diagnosticsOf(user)]).toEqual([
        expect.stringMatching(/^ {10}# kubelab-ignore: /),
        [],
      ]);
    },
  ));

test('a setting and a drill hide warnings, and they come back after a crash of the reader', () =>
  withUser(
    { hasCluster: false, files: { 'web.yaml': web, 'colours.yaml': configMapText('colours') } },
    async (user) => {
      await user.opens('web.yaml');
      const { value: name } = (diagnosticsOf(user)[0] as api.Diagnostic).code as { readonly value: string };
      user.window.changeSetting('kubelab.ignoredWarnings', [name, 'flag-as-comand']);
      expect(await warnedLines(user)).toEqual([]);
      expect(user.transcript).toContain('No warning has the name "flag-as-comand". Did you mean "flag-as-command"?');
      user.window.changeSetting('kubelab.ignoredWarnings', []);
      expect(await warnedLines(user)).toEqual([18]);
      // A question hides only those of the lesson's files.
      hides(user, 'answer');
      expect(await warnedLines(user)).toEqual([18]);
      hides(user, 'causes');
      expect(await warnedLines(user)).toEqual([]);
      await user.replaces('replicas: 1', 'replicas: 2');
      expect(await warnedLines(user)).toEqual([]);
      hides(user, 'nothing');
      expect(await warnedLines(user)).toEqual([18]);
      user.thread('The manifest reader').crash('out of memory');
      await user.replaces('apiVersion', '\napiVersion');
      expect(await warnedLines(user)).toEqual([19]);
    },
  ));

test('a warning follows the objects of the running cluster', () =>
  withUser({ files: { 'web.yaml': web } }, async (user) => {
    await user.opens('web.yaml');
    expect(await warnedLines(user)).toEqual([]);
    await user.has(configMapText('colours'), 1);
    expect(await warnedLines(user)).toEqual([18]);
    await finish(user.app.lab.stop());
    expect(await warnedLines(user)).toEqual([]);
  }));
