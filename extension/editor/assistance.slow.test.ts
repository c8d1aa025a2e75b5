// Tests the help while the user types a manifest: problems, quick fixes, hover, completion, Go to Definition and
// Rename.
import { renameSync } from 'node:fs';
import { expect } from 'vitest';
import type * as api from 'vscode';
import { boatDefinitionText, boatText, configMapText, deploymentText, podText, together } from '../test/manifests.ts';
import { finish } from '../test/stand-in/clock.ts';
import { scenariosIn } from '../test/stand-in/scenario.ts';
import { joined } from '../test/stand-in/screen.ts';
import { rangeText, type User } from '../test/stand-in/user.ts';
import { EndOfLine, type Position, Range, type WorkspaceEdit } from '../test/stand-in/values.ts';

const scenario = scenariosIn(import.meta.dirname);

function ask<Result>(
  user: User,
  feature: Parameters<User['window']['languages']['ask']>[0],
  ...args: unknown[]
): Promise<Result | undefined> {
  return finish(user.window.languages.ask<Result>(feature, user.editor.document, ...args));
}

/** The position of `|` in a part of the active editor's text. */
function at(user: User, marked: string): Position {
  const { document } = user.editor;
  return document.positionAt(document.offsetAt(user.rangeOf(marked.replace('|', '')).start) + marked.indexOf('|'));
}

async function seesOffers(user: User, marked: string, limit = 6): Promise<void> {
  const list = await ask<api.CompletionList>(user, 'provideCompletionItems', at(user, marked));
  const lines = (list?.items ?? [])
    .slice(0, limit)
    .map(({ label, kind, range, sortText, insertText, documentation, additionalTextEdits, command }) => {
      const also = additionalTextEdits?.map((edit) => `also ${rangeText(edit.range)} ${JSON.stringify(edit.newText)}`);
      const text = (documentation as api.MarkdownString | undefined)?.value.slice(0, 30).replaceAll('\n', ' ');
      return joined(
        sortText,
        JSON.stringify(label),
        `kind ${kind}`,
        rangeText(range as Range),
        JSON.stringify(insertText).slice(0, 50),
        text,
        also,
        command?.command,
      );
    });
  user.sees(`offers at ${JSON.stringify(marked)}${list?.isIncomplete === true ? ' (incomplete)' : ''}`, ...lines);
}

async function seesDefinitions(user: User, marked: string): Promise<void> {
  const places = (await ask<api.Location[]>(user, 'provideDefinition', at(user, marked))) ?? [];
  user.sees(
    `definitions of ${JSON.stringify(marked)}`,
    ...places.map(({ uri, range }) => `${uri.toString(true)} ${rangeText(range)}`),
  );
}

async function seesFixes(
  user: User,
  range: Range,
  diagnostics = user.window.languages.api.getDiagnostics(user.editor.document.uri),
): Promise<readonly api.CodeAction[]> {
  const actions = (await ask<api.CodeAction[]>(user, 'provideCodeActions', range, { diagnostics })) ?? [];
  const lines = actions.map(({ title, kind, isPreferred, diagnostics: own }) =>
    joined(
      title,
      kind?.value,
      isPreferred && 'preferred',
      own?.map(({ message }) => message),
    ),
  );
  user.sees(`fixes at ${rangeText(range)}`, ...lines);
  return actions;
}

const typos = deploymentText('web', 1, 'nginx:1.27', '          imagePullPolicy: always\n').replace(
  'replicas',
  'replcas',
);
const patch = 'apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: web }\nspec: { replicas: 2 }\n';

scenario(
  'problems',
  'problems follow each edit, also after a crash of the reader',
  {
    hasCluster: false,
    files: { 'web.yaml': typos, 'web.txt': typos, 'patch.yaml': patch, 'kustomization.yaml': 'resources: []\n' },
  },
  async (user) => {
    await user.reload((window) => window.window.showTextDocument(user.uri('web.yaml'), { preview: false }));
    user.seesProblems();
    const { start, end } = user.rangeOf('replcas');
    await seesFixes(user, user.rangeOf('replcas'), []);
    await seesFixes(user, user.rangeOf('kind'));
    await seesFixes(user, new Range(end, end));
    await seesFixes(user, user.rangeOf('always'));
    const [fix] = await seesFixes(user, new Range(start, start));
    await user.does('applies the fix', () => user.window.workspace.applyEdit(fix?.edit as unknown as WorkspaceEdit));
    user.seesProblems();
    await user.does('changes the line ends', () => user.editor.document.edit([{ newEol: EndOfLine.CRLF }]));
    user.seesProblems();
    const reader = user.thread('The manifest reader');
    reader.methods.length = 0;
    await user.saves();
    reader.hold();
    await user.replaces('always', 'never');
    await user.replaces('never', 'sometimes');
    await user.replaces('replicas: 1', 'replicas: -1');
    await user.does('lets the reader work again', () => reader.release());
    user.seesProblems();
    expect(reader.methods.filter((method) => method === 'read' || method === 'cancel')).toEqual([
      'read',
      'cancel',
      'read',
    ]);
    reader.hold();
    await user.replaces('sometimes', 'Always');
    await user.does('sees the reader crash', () => reader.crash('out of memory'));
    user.seesProblems();
    await user.replaces('replicas: -1', 'replicas: -2');
    user.seesProblems();
    user.thread('The manifest reader').crash('out of memory');
    await user.replaces('replicas: -2', 'replicas: -3');
    user.seesProblems();
    await user.closesTab();
    user.seesProblems(user.uri('web.yaml'));
    await user.opens('web.txt');
    user.seesProblems();
    await user.opens('patch.yaml');
    user.seesProblems();
    await user.opens('kustomization.yaml');
    await user.replaces('resources: []', 'patches: [{ path: patch.yaml }]');
    await user.saves();
    user.seesProblems(user.uri('patch.yaml'));
  },
);

const pod = podText(
  'app',
  '\n  containers:\n    - name: app\n      image: sh\n      imagePullPolicy: \n      envFrom:\n        - configMapRef:\n            name: paint\n      rea',
);
const files = {
  'app.yaml': pod,
  'config/paint.yaml': configMapText('paint'),
  'node_modules/lib/hidden.yaml': configMapText('hidden'),
  'web.yaml': deploymentText('web', 1),
  'new.yaml': 'kind: Dep\n---\n\n',
  '.kubelab/images/api.yaml': 'image: shop/api\n',
};

scenario(
  'field-help',
  'hover, completion, definitions and rename use the workspace and the cluster',
  { hasCluster: false, files },
  async (user) => {
    await user.opens('web.yaml');
    for (const marked of ['rep|licas', 'replicas: 1|\n']) {
      const hover = await ask<{ contents: api.MarkdownString[]; range: Range } | null>(
        user,
        'provideHover',
        at(user, marked),
      );
      user.sees(
        `hover at ${JSON.stringify(marked)}`,
        hover
          ? `${rangeText(hover.range)} ${hover.contents.map(({ value }) => value.split('\n')[0]).join(' ')}`
          : 'nothing',
      );
    }
    const failure = (error: Error): string => error.message;
    for (const marked of ['app: w|eb', 'rep|licas'])
      user.sees(
        `rename at ${marked}`,
        await ask<{ range: Range; placeholder: string }>(user, 'prepareRename', at(user, marked)).then(
          (start) => start && `${rangeText(start.range)} ${start.placeholder}`,
          failure,
        ),
      );
    user.sees('rename', await ask(user, 'provideRenameEdits', at(user, 'app: w|eb'), 'no spaces').catch(failure));
    await user.does('renames the label', async () => {
      const edit = await user.window.languages.ask<WorkspaceEdit>(
        'provideRenameEdits',
        user.editor.document,
        at(user, 'app: w|eb'),
        'shop',
      );
      return edit && user.window.workspace.applyEdit(edit);
    });
    user.seesText(/web|shop/);
    await seesDefinitions(user, 'app: s|hop');
    await user.opens('new.yaml');
    await seesOffers(user, 'kind: Dep|', 2);
    await seesOffers(user, '---\n|', 2);
    await user.opens('app.yaml');
    await user.replaces('      rea', '      ');
    for (const marked of ['image: s|h', 'imagePullPolicy: |', 'paint\n      |']) await seesOffers(user, marked, 4);
    const seesNames = (): Promise<void> => seesOffers(user, 'name: pa|int');
    await seesNames();
    await seesDefinitions(user, 'name: pa|int');
    await user.writes('config/brush.yml', configMapText('brush'));
    await user.writes('config/paint.yaml', 'colour: red\n');
    await user.writes('node_modules/lib/hidden.yaml', configMapText('still-hidden'));
    await seesNames();
    await user.opens('config/brush.yml');
    await user.replaces('brush', 'unsaved');
    await user.opens('app.yaml');
    await seesNames();
    await user.closesTab('brush.yml');
    await seesNames();
    user.thread('The manifest reader').crash('out of memory');
    await user.quietly(seesNames);
    await seesNames();
    await user.does('moves the folder', () => {
      renameSync(user.uri('config').fsPath, user.uri('moved').fsPath);
      user.window.files.renames.fire();
    });
    await seesNames();
    await user.does('deletes the folder', () => user.window.files.delete(user.uri('moved'), { recursive: true }));
    await seesNames();
    await user.quietly(() => user.runs('start'));
    await user.has(configMapText('paint'), 0.1);
    await seesNames();
    await seesDefinitions(user, 'name: pa|int');
  },
);

scenario(
  'custom-kinds',
  'a custom resource is checked against its definition in the workspace or the cluster',
  { files: { 'boat.yaml': boatText } },
  async (user) => {
    const seesLater = async (): Promise<void> => {
      await user.waits(0.5);
      user.seesProblems(user.uri('boat.yaml'));
    };
    await user.opens('boat.yaml');
    await seesLater();
    for (const seats of [4, 3]) {
      await user.has(boatDefinitionText(seats), 0.5);
      await seesLater();
    }
    user.thread('The manifest reader').crash('out of memory');
    await user.has(boatDefinitionText(2), 0.5);
    await user.replaces('seats: 5', 'seats: 6');
    await seesLater();
    await user.runs('delete', { plural: 'customresourcedefinitions', name: 'boats.example.com' });
    await seesLater();
    await user.writes('crd.yaml', boatDefinitionText(1));
    await seesLater();
    await user.does('deletes the file', () => user.window.files.delete(user.uri('crd.yaml')));
    await seesLater();
    await user.closesTab();
    await user.has(
      together(
        boatDefinitionText(9)
          .replaceAll('boats', 'barges')
          .replace('Boat', 'Barge')
          .replaceAll('example.com', 'example.org'),
      ),
      0.5,
    );
    await user.writes('new.yaml', 'kind: Barg\n');
    await user.opens('new.yaml');
    const list = await ask<api.CompletionList>(user, 'provideCompletionItems', at(user, 'Barg|'));
    expect(list?.items.map(({ label }) => label).filter((label) => JSON.stringify(label).includes('Barge'))).toEqual([
      { label: 'Barge', description: 'example.org/v1' },
    ]);
  },
);
