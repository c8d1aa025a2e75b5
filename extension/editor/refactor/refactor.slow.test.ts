// Tests references, Rename, the outline, Edit Secret as Text, Save as Manifest and Run CronJob Now in a window.
import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type * as api from 'vscode';
import { encodeBase64 } from '../../../lab-cluster/base/text/base64.ts';
import { configMapText, deploymentText, serviceText, together } from '../../test/manifests.ts';
import { finish } from '../../test/stand-in/clock.ts';
import { withUser } from '../../test/stand-in/scenario.ts';
import { rangeText, type User } from '../../test/stand-in/user.ts';
import type { WorkspaceEdit } from '../../test/stand-in/values.ts';

const secretText = (data: string): string => `apiVersion: v1\nkind: Secret\nmetadata:\n  name: login\ndata:\n${data}`;
const reader = deploymentText('web', 1, 'nginx:1.27', '          envFrom: [{ secretRef: { name: login } }]\n');
const login = { plural: 'secrets', namespace: 'default', name: 'login' };

function ask<Result>(user: User, feature: Parameters<User['window']['languages']['ask']>[0], ...args: unknown[]) {
  return finish(user.window.languages.ask<Result>(feature, user.editor.document, ...args));
}

test('a rename reaches closed and git-ignored files of the application, and none of another application', () => {
  const files = {
    '.git/HEAD': 'ref: refs/heads/main\n',
    '.gitignore': 'secret.yaml\n',
    'shop/web.yaml': reader,
    'shop/secret.yaml': secretText('  a: eA==\n'),
    'shop/deploy.sh': 'kubectl get secret login\n',
    'blog/web.yaml': reader,
    'blog/secret.yaml': secretText('  a: eA==\n'),
  };
  return withUser({ hasCluster: false, files }, async (user) => {
    await user.opens('shop/web.yaml');
    const { start } = user.rangeOf('login');
    const found = await ask<api.Location[]>(user, 'provideReferences', start, { includeDeclaration: true });
    expect(found?.map(({ uri, range }) => `${uri.path.replace(/.*\/(?=\w+\/)/, '')} ${rangeText(range)}`)).toEqual([
      'shop/secret.yaml 4:9-4:14',
      'shop/web.yaml 18:42-18:47',
    ]);
    const edit = await ask<WorkspaceEdit>(user, 'provideRenameEdits', start, 'account');
    expect([...(edit?.edits.keys() ?? [])]).toEqual(
      ['shop/secret.yaml', 'shop/web.yaml'].map((name) => String(user.uri(name))),
    );
    expect(user.transcript).toContain(
      'The rename leaves login unchanged in 1 line. Check shop/deploy.sh:1. [Show Lines]',
    );
    await user.answers('deploy.sh').clicks('Show Lines');
    expect(user.editor.document.getText(user.editor.selection)).toBe('login');
  });
});

test('a rename leaves a closed file in Windows-1252 alone, and names its line', () =>
  withUser({ hasCluster: false, files: { 'web.yaml': reader + `---\n${secretText('  a: eA==\n')}` } }, async (user) => {
    writeFileSync(user.uri('old.yaml').fsPath, `# caf\xe9\n${reader.replaceAll('web', 'old')}`, 'latin1');
    await user.opens('web.yaml');
    const edit = await ask<WorkspaceEdit>(user, 'provideRenameEdits', user.rangeOf('login').start, 'account');
    expect([...(edit?.edits.keys() ?? [])]).toEqual([String(user.uri('web.yaml'))]);
    expect(user.transcript).toContain('Check old.yaml:19.');
  }));

test('the outline has each object of the file', () =>
  withUser(
    { hasCluster: false, files: { 'a.yaml': together(configMapText('paint'), serviceText('web', 'ClusterIP')) } },
    async (user) => {
      await user.opens('a.yaml');
      const symbols = await ask<api.DocumentSymbol[]>(user, 'provideDocumentSymbols');
      expect(symbols?.map(({ name, range }) => [name, range.start.line, range.end.line])).toEqual([
        ['ConfigMap paint', 0, 5],
        ['Service web', 7, 10],
      ]);
    },
  ));

test('a Secret in a file gets only base64, and keeps its binary value', () =>
  withUser({ hasCluster: false, files: { 's.yaml': secretText('  a: YWJjCg==\n  b: AP8=\n') } }, async (user) => {
    await user.opens('s.yaml');
    user.answers('a', 'grün\\nblau\\\\n', 'b', 'Add a key…', 'no spaces', 'c', 'back\\nslash');
    await user.runs('editSecret');
    expect(user.transcript).toContain('with "abc\\n"');
    expect(user.editor.document.getText()).toBe(
      secretText(`  a: ${encodeBase64('grün\nblau\\n')}\n  b: AP8=\n  c: ${encodeBase64('back\\nslash')}\n`),
    );
    expect(user.window.documents.all).toHaveLength(1);
  }));

test('a Secret in the cluster is patched, and the output has no value in either form', () =>
  withUser({}, async (user) => {
    await user.has(secretText('  a: eA==\n  b: AP8=\n  c: eA==\n'), 0.1);
    await user.answers('a', 'blue-tulip', 'Remove a key', 'c').runs('editSecret', login);
    expect(await user.get('/api/v1/namespaces/default/secrets/login')).toHaveProperty('data', {
      a: encodeBase64('blue-tulip'),
      b: 'AP8=',
    });
    const shown = user.transcript.split('\n').filter((line) => !line.includes('←'));
    expect(shown.join('\n')).toContain('secret/login patched');
    expect(shown.filter((line) => line.includes('blue-tulip') || line.includes(encodeBase64('blue-tulip')))).toEqual(
      [],
    );
  }));

test('Save as Manifest writes what the user applied, and a Secret’s values only on request', () =>
  withUser({}, async (user) => {
    await user.has(together(deploymentText('web', 2), secretText('  a: eA==\n')), 5);
    const file = user.uri('saved.yaml').fsPath;
    await user.answers(file).runs('saveManifest', { plural: 'deployments', namespace: 'default', name: 'web' });
    expect(user.read('saved.yaml')).toBe(
      deploymentText('web', 2).replace('name: web\n', 'name: web\n  namespace: default\n'),
    );
    await user.answers('Save Only the Keys', file).runs('saveManifest', login);
    expect(user.read('saved.yaml')).toMatch(/^# The values were left out[^]*\ndata:\n {2}a: ""\n$/);
    await user.answers('Save the Values', file).runs('saveManifest', login);
    expect(user.read('saved.yaml').match(/eA==/g)).toHaveLength(1);
  }));

test('Run CronJob Now creates the same Job as kubectl, under a free name', () =>
  withUser({}, async (user) => {
    const pod = '{ restartPolicy: Never, containers: [{ name: a, image: busybox, command: [date] }] }';
    const spec = `{ schedule: "0 0 1 1 *", jobTemplate: { spec: { template: { spec: ${pod} } } } }`;
    await user.has(`{ apiVersion: batch/v1, kind: CronJob, metadata: { name: backup }, spec: ${spec} }`, 1);
    await user.quietly(() => user.runs('openClusterView'));
    await user.answers('backup').runs('runCronJob');
    await user.runs('runCronJob', { plural: 'cronjobs', namespace: 'default', name: 'backup' });
    await user.call('skip', { ms: 30_000 });
    expect(user.transcript.match(/showEpisode .*/g)).toEqual([
      'showEpisode create Job backup-manual-1',
      'showEpisode create Job backup-manual-2',
    ]);
    expect(user.transcript).toContain('$ kubectl create job backup-manual-2 --from=cronjob/backup -n default');
    expect(await user.get('/apis/batch/v1/namespaces/default/jobs/backup-manual-1')).toMatchObject({
      metadata: {
        annotations: { 'cronjob.kubernetes.io/instantiate': 'manual' },
        ownerReferences: [{ kind: 'CronJob', name: 'backup' }],
      },
      status: { succeeded: 1 },
    });
  }));
