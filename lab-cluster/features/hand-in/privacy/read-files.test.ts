// Tests which hidden files of a learner's folder count as read.
import { expect, test } from 'vitest';
import { lessonOf } from '../../../testing/course/course.ts';
import type { LessonFolder } from '../../course/lesson.ts';
import type { Work } from '../work.ts';
import { type FolderReaders, isHidden, unreadHiddenFiles } from './read-files.ts';
import { sharedWork } from './shared-work.ts';

const HIDDEN = [
  '.env',
  '.gitignore',
  '.docker/config.json',
  'app/.env',
  'app/.my keys',
  'app/.helmignore',
  'app/.dockerignore',
  'app/.web.yaml',
];

function readAmong(files: LessonFolder, readers: Partial<FolderReaders> = {}): readonly string[] {
  const folder = { ...Object.fromEntries(HIDDEN.map((path) => [path, 'A=1'])), ...files };
  const unread = unreadHiddenFiles(folder, { lessons: [], commands: [], ...readers });
  return Object.keys(folder).filter((path) => isHidden(path) && !unread.includes(path));
}

function milestoneWith(rehearsal: object, start = '') {
  const tasks = [{ title: 'T', goals: [{ title: 'G', rehearse: [{ runs: ['web'] }] }] }];
  const fields = {
    project: 'site',
    start,
    rehearsal: { tiers: [{ name: 'web', image: 'nginx' }], ...rehearsal },
    tasks,
  };
  return lessonOf(fields, { 'solution/site.yaml': '' });
}

test('a file is hidden if its name, or that of one of its folders, begins with a dot', () => {
  expect(['.env', 'a/.kube/config', 'web.yaml', 'v1.2/web.yaml', '../a'].filter(isHidden)).toEqual([
    '.env',
    'a/.kube/config',
  ]);
});

test.each<[string, LessonFolder, readonly string[]]>([
  [
    'a README, a manifest and a script that only mention it',
    { 'README.md': '.env', 'a.yaml': 'subPath: .env', 'run.sh': '. .env' },
    [],
  ],
  ['a comment in a kustomization', { 'kustomization.yaml': 'resources: [] # envs: [.env]' }, []],
  ['the envs of a generator', { 'app/kustomization.yaml': 'secretGenerator:\n- envs: [.env]' }, ['app/.env']],
  [
    'a generator in another folder',
    { 'app/kustomization.yaml': 'secretGenerator:\n- envs:\n  - ../.env\r\n' },
    ['.env'],
  ],
  [
    'a file under another key',
    { 'kustomization.yml': 'secretGenerator:\n- files:\n  - .dockerconfigjson=./.docker/config.json' },
    ['.docker/config.json'],
  ],
  ['a name with a space', { 'app/Kustomization': 'files:\n  - keys=.my keys' }, ['app/.my keys']],
  ['a generator plugin', { 'app/plugins/a.yaml': 'apiVersion: builtin\nenvs: [app/.env]' }, ['app/.env']],
  [
    'a hidden base',
    { 'kustomization.yaml': 'resources: [.base]', '.base/kustomization.yaml': 'envs: [../.env]' },
    ['.env', '.base/kustomization.yaml'],
  ],
  ['a chart', { 'app/Chart.yaml': '', 'app/values.yaml': 'file: .env' }, ['app/.helmignore']],
  [
    'a template',
    { 'app/Chart.yaml': '', 'app/templates/a.yaml': '{{ .Files.Glob ".e*" }}' },
    ['app/.env', 'app/.helmignore'],
  ],
  [
    'a template that takes the name from the values',
    { 'app/Chart.yaml': '', 'app/values.yaml': 'file: .env', 'app/templates/a.yaml': '{{ .Files.Get .Values.file }}' },
    ['app/.env', 'app/.helmignore'],
  ],
  ['a chart in the top folder', { 'Chart.yaml': '', 'templates/a.yaml': '{{ .Files.Get ".env" }}' }, ['.env']],
  ['a Dockerfile that copies everything', { 'app/Dockerfile': 'COPY . .' }, ['app/.dockerignore']],
  ['a Dockerfile that names it', { 'app/Dockerfile': 'COPY .env /' }, ['app/.env', 'app/.dockerignore']],
  [
    'a Dockerfile that writes or deletes it',
    { Dockerfile: 'COPY .env.example .env\nRUN rm -f .env', '.env.example': '' },
    ['.env.example'],
  ],
  [
    'a Dockerfile that takes it from a stage',
    { Dockerfile: 'COPY --from=a .env /\nRUN --mount=from=a,src=.env ls' },
    [],
  ],
  ['a bind mount', { Dockerfile: 'RUN \\\r\n  --mount=type=bind,source=.env,target=.gitignore make' }, ['.env']],
  [
    'a source with a variable or a wildcard',
    { Dockerfile: 'ARG FILE=.env\nADD ["${FILE}", "./.git*", "/"]' },
    ['.env', '.gitignore'],
  ],
  [
    'the key of a generator',
    { 'kustomization.yaml': 'secretGenerator:\n- files: [.env=config/dev.env]\n  literals: [FILE=.env]' },
    [],
  ],
  [
    'a mount in a patch',
    { 'kustomization.yaml': 'patches:\n- patch: |\n    subPath: .env\n- path: app/.web.yaml' },
    ['app/.web.yaml'],
  ],
  ['an inline plugin', { 'kustomization.yaml': 'generators:\n- |\n  apiVersion: builtin\n  envs: [.env]' }, ['.env']],
  [
    'a template that mounts another file under that name',
    {
      'Chart.yaml': '',
      'values.yaml': 'file: .env',
      'templates/a.yaml': '.env: {{ .Files.Get "dev.env" }}\nsubPath: .env',
    },
    [],
  ],
])('the hidden files that are read by %s', (_, files, expected) => {
  expect(readAmong(files)).toEqual(expected);
});

test.each([
  ['kubectl create secret generic a --from-env-file=.env', ['.env']],
  ['ls; k create cm a --from-file "keys=app/.my keys" --from-file ./app/.env', ['app/.env', 'app/.my keys']],
  ['helm install a app -f app/.web.yaml', ['app/.web.yaml']],
  ['cat .env; vi .env; rm -f .env; kubectl get pods', []],
  ['kubectl create secret generic a --from-file=.env=dev.env', []],
  ['kubectl create secret generic a --from-file=.env=app/.env,.gitignore', ['.gitignore', 'app/.env']],
  ['kubectl exec web -- tail -f .env', []],
  ['kubectl --kubeconfig .docker/config.json get pods', []],
])('the command "%s" reads %j', (line, expected) => {
  expect(readAmong({}, { commands: [line] })).toEqual(expected);
});

test.each<[object, string, LessonFolder, readonly string[]]>([
  [{ folder: 'app' }, '', {}, ['app/.web.yaml']],
  [
    { folder: 'app' },
    '',
    { 'app/kustomization.yaml': 'resources: []', '.kubelab/config.yaml': '' },
    ['.kubelab/config.yaml'],
  ],
  [{ folder: 'k8s' }, 'kubectl create secret generic a --from-env-file=.env', {}, ['.env']],
  [{ apply: 'kubectl apply -f .' }, '', {}, []],
  [{ apply: 'kubectl apply -R -f .' }, '', {}, ['.docker/config.json', 'app/.web.yaml']],
  [{ apply: 'kubectl create configmap a --from-file=.' }, '', {}, ['.env', '.gitignore']],
  [{ apply: 'sh deploy.sh' }, '', { 'deploy.sh': 'cd app\n. ./.env; sh ../deploy.sh' }, ['.env', 'app/.env']],
])('a milestone with the rehearsal %j and the start "%s" reads from %j: %j', (rehearsal, start, files, expected) => {
  expect(readAmong(files, { lessons: [milestoneWith(rehearsal, start)] })).toEqual(expected);
});

const deploying = milestoneWith({ apply: 'sh deploy.sh' });

test.each([
  'echo .env >> .gitignore',
  'echo .env | tee -a .gitignore',
  'cat >> .gitignore <<EOF\n.env\nEOF',
  'echo "Don\'t commit .env; it is private" >&2',
  'ls .env; rm .env # cat .env',
  'if [ ! -f .env ]; then cp env.example .env; fi',
  'kubectl create secret generic a --from-file=.env=dev.env --from-literal=FILE=.env',
  'kubectl exec web -- cat .env',
  'kubectl apply -f - <<EOF\napiVersion: v1\nmountPath: .env\ndata:\n  .env: A=1\nEOF',
  `kubectl patch pod web -p '{"subPath":".env"}'`,
])('the script %j reads no hidden file', (script) => {
  expect(readAmong({ 'deploy.sh': script }, { lessons: [deploying] })).toEqual([]);
});

test.each([
  'ls && source .env',
  'cp .env app.env',
  'FILE=.env',
  'echo "$(cat .env)"',
  'export $(grep -v "#" .env | xargs)',
  'echo .env | xargs cat',
  'echo "envs: [.env]" >> kustomization.yaml',
  'cat > kustomization.yaml <<EOF\nsecretGenerator:\n- envs:\n  - .env\nEOF',
  'kubectl exec -i web -- tee a < .env',
  'kubectl create secret generic a \\\n  --from-file=key=.env',
  'kubectl create secret generic a --from-literal=a="$(cat .env)"',
  'kubectl apply -f - <<EOF\napiVersion: v1\ndata: $(base64 .env)\nEOF',
  'while read line; do echo $line; done < .env',
])('the script %j reads .env', (script) => {
  expect(readAmong({ 'deploy.sh': script }, { lessons: [deploying] })).toEqual(['.env']);
});

test('a file that a script only lists or deletes stays as an empty one, so that the script still succeeds', () => {
  const files = { 'deploy.sh': 'set -e; rm .env', '.env': 'TOKEN=1', '.npmrc': 'token=1' };
  const run = {
    begin: { type: 'start', task: 0, files },
    options: {},
    from: [0, 0, ''],
    entries: [],
    to: [0, 0, ''],
  } as const;
  const work: Work = { format: 1, release: '0.39.0', runs: [run] };
  const shared = sharedWork(work, [deploying]);
  expect(shared.work.runs[0]?.begin).toEqual({ ...run.begin, files: { ...files, '.env': '', '.npmrc': undefined } });
  expect(shared.removed).toEqual(['.env', '.npmrc']);
});
