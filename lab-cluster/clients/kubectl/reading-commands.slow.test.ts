// Tests the commands that read a cluster. The expected texts are those of a stock kubectl 1.34.
import { beforeAll, describe, expect, test } from 'vitest';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

let runner: ScriptRunner;
const output = (script: string): string => runner.run(script).output;

beforeAll(() => {
  runner = new ScriptRunner(bootedCluster());
  const { exitCode } = runner.run(`set -e
    kubectl run web-10 --image=nginx --labels=app=web
    kubectl run web-9 --image=nginx --labels=app=web,tier=front
    kubectl create configmap settings --from-literal=10=ten --from-literal=9=grüße
    kubectl wait --for=condition=Ready pod -l app=web`);
  expect(exitCode).toBe(0);
});

describe('the command line', () => {
  test.each([
    ['get pods --nope', "error: unknown flag: --nope\nSee 'kubectl get --help' for usage.\n"],
    ['get pods -n', "error: flag needs an argument: 'n' in -n\nSee 'kubectl get --help' for usage.\n"],
    ['descibe pods', 'error: unknown command "descibe" for "kubectl"\n\nDid you mean this?\n\tdescribe\n'],
    ['log hello', 'error: unknown command "log" for "kubectl"\n\nDid you mean this?\n\ttop\n\tlogs\n'],
    ['get pdos', 'error: the server doesn\'t have a resource type "pdos"\n'],
    ['get pod a', 'Error from server (NotFound): pods "a" not found\n'],
    ['get pod a -n nowhere', 'Error from server (NotFound): namespaces "nowhere" not found\n'],
    ['get -f nope.yaml', 'error: the path "nope.yaml" does not exist\n'],
    ['get pods -o jsonpath={.items', 'error: error parsing jsonpath {.items, unclosed action\n'],
  ])('rejects kubectl %s', (line, stderr) => {
    expect(runner.run(`kubectl ${line}`)).toMatchObject({ stdout: '', stderr, exitCode: 1 });
  });

  test('accepts flags before the command and values attached to short flags', () => {
    expect(output('kubectl -n default get po -ltier -oname')).toBe('pod/web-9\n');
  });

  test('prints each request with -v=6', () => {
    expect(runner.run('kubectl get pods -v=6').stderr).toMatch(
      /"Response" verb="GET" url="\S+\/namespaces\/default\/pods" status="200 OK"/,
    );
  });

  test('completes commands, types, names and the values of flags', () => {
    expect(output('kubectl __complete desc')).toMatch(/^describe\t.*\n:4\n$/);
    expect(output('kubectl __complete get depl')).toBe('deployments.apps\n:4\n');
    expect(output('kubectl __complete get pods web-9 w')).toBe('web-10\n:4\n');
    expect(output('kubectl __complete get pods -n kube-s')).toBe('kube-system\n:4\n');
    expect(output('kubectl __complete get -f ""')).toBe(':0\n');
  });
});

describe('get', () => {
  test('prints the table of the server, sorted and with label columns', () => {
    expect(output('kubectl get pods --sort-by=.metadata.name -L tier')).toMatch(
      /^NAME {5}READY {3}STATUS {4}RESTARTS {3}AGE {3}TIER\nweb-10 .* \nweb-9 {4}1\/1 {5}Running {3}0 +\d+s +front\n$/,
    );
  });

  test.each([
    [`pods -o jsonpath='{range .items[?(@.metadata.labels.tier=="front")]}{.metadata.name}{"\\n"}{end}'`, 'web-9\n'],
    [`cm settings -o jsonpath='{.data}'`, '{"10":"ten","9":"grüße"}'],
    [`cm settings -o go-template='{{range $k, $v := .data}}{{printf "%3s" $k}}={{len $v}}{{end}}'`, ' 10=3  9=7'],
    [
      'pods -o custom-columns=N:.metadata.name,TIER:.metadata.labels.tier',
      'N        TIER\nweb-10   <none>\nweb-9    front\n',
    ],
    ['pods -n kube-public', 'No resources found in kube-public namespace.\n'],
  ])('prints %s', (line, expected) => {
    expect(output(`kubectl get ${line}`)).toBe(expected);
  });

  test('prints changes while it watches, and closes the watch when it is killed', () => {
    const cluster = bootedCluster();
    const script =
      'kubectl get secrets -w -o name & sleep 1; kubectl create secret generic a >/dev/null; sleep 1; kill $!; sleep 1';
    expect(new ScriptRunner(cluster).run(script).stdout).toBe('secret/a\n');
    expect(JSON.stringify(cluster.inputs.at(-1))).toContain('"type":"close"');
  });
});

describe('other reading commands', () => {
  test('describe finds an object by the beginning of its name, and lists its events with their ages', () => {
    const text = output('kubectl describe pod web-1');
    expect(text).toMatch(/^Name: {13}web-10\n/);
    expect(text).toMatch(
      /\n {2}Normal {2}Scheduled +\d+s +default-scheduler +Successfully assigned default\/web-10 to node-\d\n/,
    );
  });

  test('describe adds up the requests of the pods on a node', () => {
    const spec =
      '{"spec":{"nodeName":"node-1","containers":[{"name":"a","image":"nginx","resources":{"requests":{"memory":"64Mi"}}}]}}';
    const text = output(
      `kubectl run sized --image=nginx -n kube-system --overrides='${spec}'; kubectl describe node node-1`,
    );
    expect(text).toMatch(/\n {2}memory +64Mi \(0%\) +0 \(0%\)\n/);
  });

  test('explain prints the type and the values of a field', () => {
    expect(output('kubectl explain pod.spec.restartPolicy')).toMatch(
      /^KIND: {7}Pod\nVERSION: {4}v1\n\nFIELD: restartPolicy <string>\nENUM:\n {4}Always\n {4}Never\n {4}OnFailure\n\nDESCRIPTION:\n/,
    );
  });

  test('auth can-i answers with its exit code', () => {
    expect(runner.run('kubectl auth can-i list pods')).toMatchObject({ output: 'yes\n', exitCode: 0 });
    expect(runner.run('kubectl auth can-i list pods --as jane')).toMatchObject({ output: 'no\n', exitCode: 1 });
  });

  test('wait fails after its timeout, and succeeds when the change comes', () => {
    expect(output('kubectl wait --for=delete cm/settings --timeout=5s')).toBe(
      'error: timed out waiting for the condition on configmaps/settings\n',
    );
    const script = `(sleep 3; kubectl label cm settings a=b >/dev/null) & kubectl wait --for=jsonpath='{.metadata.labels.a}'=b cm/settings`;
    expect(output(script)).toBe('configmap/settings condition met\n');
  });

  test('a context with the token of a service account sends requests as that account', () => {
    const { stdout, stderr } = runner.run(`cp ~/.kube/config own; export KUBECONFIG=own
      kubectl config set-credentials robot --token=$(kubectl create token default)
      kubectl config set-context robot --cluster=kubelab --user=robot --namespace=kube-public
      kubectl config use-context robot
      kubectl get pods`);
    expect(stdout).toBe('User "robot" set.\nContext "robot" created.\nSwitched to context "robot".\n');
    expect(stderr).toMatch(
      /User "system:serviceaccount:default:default" cannot list resource "pods" .* namespace "kube-public"\n$/,
    );
  });
});
