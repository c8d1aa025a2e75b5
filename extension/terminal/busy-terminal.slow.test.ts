// Tests that an action of the tree or the palette runs at once, whatever the user is doing in the terminal.
import { expect, test } from 'vitest';
import { withUser } from '../test/stand-in/scenario.ts';

const POD = `
apiVersion: v1
kind: Pod
metadata: { name: web }
spec: { containers: [{ name: web, image: "nginx:1.27" }] }
`;

const BUSY_WITH = {
  "a pod's shell": 'kubectl exec -it web -- sh\r',
  'a watch': 'kubectl get pods -w\r',
  'an editor': 'vi /tmp/notes\r',
  'a half-typed line': 'kubectl get dep',
  'an unfinished loop': 'for n in 1 2\r',
  'a search of the history': '\x12',
  'ssh to a node': 'ssh node-1\r',
  'a second shell': 'bash\r',
  'another kubeconfig': 'export KUBECONFIG=/tmp/other\r',
};

test('Use Namespace leaves a busy terminal alone, and runs in a new one', () =>
  withUser({}, async (user) => {
    user.window.changeSetting('kubelab.terminal.editor', 'terminal');
    await user.has(POD);
    for (const [what, keys] of Object.entries(BUSY_WITH)) {
      await user.runs('openKubelabTerminal');
      const busy = user.terminal;
      await user.does(`starts ${what}`, () => busy.pty?.handleInput?.(keys));
      await user.waits(1);
      const shown = busy.raw;
      await user.runs('useNamespace', { plural: 'namespaces', name: 'kube-public' });
      await user.waits(1);
      expect([what, user.app.namespace, busy.raw]).toEqual([what, 'kube-public', shown]);
      await user.types('kubectl config set-context --current --namespace=default');
      await user.does('closes all terminals', () => user.app.terminals.close());
    }
  }));

test('a drain can be watched, and later actions share the idle terminal', () =>
  withUser({}, async (user) => {
    await user.runs('openKubelabTerminal');
    const watch = user.terminal;
    await user.types('kubectl get nodes -w');
    await user.answers('Drain Node').runs('drain', 'node:node-1');
    await user.waits(30);
    expect(watch.raw).toMatch(/node-1 +Ready,SchedulingDisabled/);
    await user.runs('getPods');
    await user.waits(1);
    expect(user.window.terminals.open).toHaveLength(2);
    expect(user.terminal.raw).toMatch(/node\/node-1 drained[^]*No resources found/);
  }));

test("after an action, a lesson's command still goes to the shell that the user has opened on a node", () =>
  withUser({}, async (user) => {
    await user.runs('openKubelabTerminal');
    const onNode = user.terminal;
    await user.types('ssh node-1');
    await user.runs('getPods');
    await user.does('lets a lesson type', () => user.app.terminals.run('echo "on $(hostname)"'));
    await user.waits(1);
    expect(onNode.raw).toContain('on node-1');
  }));

test("leaving a pod's shell after a mistyped command is no failed step", () =>
  withUser({}, async (user) => {
    await user.has(POD);
    await user.runs('openKubelabTerminal');
    for (const line of ['kubectl exec -it web -- sh', 'nonsense', 'exit']) await user.types(line);
    await user.waits(1);
    expect(user.terminal.raw).toContain('command terminated with exit code 127');
    const { steps = [] } = (await user.call('flow', { root: user.app.lab.state?.newest ?? 0 })) ?? {};
    expect(JSON.stringify(steps)).toContain('ended with exit code 127');
    expect(steps.filter(({ isFailed }) => isFailed)).toEqual([]);
  }));
