// Tests that the underlines of an open file know the rest of its repository.
import { expect } from 'vitest';
import { chartWithDependency, fluxKustomization, sopsSecret, webText } from '../test/repository.ts';
import { scenariosIn } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';
import type * as api from 'vscode';

const scenario = scenariosIn(import.meta.dirname, /^ {2}(?:context|editor)\b.*\n/gm);

async function seesProblems(user: User): Promise<void> {
  await user.quietly(() => user.waits(3));
  user.seesProblems();
}

const readings = (user: User): number =>
  user.threads.flatMap(({ methods }) => methods).filter((name) => name === 'projectFacts').length;
const web = webText({ image: 'notes-team/web:1', port: '8080', container: 'ports: [{containerPort: 8080}]' });

scenario(
  'dockerfile',
  'warnings follow the Dockerfile and the config, and a keystroke reads no project',
  { hasCluster: false, files: { 'k8s/web.yaml': web } },
  async (user) => {
    await user.opens('k8s/web.yaml');
    await seesProblems(user);
    expect(readings(user)).toBe(0);
    await user.writes('web/Dockerfile', 'FROM nginx:1.27\nEXPOSE 80\n');
    await seesProblems(user);
    const before = readings(user);
    await user.replaces('ports: [', 'securityContext: {runAsNonRoot: true}\n          ports: [');
    await user.writes('notes.txt', 'unrelated');
    await seesProblems(user);
    expect(readings(user)).toBe(before);
    await user.writes('web/Dockerfile', 'FROM nginxinc/nginx-unprivileged:1.27\nUSER 101\nEXPOSE 8080\n');
    await seesProblems(user);
    await user.writes('web/Dockerfile', 'FROM nginx:1.27\nEXPOSE 80\n');
    await user.writes('.kubelab/config.yaml', 'images:\n  notes-team/web: false\n');
    await seesProblems(user);
    await user.opens('.kubelab/config.yaml');
    await user.replaces('images', 'imags');
    await seesProblems(user);
    await user.quietly(() => user.waits(120));
    expect(user.thread('The project reader').hasEnded).toBe(true);
  },
);

const files = {
  'cluster/apps.yaml': fluxKustomization,
  'apps/kustomization.yaml': 'resources:\n  - web.yaml\n  - https://example.com/addon.yaml\n',
  'apps/web.yaml': webText({ port: '${PORT}' }),
  'notes/Chart.yaml': chartWithDependency,
  'notes/templates/web.yaml': webText().replace('selector: {app: web}', 'selector: {app: wep}'),
  'secrets/db.yaml': sopsSecret,
  'tools/teleport.yaml': 'kind: role\nversion: v7\nmetadata: {name: admin}\nspec: {}\n',
};

scenario(
  'gitops',
  'knows Flux variables, parts that are left out, SOPS and the files of other tools',
  { hasCluster: false, files },
  async (user) => {
    for (const name of Object.keys(files)) {
      await user.opens(name);
      await seesProblems(user);
    }
    await user.opens('cluster/apps.yaml');
    await user.replaces('  prune: true\n', '  prune: maybe\n  targetN\n');
    const { document } = user.editor;
    const offers = await user.does('completes', () =>
      user.window.languages.ask<api.CompletionList>('provideCompletionItems', document, user.rangeOf('targetN').end),
    );
    expect(JSON.stringify(offers)).toContain('targetNamespace');
    await user.replaces('  targetN\n', '');
    await seesProblems(user);
    await user.replaces('"80"', '"80000"');
    await user.saves();
    await user.opens('apps/web.yaml');
    await seesProblems(user);
  },
);

scenario(
  'config',
  'takes variables, schemas and ignored warnings from the config',
  { hasCluster: false, files: { 'web.yaml': webText() } },
  async (user) => {
    await user.opens('web.yaml');
    await user.replaces(
      'port: 80',
      'port: ${PORT}\n---\napiVersion: shop.example.com/v1\nkind: Cart\nmetadata: {name: one}\nsize: big',
    );
    await user.replaces('selector: {app: web}', 'selector: {app: wep}');
    await user.saves();
    await seesProblems(user);
    await user.writes('schemas/cart_v1.json', '{"type": "object", "properties": {"size": {"type": "integer"}}}');
    await user.writes(
      '.kubelab/config.yaml',
      'variables: {PORT: "80"}\nflags:\n  check: {schemas: schemas, ignore: [selector-matches-nothing]}\n',
    );
    await seesProblems(user);
  },
);

const service = (app: string): string =>
  `apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {selector: {app: ${app}}, ports: [{port: 80}]}\n`;
const pod = (app: string): string =>
  `apiVersion: v1\nkind: Pod\nmetadata: {name: ${app}, labels: {app: ${app}}}\nspec: {containers: [{name: a, image: nginx}]}\n`;

scenario(
  'ignored',
  'a pod in a file that Git ignores does not satisfy a selector',
  {
    hasCluster: false,
    files: {
      '.git/HEAD': '',
      '.gitignore': 'old.yaml',
      'old.yaml': pod('stoore'),
      'pod.yaml': pod('store'),
      'web.yaml': service('stoore'),
    },
  },
  async (user) => {
    await user.opens('web.yaml');
    await seesProblems(user);
  },
);
