// Rewrites a solution as another learner might type it: other commands, names and flags that have the same effect.

const RULES: readonly (readonly [RegExp, string])[] = [
  // Other commands.
  [/^kubectl apply -f ([\w.-]+\.yaml)$/gm, 'cat $1 | kubectl apply --filename=-'],
  [
    /kubectl scale (\w+) ([\w-]+)((?: -n [\w-]+)?) --replicas=(\d+)/g,
    `kubectl patch $1 $2$3 -p '{"spec":{"replicas":$4}}'`,
  ],
  [
    /kubectl label (\w+) ([\w-]+) ([\w./-]+)=([\w-]+)$/gm,
    `kubectl patch $1 $2 -p '{"metadata":{"labels":{"$3":"$4"}}}'`,
  ],
  [/kubectl cordon ([\w-]+)/g, `kubectl patch node $1 -p '{"spec":{"unschedulable":true}}'`],
  [/kubectl rollout resume (\w+) ([\w-]+)/g, `kubectl patch $1 $2 -p '{"spec":{"paused":false}}'`],
  [
    /^(kubectl create (?:deployment|job|namespace|configmap|secret|rolebinding|ingress) [^|>\\\n]*?)( -- [^|\n]*)?$/gm,
    '$1 --dry-run=client -o json$2 | kubectl create --filename=-',
  ],
  [/^(kubectl (?:set|expose) [^|>\\\n]*)$/gm, '$1 --dry-run=client -o yaml | kubectl apply --filename=-'],
  [/^(kubectl patch [^|\n]*) -p ('[^'\n]*')$/gm, 'echo $2 > /tmp/patch.json\n$1 --patch-file /tmp/patch.json'],
  [/^sed -i (.*) ([\w.-]+\.(?:yaml|sh))$/gm, 'sed $1 < $2 > /tmp/edited && cp /tmp/edited $2'],
  [
    /^ssh ([\w-]+) (?:sudo )?systemctl (?:re)?start kubelet/gm,
    'ssh $1 "systemctl stop kubelet; systemctl start kubelet"',
  ],
  [/kubelab machine ([\w-]+) off/g, 'kubelab fault apply switch-off $1'],
  // The text reaches the terminal through a file, a variable or a pipe.
  [/^(curl [^|\\\n]*)$/gm, '$1 --output /tmp/page; cat /tmp/page'],
  [/^(kubectl (?:get|describe|logs|top) [^|\\\n]*)$/gm, 'answer=$($1); echo "$answer"'],
  [/^((?:kubectl exec|etcdctl|kubelab (?:why|packet|fault)) [^|\\\n;]*)$/gm, '$1 | tee /tmp/answer'],
  // Other spellings.
  [/\bssh (?=[a-z])/g, 'ssh -o BatchMode=yes root@'],
  [/(kubectl [\w ]+? )deployment\b/g, '$1deploy'],
  [/(kubectl [\w ]+? )configmaps?\b/g, '$1cm'],
  [/(kubectl (?:get|describe|delete|patch) )pods?\b/g, '$1po'],
  [/(kubectl (?:get|describe|delete|patch) )service\b/g, '$1svc'],
  [/(kubectl (?:get|describe|delete|patch) )nodes?\b/g, '$1no'],
  [/(kubectl [^|\n]*?) -n ([\w-]+)/g, '$1 --namespace=$2'],
  [/(kubectl [^|\n]*?) -l ([\w=-]+)/g, '$1 --selector $2'],
  [/^bash ([\w.]+) /gm, 'bash ./$1 '],
];

export function respell(script: string): string {
  return RULES.reduce((text, [pattern, replacement]) => text.replaceAll(pattern, replacement), script);
}
