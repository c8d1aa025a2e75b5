// The commands and flags of the real crictl that this one lacks. testing/real-commands/ checks that none is forgotten.
import type { Gap } from '../../../../base/text/commands/gaps.ts';

export const crictlGaps: readonly Gap[] = [
  {
    commands: ['create', 'run', 'runp', 'start', 'update'],
    advice: 'only the kubelet creates and changes containers here. Put a static pod into /etc/kubernetes/manifests',
  },
  { commands: ['attach', 'port-forward'], advice: 'use the command of kubectl with the same name' },
  { commands: ['event', 'events'], advice: 'use "kubectl get events --watch"' },
  { commands: ['imagefsinfo', 'metricdescs', 'metricsp', 'statsp'], advice: 'use "crictl stats" or "crictl images"' },
  {
    commands: ['checkpoint', 'completion', 'runtime-config', 'update-runtime-config'],
    advice: '"crictl help" lists the commands that work',
  },
  {
    commands: [''],
    flags: '--enable-tracing --tracing-sampling-rate-per-million --tracing-endpoint --profile-cpu --profile-mem',
    advice: 'leave it out',
  },
  {
    commands: ['exec', 'inspect', 'inspectp'],
    flags: '--name --namespace --pod -p --image --state -s --label --latest -l --last -n --all -a',
    advice: 'find the ID with "crictl ps" or "crictl pods", and pass that',
  },
  {
    commands: ['exec'],
    flags:
      '--transport -r --quiet -q --ignore-errors -e --parallel -x --tls-sni --tls-server-name --tls-ca --tls-cert --tls-key',
    advice: 'leave it out',
  },
  { commands: ['ps', 'pods', 'images', 'image', 'img'], flags: '--verbose -v', advice: 'use -o yaml' },
  {
    commands: ['images', 'image', 'img', 'inspecti'],
    flags: '--filter -f --digests --pinned --name',
    advice: 'use "crictl images -o json" with jq or grep',
  },
  { commands: ['logs'], flags: '--reopen -r --limit-bytes --stream -s', advice: 'leave it out, or use --tail' },
  {
    commands: ['pull'],
    flags: '--creds --auth --username -u --pod-config --annotation -a --pull-timeout --pt',
    advice: 'leave it out. For a private image, give a pod imagePullSecrets',
  },
  { commands: ['rm'], flags: '--keep-logs -k', advice: 'save the output of "crictl logs" first' },
  {
    commands: ['stats'],
    flags: '--label --seconds -s --watch -w',
    advice: 'leave it out, and run the command again for new figures',
  },
];
