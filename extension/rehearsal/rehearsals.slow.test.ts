// Tests rehearsals as the user meets them in the editor. The real engine runs, but only the scenarios that a test
// needs.
import { rmSync } from 'node:fs';
import { expect, test } from 'vitest';
import type * as api from 'vscode';
import { linkWith } from '../../lab-cluster/testing/sessions/bad-links.node.ts';
import type { FromRehearsalPage, RehearsalPage, ReportPage } from '../../webview/rehearsal/protocol.ts';
import { commitAll } from '../test/commit-all.ts';
import { configMapText, deploymentText, serviceText, together } from '../test/manifests.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import { hides } from '../test/stand-in/secrets.ts';
import type { Thread } from '../test/stand-in/threads.ts';
import type { User } from '../test/stand-in/user.ts';

const web = deploymentText('web', 2, 'nginx:1.27 # pinned', '          readinessProbe: { tcpSocket: { port: 80 } }\n');
const service = serviceText('web', 'ClusterIP');
const files = { 'app/web.yaml': web, 'app/service.yaml': service };
const PAINT = '/api/v1/namespaces/default/configmaps/paint';

/** Calls `prepare` with each new worker of a rehearsal. */
function onWorker({ threads }: User, prepare: (thread: Thread) => void): void {
  threads.push = (thread: Thread) => {
    if (thread.name === 'The rehearsal') prepare(thread);
    return Array.prototype.push.call(threads, thread);
  };
}

function limitTo(user: User, scenario: string): void {
  onWorker(user, (thread) => {
    const post = thread.postMessage.bind(thread);
    thread.postMessage = (request) => {
      Object.assign((request.params as { readonly order: object }).order, { only: [scenario] });
      post(request);
    };
  });
}

const pagesOf = (user: User) =>
  (user.window.panels.find('kubelab.rehearsal')?.received ?? []) as readonly RehearsalPage[];
const pageOf = (user: User) => pagesOf(user).at(-1) as ReportPage;
const marksOf = (user: User, name: string) =>
  user.window.languages.api.getDiagnostics(user.uri(name)).filter(({ source }) => source === 'kubelab rehearsal');
const underlined = (user: User) =>
  marksOf(user, 'app/web.yaml').map(({ range }) => user.editor.document.getText(range as never));

async function clicks(user: User, message: FromRehearsalPage): Promise<void> {
  await user.does(message.type, () => user.window.panels.find('kubelab.rehearsal')?.fromPage.fire(message));
  await user.waits(1);
}

test('underlines findings, follows edits, and passes after its quick fixes', () =>
  withUser({ files, hasCluster: false }, async (user) => {
    limitTo(user, 'drain');
    await user.opens('app/web.yaml');
    await user.runs('rehearse');
    expect(pageOf(user)).toMatchObject({
      outcome: 'failed',
      files: ['app/service.yaml', 'app/web.yaml'],
      openRepairs: 2,
    });
    const firstProof = pagesOf(user).find((page) => page.kind === 'running' && page.done === 3);
    expect(firstProof).toMatchObject({ scenarios: [{ name: 'drain', outcome: 'failed' }], findings: { length: 2 } });
    expect([user.app.lab.state, user.thread('The rehearsal').hasEnded]).toEqual([null, true]);
    await clicks(user, { type: 'openPlace', id: 1 });
    expect([user.editor.viewColumn, user.editor.selection.start.line, underlined(user)]).toEqual([
      1,
      15,
      ['replicas: 2', 'name: web'],
    ]);

    await user.replaces('replicas: 2', 'replicas: 5');
    expect([pageOf(user).state, pageOf(user).openRepairs, underlined(user)]).toEqual(['stale', 0, []]);
    await clicks(user, { type: 'repair', id: 0 });
    await user.replaces('replicas: 5', 'replicas: 2');
    expect(pageOf(user).state).toBe('current');

    const { document } = user.editor;
    const diagnostics = marksOf(user, 'app/web.yaml').slice(1);
    const fixes = await user.window.languages.ask<api.CodeAction[]>(
      'provideCodeActions',
      document,
      diagnostics[0]?.range,
      { diagnostics },
    );
    expect(fixes?.map(({ title }) => title)).toEqual([
      expect.stringContaining('preStop'),
      'Apply all repairs from the rehearsal (2)',
    ]);
    await user.does('fixes', () => user.window.workspace.applyEdit(fixes?.[0]?.edit as never));
    expect([pageOf(user).state, underlined(user)]).toEqual(['repaired', ['replicas: 2']]);
    await clicks(user, { type: 'repairAll' });
    expect([document.getText().slice(0, web.length), user.read('app/web.yaml')]).toEqual([web, web]);
    await clicks(user, { type: 'again' });
    expect(pageOf(user)).toMatchObject({ outcome: 'passed', state: 'current' });
    await user.writes('app/more.yaml', configMapText('paint'));
    expect(pageOf(user)).toMatchObject({ state: 'stale', changedFiles: ['app/more.yaml'] });
  }));

const chart = {
  'web/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
  'web/values.yaml': 'count: 2\n',
  'web/templates/all.yaml': together(web.replace('replicas: 2', 'replicas: {{ .Values.count }}'), service),
};

test('places the finding of a chart in its template, and visits its instant only with consent', () =>
  withUser({ files: chart }, async (user) => {
    limitTo(user, 'rollout');
    await user.has(configMapText('paint'), 1);
    await user.runs('rehearse', user.uri('web'));
    expect(pageOf(user).findings).toMatchObject([
      { cause: 'no-prestop', place: 'web/templates/all.yaml:16', repair: { state: 'manual' } },
    ]);
    await clicks(user, { type: 'showInstant', id: 0 });
    expect(user.transcript).toContain('Your cluster is saved and stopped.');
    expect(await user.get(PAINT)).toMatchObject({ kind: 'ConfigMap' });

    await clicks(user.answers('Switch Cluster'), { type: 'showInstant', id: 0 });
    await user.waits(5);
    expect(user.app.lab.state?.paused).toBe(true);
    expect(await user.get('/apis/apps/v1/namespaces/default/deployments/web')).toMatchObject({
      metadata: { generation: 2 },
    });
    expect(user.transcript).toContain('cluster view: showPacket Request to web');
    expect((await user.call('application', {})).diagram.problems).toEqual([]);
    const { timeUs } = user.app.lab.state ?? {};
    await user.runs('resume');
    user.thread('The cluster').tickMs = 0.01;
    await clicks(user, { type: 'showInstant', id: 0 });
    expect(user.app.lab.state).toMatchObject({ paused: true, timeUs });
    await user.runs('leaveRehearsalCluster');
    await user.waits(5);
    expect(await user.get(PAINT)).toMatchObject({ kind: 'ConfigMap' });
    expect(marksOf(user, 'web/templates/all.yaml')).toHaveLength(1);
    await user.closesTab('Rehearsal');
    expect(marksOf(user, 'web/templates/all.yaml')).toEqual([]);
  }));

test('isolates the instant of a link’s files, and returns to the link', () =>
  withUser({ hasCluster: false }, async (user) => {
    limitTo(user, 'rollout');
    await user
      .answers('Open Link')
      .runs('openLink', linkWith({ options: { workers: 1 }, files: { 'all.yaml': together(web, service) } }));
    const { current } = user.app.activities;
    const { uri } = user.editor.document;
    // A changed folder outlasts the link.
    await user.does('edits', () => user.window.files.write(uri, `${together(web, service)}# mine`));
    await user.runs('rehearse', uri);
    const showInstant = async (): Promise<void> => {
      await clicks(user.answers('Switch Cluster'), { type: 'showInstant', id: 0 });
      expect([user.app.activities.current.kind, user.app.lab.state?.isIsolated]).toEqual(['rehearsal', true]);
    };
    await showInstant();
    await user.runs('leaveRehearsalCluster');
    expect(user.app.activities.current).toEqual(current);
    await user.runs('leaveLink');
    await user.runs('start');
    await showInstant();
  }));

test('rehearses the upgrade from a folder, and accepts the causes of the setting', () => {
  const old = { 'old/all.yaml': together(web, service).replaceAll('app: web', 'app: site') };
  return withUser(
    { files: { ...files, ...old }, hasCluster: false, settings: { 'kubelab.ignoredFindings': ['rejected'] } },
    async (user) => {
      await user.answers('A folder', user.uri('old').fsPath).runs('rehearseUpgrade', user.uri('app'));
      expect(pageOf(user)).toMatchObject({ title: 'app, upgraded from old', previousFiles: ['old/all.yaml'] });
      expect(pageOf(user).change?.effects[0]).toMatchObject({
        kind: 'rejected',
        isAccepted: true,
        place: 'app/web.yaml:9',
      });
    },
  );
});

test('compares unsaved edits and a deleted file with the last commit, and replays an effect', () =>
  withUser(
    {
      files: { 'app/paint.yaml': configMapText('paint'), 'app/brush.yaml': configMapText('brush') },
      hasCluster: false,
    },
    async (user) => {
      commitAll(user.uri('app').fsPath);
      rmSync(user.uri('app/brush.yaml').fsPath);
      await user.opens('app/paint.yaml');
      await user.replaces('\ndata:', '\ndata:\n  shade: dark');
      user.window.isTrusted = false;
      await user.runs('rehearseUpgrade');
      expect(user.threads.map(({ name }) => name)).not.toContain('The Git reader');
      user.window.isTrusted = true;
      await user.answers('The last commit').runs('rehearseUpgrade');
      expect(user.transcript).toContain('The main branch');
      const effects = [
        { kind: 'left-behind', place: 'app/brush.yaml:2 (before)' },
        { kind: 'changed', place: 'app/paint.yaml:6' },
      ];
      expect(pageOf(user)).toMatchObject({
        title: 'app, upgraded from the last commit',
        state: 'current',
        change: { effects },
      });
      await clicks(user, { type: 'openEffect', id: 0 });
      expect([user.editor.document.getText(), user.editor.selection.start.line]).toEqual([configMapText('brush'), 1]);
      await clicks(user, { type: 'replayEffect', id: 1 });
      await user.waits(5);
      expect(user.transcript).toMatch(/showPast .*configmaps\/default\/paint/);
      expect(await user.get(PAINT)).toMatchObject({ data: { shade: 'dark' } });
    },
  ));

test('judges nothing after a syntax error, a cancellation or a crash', () =>
  withUser({ files: { ...files, 'bad/bad.yaml': `${service}: [` }, hasCluster: false }, async (user) => {
    await user.runs('rehearse', user.uri('bad'));
    expect(pageOf(user)).toMatchObject({ kind: 'ended', errors: [expect.stringContaining('bad.yaml')] });
    onWorker(user, (thread) => thread.hold());
    await user.begins('rehearse', user.uri('app'));
    await clicks(user, { type: 'cancel' });
    expect([pageOf(user), user.thread('The rehearsal').hasEnded]).toEqual([
      { kind: 'ended', title: 'app', errors: [] },
      true,
    ]);
    await clicks(user, { type: 'again' });
    await user.does('crashes', () => user.thread('The rehearsal').crash('out of memory'));
    expect(pageOf(user)).toMatchObject({ kind: 'ended', errors: ['The rehearsal stopped: out of memory'] });
  }));

test('runs kubelab test in the terminal, with the files of the workspace, until Ctrl+C', () =>
  withUser({ files }, async (user) => {
    await user.runs('openKubelabTerminal');
    await user.types('kubelab test app --only start; echo "code $?"');
    await user.waits(1);
    expect(user.transcript).toMatch(/start +passed[^]*code 0/);
    const { pty } = user.terminal;
    const listening = pty?.onDidWrite((text) => text.includes('run 1 of') && pty.handleInput?.('\x03'));
    await user.types('kubelab test app');
    listening?.dispose();
    await user.types('echo "code $?"');
    expect(user.transcript).toContain('code 130');
    expect(await user.get('/apis/apps/v1/namespaces/default/deployments/web')).toMatchObject({ code: 404 });
  }));

test('takes an untitled file alone, and keeps two versions in one folder apart', () =>
  withUser({ files: { ...files, 'app/web-old.yaml': web }, hasCluster: false }, async (user) => {
    const orders: unknown[] = [];
    onWorker(user, (thread) => (thread.postMessage = ({ params }) => void orders.push(params)));
    await user
      .answers('Files', user.uri('app/web-old.yaml').fsPath)
      .begins('rehearseUpgrade', user.uri('app/web.yaml'));
    const content = together(web, service);
    const untitled = await user.does('opens', () =>
      user.window.workspace.openTextDocument({ language: 'yaml', content }),
    );
    await user.begins('rehearse', untitled?.uri);
    const named = (...names: readonly string[]): unknown[] =>
      names.map((name): unknown => expect.stringContaining(name));
    expect(orders).toMatchObject([
      { order: { paths: named('service.yaml', 'web.yaml'), from: named('service.yaml', 'web-old.yaml') } },
      { order: { paths: [String(untitled?.uri)] }, unsaved: { [String(untitled?.uri)]: content } },
    ]);
  }));

test('the report stays open during a question, and closes when a drill begins', () =>
  withUser({ files, hasCluster: false }, async (user) => {
    limitTo(user, 'drain');
    await user.opens('app/web.yaml');
    await user.runs('rehearse');
    hides(user, 'answer');
    expect(user.window.panels.find('kubelab.rehearsal')).toBeDefined();
    hides(user, 'causes');
    expect(user.window.panels.find('kubelab.rehearsal')).toBeUndefined();
  }));
