// Tests in whole clusters what differs between the nodes of the releases.
import { expect, test } from 'vitest';
import { RELEASES } from '../../api/shared/releases/release.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

const STATUS = "--no-headers | awk '{print $1, $3}'";
const SANDBOX = '{.status.conditions[0].status} {.status.conditions[0].reason} {.status.conditions[0].message}';
const PROXY = '-n kube-system -l k8s-app=kube-proxy --field-selector spec.nodeName=node-1';

const SCRIPTS = {
  'the disk of a node':
    "kubectl get node node-1 -o jsonpath='{.status.capacity.ephemeral-storage} {.status.allocatable.ephemeral-storage}'",
  'the uid in the events of a kubelet': `sleep 30; uid=$(kubectl get node node-1 -o jsonpath='{.metadata.uid}')
    kubectl get events --field-selector involvedObject.name=node-1,reason=NodeReady -o custom-columns=:.involvedObject.uid --no-headers |
      sed s/$uid/UID/`,
  'PodReadyToStartContainers during a pull, and without a volume': `kubectl run large --image=postgres:17 > /dev/null
    kubectl run stuck --image=nginx --override-type=strategic > /dev/null \\
      --overrides='{"spec":{"volumes":[{"name":"v","secret":{"secretName":"none"}}],"containers":[{"name":"stuck","volumeMounts":[{"name":"v","mountPath":"/v"}]}]}}'
    sleep 1.5; for pod in large stuck; do echo $(kubectl get pod $pod ${STATUS}; kubectl get pod $pod -o jsonpath='${SANDBOX}'); done
    kubectl delete pods --all --now > /dev/null; sleep 20`,
  'a pod in the middle of a back-off of 40 s, and late in one of 160 s': `kubectl run crash --image=busybox:1.37 -- sh -c 'sleep 3; exit 1' > /dev/null
    after() {
      kubectl wait pod/crash --for=jsonpath='{.status.containerStatuses[0].restartCount}'=$1 --timeout=10m > /dev/null
      sleep $2; kubectl get pod crash ${STATUS}
    }
    after 3 25; after 5 120
    kubectl delete pod crash > /dev/null`,
  'a pod in a back-off after failed liveness probes': `kubectl run probed --image=nginx:1.27 --override-type=strategic > /dev/null \\
      --overrides='{"spec":{"containers":[{"name":"probed","livenessProbe":{"tcpSocket":{"port":9},"periodSeconds":1}}]}}'
    kubectl wait pod/probed --for=jsonpath='{.status.containerStatuses[0].restartCount}'=4 --timeout=10m > /dev/null
    sleep 25; kubectl get pod probed ${STATUS}; kubectl delete pod probed > /dev/null`,
  'a private image that the node already has': `image=registry.lab.example/dana/app:1
    { printf 'FROM busybox\\nCMD sleep 999' | docker build -t $image -f - .
      docker login registry.lab.example -u dana -p right; docker push $image
      kubectl create secret docker-registry dana --docker-server=registry.lab.example --docker-username=dana --docker-password=right
      login='--overrides={"spec":{"imagePullSecrets":[{"name":"dana"}]}}'
      kubectl run first --image=$image $login; sleep 5
      kubectl run same-login --image=$image --image-pull-policy=Never $login
      kubectl run no-login --image=$image
      kubectl run no-pull --image=$image --image-pull-policy=Never; } > /dev/null 2>&1
    sleep 5; kubectl get pods ${STATUS} | sed s/ImagePullBackOff/ErrImagePull/`,
  'the restarts of kube-proxy after its node gets another address': `kubectl patch node node-1 --subresource status --type json > /dev/null \\
      -p '[{"op":"replace","path":"/status/addresses/0/address","value":"192.0.2.99"}]'
    sleep 5; kubectl get pods ${PROXY} -o jsonpath='{..restartCount}'`,
};

test('each release has its own kubelet and kube-proxy', async () => {
  const runners = RELEASES.map(
    ({ minor }) => new ScriptRunner(bootedCluster({ workers: 1, kubernetes: minor, addons: true })),
  );
  const sections = Object.entries(SCRIPTS).map(([title, script]) => {
    const outputs = runners.map((runner) => runner.run(script).output.trim().replaceAll('\n', '; '));
    const changes = RELEASES.map(({ minor }, at) =>
      outputs[at] === outputs[at - 1] ? '' : `  from ${minor}: ${outputs[at]}\n`,
    );
    return `${title}\n${changes.join('')}`;
  });
  await expect(sections.join('')).toMatchFileSnapshot(`${import.meta.dirname}/kubelet/testdata/newer/releases.txt`);
});
