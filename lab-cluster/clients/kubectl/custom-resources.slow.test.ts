// Tests the commands with a custom kind that has the name of a built-in one.
import { beforeEach, expect, test } from 'vitest';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { definitionManifest } from '../../testing/fixtures/definitions.ts';

const names = { kind: 'Service', plural: 'services', shortNames: ['hs'], categories: ['harbor'] };
const files = {
  'crd.json': JSON.stringify(definitionManifest('Service', { spec: { names } })),
  'tow.yaml':
    'apiVersion: harbor.example/v1\nkind: Service\nmetadata: { name: tow }\nspec:\n  fee: 3\n  env: [{ name: a }]\n',
};
let runner: ScriptRunner;
const output = (script: string): string => runner.run(script).output;

beforeEach(() => {
  runner = new ScriptRunner(bootedCluster({ workers: 1 }), { files });
  expect(output('kubectl get harbor')).toContain(`doesn't have a resource type "harbor"`);
  output('kubectl apply -f crd.json; kubectl wait --for=condition=Established crd --all; kubectl apply -f tow.yaml');
});

test('get finds a kind by its category as soon as it is established', () => {
  expect(output('kubectl get harbor,services -o name')).toBe('service.harbor.example/tow\nservice/kubernetes\n');
});

test('apply replaces lists, removes what it applied before, and keeps the fields of others', () => {
  output(`kubectl patch hs tow --type=merge -p '{"spec":{"tip":1,"env":[{"name":"other"}]}}'`);
  expect(output(`sed /fee/d tow.yaml | kubectl apply -f - -o jsonpath='{.spec}'`)).toBe(
    '{"env":[{"name":"a"}],"tip":1}',
  );
  expect(output('sed /fee/d tow.yaml | kubectl apply -f -')).toBe('service.harbor.example/tow unchanged\n');
});

test('edit sends a merge patch, and describe lists all fields', () => {
  expect(output(`KUBE_EDITOR='sed -i s/fee:.3/fee:\\ 2/' kubectl edit hs tow`)).toBe(
    'service.harbor.example/tow edited\n',
  );
  expect(output('kubectl describe hs tow')).toMatch(/Spec:\n {2}Env:\n {4}Name: +a\n {2}Fee: +2\n/);
});

test('patch and set say that they need a built-in kind', () => {
  expect(output(`kubectl patch hs tow -p '{}'`)).toContain(
    'strategic-merge-patch+json is not supported by harbor.example/v1, Kind=Service',
  );
  expect(output('kubectl set selector hs tow a=b')).toContain(
    'no kind "Service" is registered for version "harbor.example/v1"',
  );
});

test('get forgets a kind with its definition', () => {
  expect(output('kubectl delete -f crd.json > /dev/null; sleep 2; kubectl get hs')).toContain(
    `doesn't have a resource type "hs"`,
  );
});
