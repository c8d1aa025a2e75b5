// The commands and flags of the real kubectl that this one lacks. testing/real-commands/ checks that none is forgotten.
import type { Gap } from '../../../base/text/commands/gaps.ts';

export const kubectlGaps: readonly Gap[] = [
  {
    commands: ['auth reconcile'],
    advice: 'use "kubectl apply -f FILE", which replaces the rules instead of adding to them',
  },
  {
    commands: ['apply edit-last-applied'],
    advice:
      'save the output of "kubectl apply view-last-applied", edit it, and pass it to "kubectl apply set-last-applied"',
  },
  {
    commands: ['krew'],
    advice:
      'it is a plugin that installs compiled programs. kubectx, kubens and stern are installed, and a script kubectl-NAME on the PATH is a plugin',
  },
  { commands: ['ctx', 'ns', 'stern'], advice: 'it is a plugin. Run kubectx, kubens or stern instead' },
  // Well-known plugins with short names, which a suggestion could take for typing mistakes.
  {
    commands: ['cnpg', 'cost', 'df-pv', 'hns', 'mc', 'neat', 'tap', 'tree'],
    advice: 'it is a plugin. Use the commands of "kubectl --help", or skip this step',
  },
  {
    commands: ['convert'],
    advice: 'it is a plugin. Change the apiVersion in the file, and see "kubectl explain" for the new fields',
  },
  { commands: [''], flags: '--username --password', advice: 'the API server has no passwords. Use --token, or --as' },
  {
    commands: [''],
    flags: '--log-flush-frequency --profile --profile-output --vmodule',
    advice: 'leave it out. -v=6 shows the requests',
  },
  { commands: ['apply'], flags: '--applyset', advice: 'label the objects, and use --prune with -l' },
  {
    commands: ['create', 'edit'],
    flags: '--windows-line-endings',
    advice: 'leave it out. This computer uses the line endings of Linux',
  },
  {
    commands: ['run'],
    flags: '--kustomize -k --recursive -R',
    advice: 'leave it out. "kubectl apply" reads files and folders',
  },
  {
    commands: ['set selector'],
    flags: '--resource-version',
    advice: 'leave it out, or use "kubectl replace" with that resourceVersion in the file',
  },
  { commands: ['get'], flags: '--server-print', advice: 'leave it out, or choose the columns with -o custom-columns' },
  {
    commands: ['edit'],
    flags: '--allow-missing-template-keys --template --show-managed-fields',
    advice: 'use it with "kubectl get"',
  },
  {
    commands: ['api-resources'],
    flags: '--show-managed-fields',
    advice: 'leave it out. The list has no managed fields',
  },
  { commands: ['cluster-info dump'], flags: '--pod-running-timeout', advice: 'leave it out' },
  { commands: ['top'], flags: '--show-swap', advice: 'leave it out. "free" on a node shows its swap' },
  {
    commands: ['drain', 'events'],
    flags: '--chunk-size',
    advice: 'leave it out. This kubectl reads a list in one request',
  },
  {
    commands: ['proxy'],
    flags: '--api-prefix --append-server-path --keepalive --unix-socket -u --www -w --www-prefix -P',
    advice: 'leave it out. This proxy serves only the API, at / on a TCP port',
  },
  {
    commands: ['patch'],
    flags: '--record',
    advice: 'leave it out, and set kubernetes.io/change-cause with "kubectl annotate"',
  },
  { commands: ['debug'], flags: '--custom', advice: 'use --profile and --env' },
  { commands: ['diff'], flags: '--concurrency', advice: 'leave it out. The result is the same' },
  { commands: ['apply'], flags: '--openapi-patch', advice: 'leave it out' },
  { commands: ['apply'], flags: '--subresource', advice: 'use "kubectl patch --subresource"' },
  { commands: ['wait'], flags: '--local', advice: 'leave it out' },
  {
    commands: ['kustomize'],
    flags: '--as-current-user --enable-alpha-plugins --env -e --mount --network --network-name',
    advice: 'this kustomize runs no plugins or functions. Use patches or replacements',
  },
  {
    commands: ['kustomize'],
    flags: '--helm-api-versions --helm-command --helm-debug --helm-kube-version',
    advice: 'leave it out. --enable-helm uses the built-in helm',
  },
  { commands: ['config set'], flags: '--set-raw-bytes', advice: 'pass the value in base64' },
  {
    commands: ['config set-cluster'],
    flags: '--proxy-url',
    advice: 'leave it out. This kubectl reaches the cluster without a proxy',
  },
  {
    commands: ['config set-credentials'],
    flags:
      '--auth-provider --auth-provider-arg --exec-api-version --exec-arg --exec-command --exec-env --exec-interactive-mode --exec-provide-cluster-info',
    advice: 'this kubectl runs no credential plugins. Use --token, or --client-certificate with --client-key',
  },
];
