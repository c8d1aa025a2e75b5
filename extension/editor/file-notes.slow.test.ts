// Tests Explain This File.
import { expect, test } from 'vitest';
import { vscode } from '../vscode.ts';
import { deploymentText, serviceText } from '../test/manifests.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import { hides } from '../test/stand-in/secrets.ts';
import type { User } from '../test/stand-in/user.ts';

const files = {
  'web.yaml': deploymentText('web', 3),
  'service.yaml': serviceText('front', 'ClusterIP'),
  'other.yaml': 'a: 1\n',
};

function notesOf(user: User): readonly string[] {
  return [...user.editor.notes.values()].flat();
}

test('the notes are off until the user asks, follow the typing, and never change the file', () =>
  withUser({ hasCluster: false, files }, async (user) => {
    await user.opens('web.yaml');
    expect(notesOf(user)).toEqual([]);
    await user.runs('explainFile');
    expect(notesOf(user)).toContain('6: Keep 3 pods running. If one goes, start another.');
    expect(notesOf(user)).toContain('13: Give each pod this label. Service front looks for it.');
    expect(user.editor.document.getText()).toBe(files['web.yaml']);
    await user.replaces('replicas: 3', 'replicas: 0');
    expect(notesOf(user)).toContain('6: Run no pods for now.');
    await user.runs('explainFile');
    expect(notesOf(user)).toEqual([]);
  }));

test('a note gets an ellipsis in a narrow editor, and loses it when the editor grows', () =>
  withUser({ hasCluster: false, files }, async (user) => {
    const resize = async (sizes: readonly number[]): Promise<void> => {
      const grid = { orientation: 0, groups: sizes.map((size) => ({ size })) };
      await user.does('drags a sash', () => vscode.commands.executeCommand('vscode.setEditorLayout', grid));
      await user.waits(1);
    };
    await user.opens('web.yaml');
    await user.runs('explainFile');
    await resize([1, 1]);
    expect(notesOf(user)).toContainEqual(expect.stringMatching(/^6: Keep 3 pods.*…$/));
    await resize([9, 1]);
    expect(notesOf(user)).toContain('6: Keep 3 pods running. If one goes, start another.');
  }));

test('each file has its own switch, and a file without manifests says why it has none', () =>
  withUser({ hasCluster: false, files }, async (user) => {
    await user.opens('web.yaml');
    await user.runs('explainFile');
    await user.opens('service.yaml');
    expect(notesOf(user)).toEqual([]);
    await user.opens('other.yaml');
    await user.runs('explainFile');
    expect(user.transcript).toContain('Open a YAML file with a Kubernetes manifest first.');
  }));

test.each(['causes', 'answer'] as const)('the notes go while the window hides the %s, and then come back', (hidden) =>
  withUser({ hasCluster: false, files }, async (user) => {
    await user.opens('web.yaml');
    await user.runs('explainFile');
    await user.does('begins a puzzle', () => hides(user, hidden));
    expect(notesOf(user)).toEqual([]);
    await user.does('ends it', () => hides(user, 'nothing'));
    expect(notesOf(user)).not.toEqual([]);
  }),
);
