// Tests what differs between the releases of kubectl, where no answers of a stock kubectl are recorded.
import { expect, test } from 'vitest';
import { releaseNamed } from '../../api/shared/releases/release.ts';
import { createDirectLink } from '../../features/computer/direct-link.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

const objects = `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec: { nodeName: node-1, containers: [{ name: c, image: nginx, readinessProbe: { tcpSocket: { port: 80 } } }] }
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata: { name: cards }
spec: { driver: a.example, nodeName: node-1, pool: { name: p, generation: 1, resourceSliceCount: 1 }, devices: [{ name: a }, { name: b }] }
`;

const COMMANDS = `kubectl version
kubectl version --warnings-as-errors > /dev/null
kubectl --help | grep 'kuberc\\|alpha'
kubectl __complete get pods -o k
kubectl __complete get pods --as-us
kubectl alpha kuberc set --section aliases --name g --command get --prependarg pods && kubectl __complete g d
for value in true false; do KUBECTL_KYAML=$value kubectl get pod db-0 -o kyaml 2>&1 | head -1 | cut -c1-32; done
kubectl describe sts db | sed -n '/^Annotations/,/^Pods Status/p; /Readiness/p'
kubectl describe node node-1 | grep -A3 ResourceSlices
kubectl describe apiservice v1beta1.metrics.k8s.io | grep Insecure
kubectl explain deploy.spec.strategy --recursive --max-depth=1 | sed -n '/FIELDS/,$p'
kubectl explain pod --max-depth=1; kubectl explain pod --max-depth=-1
kubectl get pdb.hpa
kubectl get pods -L app -o custom-columns=NAME:.metadata.name
kubectl get pods --proxy-url=x
kubectl exec db-0 sh -- echo ran
kubectl exec db-0 --as=system:kube-scheduler -- true; kubectl port-forward db-0 80 --as=system:kube-scheduler
for node in node-1 node-2; do kubectl top pod --field-selector spec.nodeName=$node --no-headers | cut -c1-4; done
kubectl run r --image=nginx --port=80 --expose --dry-run=client
for flag in --restart=x --port=x --image=X; do kubectl run r --image=nginx $flag; done
kubectl run r --image=busybox --restart=Never --rm --attach -q -- sh -c 'echo early; sleep 5; echo late'
kubectl run r --image=busybox --restart=Never -- echo started; sleep 0.1; kubectl logs -f r 2>&1 | uniq; kubectl delete pod r --now`;

test('each release of kubectl has its own commands, flags and texts', async () => {
  const cluster = bootedCluster({ kubernetes: '1.37', addons: true });
  const own = new ScriptRunner(cluster, { files: { 'all.yaml': objects } });
  const inPod = 'kubectl run k --image=bitnami/kubectl --restart=Never --rm --attach -q -- version --client';
  expect(own.run(`kubectl apply -f all.yaml > /dev/null; sleep 90; ${inPod}`).output).toBe(
    'Client Version: v1.37.1\nKustomize Version: v5.8.1\n',
  );
  const runners = ['1.34', '1.35', '1.36', '1.37'].map((minor) => ({
    minor,
    runner: new ScriptRunner(cluster, {
      link: Object.create(createDirectLink(cluster), { release: { value: releaseNamed(minor) } }),
    }),
  }));
  const sections = COMMANDS.split('\n').map((command) => {
    const outputs = runners.map(({ runner }) => runner.run(command).output);
    const changes = runners.map(({ minor }, at) =>
      outputs[at] === outputs[at - 1] ? '' : `# from ${minor}\n${outputs[at]}`,
    );
    return `$ ${command}\n${changes.join('')}`;
  });
  await expect(sections.join('\n')).toMatchFileSnapshot(`${import.meta.dirname}/testdata/releases.txt`);
});
