// Tests the actions of an object that concern all its pods, its secret values, its traffic and its faulty fields.
import { expect, test } from 'vitest';
import { deploymentText, podText, serviceText, together } from '../../test/manifests.ts';
import { lensRowsOf } from '../../test/stand-in/lenses.ts';
import { withUser } from '../../test/stand-in/scenario.ts';
import { vscode } from '../../vscode.ts';

const refTo = (plural: string, name = 'web') => ({ plural, namespace: 'default', name });
const WEB = refTo('deployments');

test('the logs of a workload have all its pods, also later ones, and its faults hit only these', () =>
  withUser({}, async (user) => {
    await user.has(together(deploymentText('web', 2), deploymentText('web-shop', 1)));
    await user.runs('followLogs', WEB);
    const pods = () => new Set(user.terminal.raw.match(/\[web-[\w-]+\](?=\S+ .*start worker)/g)).size;
    await user.waits(2);
    expect(pods()).toBe(2);
    await user.runs('scale', WEB, 3);
    await user.waits(8);
    expect(pods()).toBe(3);
    await user.answers('leak-memory').runs('applyFault', WEB);
    const questions = user.transcript.slice(user.transcript.indexOf('Inject a fault into web'));
    expect(questions.match(/default\/web-/g)).toHaveLength(3);
    expect(questions).not.toMatch(/web-shop|switch-off/);
  }));

test('a Secret shows its values on request, and points out a final line break', () =>
  withUser({}, async (user) => {
    await user.has(
      '{ apiVersion: v1, kind: Secret, metadata: { name: web }, data: { a: w6Q=, b: YWJjCg==, c: AP8=, d: eAp5 } }',
      0.1,
    );
    await user.runs('revealSecret', refTo('secrets'));
    expect(user.editor.document.getText()).toContain(
      'a: ä\nb: "abc\\n" (ends with a line break)\nc: (2 bytes of binary data)\nd:\n  x\n  y\n',
    );
  }));

test('a row offers to stop traffic or a load only while it runs', () =>
  withUser({}, async (user) => {
    const spec = '{ maxReplicas: 3, scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web } }';
    const autoscaler = `{ apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: { name: web }, spec: ${spec} }\n`;
    await user.has(together(deploymentText('web', 1), serviceText('web', 'ClusterIP'), autoscaler));
    await user.showsTree('explorer');
    const busyAfter = async (command: string, plural: string) => {
      await user.runs(command, refTo(plural));
      await user.waits(4);
      return user
        .tree('explorer')
        .lines()
        .join()
        .match(/\w+(?=_traffic)/g);
    };
    expect(await busyAfter('sendTraffic', 'services')).toEqual(['services']);
    expect(await busyAfter('stopTraffic', 'services')).toBeNull();
    expect(await busyAfter('addLoad', 'horizontalpodautoscalers')).toEqual(['deployments']);
  }));

test('the button of a faulty field offers its fix and applies it, and an edited Service keeps Open in its menu', () => {
  const service =
    'apiVersion: v1\nkind: Service\nmetadata:\n  name: web\nspec:\n  ports: [{ port: 80 }]\n  selector:\n    app: wbe\n';
  return withUser({ files: { 'web.yaml': together(deploymentText('web', 1), service) } }, async (user) => {
    await user.opens('web.yaml');
    await user.runs('applyFile');
    await user.waits(2);
    const place = { object: 'services/default/web', path: ['spec', 'selector'] };
    await user
      .answers('web')
      .does('clicks Edit selector', () => user.app.selection.showField({ purpose: 'edit', place }));
    await user.waits(2);
    expect(user.transcript).toContain('service/web configured');
    await user.replaces('{ port: 80 }', '{ port: 81 }');
    await user.waits(2);
    const row = [...lensRowsOf(user).values()].at(-1);
    const [, actions] = (row?.at(-1)?.arguments ?? []) as [string, { readonly command: string }[]];
    expect(actions.map(({ command }) => command)).toEqual(
      expect.arrayContaining(['kubelab.diffDocument', 'kubelab.openApp']),
    );
  });
});

test('a memory limit of 128m gets one warning', () => {
  const files = {
    'pod.yaml': podText('a', '{ containers: [{ name: a, image: nginx, resources: { limits: { memory: 128m } } }] }'),
  };
  return withUser({ files, hasCluster: false }, async (user) => {
    await user.opens('pod.yaml');
    await user.waits(2);
    expect(vscode.languages.getDiagnostics(user.editor.document.uri).map(({ message }) => message)).toEqual([
      expect.stringContaining('Write 128Mi'),
    ]);
  });
});
