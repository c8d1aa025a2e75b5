// Tests links in VS Code: which files a link takes, and that a stranger's link leaves the user's cluster, files and
// ports alone.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { EXTENSION_ID } from '../extension-id.ts';
import { readLink } from '../../lab-cluster/features/links/link-text.ts';
import { smallTasks } from '../../lab-cluster/testing/exam/small-tasks.ts';
import { linksWithBadFiles, linkWith } from '../../lab-cluster/testing/sessions/bad-links.node.ts';
import { configMapText } from '../test/manifests.ts';
import { smallCourse } from '../test/small-course.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';
import { Uri } from '../test/stand-in/values.ts';
import { describeLink, openedText } from './link-sentences.ts';
import { callFromPage } from '../test/stand-in/cluster-page.ts';

const files = { 'paint.yaml': configMapText('paint', 'red') };
const strangers = linkWith({
  options: { workers: 1 },
  files: { 'paint.yaml': configMapText('paint', 'blue') },
  commands: ['kubectl apply -f paint.yaml', 'kubectl create service nodeport web --tcp=80', 'rm -rf ~/* /workspace/*'],
});
const expectColour = async (user: User, colour: string): Promise<void> =>
  expect(await user.get('/api/v1/namespaces/default/configmaps/paint')).toMatchObject({ data: { colour } });

test('a link takes only the files that its commands name, and opens from a file', () => {
  const others = {
    'private.yaml': 'a: 1',
    '.env': 'A=1',
    'prod/kustomization.yaml': 'resources: [../base]',
    'base/kustomization.yaml': 'resources: [a.yaml]\nnamespace: secrets',
    'base/a.yaml': '',
    'more/b.yaml': '',
    'secrets/db.yaml': '',
    config: '',
    'chart/Chart.yaml': '',
    'chart/templates/a.tpl': '',
  };
  return withUser(
    { files: { ...files, ...others }, settings: { 'kubelab.pageUrl': 'https://example.com/lab/' } },
    async (user) => {
      await user.runs('applyFile', user.uri('paint.yaml'));
      await user.runs('openKubelabTerminal');
      await user.types(
        'ls .env . .. ../private.yaml secrets; kubectl create secret generic db; kubectl get secrets; kubectl config view',
      );
      await user.types(
        'kubectl kustomize ./prod/; helm template secrets chart; kubectl diff --filename=more; kubectl logs -f secrets',
      );
      await user.waits(1);
      await user.answers('Copy Link to Cluster', 'Share the Secret').runs('shareLink');
      expect(user.transcript).toMatch(
        /Files: base.a.yaml, base.kustomization.yaml, chart.Chart.yaml, chart.templates.a.tpl, more.b.yaml, paint.yaml, prod.kustomization.yaml$/m,
      );
      expect(user.transcript).toMatch(
        /Found: Secret default\/db.*The link lacks \.env.*clipboard: https:\/\/example.com\/lab\/#link=\d\./s,
      );
      await user.writes('a.kubelab-link', /clipboard: (\S+)/.exec(user.transcript)?.[1] ?? '');
      await user.answers('Open Link').runs('openLink', user.uri('a.kubelab-link'));
      expect(user.transcript).toContain('exactly as it was shared');
      await expectColour(user, 'red');
    },
  );
});

test('a link with only the sample file is short, holds nothing of the cluster, and opens drawn but not applied', () => {
  const sample = { 'first-app.yaml': readFileSync('walkthroughs/samples/first-app.yaml', 'utf8') };
  return withUser({ files: sample }, async (user) => {
    await user.runs('applyFile', user.uri('first-app.yaml'));
    await user.runs('openKubelabTerminal');
    await user.types('kubectl create secret generic db --from-literal=password=hunter2');
    await user.waits(1);
    await user.answers('Copy Link to Files').runs('shareLink');
    const address = /clipboard: (\S+)/.exec(user.transcript)?.[1] ?? '';
    expect(address.length).toBeLessThan(700);
    expect(readLink(address)).toEqual({ options: expect.any(Object), files: sample, commands: [] });
    await user.answers('Open Link').runs('openLink', address);
    expect(user.transcript).toContain('None of its files have been applied yet');
    expect(user.editor.document.getText()).toBe(sample['first-app.yaml']);
    await user.waits(1);
    expect(user.app.clusterView.state.current.draft?.isRequested).toBe(true);
    expect(await user.get('/apis/apps/v1/namespaces/default/deployments')).toMatchObject({ items: [] });
    await user.runs('leaveLink');
    expect(user.app.clusterView.state.current.draft?.isRequested).toBeUndefined();
  });
});

test.each(['Copy Link to Cluster', 'Save Link to Cluster'])(
  '"%s" gives no link until the user agrees to share a Secret that is in no file',
  (button) =>
    withUser({}, async (user) => {
      await user.runs('openKubelabTerminal');
      await user.types('kubectl create secret generic db --from-literal=password=hunter2');
      await user.waits(1);
      await user.answers(button).runs('shareLink');
      expect(user.transcript).toContain('Share the Secret default/db too?');
      expect(user.transcript).not.toMatch(/clipboard:|Save the link/);
    }),
);

test('a link lacks an undone command with its file, and has both again after Redo', () =>
  withUser({ files }, async (user) => {
    const shared = async () => {
      await user.answers('Copy Link to Cluster').runs('shareLink');
      const address = [...user.transcript.matchAll(/clipboard: (\S+)/g)].at(-1)?.[1] ?? '';
      const link = readLink(address);
      return { commands: link.commands, files: Object.keys(link.files) };
    };
    await user.runs('applyFile', user.uri('paint.yaml'));
    await user.waits(1);
    await user.runs('undo');
    expect(await shared()).toEqual({ commands: [], files: [] });
    await user.runs('redo');
    expect(await shared()).toEqual({ commands: ['kubectl apply -f paint.yaml'], files: ['paint.yaml'] });
  }));

test('a link follows the working folder of the shell, and names a file that it cannot find', () =>
  withUser(
    { files: { ...files, 'a.yaml': '', 'k8s/a.yaml': '', 'web/paint.yaml': files['paint.yaml'] } },
    async (user) => {
      await user.runs('applyFile', user.uri('web/paint.yaml'));
      await user.runs('openKubelabTerminal');
      for (const line of ['cd ~/*/k8s', 'cd missing', 'kubectl apply -f . -f gone.yaml']) await user.types(line);
      await user.waits(1);
      await user.answers('Copy Link to Cluster').runs('shareLink');
      expect(user.transcript).toMatch(/The link lacks k8s.gone.yaml\..*Files: k8s.a.yaml, web.paint.yaml$/ms);
    },
  ));

test('a link takes the files that reach kubectl through a pipe, and no others that a pattern matches', () =>
  withUser({ files: { 'k8s/a.yaml': files['paint.yaml'], 'k8s/b.yaml': '', 'private.yaml': '' } }, async (user) => {
    await user.runs('openKubelabTerminal');
    await user.types('wc -l *.yaml; cat k8s/*.yaml | kubectl apply -f -');
    await user.waits(1);
    await user.answers('Copy Link to Cluster').runs('shareLink');
    expect(user.transcript).toMatch(/Files: k8s.a.yaml, k8s.b.yaml$/m);
    await user.answers('Open Link').runs('openLink', /clipboard: (\S+)/.exec(user.transcript)?.[1]);
    await user.answers('Copy Link to Cluster').runs('shareLink');
    expect(user.transcript.match(/Files: k8s.a.yaml, k8s.b.yaml$/gm)).toHaveLength(2);
  }));

test('a link leaves out the file of a command that a rewind has taken back', () =>
  withUser({ files: { ...files, 'private.yaml': configMapText('private', 'red') } }, async (user) => {
    await user.runs('openKubelabTerminal');
    await user.types('kubectl apply -f paint.yaml');
    await user.waits(1);
    await user.types('kubectl create --dry-run=client -f private.yaml; sleep 10');
    await user.waits(20);
    await user.runs('rewind', { timeUs: Number(user.app.lab.state?.timeUs) - 15_000_000 });
    await user.answers('Copy Link to Cluster').runs('shareLink');
    expect(user.transcript).toMatch(/Files: paint.yaml$/m);
  }));

test('a link takes a visible manifest of a large workspace, and names the manifests that it lacks', () => {
  const many = Object.fromEntries(Array.from({ length: 2000 }, (_, index) => [`${index}.txt`, '']));
  return withUser(
    { files: { ...many, 'deep/shown.yaml': '', 'deep/applied.yaml': files['paint.yaml'] } },
    async (user) => {
      const { window, workspace } = user.window;
      await user.runs('applyFile', user.uri('deep/applied.yaml'));
      await user.closesTab('Cluster view');
      await user.opens('deep/shown.yaml', 1);
      await user.does('begins a manifest', async () =>
        window.showTextDocument(await workspace.openTextDocument({ language: 'yaml', content: 'a: 1' }), {
          viewColumn: 2,
        }),
      );
      await user.answers('Copy Link to Cluster').runs('shareLink');
      expect(user.transcript).toMatch(/The link lacks deep\/applied.yaml, Untitled-1\..*Files: deep\/shown.yaml/s);
    },
  );
});

test('a link names the folders, charts and bases that lie beyond the first 2,000 entries', () => {
  const many = Object.fromEntries(Array.from({ length: 2000 }, (_, index) => [`many/${index}.txt`, '']));
  const early = { 'app/kustomization.yaml': 'resources: [../shared]', 'app/notes/a.txt': '', 'chart/Chart.yaml': '' };
  const late = {
    'chart/templates/a.yaml': '',
    'secrets/a.yaml': '',
    'shared/kustomization.yaml': '',
    'web/k8s/a.yaml': '',
  };
  return withUser({ files: { ...early, ...many, ...late } }, async (user) => {
    await user.runs('openKubelabTerminal');
    await user.types('kubectl diff -f web/k8s; helm template secrets chart; kubectl kustomize app; ls many');
    await user.answers('Copy Link to Cluster').runs('shareLink');
    expect(user.transcript).toContain('The link lacks files in web/k8s/, files in chart/, files in shared/.');
  });
});

test.each([
  ['the present while a replay runs', true, '1 command.'],
  [
    'the past at which the picture stands, with a warning',
    false,
    'no files or commands.*The picture shows the past.*“To now”',
  ],
])('a link has %s', (_, isPlaying, expected) =>
  withUser({ files }, async (user) => {
    await user.waits(2);
    const cursor = { at: 'past', timeUs: (user.app.lab.state?.timeUs ?? 0) - 1_000_000 } as const;
    await user.runs('applyFile', user.uri('paint.yaml'));
    const messages = [
      { type: 'ready' },
      { type: 'noteReplay', isPlaying },
      { type: 'call', method: 'follow', params: { on: true, cursor } },
    ] as const;
    for (const message of messages) await user.does('looks back', () => callFromPage(user, message));
    await user.waits(1);
    await user.answers('Copy Link to Cluster').runs('shareLink');
    expect(user.transcript).toMatch(new RegExp(expected, 's'));
  }),
);

test('a link gets its own folder and no ports, also after a reload, and the user’s cluster comes back', () =>
  withUser({ files }, async (user) => {
    await user.has(files['paint.yaml'], 1);
    user.window.changeSetting('kubelab.kubectl.serve', true);
    const uri = Uri.file('/open').with({ fragment: strangers });
    await user
      .answers('Open Link')
      .does('follows a link', () => user.window.uriHandlers.get(EXTENSION_ID)?.handleUri(uri as never));
    const edited = path.join(user.app.activities.linkFolder ?? '', 'paint.yaml');
    expect(user.editor.document.uri.fsPath).toBe(edited);
    writeFileSync(edited, '# mine');
    await user.answers('Open Link').runs('openLink', strangers);
    await user.reload();
    await user.waits(2);
    await expectColour(user, 'blue');
    await user.runs('openKubelabTerminal');
    await user.types('rm -rf ~/*/*');
    expect(user.app.addresses.ports).toEqual([]);
    expect(user.threads.flatMap(({ methods }) => methods)).not.toContain('serve');
    expect(user.window.dialogs.statusBar.join()).toContain('Leave the link’s cluster');
    user.window.changeSetting('kubelab.kubectl.serve', false);
    const unchanged = user.app.activities.linkFolder ?? '';
    expect(readdirSync(unchanged)).toEqual([]);
    await user.runs('leaveLink');
    await expectColour(user, 'red');
    expect(existsSync(path.dirname(unchanged))).toBe(false);
    expect([user.read('paint.yaml'), readFileSync(edited, 'utf8')]).toEqual([files['paint.yaml'], '# mine']);
  }));

test('a link written by hand shows its commands, and leaves the user’s files and cluster alone', () =>
  withUser({ files }, async (user) => {
    await user.has(files['paint.yaml'], 1);
    const fragment = '/playground?run=kubectl+create+configmap+paint+--from-literal=colour=blue&run=rm+-f+paint.yaml';
    const uri = Uri.file('/open').with({ fragment });
    await user
      .answers('Open Link')
      .does('follows a link', () => user.window.uriHandlers.get(EXTENSION_ID)?.handleUri(uri as never));
    await user.waits(1);
    expect(user.transcript).toMatch(/It runs:\s+kubectl create configmap paint \S+\s+rm -f paint.yaml/);
    expect(user.transcript).toMatch(/This link ran:.*\$ rm -f paint.yaml.*configmap\/paint created/s);
    await expectColour(user, 'blue');
    await user.runs('leaveLink');
    await expectColour(user, 'red');
    expect(user.read('paint.yaml')).toBe(files['paint.yaml']);
  }));

test('the terminal of a link closes when the user’s own cluster starts', () =>
  withUser({ hasCluster: false }, async (user) => {
    await user.answers('Open Link').runs('openLink', strangers);
    const folder = user.app.activities.linkFolder ?? '';
    writeFileSync(path.join(folder, '.notes'), 'mine');
    await user.runs('stop');
    await user.runs('start');
    expect(user.app.terminals.workingFolder?.fsPath).toBe(user.uri('').fsPath);
    expect(user.window.dialogs.statusBar.join()).not.toContain('Leave');
    expect(existsSync(path.join(folder, '.notes'))).toBe(true);
  }));

test('an exam task continues after a link', () =>
  withUser(
    { course: { ...smallCourse, 'exam-tasks/paint.yaml': smallTasks.paint }, hasCluster: false, hasSamples: true },
    async (user) => {
      await user.runs('practiseExamTask', 'paint');
      const before = user.app.activities.current;
      // The page reports a closed terminal at once.
      const { terminal } = user;
      const dispose = terminal.dispose.bind(terminal);
      terminal.dispose = () => {
        dispose();
        user.window.terminals.closed.fire(terminal);
      };
      await user.answers('Open Link').runs('openLink', strangers);
      expect(user.app.activities.current).toMatchObject({ kind: 'link', before });
      // Another terminal of the task would start the user's cluster.
      expect([user.window.terminals.all.length, user.window.terminals.open.length]).toEqual([2, 1]);
      await user.runs('leaveLink');
      expect(user.app.course.load().exams.running).toBe('practice');
    },
  ));

test('the user’s cluster starts if the window has noted a link’s cluster without its link', () =>
  withUser({}, async (user) => {
    await user.has(files['paint.yaml'], 1);
    await user.reload(() => user.workspaceState.set('kubelab.running', { shelf: 'link-cluster' }));
    await user.waits(2);
    await expectColour(user, 'red');
  }));

test('a declined link and links with forbidden files leave the cluster running', () =>
  withUser({}, async (user) => {
    const thread = user.thread('The cluster');
    await user.runs('openLink', strangers);
    expect(user.transcript).toContain('Your cluster is saved and stopped');
    for (const [name, fragment, reason] of linksWithBadFiles) {
      await user.runs('openLink', fragment);
      expect(user.transcript.split('\n> ').at(-1), name).toContain(reason);
    }
    expect(thread.hasEnded).toBe(false);
  }));

test.each(['Cancel', 'two minutes', 'a crash', 'a reload'])(
  'the user’s cluster comes back after %s if a link does not end',
  (end) =>
    withUser({}, async (user) => {
      await user.has(files['paint.yaml'], 1);
      const blocking = user.app.lab.onNewCluster(() => user.thread('The cluster').hold());
      await user.answers('Open Link').begins('openLink', strangers);
      await user.waits(1);
      blocking.dispose();
      if (end === 'Cancel') await user.does('cancels', () => user.window.dialogs.cancelProgress());
      else if (end === 'a crash') await user.does('crashes', () => user.thread('The cluster').crash('out of memory'));
      else if (end === 'two minutes') await user.waits(120);
      else {
        // A tab that closes runs no more code, unlike this window.
        const noted = user.workspaceState.get('kubelab.running');
        await user.does('cancels', () => user.window.dialogs.cancelProgress());
        await user.waits(6);
        await user.reload(() => user.workspaceState.set('kubelab.running', noted));
      }
      await user.waits(6);
      await expectColour(user, 'red');
      expect(user.transcript.includes('more than 2 minutes')).toBe(end === 'two minutes');
    }),
);

test.each([
  [16_000, [], false],
  [16_001, [expect.stringContaining('a file is safer')], false],
  [500_001, [expect.stringContaining('send it as a file')], true],
])('a link of %i characters gets the right advice', (length, warnings, isTooLong) => {
  const written = {
    fragment: 'x'.repeat(length),
    instantUs: 0,
    secrets: [],
    secretsOutsideFiles: [],
    isExact: true,
    hasResult: true,
  };
  expect(describeLink(written, { files: [], commands: [], leftOut: [], isPast: false })).toMatchObject({
    warnings,
    isTooLong,
  });
});

test('a link whose replay differs names what did not open', () => {
  const missing = ['a', 'b'].map((name) => ({ type: 'fault', name }) as const);
  const { text } = openedText({ type: 'stored', hasPast: true, release: '0.0.1', missing }, null);
  expect(text).toMatch(
    /^Kubelab 0\.0\.1 made .* history does not replay exactly\..* Also missing: the faults “a” and “b”\..* repeated by this version/,
  );
});

test('an overlay of a link uses its own base, and none outside its folder', () =>
  withUser({ files: { ...files, 'kustomization.yaml': 'resources: [paint.yaml]' } }, async (user) => {
    const applies = async (base: string): Promise<void> => {
      const theirs = {
        'base/kustomization.yaml': 'resources: [a.yaml]',
        'base/a.yaml': configMapText('paint', 'blue'),
      };
      const link = linkWith({
        options: { workers: 1 },
        files: { 'top/kustomization.yaml': `resources: [${base}]`, ...theirs },
      });
      await user.answers('Open Link').runs('openLink', link);
      await user.runs('applyFile', user.editor.document.uri);
    };
    await applies('../base');
    await expectColour(user, 'blue');
    await applies(
      path.relative(path.dirname(user.editor.document.uri.fsPath), user.uri('').fsPath).replaceAll(path.sep, '/'),
    );
    expect(user.window.tabs.all.filter(({ label }) => label === 'kustomization.yaml')).toHaveLength(1);
    expect(await user.get('/api/v1/namespaces/default/configmaps')).not.toMatchObject({
      items: expect.arrayContaining([expect.objectContaining({ data: { colour: 'red' } })]),
    });
  }));

test("a link leaves out the user's own copy of an example", () =>
  withUser(
    { files: { 'k8s/paint.yaml': files['paint.yaml'], 'k8s/secrets.yaml': '', 'k8s/secrets.yaml.example': '' } },
    async (user) => {
      await user.runs('applyFile', user.uri('k8s/paint.yaml'));
      await user.runs('openKubelabTerminal');
      await user.types('kubectl apply -f k8s');
      await user.waits(1);
      await user.answers('Copy Link to Cluster').runs('shareLink');
      expect(user.transcript).toMatch(/The link lacks k8s.secrets.yaml\..*Files: k8s.paint.yaml$/ms);
    },
  ));
