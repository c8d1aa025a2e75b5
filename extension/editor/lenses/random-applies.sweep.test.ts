// Makes random edits, applies, rollbacks and terminal commands. The CodeLens must announce what Apply then does, and
// must have no tick while `kubectl diff` shows a difference. KUBELAB_SEED chooses other runs.
import { expect, test } from 'vitest';
import type { KubeObject } from '../../../lab-cluster/index.ts';
import { sampleRng, sliceOf } from '../../../lab-cluster/testing/slice.ts';
import { configMapText, deploymentText, together } from '../../test/manifests.ts';
import { clicksLens, lensRowsOf } from '../../test/stand-in/lenses.ts';
import { withUser } from '../../test/stand-in/scenario.ts';
import type { User } from '../../test/stand-in/user.ts';

const ROUNDS = process.env['KUBELAB_SLICE'] === undefined ? 10 : 3;
const BROKEN = 'nginx:1.277';
const FIRST = { replicas: '2', image: 'nginx:1.27', colour: 'red', app: 'web', extra: '' };
type Values = typeof FIRST;

const HOLDS = {
  Deployment: ['paused: true', 'strategy: { type: Recreate }'],
  StatefulSet: ['updateStrategy: { type: OnDelete }', 'updateStrategy: { rollingUpdate: { partition: 1 } }'],
  DaemonSet: ['updateStrategy: { type: OnDelete }'],
};
type Kind = keyof typeof HOLDS;

function manifestsOf(kind: Kind, { replicas, image, colour, app, extra }: Values): string {
  const workload = deploymentText('web', 0, image, '          envFrom: [{ configMapRef: { name: paint } }]\n')
    .replace('Deployment', kind)
    .replace('replicas: 0', kind === 'DaemonSet' ? extra : `replicas: ${replicas}\n  ${extra}`)
    .replaceAll('app: web', `app: ${app}`);
  return together(configMapText('paint', colour), workload);
}

const templated = Object.fromEntries(Object.keys(FIRST).map((key) => [key, `{{ .Values.${key} }}`])) as Values;
const FORMS = {
  file: {
    edited: 'web.yaml',
    textOf: manifestsOf,
    others: () => ({}),
    diff: 'kubectl diff -f web.yaml',
    command: 'kubectl apply -f web.yaml',
  },
  overlay: {
    edited: 'base/web.yaml',
    textOf: manifestsOf,
    others: () => ({
      'base/kustomization.yaml': 'resources: [web.yaml]\n',
      'dev/kustomization.yaml': 'resources: [../base]\ncommonAnnotations: { stage: dev }\n',
    }),
    diff: 'kubectl diff -k dev',
    command: 'kubectl apply -k dev',
  },
  chart: {
    edited: 'web/values.yaml',
    textOf: (_: Kind, values: Values) => `${JSON.stringify(values, undefined, 2)}\n`,
    others: (kind: Kind) => ({
      'web/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
      'web/templates/web.yaml': manifestsOf(kind, templated),
    }),
    diff: 'helm template web ./web | kubectl diff -f -',
    command: 'helm rollback web --force-conflicts',
  },
};

async function settles(user: User): Promise<void> {
  await user.call('skip', { ms: 60_000 });
  await user.waits(1.5);
}

/** Returns the exit code. */
async function runsLine(user: User, line: string): Promise<string> {
  const { length } = user.transcript;
  await user.types(`${line} > /dev/null; echo "code=$?"`);
  await user.waits(1);
  return /code=(\d+)/.exec(user.transcript.slice(length))?.[1] ?? expect.fail(`${line} has not ended`);
}

async function podsOf(user: User): Promise<readonly string[]> {
  return ((await user.get('/api/v1/namespaces/default/pods')) as { items: KubeObject[] }).items.map(
    ({ metadata }) => metadata.uid,
  );
}

/** Clicks the Apply of one row, and compares what happens with its announcement. */
async function checksApply(user: User, row: number, kind: Kind, values: Values): Promise<void> {
  const lens =
    [...lensRowsOf(user).values()][row]?.find(({ command }) => /applyDocument|applySource/.test(command)) ??
    expect.fail('no Apply');
  const words = `${lens.title}\n${lens.tooltip}`;
  const before = await podsOf(user);
  const accepted: boolean[] = [];
  const listener = user.app.sentManifests.event(({ isAccepted }) => accepted.push(isAccepted));
  const shown = user.editor.document.uri;
  await user.does(`clicks ${words}`, () =>
    user.window.commands.executeCommand(lens.command, ...((lens.arguments ?? []) as unknown[])),
  );
  listener.dispose();
  await user.does('returns to the file', () => user.window.window.showTextDocument(shown));
  await settles(user);
  expect(accepted, words).toEqual([!lens.title.includes('will be rejected')]);
  // Pods with a broken image stop the rollout that Apply begins.
  if (accepted[0] === false || values.image === BROKEN || words.includes('Waits until')) return;
  const after = await podsOf(user);
  const count = (verb: string): number => Number(new RegExp(`${verb} (\\d+) pod`).exec(words)?.[1] ?? 0);
  expect(
    {
      gone: before.filter((uid) => !after.includes(uid)).length,
      come: after.filter((uid) => !before.includes(uid)).length,
    },
    words,
  ).toEqual({
    gone: count('Replaces') + count('Removes'),
    come: count('Replaces') + count('Adds'),
  });
  if (words.includes('keeps the old value') && count('Replaces') + count('Adds') === 0 && after.length > 0)
    expect(
      await runsLine(user, `kubectl exec ${kind.toLowerCase()}/web -- printenv colour | grep -x ${values.colour}`),
    ).toBe('1');
}

const cases = ['1.34', 'latest'].flatMap((release) =>
  (['file', 'overlay', 'chart'] as const).map((form) => ({ release, form })),
);

test.for(sliceOf('applies', cases, 2))(
  'the CodeLens of a $form is true on $release',
  { timeout: 300_000 },
  async ({ release, form }) => {
    const rng = sampleRng(`applies ${release} ${form}`);
    const pick = <T>(all: readonly T[]): T => all[rng.below(all.length)] as T;
    const kind = pick<Kind>(['Deployment', 'Deployment', 'StatefulSet', 'DaemonSet']);
    const { edited, textOf, others, diff, command } = FORMS[form];
    const workload = `${kind.toLowerCase()}/web`;
    const files = { ...others(kind), [edited]: textOf(kind, FIRST) };
    const settings = { 'kubelab.kubernetes': release, 'kubelab.openClusterViewOnApply': false };
    await withUser({ files, settings }, async (user) => {
      const checksTick = async (): Promise<boolean> => {
        const isReady = [...lensRowsOf(user).values()].every((row) =>
          row.some(({ title }) => /\$\(circle-filled\)|1 key/.test(title)),
        );
        if (isReady) expect(await runsLine(user, diff)).toBe('0');
        return isReady;
      };
      await user.runs('openKubelabTerminal');
      await user.opens(edited);
      await user.waits(1);
      await clicksLens(user, form === 'chart' ? 'Install' : 'Apply');
      await settles(user);
      expect(await checksTick()).toBe(true);
      let values = FIRST;
      for (let round = 0; round < ROUNDS; round++) {
        const line = pick([
          `kubectl scale ${workload} --replicas=${rng.below(4)}`,
          `kubectl set image ${workload} web=nginx:1.26`,
          `kubectl rollout ${pick(['undo', 'undo', 'restart'])} ${workload}`,
          `kubectl label ${workload} round=${round} --overwrite`,
          command,
        ]);
        if (rng.below(2) === 0) {
          await runsLine(user, line);
          await settles(user);
          await checksTick();
        }
        const edit = (): Partial<Values> =>
          pick([
            { replicas: String(rng.below(4)) },
            { image: pick(['nginx:1.26', 'nginx:1.27', 'nginx:1.28', BROKEN]) },
            { colour: `tone${round}` },
            { extra: pick(['', '', 'revisionHistoryLimit: 10', ...HOLDS[kind]]) },
            { app: pick(['web', 'web', 'shop']) },
          ]);
        values = {
          ...values,
          app: 'web',
          ...(values.image === BROKEN && { image: FIRST.image }),
          ...edit(),
          ...edit(),
        };
        await user.replaces(user.editor.document.getText(), textOf(kind, values));
        await user.waits(1);
        await user.saves();
        await checksTick();
        for (let row = 0; row < lensRowsOf(user).size; row++) await checksApply(user, row, kind, values);
        await checksTick();
      }
    });
  },
);
