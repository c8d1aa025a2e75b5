// Tests Apply and the preview on a folder, as the user meets them.
import { expect, test } from 'vitest';
import { configMapText } from '../../test/manifests.ts';
import { chartWithDependency, fluxKustomization, sopsSecret, usesSecret, webText } from '../../test/repository.ts';
import { smallCourse } from '../../test/small-course.ts';
import { presses } from '../../test/stand-in/lesson-page.ts';
import { scenariosIn, withUser } from '../../test/stand-in/scenario.ts';
import type { User } from '../../test/stand-in/user.ts';
import { callFromPage, stateInPage } from '../../test/stand-in/cluster-page.ts';
import type { PageCall } from '../../../webview/testing/page-calls.ts';

const scenario = scenariosIn(import.meta.dirname, /^ {2}context: .*\n/gm);

async function seesState(user: User, file: string): Promise<void> {
  await user.quietly(async () => {
    await user.call('skip', { ms: 40_000 });
    await user.opens(file);
    await user.waits(3);
  });
  const { problems, assumptions } = await user.call('verdicts', null);
  const lenses = user.window.languages.lenses.get(user.editor.document) ?? [];
  user.sees('CodeLenses', lenses.map(({ command }) => command?.title).join(' | '));
  user.sees('broken', ...problems.map(({ title }) => title));
  user.sees(
    'assumed',
    ...assumptions.filter(({ object }) => object.startsWith('deployments/')).flatMap(({ texts }) => texts),
  );
}

const application = {
  'k8s/web.yaml': webText({ image: 'shop-web', container: usesSecret, namespace: 'shop' }),
  'web/Dockerfile': 'FROM nginx:1.27\nEXPOSE 80\n',
  'compose.yaml': 'services:\n  web: {image: shop-web, build: web}\n',
};

scenario(
  'stand-ins',
  'one button supplies images and stand-ins, which survive a rewind and a reload',
  { files: application },
  async (user) => {
    const earlier = await user.call('episodes', { limit: 100 });
    await user.runs('applySource');
    expect(await user.call('episodes', { limit: 100 })).toMatchObject([
      { title: expect.stringMatching(/^apply \S+\/$/) },
      ...earlier,
    ]);
    const { revision } = await user.call('resume', null);
    await seesState(user, 'k8s/web.yaml');
    await user.runs('rewind', { revision });
    await user.call('resume', null);
    await seesState(user, 'k8s/web.yaml');
    await user.quietly(() => user.reload());
    await user.quietly(() => user.waits(2));
    await user.call('api', { method: 'DELETE', path: '/api/v1/namespaces/shop/pods' });
    await seesState(user, 'k8s/web.yaml');
    await user.showsTree('explorer');
    user.sees(
      'tree',
      ...user
        .tree('explorer')
        .lines(user.tree('explorer').row())
        .filter((line) => line.includes('web')),
    );
    await user.runs('applySource', user.uri(''));
  },
);

const versions = {
  'base/web.yaml': webText(),
  'base/kustomization.yaml': 'resources: [web.yaml]\n',
  'overlays/dev/kustomization.yaml': 'resources: [../../base]\nnamePrefix: dev-\n',
  'overlays/prod/kustomization.yaml': 'resources: [../../base]\nnamePrefix: prod-\n',
  'notes/todo.txt': '',
};

scenario(
  'versions',
  'asks which version to draw and apply, and nothing else if it needs nothing',
  { files: versions },
  async (user) => {
    const sends = (message: PageCall | { readonly type: 'ready' }): Promise<unknown> =>
      user.does(`the page sends ${message.type}`, () => callFromPage(user, message));
    await user.runs('applySource', user.uri('notes'));
    await user.answers('the whole folder').runs('applySource');
    await user.answers('prod').runs('previewApplication', user.uri(''));
    await sends({ type: 'ready' });
    await user.waits(1);
    const { title, diagram, files } = stateInPage(user).draft ?? {};
    user.sees(
      `picture of ${title}`,
      diagram?.cards.map(({ key }) => key),
      files,
    );
    await sends({ type: 'actOnDraft', action: { type: 'apply' } });
    await user.waits(1);
    await user.runs('rehearse', user.uri(''));
    await user.writes('.kubelab/config.yaml', 'prefers: [dev]\n');
    await user.runs('applySource', user.uri(''));
    await user.writes('.kubelab/config.yaml', 'prefer: [dev]\n');
    await user.writes('broken.yaml', `${configMapText('broken')}\t[\n`);
    await user.runs('applySource', user.uri(''));
    await user.does('follows the link on the card', () => callFromPage(user, { type: 'openRejected' }));
  },
);

const withWebhook = {
  'hook/kustomization.yaml': 'resources: [all.yaml]\n',
  'hook/all.yaml': `${configMapText('paint')}---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
`,
};

test('the folder of one overlay leaves out its webhook, as its note says', () =>
  withUser({ files: withWebhook }, async (user) => {
    await user.runs('applySource', user.uri('hook'));
    expect(user.transcript).toContain('Webhooks and APIServices are left out');
    expect(user.transcript.match(/(?<=output: )\S+ created/g)).toEqual(['configmap/paint created']);
  }));

const flux = {
  'cluster/apps.yaml': fluxKustomization,
  'apps/kustomization.yaml': 'resources: [web.yaml, db.yaml, "https://example.com/addon.yaml"]\n',
  'apps/web.yaml': webText({ port: '${PORT}', container: usesSecret }),
  'apps/db.yaml': sopsSecret,
};

scenario('flux', 'applies what Flux would, and tells only once of a SOPS file', { files: flux }, async (user) => {
  await user.runs('applySource', user.uri(''));
  await seesState(user, 'apps/web.yaml');
  await user.runs('applySource', user.uri(''));
});

const chart = {
  'notes/Chart.yaml': chartWithDependency,
  'notes/values.yaml': 'owner: ""\n',
  'notes/templates/web.yaml': webText({
    container: 'env: [{name: OWNER, value: {{ required "set owner" .Values.owner }} }]',
  }),
};

scenario(
  'chart',
  'installs a chart without its dependency, and says which value it has made up',
  { files: chart },
  async (user) => {
    await user.runs('applySource', user.uri('notes'));
    await seesState(user, 'notes/values.yaml');
    await user.replaces('""', 'Kim');
    await user.runs('applyFile');
    await seesState(user, 'notes/values.yaml');
  },
);

scenario(
  'lesson',
  'offers no stand-ins and no images in a lesson',
  { files: application, hasCluster: false, course: smallCourse },
  async (user) => {
    await user.quietly(() => user.runs('openLesson', 'lessons/paint'));
    await user.quietly(() => presses(user, { type: 'start', id: 'lessons/paint', task: 0 }, 1));
    expect(user.app.lab.lesson).toBeDefined();
    await user.answers('Apply Here').runs('applySource', user.uri('k8s'));
  },
);

scenario(
  'overlay-rejected',
  'a rejection leads to its line in an overlay, and each Apply ends on its result',
  {
    files: {
      'app/kustomization.yaml': 'resources:\n- paint.yaml\n# - off.yaml\n',
      'app/paint.yaml': configMapText('Paint'),
      'app/off.yaml': configMapText('spare'),
    },
  },
  async (user) => {
    // A view that is still loading would see the rejection or not, depending on how fast the try replaces it.
    await user.quietly(() => user.runs('openClusterView'));
    await user.runs('applySource', user.uri(''));
    await user.writes('app/paint.yaml', configMapText('paint'));
    await user.runs('applySource', user.uri(''));
    await user.runs('applySource', user.uri(''));
  },
);
