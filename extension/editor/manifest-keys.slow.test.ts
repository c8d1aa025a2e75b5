// Tests that the content of a file decides whether it gets buttons, CodeLenses and underlines.
import { expect, test } from 'vitest';
import type * as api from 'vscode';
import { configMapText } from '../test/manifests.ts';
import { finish } from '../test/stand-in/clock.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';

const container = {
  name: 'web',
  imagePullPolicy: 'always',
  ports: [{ containerPort: '80' }],
  env: [{ name: 'A', value: true }],
};
const pod = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web', lables: { a: 'b' } },
  spec: { containers: [container] },
};
const manifests = {
  'pod.json': JSON.stringify(pod, undefined, '\t'),
  'templates/paint.yaml': `${configMapText('paint')}dtaa: {}\n`,
};
const foreign = {
  'cours/lesson.yaml': 'title: Les articles\nminutes: 5\nexercices:\n  - question: Le ou la\n    solution: la\n',
  'catalog-info.yaml':
    'apiVersion: backstage.io/v1alpha1\nkind: Component\nmetadata:\n  name: shop\nspec:\n  type: service\n',
  '.drone.yml': 'kind: pipeline\ntype: kubernetes\nmetadata:\n  namespace: ci\n---\nkind: secret\nname: token\n',
  'skaffold.yaml': 'apiVersion: skaffold/v4beta11\nkind: Config\nmetadata:\n  name: shop\n',
  'azure.json': '{ "apiVersion": "2021-04-01", "kind": "StorageV2" }',
  'package.json': '{ "name": "shop" }',
};

async function signsOf(user: User, name: string): Promise<readonly unknown[]> {
  const { languages, context } = user.window;
  await user.opens(name);
  const { document } = user.editor;
  if (name.startsWith('templates/')) await languages.api.setTextDocumentLanguage(document, 'helm');
  await user.waits(1);
  return [
    (context.get('kubelab.manifestPaths') as readonly string[]).includes(document.uri.path),
    (languages.lenses.get(document) ?? []).length > 0,
    languages.api.getDiagnostics(document.uri).length > 0,
  ];
}

test('recognises manifests in JSON and in the language helm, and leaves the files of other tools alone', () =>
  withUser({ files: { ...manifests, ...foreign }, hasCluster: false }, async (user) => {
    for (const name of Object.keys({ ...manifests, ...foreign }))
      expect(await signsOf(user, name), name).toEqual(Array.from({ length: 3 }, () => name in manifests));
    await user.runs('previewApplication');
    expect(user.app.clusterView.state.current.draft?.isRequested).toBeUndefined();
  }));

test('keeps a JSON manifest valid through its quick fixes, and completes no YAML there', () =>
  withUser({ files: manifests, hasCluster: false }, async (user) => {
    const { languages, workspace } = user.window;
    await user.opens('pod.json');
    const { document } = user.editor;
    for (const wrong of ['"80"', 'true', 'lables', 'always']) {
      await user.waits(0.3);
      const diagnostics = languages.api.getDiagnostics(document.uri);
      const fixes = await languages.ask<api.CodeAction[]>('provideCodeActions', document, user.rangeOf(wrong), {
        diagnostics,
      });
      await user.does('fixes', () =>
        workspace.applyEdit((fixes?.[0]?.edit ?? expect.fail(`${wrong} has no fix`)) as never),
      );
    }
    expect(JSON.parse(document.getText())).toMatchObject({
      metadata: { labels: { a: 'b' } },
      spec: { containers: [{ imagePullPolicy: 'Always', ports: [{ containerPort: 80 }], env: [{ value: 'true' }] }] },
    });
    expect((await finish(languages.ask('provideCompletionItems', document, user.rangeOf('labels').end))) ?? []).toEqual(
      [],
    );
  }));

test.each([undefined, { value: 'source.fixAll' }])(
  'Fix All repairs the certain mistakes in one edit, when asked for %j',
  (only) =>
    withUser({ files: manifests, hasCluster: false }, async (user) => {
      const { languages, workspace } = user.window;
      await user.opens('pod.json');
      await user.waits(0.3);
      const { document } = user.editor;
      const context = { only, diagnostics: languages.api.getDiagnostics(document.uri) };
      const actions = await languages.ask<api.CodeAction[]>(
        'provideCodeActions',
        document,
        user.rangeOf('lables'),
        context,
      );
      const all = actions?.at(-1) ?? expect.fail('no action');
      await finish(languages.resolve(all));
      await user.does('fixes', () => workspace.applyEdit(all.edit as never));
      const fixed = {
        name: 'web',
        imagePullPolicy: 'Always',
        ports: [{ containerPort: 80 }],
        env: [{ name: 'A', value: 'true' }],
      };
      expect(JSON.parse(document.getText())).toEqual({
        ...pod,
        metadata: { name: 'web', labels: { a: 'b' } },
        spec: { containers: [fixed] },
      });
    }),
);

test('tells the menus which closed files belong to other tools before any is opened, and follows their changes', () => {
  const parts = {
    'values-test.yaml': 'a: 1\n',
    'templates/all.yaml': '{{ include "all" . }}\n',
    'base/kustomization.yaml': 'resources: []\n',
  };
  const files = {
    ...foreign,
    ...parts,
    'own.yaml': configMapText('own'),
    'mixed.yaml': `${foreign['skaffold.yaml']}---\n${configMapText('a')}`,
  };
  return withUser({ files, hasCluster: false }, async (user) => {
    const others = (): readonly string[] =>
      Object.keys(files).filter((name) =>
        (user.window.context.get('kubelab.nonManifestPaths') as readonly string[]).includes(user.uri(name).path),
      );
    await user.waits(1);
    expect(others()).toEqual(['cours/lesson.yaml', 'catalog-info.yaml', '.drone.yml', 'skaffold.yaml']);
    await user.writes('skaffold.yaml', configMapText('b'));
    await user.waits(1);
    expect(others()).not.toContain('skaffold.yaml');
  });
});

test('folders get Apply as soon as the workspace has a manifest, although no file is open', () =>
  withUser({ files: { ...foreign, 'templates/mail.yaml': 'subject: hello\n' }, hasCluster: false }, async (user) => {
    await user.waits(1);
    expect(user.window.context.get('kubelab.hasManifestFiles')).toBeUndefined();
    await user.writes('settings.yaml', configMapText('a'));
    await user.waits(1);
    expect(user.window.context.get('kubelab.hasManifestFiles')).toBe(true);
  }));
