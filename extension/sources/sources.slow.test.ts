// Tests charts and overlays as the user meets them in the editor, with the samples.
import { mkdtempSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';
import type { Action } from '../editor/lenses/lens-row.ts';
import type * as api from 'vscode';
import { configMapText } from '../test/manifests.ts';
import { scenariosIn } from '../test/stand-in/scenario.ts';
import { joined } from '../test/stand-in/screen.ts';
import type { TextDocument } from '../web-app/values/text-document.ts';
import { rangeText, type User } from '../test/stand-in/user.ts';
import { callFromPage, stateInPage } from '../test/stand-in/cluster-page.ts';
import type { PageCall } from '../../webview/testing/page-calls.ts';

const scenario = scenariosIn(import.meta.dirname);

function sample(folder: string, into: string): Record<string, string> {
  const root = path.join(import.meta.dirname, '../../walkthroughs/samples', folder);
  const names = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter((name) => name.includes('.'));
  return Object.fromEntries(
    names.map((name) => [into + name.replaceAll(path.sep, '/'), readFileSync(path.join(root, name), 'utf8')]),
  );
}

const chart = sample('charts/greeter', 'greeter/');

async function seesLenses(user: User): Promise<void> {
  await user.quietly(() => user.waits(3));
  const lenses = user.window.languages.lenses.get(user.editor.document) ?? [];
  const row = lenses.flatMap(({ command }) => command ?? []);
  const [, menu = []] = (row.find(({ title }) => title === 'More…')?.arguments ?? []) as [string?, Action[]?];
  const first = row.filter((_, index) => lenses[index]?.range.start.line === 0);
  const actions = menu.map(({ title, tooltip }) => (/Choose|Why/.test(title) ? `${title} (${tooltip})` : title));
  user.sees('CodeLenses', first.map(({ title }) => title).join(' | '), actions.join(', '));
}

function seesProblems(user: User, name: string): void {
  const lines = user.window.languages.api
    .getDiagnostics(user.uri(name))
    .flatMap(({ range, source, message, relatedInformation = [] }) => [
      joined(rangeText(range), source, message),
      ...relatedInformation.map(
        (each) => `  ${each.location.uri.path}:${each.location.range.start.line + 1} ${each.message}`,
      ),
    ]);
  user.sees(`problems of ${name}`, ...lines);
}

function asks<T>(
  user: User,
  feature: 'provideHover' | 'provideDefinition' | 'provideCompletionItems',
  document: TextDocument,
  before: string,
): Promise<T | undefined> {
  const position = document.positionAt(document.getText().indexOf(before) + before.length);
  return user.does(`${feature} after ${before}`, () => user.window.languages.ask<T>(feature, document, position));
}

function renderedOf(user: User): TextDocument {
  const document = user.window.documents.all.find(({ uri }) => uri.scheme === 'kubelab-rendered');
  if (document === undefined) throw new Error('There is no preview');
  return document;
}

function seesRendered(user: User, pattern: RegExp): void {
  user.sees(
    'preview',
    ...renderedOf(user)
      .getText()
      .split('\n')
      .filter((line, index) => index < 2 || pattern.test(line)),
  );
}

async function sends(user: User, message: PageCall | { readonly type: 'ready' }): Promise<void> {
  await user.does(`the page sends ${JSON.stringify(message)}`, () => callFromPage(user, message));
}

async function lastState(user: User) {
  await user.quietly(() => user.waits(1));
  return stateInPage(user);
}

async function seesPicture(user: User): Promise<void> {
  const { title, diagram, notice } = (await lastState(user)).draft ?? {};
  const problems = (diagram?.problems ?? []).map(
    ({ place, title: what }) => `${what} in ${place?.file}:${place?.line}`,
  );
  user.sees(
    `picture of ${title}`,
    ...(diagram?.cards ?? []).map(({ key }) => key),
    ...problems,
    ...(notice ? [notice] : []),
  );
}

scenario(
  'typing',
  'underlines, help and both previews follow unsaved text without a cluster',
  { hasCluster: false, isTrusted: false, files: { ...chart, 'paint.yaml': configMapText('paint') } },
  async (user) => {
    await user.opens('paint.yaml');
    expect(user.app.sources.loaded).toBeUndefined();
    await user.opens('greeter/templates/address.yaml');
    const template = user.editor.document;
    await user.does('gets another language', () => user.window.languages.api.setTextDocumentLanguage(template, 'helm'));
    await seesLenses(user);
    user.sees(
      'hover',
      (await asks<{ contents: api.MarkdownString }>(user, 'provideHover', template, '.service.ty'))?.contents.value,
    );
    const found = await asks<api.Location[]>(user, 'provideDefinition', template, '.service.ty');
    user.sees('definitions', ...(found ?? []).map(({ uri, range }) => `${uri.path} ${rangeText(range)}`));
    const offers = await asks<api.CompletionItem[]>(user, 'provideCompletionItems', template, '.Values.service.');
    user.sees('offers', ...(offers ?? []).map(({ label }) => label));
    await user.answers('values-prod.yaml').runs('previewSource');
    await user.writes('greeter/values-prod.yaml', 'service:\n  type: Public\n');
    await user.quietly(() => user.waits(1));
    seesProblems(user, 'greeter/values-prod.yaml');
    seesRendered(user, /type:/);
    user.sees(
      'hover',
      (await asks<{ contents: api.MarkdownString }>(user, 'provideHover', renderedOf(user), 'type: Pub'))?.contents
        .value,
    );
    await user.writes('greeter/values-prod.yaml', 'replicas: 3\n');
    await user.runs('previewApplication');
    await sends(user, { type: 'ready' });
    await user.opens('greeter/templates/address.yaml', 1);
    await user.replaces('targetPort: http', 'targetPort: htp');
    await seesPicture(user);
    seesProblems(user, 'greeter/values-prod.yaml');
    seesProblems(user, 'greeter/templates/address.yaml');
    await user.replaces('.Values.service.port', '.Values.servic.port');
    await seesPicture(user);
    seesRendered(user, /port:/i);
    seesProblems(user, 'greeter/templates/address.yaml');
    await user.runs('applySource');
    await sends(user, { type: 'actOnDraft', action: { type: 'open', file: 'templates/page.yaml', line: 6 } });
    expect(user.app.lab.state).toBeNull();
  },
);

scenario(
  'release',
  'installs, compares, upgrades and uninstalls a release, and underlines a refusal',
  { files: chart },
  async (user) => {
    await user.runs('deleteSource', user.uri('greeter'));
    await user.opens('greeter/values.yaml');
    await user.runs('applyFile');
    await user.answers('only the defaults').runs('applyFile');
    await user.call('skip', { ms: 20_000 });
    await seesLenses(user);
    await user.replaces('replicas: 2', 'replicas: 1');
    await user.runs('diffDocument');
    user.seesDiff(/^ {2}replicas/);
    await user.opens('greeter/values-prod.yaml');
    await seesLenses(user);
    await user.runs('applyFile');
    user.sees('requests', ...(await user.call('episodes', { limit: 2 })).map(({ title }) => title));
    await user.opens('greeter/templates/_helpers.tpl');
    await user.replaces('{{ .Chart.Name }}', 'other');
    await user.runs('applySource');
    for (const name of ['_helpers.tpl', 'workload.yaml']) seesProblems(user, `greeter/templates/${name}`);
    await seesLenses(user);
    await user.answers('Delete 3 Objects').runs('deleteFile', user.uri('greeter/Chart.yaml'));
    await seesLenses(user);
    await user.answers('No Name', 'team/second').runs('chooseForSource', user.uri('greeter'), 'release');
    await seesLenses(user);
  },
);

scenario(
  'from-terminal',
  '"Why?" leads to the value of a release from the terminal, also after a reload',
  { files: { ...chart, 'stages/test.yaml': 'greeting: Hi\nimage:\n  tag: none\n' } },
  async (user) => {
    await user.quietly(async () => {
      await user.runs('openKubelabTerminal');
      await user.types('helm install web greeter -f stages/test.yaml --set replicas=1');
      await user.waits(2);
      await user.call('skip', { ms: 20_000 });
    });
    await user.reload();
    await user.quietly(() => user.waits(2));
    await user.runs('openClusterView');
    await sends(user, { type: 'ready' });
    user.sees('faulty lines', (await lastState(user)).faultyLines);
    await sends(user, { type: 'openSource', object: 'deployments/default/web', file: 'stages/test.yaml', line: 3 });
    await user.begins('why', { plural: 'deployments', namespace: 'default', name: 'web' });
    await seesLenses(user);
    await user.replaces('none', '"1.27"');
    await user.answers('Upgrade').runs('applyFile');
  },
);

scenario(
  'overlay',
  'applies the overlay of a patch, and remembers the choice for a base',
  { files: sample('overlays', '') },
  async (user) => {
    await user.opens('prod/more-pods.yaml');
    await seesLenses(user);
    await user.replaces('replicas: 3', 'replicas: -3');
    await user.quietly(() => user.waits(1));
    seesProblems(user, 'prod/more-pods.yaml');
    await user.replaces('replicas: -3', 'replicas: 1');
    await user.runs('applyFile');
    await user.call('skip', { ms: 20_000 });
    await seesLenses(user);
    await user.opens('base/kustomization.yaml');
    await seesLenses(user);
    await user.answers('dev').runs('chooseForSource');
    await user.runs('diffSource');
    await user.runs('applySource', user.uri('base'));
    await user.opens('base/notes.yaml');
    await seesLenses(user);
    await user.answers('prod', 'Delete 2 Objects').runs('deleteSource', user.uri(''));
    await user.writes('dev/kustomization.yaml', 'resources:\n  - ../base\n  - missing.yaml\n');
    await user.runs('applyFile', user.uri('dev/kustomization.yaml'));
    seesProblems(user, 'dev/kustomization.yaml');
  },
);

// Windows needs special rights for a link to a file, but not for a junction.
scenario(
  'links',
  'follows a link only inside the workspace folder',
  { isTrusted: false, files: { ...chart, 'shared/note': 'common' } },
  async (user) => {
    const link = (target: string, name: string): void => symlinkSync(target, user.uri(name).fsPath, 'junction');
    const outside = mkdtempSync(`${user.uri('').fsPath}-outside-`);
    writeFileSync(path.join(outside, 'note'), 'confidential');
    link(user.uri('shared').fsPath, 'greeter/near');
    await user.writes(
      'greeter/templates/note.yaml',
      `${configMapText('note')}  note: {{ .Files.Get "near/note" }}{{ .Files.Get "far/note" }}\n`,
    );
    await user.opens('greeter/templates/note.yaml');
    await user.answers('only the defaults').runs('previewSource');
    seesRendered(user, /note:/);
    link(outside, 'greeter/far');
    await user.runs('applySource');
    await user.replaces('  note:', '  text:');
    await user.quietly(() => user.waits(1));
    seesRendered(user, /note:|text:/);
    seesProblems(user, 'greeter/Chart.yaml');
  },
);

scenario(
  'samples',
  'opens copies of the sample chart and the sample overlay',
  { hasCluster: false, hasSamples: true },
  async (user) => {
    await user.runs('applySource');
    for (const command of ['openSampleChart', 'openSampleOverlay']) {
      await user.runs(command);
      await seesLenses(user);
      user.seesProblems();
    }
  },
);
