// Runs what courses add to kubectl: plugins, completion, kubectx, kubens and stern. Also the filters of proxy, and
// server-side apply.
import { expect, test } from 'vitest';
import { bootWithAddons, createCluster, ScriptRunner } from '../../index.ts';

const SESSIONS = {
  plugins: `kubectl plugin list
    plugin() { printf '#!/bin/bash\\necho %s "$@"; exit 3\\n' $1 > /usr/local/bin/kubectl-$1; chmod +x /usr/local/bin/kubectl-$1; }; for name in foo foo-bar a_b create-thing version; do plugin $name; done
    kubectl foo baz --flag
    kubectl foo bar baz; kubectl a-b; kubectl create thing x
    kubectl -n shop foo
    kubectl version --client | head -1
    touch /usr/bin/kubectl-foo; kubectl plugin list
    kubectl krew install ns`,
  completion: `source <(kubectl completion bash); alias k=kubectl; complete -o default -F __start_kubectl k; complete -p
    helm completion bash > /etc/bash_completion.d/helm; source /etc/bash_completion; complete -r kubectl; complete
    complete -F _own tool; complete -p other; complete -Z x
    kubectl completion zsh; kubectl completion csh
    etcdctl __complete snapshot sa; kubens __complete kube-s`,
  contexts: `kubens; kubens -; kubens nowhere
    kubens kube-system; kubens -c; kubens -; kubens -c
    kubectl config set-context other --cluster=kubelab; kubectx lab=.; kubectx
    kubectx other; kubens
    kubectx -; kubectx -d other; kubectx -c; kubectx other`,
  stern: `kubectl run talk-a --image=busybox -l app=talk -- sh -c 'echo one; echo two; sleep 999'; sleep 15; stern talk --no-follow
    stern -l app=talk -A -e one --no-follow --only-log-lines; stern pod/talk-a -i one -o json --no-follow 2>/dev/null | jq .message
    kubectl create job once --image=busybox -- echo done; sleep 15; stern job/once -o raw --no-follow --only-log-lines
    timeout 20 stern talk --tail 1 & sleep 2; kubectl run talk-b --image=busybox --restart=Never -- echo late; wait
    stern; stern '('; stern x --template y; stern x --tial 1`,
  proxy: `timeout 9 kubectl proxy --reject-methods=POST & sleep 1; for more in '' -XPOST -HHost:other; do curl -s $more localhost:8001/livez; echo; done; wait
    timeout 9 kubectl proxy --accept-hosts='.*' & sleep 1; curl -s -HHost:other localhost:8001/livez; echo; wait`,
  'server-side': `kubectl create configmap c --from-literal=a=1 --from-literal=b=2 --dry-run=client -o yaml | tee c.yaml | kubectl apply -f -; kubectl label configmap c stays=yes
    grep -v ' b:' c.yaml | kubectl apply --server-side --dry-run=server -f -; kubectl get configmap c -o json | jq -c .data
    grep -v ' b:' c.yaml | kubectl apply --server-side --force-conflicts -f -
    kubectl get configmap c -o json --show-managed-fields | jq -c '.data, .metadata.labels, (.metadata.annotations | keys), [.metadata.managedFields[].manager]'
    kubectl apply --server-side -f c.yaml; kubectl apply --overwrite -f c.yaml; kubectl apply --overwrite=false -f c.yaml`,
};

test('the sessions print what is recorded', async () => {
  const runner = new ScriptRunner(bootWithAddons(createCluster({ preset: 'managed' })));
  const transcript = (line: string): string => {
    const { output, exitCode } = runner.run(line);
    return `$ ${line}\n${output}${exitCode === 0 ? '' : `[exit ${exitCode}]\n`}`;
  };
  const parts = Object.entries(SESSIONS).map(
    ([name, lines]) => `### ${name}\n${lines.split(/\n */).map(transcript).join('')}`,
  );
  await expect(parts.join('\n')).toMatchFileSnapshot(`${import.meta.dirname}/testdata/kubectl-extras.txt`);
});
