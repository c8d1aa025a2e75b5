// Tests that the programs of the terminal read each kind of file in each form in which users save it, as the real
// programs do.
import { expect, test } from 'vitest';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import {
  ANY_FORM,
  CHART_FILES,
  chartShowing,
  configMapText,
  EXACT_BYTES,
  type FileKind,
  misreadForms,
  ONLY_UTF8,
  OVERLAY_FILES,
  VALUES,
} from '../../testing/fixtures/saved-forms.ts';
import { ScriptRunner } from './script-runner.ts';

const cluster = bootedCluster({ workers: 1, addons: false });
const DRY = '--dry-run=client -o';
const BUILD = 'docker build -q -t x . && docker run --rm x';
const COPY_ALL = { Dockerfile: 'FROM busybox\nCOPY . /app\n' };

/** kubectl accepts invalid bytes in a manifest. */
const MANIFEST: FileKind = {
  ...ANY_FORM,
  name: 'a.yaml',
  text: configMapText('|\n    Grüße'),
  shows: (bytes) => (bytes.includes('Grü', 'latin1') ? 'Save the file as UTF-8\nGr\ufffd\ufffde\n' : 'Grüße\n'),
};
const SET_FILE: FileKind = { ...EXACT_BYTES, name: 'a', others: chartShowing('b64enc .Values.text') };

test.each<FileKind & { readonly command: string }>([
  ...CHART_FILES.map((kind) => ({ ...kind, command: 'helm template c .' })),
  ...OVERLAY_FILES.map((kind) => ({ ...kind, command: 'kustomize build .' })),
  { ...VALUES, name: 'own.yaml', command: 'helm template c . -f own.yaml' },
  { ...VALUES, name: '-', command: 'helm template c . -f - < ./-' },
  { ...SET_FILE, command: 'helm template c . --set-file text=a' },
  { ...SET_FILE, command: 'helm template c . --set-file text=- < a' },
  { ...MANIFEST, command: `kubectl create -f a.yaml ${DRY} jsonpath={.data.text}` },
  { ...MANIFEST, command: `kubectl create -f - ${DRY} jsonpath={.data.text} < a.yaml` },
  {
    name: 'patch.yaml',
    text: 'data:\n  text: Grüße\n',
    others: { 'a.yaml': configMapText('a') },
    command: 'kubectl patch --local -f a.yaml --patch-file patch.yaml -o yaml',
  },
  {
    ...ONLY_UTF8,
    name: 'a.env',
    text: 'a=1\ntext=Grüße\n',
    command: `kubectl create configmap c --from-env-file a.env ${DRY} yaml`,
  },
  { ...EXACT_BYTES, name: 'a', command: `kubectl create secret generic c --from-file a ${DRY} yaml` },
  {
    name: 'own.conf',
    text: 'current-context: Grüße\n',
    command: 'kubectl --kubeconfig own.conf config current-context',
  },
  {
    name: 'Dockerfile',
    text: 'FROM busybox\n# Grüße\nCMD echo built\n',
    rejects: /UTF-16/,
    shows: () => 'built\n',
    command: BUILD,
  },
  {
    name: '.dockerignore',
    text: '.env\n# Grüße\n',
    others: { ...COPY_ALL, '.env': 'A=1' },
    rejects: /UTF-16/,
    shows: () => '',
    command: `${BUILD} test ! -e /app/.env`,
  },
  { ...EXACT_BYTES, name: 'a', others: COPY_ALL, command: `${BUILD} sh -c 'echo : $(base64 /app/a)'` },
])('$command reads $name', (kind) => {
  const misread = misreadForms(kind, (files) => {
    const runner = new ScriptRunner(cluster);
    runner.copyIn([
      { path: 'templates', entry: true },
      ...files.map(([path, bytes]) => ({ path, entry: bytes.toString('latin1') })),
    ]);
    const { exitCode, output } = runner.run(kind.command);
    return { ok: exitCode === 0, output };
  });
  expect(misread).toEqual([]);
});
