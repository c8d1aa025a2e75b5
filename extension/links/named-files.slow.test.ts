// Tests which files of a workspace a link takes after a line has run in the shell.
import { beforeAll, expect, test } from 'vitest';
import { createDirectLink } from '../../lab-cluster/features/computer/direct-link.ts';
import { LiveComputer } from '../../lab-cluster/features/computer/live-computer.ts';
import type { Cluster, NamedPath, TerminalChange } from '../../lab-cluster/index.ts';
import { bootedCluster } from '../../lab-cluster/testing/fixtures/boot.ts';
import { namedFiles, valueFilesIn } from './named-files.ts';

const empty = [
  'a.yaml',
  'private.yaml',
  'k8s/a.yaml',
  'k8s/b.json',
  'k8s/db/c.yml',
  'k8s/notes.txt',
  'secrets/db.yaml',
  'ä b.txt',
];
const all = new Map([
  ...empty.map((path) => [path, ''] as const),
  ['Kustomization', 'resources:\n- a.yaml\n# - private.yaml'],
  ['deploy.sh', '#!/bin/sh\ncat private.yaml\nkubectl apply -f k8s/db'],
]);
const updates = [
  ...['k8s', 'k8s/db', 'secrets'].map((path) => ({ path, entry: true })),
  ...[...all].map(([path, entry]) => ({ path, entry })),
];

let cluster: Cluster;
beforeAll(() => {
  cluster = bootedCluster({ workers: 1 });
});

function run(line: string): Record<'paths' | 'unmatched' | 'unsure', readonly string[]> {
  const changes: TerminalChange[] = [];
  const names: NamedPath[] = [];
  let number = 0;
  const post = (_: number, change: TerminalChange): void => void changes.push(change);
  const computer = new LiveComputer({
    link: createDirectLink(cluster),
    post,
    onPrinted: () => {},
    nextNumber: () => ++number,
  });
  computer.open(1, { columns: 200, rows: 24, history: [], folder: { key: 'a', name: 'shop' } });
  computer.resetKubeconfig();
  computer.terminal(1)?.typeScript(line);
  for (let hasEnded = false; !hasEnded; cluster.runUntil(cluster.nowUs + 20_000)) {
    computer.follow(cluster);
    computer.run(() => false);
    for (const change of changes.splice(0)) {
      if (change.type === 'question') computer.answer(change.number, { updates });
      if (change.type === 'paths') names.push(...change.paths);
      hasEnded ||= change.type === 'line';
    }
  }
  const sure = names.filter(({ isUnsure }) => isUnsure !== true);
  return { ...namedFiles(all, sure), unsure: names.filter((name) => !sure.includes(name)).map(({ path }) => path) };
}

test.each<[string, string[]]>([
  ['cd k8s; kubectl apply -f .', ['k8s/a.yaml', 'k8s/b.json']],
  ['cd k8s && k apply -fa.yaml', ['k8s/a.yaml']],
  ['(cd k8s; ls); cd secrets; cd -; kubectl apply -f a.yaml', ['a.yaml']],
  ['kubectl apply -k .', ['Kustomization', 'a.yaml']],
  ['kubectl kustomize | kubectl apply -f -', ['Kustomization', 'a.yaml']],
  ['kubectl apply -R -f k8s', ['k8s/a.yaml', 'k8s/b.json', 'k8s/db/c.yml']],
  ['kubectl apply -n logs -f k8s/', ['k8s/a.yaml', 'k8s/b.json']],
  ['A=1 kubectl apply -f k8s/*.yaml', ['k8s/a.yaml']],
  ['kubelab test k8s/db', ['k8s/db/c.yml']],
  ['cat k8s/*.{yaml,json} | sed s/a/b/ 2>/dev/null | kubectl apply -f -', ['k8s/a.yaml', 'k8s/b.json']],
  ['for f in k8s/*.*n k8s/db/*; do cat "$f"; echo ---; done | kubectl apply -f -', ['k8s/b.json', 'k8s/db/c.yml']],
  ['for f in k8s/*.yaml; do sed s/a/b/ < $f | kubectl apply -f /dev/stdin; done', ['k8s/a.yaml']],
  ['D=k8s; kubectl apply -f - < $D/a.yaml; kubectl apply --filename="$PWD/$D/b.json"', ['k8s/a.yaml', 'k8s/b.json']],
  ['kubectl apply -f <(cat k8s/*.yaml)', ['k8s/a.yaml']],
  ['grep -L x *.yaml | head -1 | xargs cat | kubectl apply -f -', ['a.yaml']],
  ['find k8s -name "*.yml" | xargs -n1 kubectl apply -f', ['k8s/db/c.yml']],
  ['F="ä b.txt"; kubectl create configmap a --from-file="key=$F" --dry-run=client', ['ä b.txt']],
  ['cat k8s/*.yaml | helm template a none -f -', ['k8s/a.yaml']],
  ['./deploy.sh', ['deploy.sh', 'k8s/db/c.yml']],
  ['cat ä\\ b.txt; wc * k8s/a.yaml; sort < ./k8s/notes.txt', ['k8s/a.yaml', 'k8s/notes.txt', 'ä b.txt']],
  ['grep -r kubelab .; rm -f secrets; kubelab why secrets db; ls *', []],
  ['cat *.yaml | sort; echo | kubectl apply -f -; cat * | kubectl get pods', []],
  ['kubectl -n a logs -f secrets; kubectl exec web -- tail -f secrets *.yaml', []],
  ['kubectl --kubeconfig private.yaml config view', []],
  ['K=private.yaml; helm install a b --kubeconfig $K; helm status a --kubeconfig=private.yaml', []],
  ['for f in *.yaml; do grep -q x $f && cat $f; done | kubectl apply -f -', []],
  ['grep -l x *.yaml | while read f; do cat $f; done | kubectl apply -f -', []],
  ['sed --file=k8s/notes.txt a.yaml | kubectl apply -f -', ['a.yaml', 'k8s/notes.txt']],
  ['kubectl apply -f - <<EOF\nname: private.yaml\nEOF', []],
  ['kubectl apply -f https://example.com/a.yaml', []],
])('%j names %j', (line, paths) => expect(run(line)).toEqual({ paths, unmatched: [], unsure: [] }));

test('reports the sent paths that match no file', () => {
  const line =
    'kubectl apply -k k8s; helm install a b -f gone.yaml; cd /tmp; k apply -f a.yaml; cat /etc/hosts | k apply -f -';
  expect(run(line)).toMatchObject({ paths: [], unmatched: ['k8s', 'gone.yaml', '/tmp/a.yaml', '/etc/hosts'] });
});

test('reports a file whose text passes through the shell, and does not take it', () => {
  expect(run('echo "$(cat k8s/*.yaml | sort)" | kubectl apply -f -')).toEqual({
    paths: [],
    unmatched: [],
    unsure: ['k8s/a.yaml'],
  });
});

test('finds the files with values in a line of the editor', () => {
  expect(valueFilesIn("helm upgrade --install a ./a -f b.yaml -f 'c d.yaml' -n e").map(({ path }) => path)).toEqual([
    'b.yaml',
    'c d.yaml',
  ]);
});
