// Tests which files of a workspace the lines of a shell name.
import { expect, test } from 'vitest';
import { pathsInLines } from './command-paths.ts';
import { namedFiles } from './named-files.ts';

const empty = ['a.yaml', 'private.yaml', 'k8s/a.yaml', 'k8s/b.json', 'k8s/db/c.yml', 'k8s/notes.txt', 'secrets/db.yaml'];
const all = new Map([...empty.map((path) => [path, ''] as const), ['Kustomization', 'resources:\n- a.yaml\n# - private.yaml']]);
const read = (line: string) => namedFiles(all, pathsInLines([{ line }]));

test.each<[string, string[]]>([
  ['cd k8s; kubectl apply -f .', ['k8s/a.yaml', 'k8s/b.json']],
  ['cd k8s && kubectl apply -f a.yaml', ['k8s/a.yaml']],
  ['(cd k8s; ls); cd secrets; cd -; kubectl apply -f a.yaml', ['a.yaml']],
  ['kubectl apply -k .', ['Kustomization', 'a.yaml']],
  ['kubectl kustomize | kubectl apply -f -', ['Kustomization', 'a.yaml']],
  ['kubectl apply -R -f k8s', ['k8s/a.yaml', 'k8s/b.json', 'k8s/db/c.yml']],
  ['kubectl apply -n logs -f k8s/', ['k8s/a.yaml', 'k8s/b.json']],
  ['A=1 kubectl apply -f k8s/*.yaml', ['k8s/a.yaml']],
  ['kubelab test k8s/db', ['k8s/db/c.yml']],
  ['grep -r kubelab .; rm -f secrets; kubelab why secrets db; ls *', []],
  ['kubectl -n a logs -f secrets; kubectl exec web -- tail -f secrets', []],
  ['kubectl apply -f - <<EOF\nname: private.yaml\nEOF\nkubectl apply -f https://example.com/a.yaml', []],
])('%j names %j', (line, paths) => expect(read(line)).toEqual({ paths, unmatched: [] }));

test('reports the arguments of -f and -k that match no file', () => {
  expect(read('kubectl apply -f $FILE; kubectl apply -k k8s; helm install a b -f gone.yaml; cd /tmp; k apply -f a.yaml')).toEqual({
    paths: [],
    unmatched: ['$FILE', 'k8s', 'gone.yaml', '/tmp/a.yaml'],
  });
});
