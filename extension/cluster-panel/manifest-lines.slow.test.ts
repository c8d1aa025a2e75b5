// Tests what connects single lines of a manifest with the cluster view: the cursor, a click in the picture, and a replay.
import { expect, test } from 'vitest';
import type { Flow } from '../../lab-cluster/pictures/flow-types.ts';
import type { CursorLine } from '../../webview/line-protocol.ts';
import { deploymentText, together } from '../test/manifests.ts';
import { callFromPage, messagesToPage, stateInPage } from '../test/stand-in/cluster-page.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import { hides } from '../test/stand-in/secrets.ts';
import type { User } from '../test/stand-in/user.ts';

const CONTAINER = `          resources:
            requests:
              cpu: 0.1
          readinessProbe:
            tcpSocket:
              port: 80
`;
const SERVICE = `apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector:
    app: web # of the Service
  ports:
    - port: 8080
      targetPort: 80
`;
const shop = together(deploymentText('web', 3, 'nginx:1.27', CONTAINER), SERVICE);
const options = { files: { 'shop.yaml': shop } };

async function opensBeside(user: User): Promise<void> {
  await user.runs('openClusterView');
  await user.does('loads the page', () => callFromPage(user, { type: 'ready' }));
  await user.opens('shop.yaml', 1);
}

async function appliesShop(user: User): Promise<Flow> {
  await opensBeside(user);
  await user.runs('applyFile');
  await user.waits(30);
  const actions = await user.call('actions', { limit: 10 });
  return user.call('flow', { root: actions.find(({ kind }) => kind === 'change')?.root ?? 0 });
}

function explainedLine(user: User): CursorLine | undefined {
  return messagesToPage(user).findLast((message) => message.type === 'explainLine')?.line;
}

function textOfLine(user: User, number: number): string {
  return user.editor.document.lineAt(number - 1).text.trim();
}

async function usedLines(user: User, { steps }: Flow, name: string): Promise<readonly string[]> {
  const step = steps.find((each) => each.name === name);
  expect(step, `${name} among ${steps.map((each) => each.name)}`).toBeDefined();
  await user.does('opens a step', () => callFromPage(user, { type: 'noteStep', step }));
  await user.waits(0.1);
  return stateInPage(user).stepLines?.lines.map(({ number }) => textOfLine(user, number)) ?? [];
}

test('the line under the cursor is explained without a cluster, and its partner is outlined', () =>
  withUser({ ...options, hasCluster: false }, async (user) => {
    await opensBeside(user);
    await user.clicksAt('app: web # of the Service');
    expect(explainedLine(user)).toMatchObject({
      object: 'services/default/web',
      field: {
        part: 'labels',
        actors: ['endpointslice-controller'],
        partners: [{ role: 'label', object: 'deployments/default/web', file: 'shop.yaml', number: 13 }],
      },
    });
    expect(user.transcript).toContain('shop.yaml marks lines 13 to 13');
    await user.clicksAt('containers:');
    expect(explainedLine(user)).toBeUndefined();
  }));

test('another version of the same objects gives no partners', () =>
  withUser({ files: { 'shop.yaml': shop, 'old.yaml': shop }, hasCluster: false }, async (user) => {
    await opensBeside(user);
    await user.clicksAt('app: web # of the Service');
    expect(explainedLine(user)?.field?.partners.map(({ file }) => file)).toEqual(['shop.yaml']);
  }));

test('an edit ends the explanation, and a line with an error has its problem instead', () =>
  withUser({ ...options, hasCluster: false }, async (user) => {
    await opensBeside(user);
    await user.clicksAt('replicas: 3');
    expect(explainedLine(user)?.field?.card).toContain('3 pods');
    await user.replaces('replicas', 'replcas');
    expect(explainedLine(user)).toBeUndefined();
    await user.waits(1);
    await user.clicksAt('replcas');
    expect(explainedLine(user)).toMatchObject({
      problem: { isError: true, message: expect.stringContaining('replcas') },
    });
  }));

test.each(['causes', 'answer'] as const)('no line is explained while the window hides the %s', (hidden) =>
  withUser({ ...options, hasCluster: false }, async (user) => {
    await opensBeside(user);
    await user.clicksAt('replicas: 3');
    expect(explainedLine(user)).toBeDefined();
    await user.does('begins a puzzle', () => hides(user, hidden));
    expect(explainedLine(user)).toBeUndefined();
    await user.clicksAt('image:');
    expect(explainedLine(user)).toBeUndefined();
  }),
);

test('each step of a replay marks the lines that its component used, unless they have changed since', () =>
  withUser(options, async (user) => {
    const flow = await appliesShop(user);
    expect(await usedLines(user, flow, 'Deployment')).toEqual(['replicas: 3', 'template:']);
    expect(await usedLines(user, flow, 'ReplicaSet')).toEqual(['replicas: 3', 'app: web']);
    expect([...user.editor.notes.values()].flat()).toEqual(['6: The ReplicaSet controller acts on these lines.']);
    expect(await usedLines(user, flow, 'Scheduler')).toEqual(['cpu: 0.1']);
    expect(await usedLines(user, flow, 'kubelet')).toEqual(['image: nginx:1.27', 'readinessProbe:', 'port: 80']);
    expect(await usedLines(user, flow, 'Endpoints')).toEqual(['app: web # of the Service', 'targetPort: 80']);
    expect(await usedLines(user, flow, 'kube-proxy')).toEqual(['- port: 8080']);
    await user.replaces('replicas: 3', 'replicas: 4');
    expect(await usedLines(user, flow, 'ReplicaSet')).toEqual(['app: web']);
    await user.does('leaves the replay', () => callFromPage(user, { type: 'noteStep', step: undefined }));
    expect(stateInPage(user).stepLines).toBeUndefined();
    expect([...user.editor.notes.values()].flat()).toEqual([]);
  }));

test('a field leads to the step of the newest replay that used it', () =>
  withUser(options, async (user) => {
    const { root, steps } = await appliesShop(user);
    const stepOf = async (
      path: readonly string[],
      actor: 'replicaset-controller' | 'kube-apiserver' | 'job-controller',
    ) => {
      const found = await user.call('stepOfField', { object: 'deployments/default/web', path, actors: [actor] });
      return found && [found.root, steps[found.step - 1]?.name];
    };
    expect(await stepOf(['spec', 'replicas'], 'replicaset-controller')).toEqual([root, 'ReplicaSet']);
    expect(await stepOf(['kind'], 'kube-apiserver')).toEqual([root, 'API server']);
    expect(await stepOf(['spec', 'replicas'], 'job-controller')).toBeNull();
  }));

test.each([
  ['images', 'deployments/default/web', '17 to 17'],
  ['pods', 'deployments/default/web', '6 to 6'],
  ['labels', 'services/default/web', '31 to 31'],
  // No line gives this part, so the whole manifest stands for it.
  ['tag', 'deployments/default/web', '1 to 23'],
] as const)('a click on the %s of %s marks the lines %s', (part, object, lines) =>
  withUser({ ...options, hasCluster: false }, async (user) => {
    await opensBeside(user);
    await user.does('clicks a part', () => callFromPage(user, { type: 'noteSelection', object, part }));
    expect(user.transcript.match(/(?<=marks lines ).*/g)).toEqual([lines]);
  }),
);

test.each([
  [
    'services/default/web',
    { kind: 'Deployment', name: 'web' },
    ['app: web # of the Service', 'app: web', 'targetPort: 80', '- containerPort: 80'],
  ],
  ['deployments/default/web', { kind: 'Service', name: 'db' }, ['value: postgres://db.default:5432/shop']],
  ['deployments/default/web', { kind: 'ConfigMap', name: 'web' }, ['name: web # of the ConfigMap']],
] as const)('a click on the line from %s to %j marks %j', (object, linkTo, lines) => {
  const settings = `          env:
            - name: DB_URL
              value: postgres://db.default:5432/shop
            - name: DB_USER
              value: db
          envFrom:
            - configMapRef:
                name: web # of the ConfigMap
          ports:
            - containerPort: 80
`;
  const files = { 'shop.yaml': together(deploymentText('web', 3, 'nginx:1.27', settings), SERVICE) };
  return withUser({ files, hasCluster: false }, async (user) => {
    await opensBeside(user);
    await user.does('clicks a line', () => callFromPage(user, { type: 'noteSelection', object, linkTo }));
    const marked = user.transcript.match(/(?<=marks lines )\d+/g) ?? [];
    expect(marked.map((number) => textOfLine(user, Number(number)))).toEqual(lines);
  });
});
